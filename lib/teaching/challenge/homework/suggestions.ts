import { currentActId } from "../../lesson/acts/replacements";
import { type CourseItem, itemsWithIds } from "./course";

/** The acts that prepare a student for each item. Act ids survive when a teacher copies, translates or mixes lessons. */
export const preparingActs: Readonly<Record<string, readonly string[]>> = {
  "single-point-of-failure": [
    "one-server",
    "by-name",
    "one-balancer",
    "cold-standby",
    "nervous",
    "gitlab-2017",
  ],
  "async-data-loss": [
    "leader-dies",
    "close-the-tab",
    "by-itself",
    "lost-upstream",
    "hot-standby",
    "github-2018",
  ],
  "sync-blocks-writes": ["copy-first", "copy-everywhere", "fencing-and-sync"],
  "semi-sync-fallback": ["copy-first", "fencing-and-sync"],
  "read-your-writes": ["missing", "clients-move", "single-thread-replay"],
  "split-brain": ["no-fencing", "primary-offline", "nervous", "open-connection", "github-2018"],
  "lost-update": [
    "offline-lww",
    "offline-text",
    "one-seat-two-owners",
    "version-vectors",
    "one-cart-two-halves",
  ],
  "clock-skew": ["old-price"],
  oversell: ["offline-crdt", "same-typo", "one-seat-two-owners"],
  "quorum-overlap": ["one-is-enough", "they-meet"],
  "stale-leader": ["leader-with-the-few", "read-the-leader"],
  "raft-durability": ["four-lose-two", "five-lose-two", "stripe-2019"],
  payments: ["a-burnt-disk", "five-lose-two", "fencing-with-a-lease", "choose-a-timeout"],
  "shopping-cart": ["one-cart-two-halves", "stand-ins"],
  "read-heavy": ["read-replicas", "headroom"],
  "disaster-recovery": ["cold-standby", "hot-standby", "gitlab-2017", "github-2018"],
  likes: ["write-your-own-merge"],
  cart: ["the-tent-is-back"],
};

/** The course sets no item twice. Each lecture is known by an act that only it has. */
export const lectureHomework: Readonly<Record<string, readonly string[]>> = {
  "reads-during-failover": ["single-point-of-failure", "async-data-loss", "sync-blocks-writes"],
  "paused-primary": ["split-brain", "read-your-writes", "disaster-recovery"],
  "distant-primary": ["lost-update", "clock-skew", "oversell", "likes"],
  "choose-an-architecture": ["quorum-overlap", "stale-leader", "payments", "shopping-cart"],
};

/** For a lesson written from scratch. */
const introductions: Readonly<Record<string, readonly string[]>> = {
  merge: ["lost-update", "clock-skew"],
  load: ["read-your-writes", "read-heavy"],
};
const firstSteps = ["single-point-of-failure", "async-data-loss"];

/** Homework for a class that has played these acts. `shows` is the kind of an act's result. */
export function suggestedItems(
  acts: readonly { readonly id: string; readonly shows: string }[],
): readonly CourseItem[] {
  const planned = acts.flatMap(({ id }) => (Object.hasOwn(lectureHomework, id) && lectureHomework[id]) || []);
  if (planned.length > 0) return itemsWithIds(planned);
  const prepared = Object.keys(preparingActs).filter((item) =>
    acts.some(({ id }) => preparingActs[item]?.includes(currentActId(id))),
  );
  return itemsWithIds(
    prepared.length > 0 ? prepared : acts.flatMap(({ shows }) => introductions[shows] ?? firstSteps),
  );
}
