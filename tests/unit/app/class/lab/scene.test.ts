import { expect, test } from "vitest";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import { decided } from "@/tests/pictures/lab-builders";
import { namesOfClass } from "../../../../../app/_shared/site/names";
import { ownMarkOf } from "../../../../../app/(class)/lab/_components/city-header";
import { feedbackLines } from "../../../../../app/(class)/lab/_components/feedback-lines";
import { sceneOf } from "../../../../../app/(class)/lab/_components/scene";
import {
  describeOthers,
  describeTakeover,
  updateSeatHistory,
} from "../../../../../app/(class)/lab/_components/seat-history";
import {
  citySituationOf,
  seatPartitionOf,
  sideNoteOf,
  sideOf,
  toneOf,
  withoutServer,
} from "../../../../../app/(class)/lab/_components/situation";
import { bookedBy } from "../../../../../app/(class)/lab/_components/tasks/bookings";
import { isTooEarly } from "../../../../../app/(class)/lab/_components/tasks/too-early";
import type { ActTask } from "../../../../../lib/protocol/lab/lesson";
import type { LostWrite } from "../../../../../lib/protocol/lab/seat";
import type { LabSnapshot } from "../../../../../lib/protocol/lab/snapshot";
import type { Operation, Outcome } from "../../../../../lib/protocol/operation";
import {
  aClientSeat,
  act,
  aVote,
  lab,
  lost,
  op,
  pod,
  rejectedVote,
  sides,
  site,
  siteSeat,
  viewOf,
  vote,
  waitingSeat,
} from "../../../../pictures/seat-fixtures";

const healthy = lab([pod("postgres-async", "mumbai")]);
const partitioned = lab([pod("postgres-async", "mumbai", { sides: sides() })]);
const noneDismissed = new Set<string>();
const contextOf = (snapshot: LabSnapshot) => ({
  nameOf: namesOfClass(snapshot),
  cut: null,
  cutSince: null,
});
const question = { ask: "Will it last?", answers: ["Yes", "No"], soon: null };
const lostWrite = lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("london") });

test("a lost write is shown once, after the partition heals and the break step ends", () => {
  const during = siteSeat("tokyo", partitioned, { act: act({ step: "see" }), lost: [lostWrite] });
  expect(sceneOf(during, noneDismissed)).toBe("task");
  const breaking = siteSeat("tokyo", healthy, { act: act({ step: "break" }), lost: [lostWrite] });
  expect(sceneOf(breaking, noneDismissed)).toBe("task");
  const after = siteSeat("tokyo", healthy, { act: act({ step: "see" }), lost: [lostWrite] });
  expect(sceneOf(after, noneDismissed)).toBe("lost");
  expect(sceneOf(after, new Set([lostWrite.op]))).toBe("task");
});

test("a latecomer is given no task before the lab has said whether there is a lesson", () => {
  for (const seat of [aClientSeat("tokyo", healthy), siteSeat("tokyo", healthy)])
    expect(sceneOf({ ...seat, snapshot: null, podSnapshot: null }, noneDismissed)).toBe("loading");
});

test("the most urgent scene takes precedence", () => {
  const predicting = siteSeat("tokyo", healthy, {
    act: act({ step: "predict", question }),
    lost: [lostWrite],
  });
  expect(sceneOf(predicting, noneDismissed)).toBe("question");
  expect(sceneOf({ ...predicting, state: "crashed" }, noneDismissed)).toBe("down");
  expect(sceneOf({ ...predicting, lab: { ...predicting.lab, frozen: true } }, noneDismissed)).toBe("frozen");
  expect(sceneOf(waitingSeat("tokyo", lab([])), noneDismissed)).toBe("lobby");
  expect(sceneOf(aClientSeat("tokyo", healthy, { act: act() }), noneDismissed)).toBe("task");
});

test("a seat booked on both sides of a partition is shown as double-booked", () => {
  const task = { ...vote, do: "book", key: "seat" } as const;
  const booked = op(1, { f: "cas", key: "seat-12", from: null, to: "lima" }, "mumbai");
  const value = { siblings: ["tokyo", "lima"] };
  const keys = { "seat-12": { value, type: "value", version: null } };
  const beside = siteSeat("lima", healthy, { act: act({ task }), ops: [booked], engine: { keys } });
  expect(sceneOf(beside, noneDismissed)).toBe("booked-twice");
  expect(sceneOf(beside, new Set(["12"]))).toBe("task");
  // A client has no replica, so it finds out from its lost write.
  const why = { kind: "other-side", by: site("tokyo"), side: "North", mineMs: 1, theirsMs: 2 } as const;
  const loser = aClientSeat("lima", healthy, {
    act: act({ task }),
    ops: [booked],
    lost: [lost(1, why, booked.op)],
  });
  expect(sceneOf(loser, noneDismissed)).toBe("booked-twice");
});

test("a partitioned replica shows a seat as free until a failed booking reveals its owner", () => {
  const tried = op(1, { f: "cas", key: "seat-12", from: null, to: "tokyo" }, "refused");
  const withOwner = { ...tried, outcome: { ...tried.outcome, value: "lima" } } as typeof tried;
  expect(
    bookedBy(siteSeat("tokyo", partitioned, { ops: [tried], engine: { keys: {} } }), "seat-12"),
  ).toBeNull();
  expect(
    bookedBy(siteSeat("tokyo", partitioned, { ops: [withOwner], engine: { keys: {} } }), "seat-12"),
  ).toBe("lima");
  // A booking acknowledged across the partition is the student's unless it is lost.
  const sold = op(1, tried.op, "lima");
  const mine = (...losses: readonly LostWrite[]) =>
    bookedBy(siteSeat("tokyo", partitioned, { ops: [sold], lost: losses, engine: { keys: {} } }), "seat-12");
  expect([mine(), mine({ ...lostWrite, op: sold.id as LostWrite["op"] })]).toEqual(["tokyo", null]);
});

test("the page's colour reflects the city's state", () => {
  const colour = (snapshot: Parameters<typeof citySituationOf>[0], city: string, isPrimary = false) =>
    toneOf(citySituationOf(snapshot, site(city), isPrimary));
  const [calm, cut] = [healthy.pods[0] ?? null, partitioned.pods[0] ?? null];
  expect(colour(calm, "tokyo")).toBe("plain");
  expect(colour(calm, "mumbai", true)).toBe("primary");
  expect([colour(cut, "tokyo"), colour(cut, "sydney")]).toEqual(["ice", "sand"]);
  // The side's colour takes precedence over a role or an outage.
  expect(colour(cut, "sydney", true)).toBe("sand");
  expect(colour(pod("postgres-async", null, { sides: sides({ canWrite: false }) }), "sydney")).toBe("sand");
  const outage = { lastOkMs: 50_000, firstOkMs: null, failed: 4 };
  expect(colour(pod("postgres-async", null, { sides: sides(), outage }), "sydney")).toBe("sand");
  expect(colour(pod("postgres-async", null, { outage }), "sydney")).toBe("dark");
  expect(citySituationOf(pod("postgres-async", "mumbai", { outage }), site("tokyo"), false)).toEqual({
    is: "dark",
    singleServer: null,
    obstacle: null,
  });
  // Without a quorum, no failover is announced.
  const raftPod = pod("etcd-raft", null, { outage });
  const sites = raftPod.sites.map((each, i) =>
    i === 0 ? each : { ...each, status: "dead" as const, presence: "crashed" as const },
  );
  expect(citySituationOf(decided({ ...raftPod, sites }), site("tokyo"), false)).toMatchObject({
    obstacle: expect.stringMatching(/^No quorum: 1 of the \d+ voters is responding\.$/),
  });
  // Active-active mode has no primary.
  expect(colour(pod("dynamodb-global-tables", null), "tokyo", true)).toBe("plain");
});

test("a write during a partition is reported as not yet replicated to the other side", () => {
  const before = { ...op(1, aVote, "refused"), startedAt: 100 };
  const since = { ...op(2, aVote, "mumbai"), startedAt: 900 };
  const view = siteSeat("sydney", partitioned, { ops: [since, before] });
  const cut = seatPartitionOf(citySituationOf(view.podSnapshot, view.site, false));
  expect(feedbackLines(view, { ...contextOf(partitioned), cut, cutSince: 500 })).toEqual([
    { icon: "saved", text: "Saved by Mumbai in 41 ms", detail: "Not yet replicated to North" },
  ]);
  // A routed client can reach a primary on the other side; then its own side lacks the write.
  const client = siteSeat("tokyo", partitioned, { ops: [since] });
  const across = seatPartitionOf(citySituationOf(client.podSnapshot, client.site, false));
  expect(feedbackLines(client, { ...contextOf(partitioned), cut: across, cutSince: 500 })).toMatchObject([
    { text: "Saved by Mumbai in 41 ms", detail: "Not yet replicated to North" },
  ]);
});

test("a client's city is not said to lie in the compass direction of its server's side", () => {
  const notes = [siteSeat("tokyo", partitioned), aClientSeat("tokyo", partitioned)].map((view) =>
    sideNoteOf(seatPartitionOf(citySituationOf(view.podSnapshot, view.site, false)), view),
  );
  expect(notes).toEqual(["North", "via North"]);
});

test("the previous primary and partition are remembered until the next act", () => {
  const at = (snapshot: LabSnapshot, id = "a") => siteSeat("tokyo", snapshot, { act: act({ id }) });
  const began = updateSeatHistory(null, at(healthy));
  expect(began).toMatchObject({ before: null, sides: [] });
  expect(updateSeatHistory(began, at(healthy))).toBe(began);
  const parted = updateSeatHistory(began, at(lab([pod("postgres-async", null, { sides: sides() })])));
  const healed = updateSeatHistory(parted, at(lab([pod("postgres-async", "london")])));
  expect(healed).toMatchObject({ leader: "london", before: "mumbai" });
  expect(sideOf(healed.sides, "tokyo")).toBe("North");
  expect(updateSeatHistory(healed, at(healthy, "b"))).toMatchObject({ before: null, sides: [] });
});

test("an operation's outcome is described in terms of the task", () => {
  const messageFor = (task: Partial<ActTask>, ...line: Parameters<typeof op>) =>
    feedbackLines(
      siteSeat("tokyo", healthy, { act: act({ task: { ...vote, ...task } }), ops: [op(...line)] }),
      {
        ...contextOf(healthy),
      },
    )[0];
  expect(messageFor({}, 1, aVote, "refused")).toEqual({
    icon: "refused",
    text: "Rejected: there is no primary",
    detail: "This vote was not counted.",
  });
  expect(messageFor({}, 1, aVote, "unknown")).toMatchObject({ detail: "It may or may not have been saved." });
  const seat: Operation = { f: "cas", key: "seat-12", from: null, to: "tokyo" };
  const book = { do: "book", key: "seat" } as const;
  expect(messageFor(book, 1, seat, "mumbai")?.text).toBe("You booked seat 12. Saved by Mumbai in 41 ms");
  expect(messageFor(book, 1, seat, "refused")?.detail).toBe("Seat 12 was not booked.");
  const line: Operation = { f: "add", key: "page", value: { line: "Torches", by: "tokyo" } };
  expect(messageFor({ do: "write", key: "page" }, 1, line, "tokyo")?.text).toBe(
    "“Torches” was saved here in 41 ms",
  );
  const taken: Operation = { f: "remove", key: "cart", value: "Tent" };
  expect(messageFor({ do: "cart", key: "cart" }, 1, taken, "tokyo")?.text).toBe(
    "Tent removed. Saved here in 41 ms",
  );
});

test("votes wait while the cluster forms, but only until it has a primary", () => {
  const begun = act({ step: "break", isForming: true });
  const quiet = pod("postgres-async", null);
  const withoutPrimary = {
    ...quiet,
    sites: quiet.sites.map((each) => ({ ...each, role: "replica" as const })),
  };
  const early = aClientSeat("tokyo", lab([withoutPrimary]), { act: begun });
  expect(isTooEarly(early)).toBe(true);
  expect(feedbackLines(early, contextOf(lab([withoutPrimary])))).toMatchObject([
    { icon: "waiting", text: "One moment" },
  ]);
  expect(isTooEarly(aClientSeat("tokyo", healthy, { act: begun }))).toBe(false);
  // Bookings wait for everyone, or early students would take the last seats.
  const booking = act({ step: "break", isForming: true, task: { ...vote, do: "book" } });
  expect(isTooEarly(aClientSeat("tokyo", healthy, { act: booking }))).toBe(true);
  // Once the cluster has formed, a missing primary is part of the experiment.
  expect(isTooEarly(aClientSeat("tokyo", lab([withoutPrimary]), { act: act({ step: "break" }) }))).toBe(
    false,
  );
});

test("with a single server, other cities are marked as clients, even without a lesson", () => {
  const view = { ...viewOf("single", "mumbai"), members: [site("mumbai")] };
  const one = lab([pod("single", "mumbai", { view })]);
  expect(ownMarkOf(siteSeat("tokyo", one))).toBe("customer");
  expect(ownMarkOf(siteSeat("tokyo", healthy))).toBe("replica");
});

test("a single server that is starting again is not marked as a replica", () => {
  const seat = siteSeat("mumbai", lab([pod("single", "mumbai")]));
  const markOf = (engine: object) => ownMarkOf({ ...seat, engine: { ...seat.engine, ...engine } });
  expect(markOf({ role: "replica", view: null })).toBe("syncing");
  expect(markOf({ role: "candidate" })).toBe("syncing");
});

test("a phone without the server no longer vouches for other primaries or an outage", () => {
  const primary = { is: "primary", alone: false, cut: null, rivals: ["tokyo"], outage: null } as const;
  expect(withoutServer(primary)).toMatchObject({ is: "primary", rivals: null });
  expect(withoutServer({ is: "dark", singleServer: null, obstacle: null })).toEqual({ is: "plain" });
});

test("a primary that outlasted a rival is not told that it took over", () => {
  function takeoverAfter(role: "primary" | "replica") {
    const seatUnder = (primary: string, own: typeof role) =>
      siteSeat("mumbai", lab([pod("keepalived-pair", primary)]), { engine: { role: own } });
    const now = seatUnder("mumbai", "primary");
    return describeTakeover(
      updateSeatHistory(updateSeatHistory(null, seatUnder("tokyo", role)), now),
      now,
      String,
    );
  }
  expect(takeoverAfter("replica")).toBe("You took over from tokyo.");
  expect(takeoverAfter("primary")).toBeNull();
});

test("a primary that began as a replica and outlasted a rival is not told that it took over", () => {
  const seatUnder = (primary: string, role: "primary" | "replica") =>
    siteSeat("mumbai", lab([pod("keepalived-pair", primary)]), { engine: { role } });
  const now = seatUnder("mumbai", "primary");
  let past = updateSeatHistory(null, seatUnder("mumbai", "replica"));
  for (const seat of [now, seatUnder("tokyo", "primary"), now]) past = updateSeatHistory(past, seat);
  expect(describeTakeover(past, now, String)).toBeNull();
});

test("a single server's client sees which server is not responding", () => {
  const view = { ...viewOf("single", null), members: [site("mumbai")] };
  const one = lab([pod("single", null, { view })]);
  const refused = aClientSeat("tokyo", one, { act: act(), ops: [op(1, aVote, "refused")] });
  expect(feedbackLines(refused, contextOf(one))).toMatchObject([
    { text: "Failed: Mumbai is not responding" },
  ]);
});

test("a client's error explains a stale DNS record or a write sent to a replica", () => {
  const messageFor = (refusal: Partial<Exclude<Outcome, { status: "ok" }>>) => {
    const line = op(1, aVote, "refused");
    if (line.outcome?.status !== "fail") throw new Error("not refused");
    const ops = [{ ...line, outcome: { ...line.outcome, ...refusal } }];
    const asks = act({ task: { ...vote, by: "route" } });
    return feedbackLines(siteSeat("tokyo", healthy, { act: asks, ops }), contextOf(healthy))[0];
  };
  const why = "The address still points to Mumbai, which is unreachable.";
  expect(messageFor({ error: "SITE_DOWN", why })).toMatchObject({
    text: "Failed: the data centre is unreachable",
    detail: why,
  });
  expect(messageFor({ error: "NOT_PRIMARY", servedBy: "mumbai" })?.text).toBe(
    "Rejected: Mumbai is a replica",
  );
  expect(messageFor({ error: "NOT_PRIMARY", servedBy: "tokyo" })?.text).toBe(
    "Rejected: your site is a replica",
  );
});

test("a student whose vote is rejected learns which site is overloaded", () => {
  const linesIn = (city: string) =>
    feedbackLines(siteSeat(city, healthy, { ops: [rejectedVote("mumbai")] }), contextOf(healthy));
  expect(linesIn("tokyo")).toMatchObject([
    { text: "Rejected: Mumbai is overloaded", detail: "Its queue is full. This vote was not counted." },
  ]);
  expect(linesIn("mumbai")).toMatchObject([{ text: "Rejected: your site is overloaded" }]);
});

test("a site that knows of its promotion before the server does is told of no rival", () => {
  const seatUnder = (primary: string, role: "primary" | "replica") =>
    siteSeat("mumbai", lab([pod("keepalived-pair", primary)]), { engine: { role } });
  const now = seatUnder("tokyo", "primary");
  const first = updateSeatHistory(null, seatUnder("mumbai", "primary"));
  const followed = updateSeatHistory(first, seatUnder("tokyo", "replica"));
  expect(describeOthers(updateSeatHistory(followed, now), now, String)).toBeNull();
});

test("a phone reports a takeover only once its own site has heard of it", () => {
  const first = updateSeatHistory(null, siteSeat("mumbai", lab([pod("postgres-async", "mumbai")])));
  function newsWith(engine: Partial<EngineSnapshot>) {
    const now = siteSeat("mumbai", lab([pod("postgres-async", "tokyo")]), { engine });
    return describeOthers(updateSeatHistory(first, now), now, String);
  }
  expect(newsWith({ role: "primary", primary: site("mumbai") })).toBeNull();
  expect(newsWith({ role: "replica", primary: site("mumbai") })).toBeNull();
  expect(newsWith({ role: "replica", primary: site("tokyo") })).toBe(
    "tokyo took over from mumbai as primary.",
  );
});
