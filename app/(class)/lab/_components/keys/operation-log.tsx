import { Check, CircleQuestionMark, EqualNot, LoaderCircle, X } from "lucide-react";
import type { NameOf } from "@/app/_shared/site/names";
import { fateLooks } from "@/app/_shared/site/write-mark";
import { operationText, shortValue } from "@/app/_shared/ui/format";
import { FoldedSection } from "@/app/(class)/_shared/ui/section";
import { type Outcome, returnsCount } from "@/lib/protocol/operation";
import type { OpLine, RunningSeat } from "@/lib/tab/view-model";

type Props = { readonly view: Pick<RunningSeat, "ops" | "lost">; readonly nameOf: NameOf };

/** This seat's operations and their outcomes, newest first. */
export function OperationLog({ view, nameOf }: Props) {
  const { ops } = view;
  return (
    <FoldedSection title="Your operations" aside={<Tally kinds={ops.map((line) => kindOf(line, view))} />}>
      {ops.length === 0 ? (
        <p className="text-muted">Your reads and writes will appear here.</p>
      ) : (
        <ol
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling list must be reachable by keyboard.
          tabIndex={0}
          aria-label="Operations, newest first"
          className="-mx-1 max-h-[26rem] overflow-y-auto px-1"
        >
          {ops.map((line) => (
            <li key={line.id} className="flex gap-2 border-t border-line py-1.5 first:border-t-0">
              <Operation line={line} view={view} nameOf={nameOf} />
            </li>
          ))}
        </ol>
      )}
    </FoldedSection>
  );
}

function Tally({ kinds }: { readonly kinds: readonly Kind[] }) {
  const count = (kind: Kind) => kinds.filter((each) => each === kind).length;
  return (
    <p className="text-caption text-muted">
      {count("ok")} ok · {count("fail")} failed · {count("unknown")} unknown
      {count("lost") > 0 && ` · ${count("lost")} lost`}
    </p>
  );
}

function outcomeDetails(line: OpLine, nameOf: NameOf): string {
  const took = line.tookMs === null ? "" : ` · ${Math.round(line.tookMs)} ms`;
  const { outcome } = line;
  if (outcome === null) return "waiting for a response";
  if (outcome.status !== "ok") return `${outcome.why}${took}`;
  return `served by ${nameOf(outcome.servedBy)}, epoch ${outcome.epoch}${took}`;
}

/** The outcome of the latest operation, shown beside the form. */
export function OperationResult({ view, nameOf }: Props) {
  const [line] = view.ops;
  if (line === undefined) return null;
  return (
    <p className="mt-3 flex gap-2">
      <Operation line={line} view={view} nameOf={nameOf} />
    </p>
  );
}

function Operation({ line, view, nameOf }: Props & { readonly line: OpLine }) {
  const { op, outcome } = line;
  return (
    <>
      <OutcomeMark kind={kindOf(line, view)} />
      <span className="min-w-0 flex-1 text-caption wrap-anywhere">
        <span translate="no" className="block font-mono">
          {operationText(op)}
          {outcome?.status === "ok" &&
            (op.f === "get" || returnsCount(op)) &&
            ` → ${shortValue(outcome.value)}`}
        </span>{" "}
        <span className="text-muted">{outcomeDetails(line, nameOf)}</span>
      </span>
    </>
  );
}

type Kind = Outcome["status"] | "waiting" | "lost";

function kindOf({ id, outcome }: OpLine, { lost }: Props["view"]): Kind {
  return lost.some(({ op }) => op === id) ? "lost" : (outcome?.status ?? "waiting");
}

/** Each outcome has its own shape and label, so that `unknown` cannot be mistaken for success or failure. */
const outcomeStyles: Record<Kind, { icon: typeof Check; className: string; word: string }> = {
  ok: { icon: Check, className: `${fateLooks.kept} rounded-full`, word: "ok" },
  lost: { icon: EqualNot, className: fateLooks.lost, word: "lost" },
  fail: { icon: X, className: "border-dead text-text rounded-[3px]", word: "failed" },
  unknown: {
    icon: CircleQuestionMark,
    className: `${fateLooks.pending} rounded-full`,
    word: "unknown",
  },
  waiting: { icon: LoaderCircle, className: "border-transparent text-muted", word: "pending" },
};

function OutcomeMark({ kind }: { readonly kind: Kind }) {
  const { icon: Icon, className, word } = outcomeStyles[kind];
  return (
    <span className="inline-flex w-23 shrink-0 items-center gap-1.5 text-caption font-medium">
      <span className={`inline-flex size-5 items-center justify-center border-2 ${className}`}>
        <Icon aria-hidden="true" className="size-3.5" strokeWidth={2.6} />
      </span>
      {word}
    </span>
  );
}
