import type { City } from "@/lib/cluster/presets/cities";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { membershipProblem } from "@/lib/cluster/presets/combinations";
import { reasonOf } from "@/lib/cluster/presets/problem";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import { err, type Result } from "@/lib/kernel/result";
import type { Cluster, ClusterPatch } from "@/lib/protocol/cluster";
import { trustsEmptyDisk } from "@/lib/protocol/deciders";
import { formatCount, formatSetting } from "@/lib/protocol/format";

/** The configuration being edited and the sites that would run it. */
export type ClusterContext = { readonly cluster: Cluster; readonly sites: readonly City[] };

/** An option: its text in the sentence, and the patch that it applies. */
export type Answer = { readonly text: string; readonly patch: ClusterPatch };

/**
 * An editable part of a sentence. `title` heads its menu. For an amount, `suggestions` lists suggested values and `format`
 * formats one.
 */
export type Phrase = { readonly title: string } & (
  | {
      readonly kind: "one";
      readonly answers: readonly Answer[];
      /** The options are a vendor's literal setting values and must not be capitalised. */
      readonly isVerbatim?: true;
    }
  | {
      readonly kind: "several";
      readonly none: string;
      readonly separator: string;
      readonly chosen: readonly string[];
      readonly options: readonly { readonly value: string; readonly text: string }[];
      readonly patch: (values: readonly string[]) => ClusterPatch;
    }
  | {
      readonly kind: "amount";
      readonly value: number;
      readonly suggestions: readonly number[];
      readonly range: readonly [min: number, max: number];
      readonly format: (value: number) => string;
      /** Label beside the custom value input, such as "ms" or "replicas". */
      readonly unit: string;
      readonly patch: (value: number) => ClusterPatch;
    }
  | { readonly kind: "rules" }
);

/** Plain text interleaved with editable phrases. */
export type Sentence = readonly (string | Phrase)[];

/** True if the cluster already matches the option's patch. */
export function isChosen(cluster: Cluster, { patch }: Answer): boolean {
  return matchesPatch({ ...cluster, trustEmptyDisk: trustsEmptyDisk(cluster) }, patch);
}

function matchesPatch(present: unknown, wanted: unknown): boolean {
  if (!isPlainObject(present) || !isPlainObject(wanted)) return same(present, wanted);
  return Object.entries(wanted).every(([field, value]) => matchesPatch(present[field], value));
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function same(a: unknown, b: unknown): boolean {
  // An absent optional setting equals false.
  return canonicalJson((a ?? false) as Json) === canonicalJson((b ?? false) as Json);
}

/** The phrase's current text: one string per selected option, without separators. */
export function selectedTextsOf(cluster: Cluster, phrase: Phrase): readonly string[] {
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
      return [phrase.format(phrase.value)];
    case "rules": {
      const { length } = cluster.app.rules;
      return [formatCount(length, "merge rule")];
    }
  }
}

/** Applies a patch and checks the result against the sites. Errors are user-facing messages. */
export function tryClusterPatch(
  { cluster, sites }: ClusterContext,
  patch: ClusterPatch,
): Result<Cluster, string> {
  const wanted = resolveCluster(patch, cluster);
  const problem = wanted.ok
    ? membershipProblem(
        wanted.value,
        sites.map(({ id }) => id),
      )
    : wanted.error;
  return wanted.ok && problem === null ? wanted : err(reasonOf(problem?.expected ?? ""));
}

/** Builds a single-choice phrase. */
export function choicePhrase(
  title: string,
  answers: readonly (readonly [text: string, patch: ClusterPatch])[],
): Phrase {
  return { kind: "one", title, answers: answers.map(([text, patch]) => ({ text, patch })) };
}

/** Builds a duration phrase. All values are in ms. */
export function durationPhrase(
  title: string,
  value: number,
  range: readonly [number, number],
  suggestions: readonly number[],
  patch: (ms: number) => ClusterPatch,
): Phrase {
  return { kind: "amount", unit: "ms", format: formatSetting, title, value, range, suggestions, patch };
}

/** Builds an integer phrase that suggests values up to 5. */
export function count(
  title: string,
  value: number,
  range: readonly [number, number],
  unit: string,
  patch: (count: number) => ClusterPatch,
): Phrase {
  const [min, max] = range;
  const suggestions = Array.from({ length: Math.max(0, Math.min(max, 5) - min + 1) }, (_, i) => min + i);
  return { kind: "amount", format: String, title, value, range, suggestions, unit, patch };
}
