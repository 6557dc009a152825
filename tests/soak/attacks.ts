import type { Random } from "../../lib/kernel/random";
import { planes } from "../../lib/protocol/lab/wire";
import type { FakeSeat } from "../server/fake-seat";

/** Well-formed wire messages for each plane, used as fuzzing seeds. */
const messages: Readonly<Record<keyof typeof planes, readonly string[]>> = {
  control: [
    '["trace","pod-1",[{"site":"mumbai","e":1,"vc":{"mumbai":1},"atMs":1,"errMs":0,"wallMs":0,"hlc":[0,0],"kind":"note","text":"x"}]]',
    '["report",{"links":[],"lagOps":null,"cannotWrite":null,"diverged":false}]',
    '["signal",{"to":"frankfurt","toIncarnation":1,"signal":{"type":"offer","attempt":1,"sdp":"v=0"}}]',
    '["command",{"do":"kick","site":"mumbai"}]',
    '["run",{"opId":"a:1","session":"a","op":{"f":"get","key":"x"}}]',
  ],
  coordination: [
    '["message",{"type":"heartbeat","incarnation":1,"beat":1,"sentMono":1,"viewNumber":1,"epoch":1,"generation":0,"role":"primary","position":{"epoch":1,"lsn":1},"seenDigest":"","syncSet":[],"hidden":false,"appliedLsn":0,"upstream":null,"peers":[]}]',
    '["message",{"type":"release","incarnation":1,"epoch":1,"position":{"epoch":1,"lsn":1}}]',
  ],
  edge: ['["request",{"opId":"a:1"}]'],
  relay: ['["frames",[{"site":"frankfurt","incarnation":1,"bytes":"text"}]]', '["frames",null]'],
};

const pieces = [
  "null",
  "-1",
  "9007199254740991",
  "1e999",
  '"__proto__"',
  "[]",
  "{}",
  '""',
  "true",
  '"\\u0000"',
];

/** Sends some mutated frames on every plane of a seat. */
export function attack(seat: FakeSeat, random: Random, count: number): void {
  for (const plane of Object.keys(messages) as (keyof typeof planes)[]) {
    const { engine } = seat[plane].io;
    if (!seat[plane].connected) continue;
    for (let n = 0; n < count; n += 1) {
      const text = messages[plane][random.below(messages[plane].length)] ?? "";
      engine.write(`2${planes[plane]},${mutate(text, random)}`);
      // Also send garbage acknowledgements.
      engine.write(`3${planes[plane]},${random.below(50)}[${pieces[random.below(pieces.length)]}]`);
    }
    if (plane === "relay")
      engine.write(Uint8Array.from({ length: random.below(80) }, () => random.below(256)));
  }
}

/** Replaces one value, truncates the message, or returns deeply nested arrays. */
function mutate(text: string, random: Random): string {
  const values = [...text.matchAll(/(?<=[:,[])(-?\d+|"[^"]*"|null|true|false)(?=[,\]}])/g)].slice(1);
  const value = values[random.below(values.length)];
  const piece = pieces[random.below(pieces.length)] ?? "null";
  const kind = random.unit();
  if (value === undefined || kind < 0.1) return `${"[".repeat(3000)}${"]".repeat(3000)}`;
  const after = text.slice(value.index + value[0].length);
  return kind < 0.9 ? `${text.slice(0, value.index)}${piece}${after}` : text.slice(0, value.index);
}
