import type { ServerAddress } from "../server/harness";
import { type Class, pause, tryCommand } from "./faults";

/** Heap limit for a server with a few classes, however long it runs. */
const maxHeapMb = 150;

/** If the test process stalled for longer, its seats missed heartbeats and a failover is legitimate. */
const maxOwnDelayMs = 1_000;

/** The server's heap size after garbage collection. */
export async function heapMb(server: ServerAddress): Promise<number> {
  return Math.round(Number(await (await fetch(`${server.origin}/heap`)).text()) / 1e6);
}

/** Lists invariant violations. `ownDelayMs` is the test process's longest stall. */
export async function findings(
  server: ServerAddress,
  classes: readonly Class[],
  ownDelayMs = 0,
): Promise<readonly string[]> {
  const held = await heapMb(server);
  const ofClasses = await Promise.all(classes.map((each) => findingsOf(server, each)));
  const [controlClass] = classes;
  return [
    ...ofClasses.flat(),
    ...(controlClass === undefined || ownDelayMs > maxOwnDelayMs
      ? []
      : await spuriousFailovers(server, controlClass)),
    ...when(held > maxHeapMb, `the server's heap has grown to ${held} MB`),
  ];
}

async function findingsOf(server: ServerAddress, each: Class): Promise<readonly string[]> {
  const { lab, seats, saved } = each;
  const refusal = await lastRefusal(server, each);
  const trace = await traceOf(server, each);
  const traced = new Set([...trace.matchAll(/"kind":"ok"[^\n]*?"arg":"([^"]+)"/g)].map(([, value]) => value));
  const missing = [...saved].filter((value) => !traced.has(value));
  const foreign = [...traced].filter((value) => !value?.startsWith(lab.code) && value !== finalValue);
  const ended = new Set(
    [...trace.matchAll(/"kind":"(?:ok|fail|unknown)","id":"([^"]+)"/g)].map(([, id]) => id),
  );
  const begun = [...trace.matchAll(/"kind":"invoke","id":"([^"]+)"/g)].map(([, id]) => id);
  const open = begun.filter((id) => !ended.has(id));
  const back = seats.filter(({ disk: { epochs } }) =>
    epochs.some((epoch, n) => epoch < (epochs[n - 1] ?? 0)),
  );
  return [
    ...when(
      missing.length > 0,
      `${missing.length} of ${saved.size} acknowledged writes are missing from the trace: ${missing[0]}`,
    ),
    ...when(foreign.length > 0, `the trace contains another class's writes: ${foreign[0]}`),
    ...when(open.length > 0, `${open.length} writes have no recorded outcome: ${open[0]}`),
    ...back.map(({ claim, disk }) => `the epoch decreased at ${claim.site}: ${disk.epochs.join(" ")}`),
    ...when(saved.size === 0, "no write was ever acknowledged"),
    ...when(refusal !== null, `writes still fail after healing: ${refusal}`),
  ].map((text) => `${lab.code}: ${text}`);
}

/** The control class suffers only server faults, so its primary must never change. */
async function spuriousFailovers(server: ServerAddress, controlClass: Class): Promise<readonly string[]> {
  const views = (await traceOf(server, controlClass))
    .split("\n")
    .filter((line) => line.includes('"kind":"view"'));
  const tenures = views.flatMap((line) => {
    const { primary, reason } = JSON.parse(line) as {
      readonly primary: string | null;
      readonly reason: string;
    };
    return primary === null ? [] : [{ primary, reason }];
  });
  const other = tenures.find(({ primary }) => primary !== tenures[0]?.primary);
  return other === undefined
    ? []
    : [`${controlClass.lab.code}: the control class failed over to ${other.primary}: ${other.reason}`];
}

const finalValue = "after all";

/** Heals the lab and retries a write. Returns null on success, or the last failure. */
async function lastRefusal(server: ServerAddress, { lab }: Class): Promise<string | null> {
  await tryCommand(server, lab, { do: "heal" });
  const endsAt = performance.now() + 15_000;
  const op = { f: "put", key: "x", value: finalValue };
  let answer: object = {};
  while (performance.now() < endsAt) {
    answer = await tryCommand(server, lab, { do: "op", session: "bob", site: "route", op });
    if ("status" in answer && answer.status === "ok") return null;
    await pause(200);
  }
  return JSON.stringify(answer);
}

async function traceOf({ origin }: ServerAddress, { lab }: Class): Promise<string> {
  const headers = { Authorization: `Bearer ${lab.key}` };
  return (await fetch(`${origin}/api/labs/${lab.code}/trace`, { headers })).text();
}

function when(isWrong: boolean, text: string): readonly string[] {
  return isWrong ? [text] : [];
}
