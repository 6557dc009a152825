import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { decodeRunLink } from "@/app/_shared/player/decode-run-link";
import { isDataFragment } from "@/app/_shared/ui/fragment";
import { submissionsInText } from "@/app/(learn)/_shared/progress/submission-link";
import { solutionInLink } from "@/app/(learn)/merge/_components/link";
import { lessonInLink } from "@/app/(teach)/_shared/lesson-drafts/link";
import { hash32 } from "@/lib/kernel/random";

test("links of any format version hold data, and anchors do not", () => {
  expect(["1abc", "9abc", "main", ""].filter(isDataFragment)).toEqual(["1abc", "9abc"]);
});

const pack = (json: string) => deflateRawSync(json).toString("base64url");
const refusal = (text: string) => ({ ok: false, error: expect.stringContaining(text) });

async function readHandIn(data: string) {
  const checksum = (hash32(data) >>> 0).toString(16).padStart(8, "0");
  return (await submissionsInText(`#progress.1.${data.length}.${data}${checksum}`, 1))[0]?.submission;
}

test.each<[string, (data: string) => Promise<unknown>, number]>([
  ["run", (data) => decodeRunLink(`1${data}`), 2000],
  ["lesson", (data) => lessonInLink(`1${data}`), 512],
  ["merge", (data) => solutionInLink(`1${data}`), 31],
  ["hand-in", readHandIn, 512],
])("a %s link says whether it is too large, too deep or incomplete", async (_, read, maxKb) => {
  const large = pack(JSON.stringify("x".repeat((maxKb + 1) * 1024)));
  expect(await read(large)).toEqual(refusal(`too large: it holds more than ${maxKb} KB`));
  expect(await read(pack(`${"[".repeat(5000)}${"]".repeat(5000)}`))).toEqual(refusal("nested over 64 deep"));
  expect(await read(pack('{"name": "Truncated"}').slice(0, 12))).toEqual(refusal("incomplete"));
});

test("an overlong function or hand-in link is not called incomplete", async () => {
  const solution = JSON.stringify({ exercise: "counter", code: "x".repeat(4001) });
  expect(await solutionInLink(`1${pack(solution)}`)).toEqual(refusal("at most 4000 characters"));
  expect(await readHandIn("x".repeat(1_100_000))).toEqual(refusal("too large"));
});
