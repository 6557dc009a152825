import { canonicalJson, type Json } from "@/lib/kernel/json";
import { err, type Result } from "@/lib/kernel/result";
import type { Cluster, ClusterPatch } from "@/lib/protocol/cluster";
import type { City } from "@/lib/scenario/cities";
import { resolveCluster } from "@/lib/scenario/cluster";
import { unfitFor } from "@/lib/scenario/combinations";

/** What the sentences speak of: the cluster as it would be, and the cities that run it. */
export type Subject = { readonly cluster: Cluster; readonly sites: readonly City[] };

/** One answer: the words that stand in the sentence, and what it changes. */
export type Answer = { readonly text: string; readonly patch: ClusterPatch };

/** Words of a sentence that are a choice. `ask` is the question that they answer. */
export type Phrase = { readonly ask: string } & (
  | {
      readonly kind: "one";
      readonly answers: readonly Answer[];
      /** The answers are names that somebody else has given: they keep their small letters. */
      readonly isVerbatim?: true;
    }
  | {
      readonly kind: "several";
      readonly none: string;
      readonly joint: string;
      readonly chosen: readonly string[];
      readonly options: readonly { readonly value: string; readonly text: string }[];
      readonly patch: (values: readonly string[]) => ClusterPatch;
    }
  | {
      readonly kind: "amount";
      readonly value: number;
      readonly usual: readonly number[];
      readonly range: readonly [least: number, most: number];
      readonly tell: (value: number) => string;
      /** What a typed number counts: "ms", "copies". */
      readonly unit: string;
      readonly patch: (value: number) => ClusterPatch;
    }
  | { readonly kind: "rules" }
);

/** A sentence read aloud: plain words, and phrases between them. */
export type Sentence = readonly (string | Phrase)[];

/** True when the cluster already is what the answer would make of it. */
export function isChosen(cluster: Cluster, { patch }: Answer): boolean {
  return Object.entries(patch).every(([axis, value]) => holds(cluster[axis as keyof Cluster], value));
}

function holds(present: unknown, wanted: unknown): boolean {
  if (!isPlain(present) || !isPlain(wanted)) return same(present, wanted);
  return Object.entries(wanted).every(([field, value]) => holds(present[field], value));
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function same(a: unknown, b: unknown): boolean {
  // An axis that may be absent says no where it is.
  return canonicalJson((a ?? false) as Json) === canonicalJson((b ?? false) as Json);
}

/** The words that stand in the sentence now, in pieces: what joins several of them is no part of the choice. */
export function wordsOf(cluster: Cluster, phrase: Phrase): readonly string[] {
  switch (phrase.kind) {
    case "one":
      return [phrase.answers.find((answer) => isChosen(cluster, answer))?.text ?? "a custom setting"];
    case "several": {
      const texts = phrase.options
        .filter(({ value }) => phrase.chosen.includes(value))
        .map(({ text }) => text);
      return texts.length === 0 ? [phrase.none] : texts;
    }
    case "amount":
      return [phrase.tell(phrase.value)];
    case "rules": {
      const { length } = cluster.app.rules;
      return [length === 1 ? "1 merge rule" : `${length} merge rules`];
    }
  }
}

/** The cluster after an answer; the error is the reason why no such system could run here. */
export function after({ cluster, sites }: Subject, patch: ClusterPatch): Result<Cluster, string> {
  const wanted = resolveCluster(patch, cluster);
  const problem = wanted.ok
    ? unfitFor(
        wanted.value,
        sites.map(({ id }) => id),
      )
    : wanted.error;
  return wanted.ok && problem === null ? wanted : err(reasonOf(problem?.expected ?? ""));
}

/** Of "expected X: because Y" a person who looks at the choice needs only Y. */
function reasonOf(expected: string): string {
  const [, ...why] = expected.split(": ");
  return why.length === 0 ? expected : why.join(": ");
}

/** "1 s", "0.5 s", "2 min". */
export function duration(ms: number): string {
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return ms < 100 && ms > 0 ? `${ms} ms` : `${Number((ms / 1000).toFixed(2))} s`;
}

/** A choice of one, from words and what each sets. */
export function one(ask: string, answers: readonly (readonly [text: string, patch: ClusterPatch])[]): Phrase {
  return { kind: "one", ask, answers: answers.map(([text, patch]) => ({ text, patch })) };
}

/** A length of time, with the lengths that people usually want. */
export function time(
  ask: string,
  value: number,
  range: readonly [number, number],
  usual: readonly number[],
  patch: (ms: number) => ClusterPatch,
): Phrase {
  return { kind: "amount", unit: "ms", tell: duration, ask, value, range, usual, patch };
}

/** A small number of things. */
export function count(
  ask: string,
  value: number,
  range: readonly [number, number],
  unit: string,
  patch: (count: number) => ClusterPatch,
): Phrase {
  const [least, most] = range;
  const usual = Array.from({ length: Math.max(0, Math.min(most, 5) - least + 1) }, (_, i) => least + i);
  return { kind: "amount", tell: String, ask, value, range, usual, unit, patch };
}
