import { formatDuration, listOf } from "@/lib/protocol/format";
import type { WrittenValue } from "@/lib/protocol/lab/mechanism";
import { formatValueForDisplay } from "../../site/names";
import { outcomeOf } from "../value-text";
import type { Figure } from "./figure";

/** Cities that differ by less than this are not singled out. */
const noticeableMs = 300;
const maxValueChars = 16;

const latencyByCity: Figure = {
  label: "write latency at the sites",
  read({ waits: { latencies } }, { nameOf }) {
    const [fastest] = latencies;
    if (fastest === undefined) return null;
    const slowest = latencies.at(-1) ?? fastest;
    const [low, high] = [formatDuration(fastest.ms), formatDuration(slowest.ms)];
    const value = low === high ? low : `${low} to ${high}`;
    const sentence =
      slowest.ms - fastest.ms < noticeableMs
        ? `The sites typically answered in ${value}.`
        : `${nameOf(fastest.site)} waited ${low}, ${nameOf(slowest.site)} ${high}.`;
    return { sentence, value, amount: slowest.ms };
  },
};

const values: Figure = {
  label: "what became of the values",
  read({ values: written = [], notes: { mechanism } }, { nameOf }) {
    if (mechanism?.kind === "values" && mechanism.shape !== "register") return outcomeOf(mechanism);
    const having = (...outcomes: WrittenValue["outcome"][]) =>
      written
        .filter(({ outcome }) => outcomes.includes(outcome))
        .map(({ value }) => {
          const text = formatValueForDisplay(value, nameOf, maxValueChars);
          return typeof value === "string" ? `“${text}”` : text;
        });
    const siblings = having("sibling");
    const kept = having("kept", "chosen").at(-1);
    const lost = having("lost").at(-1);
    const rejected = having("rejected").at(-1);
    const replaced = having("replaced").at(-1);
    if (lost !== undefined) {
      const key = written[0]?.key ?? "value";
      const sentence = `The ${key} ${lost} was saved, then lost.${kept === undefined ? "" : ` The ${key} is ${kept}.`}`;
      return {
        sentence,
        value: lost,
        brief: `${lost} was saved, then lost`,
        label: "saved, then lost",
        isLoss: true,
      };
    }
    if (siblings.length > 1) {
      const value = listOf(siblings);
      const brief = `${value} were ${siblings.length === 2 ? "both" : "all"} kept`;
      return { sentence: `${brief}.`, value, brief, label: "kept as siblings" };
    }
    if (rejected !== undefined) {
      const sentence = `${kept === undefined ? "" : `${kept} was saved, and `}${rejected} was rejected.`;
      return { sentence, value: rejected, brief: `${rejected} was rejected`, label: "rejected" };
    }
    if (kept === undefined) return null;
    const sentence =
      replaced === undefined ? `${kept} was kept.` : `The later value, ${kept}, replaced ${replaced}.`;
    return { sentence, value: kept, brief: `${kept} was kept`, label: "kept" };
  },
};

export const writeFigures = { "latency-by-city": latencyByCity, values };
