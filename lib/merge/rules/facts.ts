import type { Cluster } from "../../protocol/cluster";
import type { DataType } from "../../protocol/site/replicated-op";

/** What becomes of two writes of one key that had not seen each other. */
export type Settlement = "both count" | "one is kept" | "side by side" | "one is shown" | "one is refused";

const whole = (meeting: Settlement): Record<DataType, Settlement> => ({
  register: meeting,
  counter: meeting,
  set: meeting,
  record: meeting,
  text: meeting,
});
const merged = { ...whole("both count"), register: "one is kept" } as const;

/** A merge rule in words, and what it makes of two writes that had not seen each other. */
type RuleFacts = {
  readonly name: string;
  /** What it does, in one sentence. */
  readonly how: string;
  /** The same for a class, in a few words without a capital: "last-write-wins". */
  readonly plainly: string;
  /**
   * By type of data (SPEC.md, M6, M7, M20, M23, M30, M41, M50 and M70). Only a CRDT can hold the four types that have
   * parts; each other rule holds their value whole, as if it were a register.
   */
  readonly meetings: Readonly<Record<DataType, Settlement>>;
};

export const ruleFacts: Readonly<Record<Cluster["merge"], RuleFacts>> = {
  lww: {
    name: "Last write wins",
    how: "The later wall clock wins; the other write is gone.",
    plainly: "last-write-wins",
    meetings: whole("one is kept"),
  },
  "lww-hlc": {
    name: "Last write wins, hybrid clock",
    how: "A clock that never runs behind what it has seen decides; one write still goes.",
    plainly: "hybrid clocks",
    meetings: whole("one is kept"),
  },
  siblings: {
    name: "Siblings",
    how: "Every value that no writer had read is kept beside the others, until somebody settles them.",
    plainly: "siblings",
    meetings: whole("side by side"),
  },
  "siblings-vv": {
    name: "Siblings, one version vector",
    how: "One vector for the whole key cannot tell its values apart, so a value already read may come back.",
    plainly: "version vectors",
    meetings: whole("side by side"),
  },
  app: {
    name: "The application's rules",
    how: "Rules of the application make one value of several, key by key and field by field; the rest is settled by hand.",
    plainly: "application rules",
    // As long as no rule of the application says more: equal fields and fields of one side need none.
    meetings: { ...whole("side by side"), record: "both count" },
  },
  "revision-tree": {
    name: "Revision tree",
    how: "The branch of more edits is shown; the others are kept as conflicts until somebody settles them.",
    plainly: "revision tree",
    meetings: whole("one is shown"),
  },
  bounded: {
    name: "Bounded counter",
    how: "Each site may use up only its share of a count, so that it never falls below zero; the rest is merged as by the CRDT.",
    plainly: "bounded counter",
    meetings: merged,
  },
  crdt: {
    name: "CRDT (Yjs)",
    how: "Texts and maps are merged so that every part is kept; the lab builds counters and sets of Yjs’s maps.",
    plainly: "CRDT",
    meetings: merged,
  },
  certify: {
    name: "Certification",
    how: "A majority orders all writes before they count, and of two that conflict the first one wins.",
    plainly: "certification",
    meetings: { ...whole("one is refused"), counter: "both count", set: "both count" },
  },
};
