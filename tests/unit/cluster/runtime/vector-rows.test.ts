import { expect, test } from "vitest";
import { cities } from "@/lib/cluster/presets/cities";
import { byteCodec, type Envelope } from "@/lib/cluster/runtime/codec";
import { decompress } from "@/lib/cluster/runtime/compression";
import { randomStream } from "@/lib/kernel/random";
import { siteMessageSchema } from "@/lib/protocol/site/message";

const hlc = { l: 1, c: 0 };
const digestOf = (seen: Record<string, number>): Envelope => ({
  m: { type: "digest", generation: 1, seen, hlc, stream: "mumbai", wallMs: 0 },
  t: { vc: {}, hlc },
});
const countsOf = (sites: number) =>
  Object.fromEntries(cities.slice(2, 2 + sites).map(({ id }, n) => [id, n]));

function textOf(envelope: Envelope): string {
  const frame = byteCodec.encode(envelope);
  const plain = frame.ok ? decompress(frame.value) : frame;
  return plain.ok ? new TextDecoder().decode(plain.value) : plain.error;
}
const decode = (text: string) => byteCodec.decode(new TextEncoder().encode(text));

test("a long version vector travels without its cities' names, and arrives whole", () => {
  const sent = digestOf({ ...countsOf(40), "lima#2": 7 });
  expect(textOf(sent)).not.toContain("tokyo");
  expect(decode(textOf(sent))).toEqual({ ok: true, value: sent });
});

test("any mix of incarnations, repeated cities and other names arrives whole", () => {
  const random = randomStream(1, "streams");
  const suffixes = ["", "", "#3", "#3", "#12", "#03", "#", "#3#4", "#1,2", "-east"];
  const stream = () => `${cities[random.below(cities.length)]?.id}${suffixes[random.below(suffixes.length)]}`;
  for (let run = 0; run < 200; run += 1) {
    const sent = digestOf(Object.fromEntries(Array.from({ length: 30 }, () => [stream(), random.below(20)])));
    expect(decode(textOf(sent))).toEqual({ ok: true, value: sent });
  }
});

test("a quorum write's vectors travel by position too", () => {
  const shadow = countsOf(40);
  const version = {
    key: "k",
    opId: "lima.a:1",
    op: null,
    stamp: 1,
    site: "lima",
    stream: "lima",
    shadow,
    context: shadow,
  };
  const m = siteMessageSchema.parse({
    type: "quorum-write",
    generation: 0,
    request: 1,
    owed: null,
    versions: [version],
  });
  const sent = { ...digestOf({}), m };
  expect(textOf(sent)).not.toContain("tokyo");
  expect(decode(textOf(sent))).toEqual({ ok: true, value: sent });
});

test("a small pod's vectors keep their names", () => {
  expect(JSON.parse(textOf(digestOf(countsOf(12))))).toEqual(digestOf(countsOf(12)));
});

test.each(['["1,x",{}]', '["1,-2",{}]', '["#3",{}]', '["1#x",{}]', '["1"]', '["1",{"__proto__":1}]'])(
  "the row %s is malformed",
  (row) => {
    const text = textOf(digestOf({})).replace('"seen":{}', `"seen":${row}`);
    expect(decode(text)).toEqual({ ok: false, error: "MALFORMED" });
  },
);
