import { toJSONSchema } from "zod";
import { traceEventSchema } from "../../lib/protocol/trace";
import { recordedReportSchema } from "../../lib/simulator/formats/histories/read-histories";
import { scenarioSchema } from "../../lib/simulator/scenario/schema";
import { journalRecordSchema } from "../../lib/tab/disk/journal-idb";
import { lessonSchema } from "../../lib/teaching/lesson/schema";
import { labEventSchema } from "../../server/lab/events";
import type { JsonSchema } from "./schema-compatibility";

/** Schemas of every persisted format that later versions must read. */
const formats = {
  journal: journalRecordSchema,
  labEvent: labEventSchema,
  lesson: lessonSchema,
  report: recordedReportSchema,
  scenario: scenarioSchema,
  trace: traceEventSchema,
} as const;
export type FormatName = keyof typeof formats;
export const formatNames = Object.keys(formats) as FormatName[];

export function presentFormat(name: FormatName): JsonSchema {
  return toJSONSchema(formats[name], { io: "input", unrepresentable: "any", reused: "ref" }) as JsonSchema;
}

/** The fields of a lab's events that an earlier release could leave out. */
const defaulted = "lesson expiry act missing number isBot atMs isClaim resumeAtMs".split(" ");

/** These are rewritten, so their schemas cannot be compared. */
export const rewrittenEvents = ["lesson", "experiment"];

/** The present format, widened by what the `restore` folders convert first. Tests on fixtures check that they do. */
export function readableFormat(name: FormatName): JsonSchema {
  return JSON.parse(JSON.stringify(presentFormat(name)), (key, value) => {
    if (!Array.isArray(value)) return value;
    if (key === "enum" && value.includes("phi-exponential")) return [...value, "swim"];
    if (key !== "required") return value;
    if (value.includes("epochSeen")) return value.filter((field) => !["disk", "joining"].includes(field));
    if (value.includes("type") && name === "labEvent")
      return value.filter((field) => !defaulted.includes(field));
    const isCheckpoint = value.includes("figures") && value.includes("savedBy");
    const filledIn = isCheckpoint
      ? ["wait", "lostBy", "losses", "students"]
      : ["lastReset", "disks", "runners"];
    return value.filter((field) => !filledIn.includes(field));
  });
}
