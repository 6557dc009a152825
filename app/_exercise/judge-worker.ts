import { type Story, storyOf } from "@/lib/exercise/accidents";
import { type People, people } from "@/lib/exercise/people";
import { canonicalJson } from "@/lib/kernel/json";
import { hash32 } from "@/lib/kernel/random";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import { openForRules } from "@/lib/sandbox/for-rules";
import { judgeStory, type Played, playStory, smallestStory } from "@/lib/tools/exercise";

type Tried = { readonly exercise: string; readonly cluster: ClusterPatch };
export type Question = Tried &
  (
    | { readonly ask: "accidents"; readonly seeds: readonly number[] }
    /** Runs one test case with the given function. */
    | { readonly ask: "story"; readonly story: Story }
    /** Shrinks a failing test case to a minimal example. */
    | { readonly ask: "smallest"; readonly seed: number }
  );
export type Judged = {
  readonly seed: number;
  readonly isWrong: boolean;
  readonly saidYes: boolean;
  /** Hash of the sites' final state. */
  readonly made: number;
  /** Why the sandbox stopped the function. This ends the test, as every further partition would be as slow. */
  readonly runaway: string | undefined;
};
export type Answer =
  | { readonly judged: readonly Judged[] }
  | { readonly story: Story; readonly played: Played };

/** Results are batched and posted at most this often. */
const tellEveryMs = 100;
const tell = (answer: Answer) => self.postMessage(answer);

self.onmessage = async ({ data }: MessageEvent<Question>) => {
  const about = people[data.exercise];
  if (about === undefined) return;
  await openForRules(data.cluster.app?.rules ?? []);
  if (data.ask === "accidents") return judge(about, data.cluster, data.seeds);
  const story = data.ask === "story" ? data.story : smallestStory(about, storyOf(data.seed), data.cluster);
  tell({ story, played: playStory(about, story, data.cluster) });
};

function judge(about: People, cluster: ClusterPatch, seeds: readonly number[]): void {
  let judged: Judged[] = [];
  let toldAt = Number.NEGATIVE_INFINITY;
  for (const seed of seeds) {
    const { wrong, saidYes, end, runaway } = judgeStory(about, storyOf(seed), cluster);
    judged.push({ seed, isWrong: wrong !== null, saidYes, made: hash32(canonicalJson(end)), runaway });
    if (runaway !== undefined) {
      tell({ judged });
      return;
    }
    if (performance.now() - toldAt < tellEveryMs && seed !== seeds.at(-1)) continue;
    toldAt = performance.now();
    tell({ judged });
    judged = [];
  }
}
