"use client";
import { useEffect, useMemo, useRef, useState } from "react";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { fateLooks } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import { Section } from "@/app/(class)/_shared/ui/section";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { Receipt } from "@/lib/cluster/merge/receipts";
import { ruleFacts } from "@/lib/cluster/merge/rules/facts";
import { canonicalJson, type Json } from "@/lib/kernel/json";
import { type MergeRule, mergeRules } from "@/lib/protocol/cluster";
import { abridge, describeWrite } from "@/lib/protocol/format";
import { siblingValuesOf } from "@/lib/protocol/siblings";
import { LazyTerms } from "../lazy-terms";

type Merges = EngineSnapshot["merges"];

/** The best-known rules. The others are behind "More rules". */
const commonRules: readonly MergeRule[] = ["lww", "lww-hlc", "siblings", "crdt", "app"];

/**
 * Compares a key's value under every merge rule, given the same writes. Each row expands to list what that rule lost
 * and why. If `comparedKey` names a key, it is preselected and the table scrolls into view.
 */
export function RulesTable({
  engine,
  comparedKey,
  nameOf,
}: {
  readonly engine: EngineSnapshot;
  readonly comparedKey: string | null;
  readonly nameOf: NameOf;
}) {
  const { merges } = engine;
  const keys = useMemo(
    () => [...new Set(mergeRules.flatMap((rule) => Object.keys(merges[rule] ?? {})))].sort(),
    [merges],
  );
  const differing = useMemo(() => keys.filter((key) => differs(merges, key)), [keys, merges]);
  const [chosen, setChosen] = useState(comparedKey);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (comparedKey !== null) box.current?.scrollIntoView({ block: "center" });
  }, [comparedKey]);
  const [isOpen, setOpen] = useState(false);
  const activeRule = engine.view?.cluster.merge;
  const rules = mergeRules.filter((rule) => isOpen || commonRules.includes(rule) || rule === activeRule);
  const key = chosen !== null && keys.includes(chosen) ? chosen : (differing[0] ?? keys[0]);
  if (key === undefined) return null;
  return (
    <div ref={box}>
      <Section
        title={
          <>
            <span translate="no">“{key}”</span> under each merge rule
          </>
        }
        aside={
          keys.length > 1 && (
            <select
              aria-label="Key to compare"
              value={key}
              onChange={(event) => setChosen(event.target.value)}
              className="max-w-40 rounded-md bg-canvas py-0.5 text-right"
            >
              {keys.slice(0, 500).map((name) => (
                <option translate="no" key={name} value={name}>
                  {differing.includes(name) ? `${name} (results differ)` : name}
                </option>
              ))}
            </select>
          )
        }
      >
        <ul>
          {rules.map((rule) => (
            <RuleRow key={rule} rule={rule} engine={engine} nameOf={nameOf} name={key} />
          ))}
        </ul>
        <p className="flex flex-wrap items-center gap-x-5 gap-y-1 pt-1 text-label text-muted">
          {barsOf(merges, key, merges.crdt?.[key] ?? null).length > 1 && (
            <>
              <LegendItem className={fateLooks.kept}>kept by last-write-wins</LegendItem>
              <LegendItem className={fateLooks.lost}>lost by last-write-wins</LegendItem>
            </>
          )}
          {!isOpen && (
            <button
              type="button"
              onClick={() => setOpen(true)}
              className="py-1 text-text underline underline-offset-4"
            >
              More rules
            </button>
          )}
        </p>
      </Section>
    </div>
  );
}

function LegendItem({ className, children }: { readonly className: string; readonly children: string }) {
  return (
    <span>
      <span
        aria-hidden="true"
        className={`mr-1.5 inline-block h-3 w-5 rounded-[3px] border-2 ${className}`}
      />
      {children}
    </span>
  );
}

function differs(merges: Merges, key: string): boolean {
  return new Set(mergeRules.map((rule) => canonicalJson(merges[rule]?.[key] ?? null))).size > 1;
}

function RuleRow({
  rule,
  name,
  engine,
  nameOf,
}: {
  readonly rule: MergeRule;
  readonly name: string;
  readonly engine: EngineSnapshot;
  readonly nameOf: NameOf;
}) {
  const value = engine.merges[rule]?.[name] ?? null;
  const receipts = engine.receipts.filter((receipt) => receipt.merge === rule && receipt.key === name);
  const lost = receipts.filter(({ outcome, unseen }) => outcome === "overwritten" && unseen);
  const merged = receipts.filter(({ outcome }) => outcome === "merged");
  const bars = barsOf(engine.merges, name, value);
  return (
    <li>
      <details className="group">
        <summary className="grid min-h-7 cursor-pointer grid-cols-[8.5rem_minmax(0,1fr)_auto] items-center gap-2 text-label wide:min-h-7.5 wide:grid-cols-[9.5rem_minmax(0,1fr)_auto] wide:text-words">
          <span className={cx("truncate", rule === engine.view?.cluster.merge && "font-semibold")}>
            {shortNames[rule] ?? ruleFacts[rule].name}
          </span>
          {bars.length > 0 && (
            <span aria-hidden="true" className="flex gap-0.5">
              {bars.map((bar, i) => (
                <span
                  // biome-ignore lint/suspicious/noArrayIndexKey: the order is fixed.
                  key={i}
                  style={{ width: `${bar.share * 100}%` }}
                  className={cx(
                    "h-3 rounded-[3px] border-2 wide:h-4",
                    fateLooks[bar.isKept ? "kept" : "lost"],
                    bar.apart && "ml-2",
                  )}
                />
              ))}
            </span>
          )}
          <b
            translate="no"
            className={cx(
              "text-right font-[650] tracking-[-0.02em]",
              // Non-numeric values also take up the bar's column.
              bars.length > 0 ? "max-w-45 truncate" : "col-span-2 py-0.5 leading-tight text-balance",
              lost.length > 0 && "text-diverged",
            )}
          >
            {formatValueForDisplay(value, nameOf, bars.length > 0 ? 40 : 120)}
          </b>
        </summary>
        <div className="pb-3 text-note text-muted">
          <p>
            <LazyTerms text={`${ruleFacts[rule].name}. ${ruleFacts[rule].how}`} />{" "}
            {lost.length === 0
              ? "No writes were lost under this rule."
              : `${lost.length} ${lost.length === 1 ? "write was" : "writes were"} silently overwritten.`}
          </p>
          <ReceiptList receipts={[...lost, ...merged]} />
        </div>
      </details>
    </li>
  );
}

const shortNames: Partial<Readonly<Record<MergeRule, string>>> = {
  "lww-hlc": "Hybrid clock",
  "siblings-vv": "Version vector",
  crdt: "CRDT",
  app: "Custom merge",
};

type Bar = { readonly share: number; readonly isKept: boolean; readonly apart: boolean };

/**
 * Splits a count into bar segments: what last-write-wins keeps (`isKept`) and what it loses. Siblings are drawn with
 * a gap between them (`apart`). Empty for non-numeric values.
 */
function barsOf(merges: Merges, key: string, value: Json): readonly Bar[] {
  const crdtTotal = merges.crdt?.[key];
  const lwwTotal = merges.lww?.[key];
  if (typeof crdtTotal !== "number" || typeof lwwTotal !== "number" || crdtTotal <= 0) return [];
  const fullScale = Math.max(crdtTotal, lwwTotal) * 1.1;
  const parts =
    siblingValuesOf(value) ??
    (typeof value === "number" && value > lwwTotal ? [value - lwwTotal, lwwTotal] : [value]);
  return parts.flatMap((part, i) =>
    typeof part === "number" && part > 0
      ? [
          {
            share: part / fullScale,
            isKept: i === parts.lastIndexOf(lwwTotal),
            apart: i > 0 && siblingValuesOf(value) !== null,
          },
        ]
      : [],
  );
}

function ReceiptList({ receipts }: { readonly receipts: readonly Receipt[] }) {
  const { shown, more } = abridge(receipts, 6);
  return (
    <ul className="mt-1 space-y-1">
      {shown.map((receipt) => (
        <li key={receipt.op}>
          <span className="text-text">{describeWrite(receipt.op)}</span>: {receipt.why}
        </li>
      ))}
      {more > 0 && <li>and {more} more</li>}
    </ul>
  );
}
