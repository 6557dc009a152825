import { type Act, type BreakVerb, canBeByHand, type PlacedVerb } from "@/lib/lesson/schema";
import { accidentWords, usualAccidents } from "@/lib/lesson/words";
import { capital } from "@/lib/protocol/words";
import { type Control, changed, type Option, type Phrase, type Sentence } from "./phrase";

/**
 * Default trigger of an act's first fault. It waits for acknowledged writes; without them the outage would go
 * unnoticed.
 */
const onceBegun: Pick<BreakVerb, "afterMs" | "when"> = {
  afterMs: 6000,
  when: { saved: 10, fromCities: 3, byMs: 15_000 },
};
const linesMost = 100;

/** The act's fault schedule as an editable sentence, with one phrase per fault. */
export function accidentSentence(act: Act): Sentence {
  const { break: lines } = act;
  if (lines.length === 0)
    return [
      { ask: "What breaks?", words: "Nothing", controls: [{ kind: "deeds", deeds: next(act, 0) }] },
      " breaks.",
    ];
  const parts = lines.flatMap((line, i): Sentence => {
    const { subject } = accidentWords(line);
    const before = lines[i - 1];
    const isSame = before !== undefined && accidentWords(before).subject === subject;
    const joint = i === 0 ? "Then " : i === lines.length - 1 ? ", and " : ", ";
    return [`${joint}${isSame ? "" : `${subject} `}`, linePhrase(act, i)];
  });
  return [...parts, "."];
}

function linePhrase(act: Act, at: number): Phrase {
  const line = act.break[at] as BreakVerb;
  const { happens } = accidentWords(line);
  const later = at > 0 && line.afterMs > 0 ? ` after ${line.afterMs / 1000} s` : "";
  const withLine = (next: BreakVerb) =>
    changed(act, { break: act.break.map((each, i) => (i === at ? next : each)) });
  const controls: readonly Control[] = [
    {
      kind: "one",
      label: "What happens",
      options: offered(line).map((verb): Option => {
        const { afterMs, when, byHand } = line;
        return {
          text: textOf(verb),
          isOn: isSame(verb, line),
          act: withLine({ ...verb, afterMs, when, ...(byHand && isForStudents(verb) && { byHand }) }),
        };
      }),
    },
    ...byHandControls(line, withLine),
    {
      kind: "number",
      unit: "s",
      value: line.afterMs / 1000,
      range: [0, 600],
      label: at === 0 ? "Delay after the class starts" : "Delay after the previous step",
      change: (value) => withLine({ ...line, afterMs: value * 1000 }),
    },
    {
      kind: "one",
      label: "Also wait for",
      options: [
        { text: "Nothing else", isOn: line.when === undefined, act: withLine(without(line)) },
        {
          text: waitWords(line.when ?? onceBegun.when),
          isOn: line.when !== undefined,
          act: withLine({ ...line, when: line.when ?? onceBegun.when }),
        },
      ],
    },
    {
      kind: "more",
      label: "Add a step after this one",
      controls: [{ kind: "deeds", deeds: next(act, at + 1) }],
    },
    {
      kind: "deeds",
      deeds: [
        { text: "Remove this step", act: changed(act, { break: act.break.filter((_, i) => i !== at) }) },
      ],
    },
  ];
  return {
    ask: `What happens in step ${at + 1}?`,
    words: `${happens}${line.byHand === undefined ? "" : " by hand"}${later}`,
    controls,
  };
}

const isForStudents = (verb: PlacedVerb) =>
  canBeByHand(verb.do) && !(verb.do === "crash" && verb.disk === "lost");

function byHandControls(
  { byHand, ...line }: BreakVerb,
  withLine: (line: BreakVerb) => Act,
): readonly Control[] {
  if (!isForStudents(line)) return [];
  const within = (withinMs: number) => withLine({ ...line, byHand: { withinMs } });
  const who: Control = {
    kind: "one",
    label: "Who does it",
    options: [
      { text: "The lab", isOn: byHand === undefined, act: withLine(line) },
      { text: "The students, by hand", isOn: byHand !== undefined, act: within(byHand?.withinMs ?? 20_000) },
    ],
  };
  if (byHand === undefined) return [who];
  return [
    who,
    {
      kind: "number",
      unit: "s",
      value: byHand.withinMs / 1000,
      range: [0, 600],
      label: "The lab does it for them after",
      change: (value) => within(value * 1000),
    },
  ];
}

/** The faults that could be inserted after the first `after` lines. */
function next(act: Act, after: number) {
  if (act.break.length >= linesMost) return [];
  const start = after === 0 ? onceBegun : { afterMs: 5000 };
  return usualAccidents.map((verb) => {
    const lines = [...act.break.slice(0, after), { ...verb, ...start }, ...act.break.slice(after)];
    return { text: textOf(verb), act: changed(act, { break: lines }) };
  });
}

/** The common faults, preceded by the current one if it is not among them. */
function offered(line: BreakVerb): readonly PlacedVerb[] {
  return usualAccidents.some((verb) => isSame(verb, line)) ? usualAccidents : [line, ...usualAccidents];
}

function textOf(verb: PlacedVerb): string {
  const { subject, happens } = accidentWords(verb);
  return capital(`${subject} ${happens}`);
}

const isSame = (verb: PlacedVerb, line: PlacedVerb) =>
  Object.entries(verb).every(([field, value]) => {
    return JSON.stringify(value) === JSON.stringify(line[field as keyof PlacedVerb]);
  });

function without({ when: _, ...line }: BreakVerb): BreakVerb {
  return line;
}

function waitWords(when: BreakVerb["when"]): string {
  const { saved = 1, fromCities = 1 } = when ?? {};
  return `${saved} acknowledged ${saved === 1 ? "write" : "writes"} from ${fromCities} ${fromCities === 1 ? "city" : "cities"}`;
}
