import { unitOfTask } from "@/app/_shared/results/result-text";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { formatDuration } from "@/lib/protocol/format";
import type { TextRun } from "@/lib/protocol/lab/text-merge";
import type { RunningSeat } from "@/lib/tab/view-model";
import { isAbout, shownAct } from "./scene";

type Row = { readonly label: string; readonly value: string | number; readonly isLoss?: boolean };

/** The student's own share of the figures that the act names. */
export function ownPartOf(view: RunningSeat, nameOf: NameOf): readonly Row[] {
  if (view.act?.task.do === "edit") return editFateOf(view);
  return [...countsOf(view), ...waitsOf(view), ...valuesOf(view, nameOf)];
}

function editFateOf(view: RunningSeat): readonly Row[] {
  const { sentence, writes } = shownAct(view)?.result ?? {};
  if (view.part !== "site" || sentence === undefined) return [];
  const isKeptBy = (rule: "lww" | "crdt") => sentence[rule].runs.some(({ author }) => author === view.site);
  const yours = view.act?.task.typo === undefined ? "Your word" : "Your fix";
  if (!isKeptBy("crdt")) {
    const wasSaved = view.tally?.saved || writes?.undelivered.some(({ site }) => site === view.site);
    return [{ label: yours, value: wasSaved ? "not merged yet" : "none saved" }];
  }
  const isAlsoInWinner = ({ author, text }: TextRun) =>
    author === view.site && sentence.lww.runs.some((run) => run.author !== null && run.text === text);
  const hasSameFix = view.act?.task.typo !== undefined && sentence.crdt.runs.some(isAlsoInWinner);
  return [
    {
      label: `${yours}, last-write-wins`,
      value: isKeptBy("lww") ? "kept" : hasSameFix ? "same fix kept" : "lost",
      isLoss: !isKeptBy("lww") && !hasSameFix,
    },
    { label: `${yours}, Yjs`, value: "kept" },
  ];
}

function countsOf(view: RunningSeat): readonly Row[] {
  const { act, tally, lostCount } = view;
  if (tally === undefined || act === null || act.task.do === "none") return [];
  const rows: Row[] = [{ label: `Your saved ${unitOfTask(act.task.do)}s`, value: tally.saved }];
  if (lostCount > 0 || isAbout(view, "lost-writes", "votes-kept"))
    rows.push({ label: "Lost afterwards", value: lostCount, isLoss: lostCount > 0 });
  if (isAbout(view, "stale-reads", "own-stale-reads"))
    rows.push({ label: "Your stale reads", value: tally.staleReads });
  return rows;
}

function waitsOf(view: RunningSeat): readonly Row[] {
  if (!isAbout(view, "write-latency", "fast-writes")) return [];
  const times = view.ops.flatMap(({ op, outcome, tookMs }) =>
    outcome?.status === "ok" && op.f !== "get" ? (tookMs ?? []) : [],
  );
  if (times.length === 0) return [];
  const label = `Your slowest ${view.hasAllOps ? "" : "recent "}${unitOfTask(view.act?.task.do)}`;
  return [{ label, value: formatDuration(Math.max(...times)) }];
}

function valuesOf(view: RunningSeat, nameOf: NameOf): readonly Row[] {
  if (view.part !== "site" || view.act === null) return [];
  const rows: Row[] = [];
  const write = view.podSnapshot?.live?.values?.writes.findLast(({ site }) => site === view.site);
  if (write !== undefined) {
    const value = formatValueForDisplay(write.value, nameOf, 30);
    const fate = write.isRejected ? ", rejected" : view.lostCount > 0 ? ", lost" : "";
    rows.push({ label: "Your site wrote", value: value + fate, isLoss: fate !== "" });
  }
  const { do: does, key } = view.act.task;
  const held = view.engine.keys[key];
  const isTotal = does === "vote" && shownAct(view)?.shows === "merge";
  if (held !== undefined && (isTotal || does === "cart" || does === "none"))
    rows.push({
      label: `Your site’s ${isTotal ? "total" : key} now`,
      value: formatValueForDisplay(held.value, nameOf, 60),
    });
  return rows;
}
