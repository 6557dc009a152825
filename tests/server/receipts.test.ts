import { expect, onTestFinished, test } from "vitest";
import { opIdOf } from "../../lib/protocol/ids";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import type { ClaimReply } from "../../lib/protocol/lab/wire";
import { limits } from "../../lib/protocol/limits";
import type { Operation, Outcome } from "../../lib/protocol/operation";
import { sessionOf } from "../../lib/protocol/seat-name";
import { createBot } from "../../server/bots/bot";
import { createBotTime, sharedMs } from "../../server/bots/bot-clock";
import { createBotHub } from "../../server/bots/bot-host";
import { authOf } from "./fake-seat";
import {
  type Created,
  claimSeat,
  command,
  connect,
  createLab,
  openConsole,
  startServer,
  type TestServer,
  until,
} from "./harness";
import { createMemoryStore } from "./memory-store";

const act = {
  id: "split",
  title: "A partition",
  minutes: 5,
  // Routing would send every other write to the other city.
  cluster: { mode: "active-active", merge: "lww", route: "round-robin" },
  task: { do: "book", ask: "Book a seat.", by: "site" },
  traffic: { ratePerSec: 0 },
  say: { predict: "Guess.", break: "Vote.", see: "Watch.", explain: "Discuss." },
  seeMs: 600_000,
};

/** A student's phone without a site. It keeps its own ledger of acknowledged writes. */
async function openPhone(server: TestServer, claim: ClaimReply) {
  let feedback: PrivateSeatState | undefined;
  const socket = await connect(server, "control", authOf(claim), (opening) =>
    opening.on("private-state", (word: PrivateSeatState) => {
      feedback = word;
    }),
  );
  onTestFinished(() => void socket.close());
  const session = sessionOf(claim, claim.incarnation);
  const ledger: { readonly op: string; readonly key: string; readonly servedBy: string }[] = [];
  let count = 0;
  const run = (operation: (id: string) => Operation) =>
    until("the operation succeeds", async () => {
      count += 1;
      const opId = opIdOf(session, count);
      const outcome: Outcome | null = await socket
        .timeout(10_000)
        .emitWithAck("run", { opId, session, op: operation(opId) })
        .catch(() => null);
      return outcome?.status === "ok" && { opId, ...outcome };
    });
  return {
    claim,
    socket,
    ledger,
    receipts: () => feedback?.lost.map(({ op }) => op).sort(),
    read: (key: string) => run(() => ({ f: "get", key })),
    async write(key: string) {
      const { opId, servedBy } = await run((value) => ({ f: "put", key, value }));
      ledger.push({ op: opId, key, servedBy });
    },
  };
}

/** Starts the act in two cities of three students each. The first of each runs a real engine. */
async function startAct(server: TestServer, lab: Created) {
  const claims = await Promise.all(
    Array.from({ length: 3 * limits.sitesPerPod }, () => claimSeat(server, lab.code)),
  );
  function seat(site: string, number: number): ClaimReply {
    const found = claims.find((claim) => claim.site === site && claim.number === number);
    if (found === undefined) throw new Error(`no seat ${number} in ${site}`);
    return found;
  }
  const time = createBotTime({ wallMs: Date.now(), atMs: sharedMs() });
  const hub = createBotHub();
  const onError = (error: unknown) => void server.errors.push(error);
  const sites = ["mumbai", "frankfurt"].map((site) =>
    createBot({ claim: seat(site, 1), hasLostDisk: false, origin: server.origin, time, hub, onError }),
  );
  const phone = (site: string, number: number) => openPhone(server, seat(site, number));
  const phones = await Promise.all([
    phone("mumbai", 2),
    phone("mumbai", 3),
    phone("frankfurt", 2),
    phone("frankfurt", 3),
  ]);
  const teacher = await openConsole(server, lab);
  await until("everyone is here", () => teacher.picture?.students?.here === 6);
  await command(server, lab, { do: "act", id: act.id, step: "see" });
  await until("both sites accept writes", () =>
    teacher.picture?.pods[0]?.sites.every(
      ({ role, cannotWrite }) => role === "primary" && cannotWrite === null,
    ),
  );
  return { phones, sites, teacher, owner: seat("mumbai", 1) };
}

test("students who share a city get receipts for their own lost writes only, also after a restart", async () => {
  const store = createMemoryStore();
  const server = await startServer({ store });
  const lab = await createLab(server, { lesson: { name: "Shared cities", minutes: 5, acts: [act] } });
  const { phones, sites, teacher, owner } = await startAct(server, lab);
  const [asha, bala, clara, dirk] = phones;

  await command(server, lab, { do: "partition", groups: [["mumbai"], ["frankfurt"]] });
  const contested = {
    "seat-11": [asha, clara],
    "seat-12": [asha, dirk],
    "seat-13": [bala, dirk],
    "seat-14": [clara, bala],
  };
  for (const [key, writers] of Object.entries(contested))
    for (const writer of writers) await writer.write(key);
  for (const { claim, ledger } of phones)
    expect(ledger.map(({ servedBy }) => servedBy)).toEqual([claim.site, claim.site]);
  await command(server, lab, { do: "heal" });
  await until("each key has lost a write", () => teacher.picture?.pods[0]?.figures.lostWrites === 4);

  const survivors = new Set<unknown>();
  for (const key of Object.keys(contested)) {
    const agreed = await until("both cities agree", async () => {
      const [here, there] = await Promise.all([asha.read(key), clara.read(key)]);
      return here.value === there.value && here;
    });
    survivors.add(agreed.value);
  }
  const lost = phones.map(({ ledger }) => ledger.flatMap(({ op }) => (survivors.has(op) ? [] : [op])).sort());
  expect(lost.flat()).toHaveLength(4);
  await expect.poll(() => phones.map(({ receipts }) => receipts())).toEqual(lost);

  await command(server, lab, { do: "crash", site: "mumbai" });
  expect(await asha.read("seat-11")).toMatchObject({ servedBy: "frankfurt" });

  for (const site of sites) site.leave();
  for (const { socket } of [...phones, teacher]) socket.close();
  await server.close();
  const restarted = await startServer({ store });
  const reload = async ({ seatId, secret }: ClaimReply) =>
    openPhone(restarted, await claimSeat(restarted, lab.code, { seatId, secret }));
  const reloaded = await Promise.all(phones.map(({ claim }) => reload(claim)));
  await expect.poll(() => reloaded.map(({ receipts }) => receipts())).toEqual(lost);
  expect(await until("the site's owner has feedback", (await reload(owner)).receipts)).toEqual([]);

  await command(restarted, lab, { do: "act", id: act.id, step: "see" });
  await expect.poll(() => reloaded.flatMap(({ receipts }) => receipts())).toEqual([]);
  const missed = await Promise.all(reloaded.map(({ socket }) => socket.emitWithAck("missed-act", "pod-1")));
  expect(missed).toMatchObject(
    lost.map(({ length }) => ({ act: { saved: 2, lost: length, wasClient: true } })),
  );
  await restarted.close();
  expect([...server.errors, ...restarted.errors]).toEqual([]);
});
