/** Tells a counterexample in two or three steps. */

import { findWording } from "../../../cluster/faults/describe";
import { cityName } from "../../../cluster/presets/cities";
import { must } from "../../../kernel/assert";
import { capitalise, formatCount, listOf, seconds } from "../../../protocol/format";
import type { ReportOp } from "../../../protocol/report";
import { type Attack, actionsOf } from "./attacks";
import { resurrectedItems } from "./items";
import { type Measurement, never, type Trial } from "./measures";
import { convergeMs } from "./scenario";
import type { Brief, Requirement } from "./schema";

export type Step = {
  readonly fromMs: number;
  readonly toMs?: number;
  readonly text: string;
  readonly detail?: string;
};
export type Story = { readonly headline: string; readonly steps: readonly Step[] };

function faultStep(attack: Attack | null): Step {
  if (attack === null) return { fromMs: 0, text: "Nothing fails", detail: "Every site and link is healthy." };
  const [first, second] = actionsOf(attack).map((verb) => findWording(verb.do).clause(verb, cityName));
  const { subject, predicate } = must(first, "an attack has a fault");
  const { kind, atMs, downMs, repairedMs } = attack;
  const later = downMs > atMs ? `, and ${second?.predicate} ${seconds(downMs - atMs)} later` : "";
  const repair = kind.endsWith("destroy") ? "An empty server replaces it" : "It is back";
  const text = capitalise(`${subject} ${predicate}${later}`);
  return { fromMs: atMs, text, detail: `${repair} at ${seconds(repairedMs)}.` };
}

const listCities = (ops: readonly ReportOp[], field: "home" | "servedBy") =>
  [...new Set(ops.flatMap((op) => op[field] ?? []))].map(cityName);

function during(ops: readonly ReportOp[], text: string, detail?: string): Step {
  const times = ops.map(({ status, callMs, retMs }) => (status === "ok" ? (retMs ?? callMs) : callMs));
  return {
    fromMs: Math.min(...times),
    toMs: Math.max(...times),
    text,
    ...(detail !== undefined && { detail }),
  };
}

/** The first site other than the attacked one to become primary after the fault, unless it acknowledged `lost` itself. */
function promotionStep({ attack, report }: Trial, ending = "", lost: readonly ReportOp[] = []): Step[] {
  const role = report.roles.find(
    ({ atMs, role, site }) =>
      attack !== null && atMs > attack.atMs && role === "primary" && site !== attack.site,
  );
  return role === undefined || lost.some(({ servedBy }) => servedBy === role.site)
    ? []
    : [
        {
          fromMs: role.atMs,
          text: `${cityName(role.site)} is ${report.config.mode === "consensus" ? "elected" : "promoted"}${ending}`,
        },
      ];
}

/** Explains the first of these requests' errors that the steps do not already explain. */
function explainErrors(ops: readonly ReportOp[]): string | undefined {
  const reasons: Partial<Record<NonNullable<ReportOp["error"]>, string>> = {
    OVERLOADED: "A site is at capacity, and rejects requests.",
    SIBLINGS: "Concurrent writes have left siblings, and nobody resolves them.",
    NO_BALANCER: "No load balancer is left to take them.",
    NO_PRIMARY: "There is no primary to take them.",
  };
  return ops.flatMap(({ error }) => (error === null ? [] : (reasons[error] ?? []))).at(0);
}

export function tellStory(
  brief: Brief,
  { measure }: Requirement,
  trial: Trial,
  { value, ops, fromMs = 0 }: Measurement,
): Story {
  const count = (n: number) => formatCount(n, ...brief.unit);
  const subject = trial.attack === null ? "Even without a fault, this design" : "This attack";
  const tell = (headline: string, ...steps: Step[]) => ({
    headline,
    steps: [faultStep(trial.attack), ...steps.sort((a, b) => a.fromMs - b.fromMs)],
  });
  const atEnd = (text: string): Step => ({ fromMs: trial.durationMs, text });
  const clients = `Clients in ${listOf(listCities(ops, "home"))}`;
  const servers = listCities(ops, "servedBy");
  const serversDo = (one: string, many: string) => `${listOf(servers)} ${servers.length === 1 ? one : many}`;

  function loss(lost: readonly ReportOp[], total: number): Story {
    const headline = `${subject} loses ${count(total)}.`;
    if (lost.length === 0) return tell(headline, atEnd("Concurrent writes have overwritten each other"));
    const them = total === 1 ? "it" : "them";
    const successors = promotionStep(trial, ` without ${them}`, lost);
    const [promoted = atEnd(`In the end, no site has ${them}`)] = successors;
    return tell(
      headline,
      during(lost, `${serversDo("acknowledges", "acknowledge")} ${count(lost.length)}`),
      promoted,
    );
  }

  switch (measure) {
    case "lostWrites":
      return loss(ops, value);
    case "lostOldItems":
    case "lostSpanMs":
      return loss(ops, ops.length);
    case "wrongItems": {
      const back = resurrectedItems(trial.report);
      if (back.length < ops.length)
        return loss(
          ops.filter((op) => !back.includes(op)),
          ops.length - back.length,
        );
      const removed = during(back, `Shoppers remove ${count(back.length)}`);
      return tell(
        `${subject} brings back ${count(back.length)}.`,
        removed,
        atEnd("A merge has put them back in the cart"),
      );
    }
    case "divergence":
      return tell(
        `${subject} leaves different ${brief.shoppers.length > 0 ? "carts" : brief.unit[1]}.`,
        atEnd(`The copies still differ ${convergeMs / 1000} s after the last write`),
      );
    case "staleReads":
      return tell(
        `${subject} causes ${formatCount(value, "stale read")}.`,
        ...promotionStep(trial),
        during(ops, `${serversDo("answers", "answer")} with an old value`),
      );
    case "badReadsPct":
      return tell(
        `${subject} spoils ${value}% of reads.`,
        during(
          ops,
          `${formatCount(ops.length, "read is", "reads are")} rejected, slow or out of date`,
          explainErrors(ops),
        ),
      );
    case "failedWrites":
      return tell(
        `${subject} fails to save ${count(value)}.`,
        during(ops, `${clients} cannot write`, explainErrors(ops)),
      );
    case "recoveryMs": {
      const outage = during(
        ops,
        `Writes from ${listOf(listCities(ops, "home"))} fail or stall`,
        explainErrors(ops),
      );
      const toMs = Math.min(trial.durationMs, fromMs + value);
      return tell(
        value === never
          ? "Writes never recover from this attack."
          : `Writes take ${value / 1000} s to recover.`,
        ...(ops.length === 0 ? [] : [{ ...outage, fromMs, toMs }]),
        ...promotionStep(trial),
      );
    }
    case "writeP95Ms":
    case "readP95Ms":
    case "cutOffWriteP95Ms": {
      const what = measure === "readP95Ms" ? "reads" : "writes";
      if (value === never)
        return tell(
          `${subject} makes ${what} fail.`,
          during(ops, `${clients} get errors`, explainErrors(ops)),
        );
      const step = during(
        ops,
        `${clients} wait ${value} ms`,
        `${serversDo("serves", "serve")} their slowest ${what}. That includes waiting for any other site.`,
      );
      return tell(`${subject} makes ${what} take ${value} ms.`, step);
    }
  }
}
