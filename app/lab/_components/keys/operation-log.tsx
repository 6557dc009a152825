import { Check, CircleQuestionMark, LoaderCircle, X } from "lucide-react";
import type { ReactNode } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { operationText, shortValue } from "@/app/_shared/ui/format";
import { FoldedSection } from "@/app/_shared/ui/section";
import { type Outcome, returnsCount } from "@/lib/protocol/operation";
import type { OpLine } from "@/lib/session/view-model";

/** This seat's operations and their outcomes, newest first. */
export function OperationLog({ ops, nameOf }: { readonly ops: readonly OpLine[]; readonly nameOf: NameOf }) {
  return (
    <FoldedSection title="Your operations" aside={<Tally ops={ops} />}>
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
              <OutcomeMark outcome={line.outcome} />
              <div className="min-w-0 flex-1">
                <p translate="no" className="font-mono text-caption break-words">
                  {operationText(line.op)}
                </p>
                <p className="text-caption text-muted wrap-anywhere">{outcomeDetails(line, nameOf)}</p>
              </div>
            </li>
          ))}
        </ol>
      )}
    </FoldedSection>
  );
}

function Tally({ ops }: { readonly ops: readonly OpLine[] }) {
  const count = (status: string) => ops.filter((line) => line.outcome?.status === status).length;
  return (
    <p className="text-caption text-muted">
      {count("ok")} ok · {count("fail")} failed · {count("unknown")} unknown
    </p>
  );
}

function outcomeDetails(line: OpLine, nameOf: NameOf): ReactNode {
  const took = line.tookMs === null ? "" : ` · ${Math.round(line.tookMs)} ms`;
  const { outcome } = line;
  if (outcome === null) return "waiting for a response";
  if (outcome.status !== "ok") return `${outcome.why}${took}`;
  const showsValue = line.op.f === "get" || returnsCount(line.op);
  return (
    <>
      {showsValue && <span translate="no">{shortValue(outcome.value)} · </span>}
      {`served by ${nameOf(outcome.servedBy)}, epoch ${outcome.epoch}${took}`}
    </>
  );
}

/** The outcome of the latest operation, shown beside the form. */
export function OperationResult({
  line,
  nameOf,
}: {
  readonly line: OpLine | undefined;
  readonly nameOf: NameOf;
}) {
  if (line === undefined) return null;
  return (
    <p className="mt-3 flex items-baseline gap-2 text-note">
      <OutcomeMark outcome={line.outcome} />
      <span className="min-w-0 wrap-anywhere">
        <span translate="no" className="font-mono text-caption">
          {operationText(line.op)}
        </span>
        <span className="text-muted"> {outcomeDetails(line, nameOf)}</span>
      </span>
    </p>
  );
}

type Kind = Outcome["status"] | "waiting";

/** Each outcome has its own shape and label, so that `unknown` cannot be mistaken for success or failure. */
const outcomeStyles: Record<Kind, { icon: typeof Check; className: string; word: string }> = {
  ok: { icon: Check, className: "border-transparent bg-replica text-replica-ink rounded-full", word: "ok" },
  fail: { icon: X, className: "border-dead text-text rounded-[3px]", word: "failed" },
  unknown: {
    icon: CircleQuestionMark,
    className: "border-dashed border-suspect text-text rounded-full",
    word: "unknown",
  },
  waiting: { icon: LoaderCircle, className: "border-transparent text-muted", word: "pending" },
};

function OutcomeMark({ outcome }: { readonly outcome: Outcome | null }) {
  const { icon: Icon, className, word } = outcomeStyles[outcome?.status ?? "waiting"];
  return (
    <span className="inline-flex w-23 shrink-0 items-center gap-1.5 text-caption font-medium">
      <span className={`inline-flex size-5 items-center justify-center border-2 ${className}`}>
        <Icon aria-hidden="true" className="size-3.5" strokeWidth={2.6} />
      </span>
      {word}
    </span>
  );
}
