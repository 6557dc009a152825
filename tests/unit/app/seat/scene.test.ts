import { expect, test } from "vitest";
import { heardLines } from "../../../../app/_seat/heard-lines";
import { markOf } from "../../../../app/_seat/me";
import { pastOf } from "../../../../app/_seat/past";
import { sceneOf } from "../../../../app/_seat/scene";
import { cutOf, sideOf, standingOf, toneOf } from "../../../../app/_seat/standing";
import { bookedBy } from "../../../../app/_seat/tasks/booked";
import { isTooEarly } from "../../../../app/_seat/tasks/too-early";
import { namesOfClass } from "../../../../app/_site/names";
import type { ActTask } from "../../../../lib/protocol/lab/lesson";
import type { LabPicture } from "../../../../lib/protocol/lab/picture";
import type { LostWrite } from "../../../../lib/protocol/lab/seat";
import type { Operation, Outcome } from "../../../../lib/protocol/operation";
import {
  act,
  aVote,
  customerSeat,
  lab,
  lost,
  op,
  pod,
  sides,
  site,
  siteSeat,
  viewOf,
  vote,
  waitingSeat,
} from "../../../pictures/seat-fixtures";

const whole = lab([pod("postgres-async", "mumbai")]);
const torn = lab([pod("postgres-async", "mumbai", { sides: sides() })]);
const nothing = new Set<string>();
const hearing = (picture: LabPicture) => ({
  ...{ nameOf: namesOfClass(picture), cut: null, cutSince: null },
});
const question = { ask: "Will it last?", answers: ["Yes", "No"], soon: null };
const gone = lost(1, { kind: "not-copied", leader: site("mumbai"), by: site("london") });

test("a lost write is shown once, after the partition heals and the break step ends", () => {
  const during = siteSeat("tokyo", torn, { act: act({ step: "see" }), lost: [gone] });
  expect(sceneOf(during, nothing)).toBe("task");
  const breaking = siteSeat("tokyo", whole, { act: act({ step: "break" }), lost: [gone] });
  expect(sceneOf(breaking, nothing)).toBe("task");
  const after = siteSeat("tokyo", whole, { act: act({ step: "see" }), lost: [gone] });
  expect(sceneOf(after, nothing)).toBe("lost");
  expect(sceneOf(after, new Set([gone.op]))).toBe("task");
});

test("the most urgent scene takes precedence", () => {
  const asked = siteSeat("tokyo", whole, { act: act({ step: "predict", question }), lost: [gone] });
  expect(sceneOf(asked, nothing)).toBe("question");
  expect(sceneOf({ ...asked, state: "crashed" }, nothing)).toBe("down");
  expect(sceneOf({ ...asked, lab: { ...asked.lab, frozen: true } }, nothing)).toBe("frozen");
  expect(sceneOf(waitingSeat("tokyo", lab([])), nothing)).toBe("lobby");
  expect(sceneOf(customerSeat("tokyo", whole, { act: act() }), nothing)).toBe("task");
});

test("a seat booked on both sides of a partition is shown as double-booked", () => {
  const task = { ...vote, do: "book", key: "seat" } as const;
  const booked = op(1, { f: "cas", key: "seat-12", from: null, to: "lima" }, "mumbai");
  const value = { siblings: ["tokyo", "lima"] };
  const keys = { "seat-12": { value, type: "value", version: null } };
  const beside = siteSeat("lima", whole, { act: act({ task }), ops: [booked], engine: { keys } });
  expect(sceneOf(beside, nothing)).toBe("booked-twice");
  expect(sceneOf(beside, new Set(["12"]))).toBe("task");
  // A client has no replica, so it finds out from its lost write.
  const why = { kind: "other-side", by: site("tokyo"), side: "North", mineMs: 1, theirsMs: 2 } as const;
  const loser = customerSeat("lima", whole, {
    act: act({ task }),
    ops: [booked],
    lost: [lost(1, why, booked.op)],
  });
  expect(sceneOf(loser, nothing)).toBe("booked-twice");
});

test("a partitioned replica shows a seat as free until a failed booking reveals its owner", () => {
  const tried = op(1, { f: "cas", key: "seat-12", from: null, to: "tokyo" }, "refused");
  const told = { ...tried, outcome: { ...tried.outcome, value: "lima" } } as typeof tried;
  expect(bookedBy(siteSeat("tokyo", torn, { ops: [tried], engine: { keys: {} } }), "seat-12")).toBeNull();
  expect(bookedBy(siteSeat("tokyo", torn, { ops: [told], engine: { keys: {} } }), "seat-12")).toBe("lima");
  // A booking acknowledged across the partition is the student's unless it is lost.
  const sold = op(1, tried.op, "lima");
  const mine = (...losses: readonly LostWrite[]) =>
    bookedBy(siteSeat("tokyo", torn, { ops: [sold], lost: losses, engine: { keys: {} } }), "seat-12");
  expect([mine(), mine({ ...gone, op: sold.id as LostWrite["op"] })]).toEqual(["tokyo", null]);
});

test("the page's colour reflects the city's state", () => {
  const colour = (picture: Parameters<typeof standingOf>[0], city: string, leads = false) =>
    toneOf(standingOf(picture, site(city), leads));
  const [calm, cut] = [whole.pods[0] ?? null, torn.pods[0] ?? null];
  expect(colour(calm, "tokyo")).toBe("plain");
  expect(colour(calm, "mumbai", true)).toBe("leads");
  expect([colour(cut, "tokyo"), colour(cut, "sydney")]).toEqual(["ice", "sand"]);
  expect(colour(pod("postgres-async", null, { sides: sides({ canWrite: false }) }), "sydney")).toBe("dark");
  // An outage takes precedence over the side's colour.
  const outage = { lastOkMs: 50_000, firstOkMs: null, failed: 4 };
  expect(colour(pod("postgres-async", null, { sides: sides(), outage }), "sydney")).toBe("dark");
  expect(standingOf(pod("postgres-async", "mumbai", { outage }), site("tokyo"), false)).toEqual({
    ...{ is: "dark", only: null, next: "mumbai", noMajority: null },
  });
  // Without a quorum, no failover is announced.
  const agreed = pod("etcd-raft", null, { outage });
  const sites = agreed.sites.map((each, i) => (i === 0 ? each : { ...each, status: "dead" as const }));
  expect(standingOf({ ...agreed, sites }, site("tokyo"), false)).toMatchObject({
    noMajority: expect.stringMatching(/^No quorum: 1 of the \d+ voters is left\.$/),
  });
  // Active-active mode has no primary.
  expect(colour(pod("dynamodb-global-tables", null), "tokyo", true)).toBe("plain");
});

test("a write during a partition is reported as not yet replicated to the other side", () => {
  const before = { ...op(1, aVote, "refused"), startedAt: 100 };
  const since = { ...op(2, aVote, "mumbai"), startedAt: 900 };
  const view = siteSeat("sydney", torn, { ops: [since, before] });
  const cut = cutOf(standingOf(view.podPicture, view.site, false));
  expect(heardLines(view, { ...hearing(torn), cut, cutSince: 500 })).toEqual([
    {
      look: "refused",
      text: "Rejected: there is no primary",
      more: "This vote was not counted.",
      isEarlier: true,
    },
    { look: "saved", text: "Saved by Mumbai in 41 ms", more: "Not yet replicated to North" },
  ]);
  // A routed client can reach a primary on the other side; then its own side lacks the write.
  const customer = siteSeat("tokyo", torn, { ops: [since] });
  const across = cutOf(standingOf(customer.podPicture, customer.site, false));
  expect(heardLines(customer, { ...hearing(torn), cut: across, cutSince: 500 })).toMatchObject([
    { text: "Saved by Mumbai in 41 ms", more: "Not yet replicated to North" },
  ]);
});

test("the previous primary and partition are remembered until the next act", () => {
  const at = (picture: LabPicture, id = "a") => siteSeat("tokyo", picture, { act: act({ id }) });
  const began = pastOf(null, at(whole));
  expect(began).toMatchObject({ before: null, sides: [] });
  expect(pastOf(began, at(whole))).toBe(began);
  const parted = pastOf(began, at(lab([pod("postgres-async", null, { sides: sides() })])));
  const healed = pastOf(parted, at(lab([pod("postgres-async", "london")])));
  expect(healed).toMatchObject({ leader: "london", before: "mumbai" });
  expect(sideOf(healed.sides, "tokyo")).toBe("North");
  expect(pastOf(healed, at(whole, "b"))).toMatchObject({ before: null, sides: [] });
});

test("an operation's outcome is described in terms of the task", () => {
  const said = (task: Partial<ActTask>, ...line: Parameters<typeof op>) =>
    heardLines(siteSeat("tokyo", whole, { act: act({ task: { ...vote, ...task } }), ops: [op(...line)] }), {
      ...hearing(whole),
    })[0];
  expect(said({}, 1, aVote, "refused")).toEqual({
    ...{ look: "refused", text: "Rejected: there is no primary", more: "This vote was not counted." },
  });
  expect(said({}, 1, aVote, "unknown")).toMatchObject({ more: "It may or may not have been saved." });
  const seat: Operation = { f: "cas", key: "seat-12", from: null, to: "tokyo" };
  const book = { do: "book", key: "seat" } as const;
  expect(said(book, 1, seat, "mumbai")?.text).toBe("You booked seat 12. Saved by Mumbai in 41 ms");
  expect(said(book, 1, seat, "refused")?.more).toBe("Seat 12 was not booked.");
  const line: Operation = { f: "add", key: "page", value: { line: "Torches", by: "tokyo" } };
  expect(said({ do: "write", key: "page" }, 1, line, "tokyo")?.text).toBe(
    "“Torches” was saved here in 41 ms",
  );
  const taken: Operation = { f: "remove", key: "cart", value: "Tent" };
  expect(said({ do: "cart", key: "cart" }, 1, taken, "tokyo")?.text).toBe(
    "Tent removed. Saved here in 41 ms",
  );
});

test("votes wait while the cluster forms, but only until it has a primary", () => {
  const begun = act({ step: "break", isForming: true });
  const quiet = pod("postgres-async", null);
  const deaf = { ...quiet, sites: quiet.sites.map((each) => ({ ...each, role: "replica" as const })) };
  const early = customerSeat("tokyo", lab([deaf]), { act: begun });
  expect(isTooEarly(early)).toBe(true);
  expect(heardLines(early, hearing(lab([deaf])))).toMatchObject([{ look: "waiting", text: "One moment" }]);
  expect(isTooEarly(customerSeat("tokyo", whole, { act: begun }))).toBe(false);
  // Bookings wait for everyone, or early students would take the last seats.
  const booking = act({ step: "break", isForming: true, task: { ...vote, do: "book" } });
  expect(isTooEarly(customerSeat("tokyo", whole, { act: booking }))).toBe(true);
  // Once the cluster has formed, a missing primary is part of the experiment.
  expect(isTooEarly(customerSeat("tokyo", lab([deaf]), { act: act({ step: "break" }) }))).toBe(false);
});

test("with a single server, other cities are marked as clients, even without a lesson", () => {
  const view = { ...viewOf("single", "mumbai"), members: [site("mumbai")] };
  const one = lab([pod("single", "mumbai", { view })]);
  expect(markOf(siteSeat("tokyo", one))).toBe("customer");
  expect(markOf(siteSeat("tokyo", whole))).toBe("replica");
});

test("a single server's client sees which server is not responding", () => {
  const view = { ...viewOf("single", null), members: [site("mumbai")] };
  const one = lab([pod("single", null, { view })]);
  const refused = customerSeat("tokyo", one, { act: act(), ops: [op(1, aVote, "refused")] });
  expect(heardLines(refused, hearing(one))).toMatchObject([{ text: "Failed: Mumbai is not responding" }]);
});

test("a client's error explains a stale DNS record or a write sent to a replica", () => {
  const said = (refusal: Partial<Exclude<Outcome, { status: "ok" }>>) => {
    const line = op(1, aVote, "refused");
    if (line.outcome?.status !== "fail") throw new Error("not refused");
    const ops = [{ ...line, outcome: { ...line.outcome, ...refusal } }];
    const asks = act({ task: { ...vote, by: "route" } });
    return heardLines(siteSeat("tokyo", whole, { act: asks, ops }), hearing(whole))[0];
  };
  const why = "The name still points to Mumbai, and nothing listens there.";
  expect(said({ error: "SITE_DOWN", why })).toMatchObject({
    text: "Failed: the data centre is down",
    more: why,
  });
  expect(said({ error: "NOT_PRIMARY", servedBy: "mumbai" })?.text).toBe("Rejected: Mumbai is a replica");
  expect(said({ error: "NOT_PRIMARY", servedBy: "tokyo" })?.text).toBe("Rejected: your city is a replica");
});
