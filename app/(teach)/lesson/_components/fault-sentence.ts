import { capitalise, formatCount } from "@/lib/protocol/format";
import { commonFaults, describeAsClause } from "@/lib/teaching/lesson/labels";
import { type Act, type BreakVerb, canBeByHand, type PlacedVerb } from "@/lib/teaching/lesson/schema";
import { type Control, customiseAct, type Option, type Phrase, type Sentence } from "./phrase";

/**
 * Default trigger of an act's first fault. It waits for acknowledged writes; without them the outage would go
 * unnoticed.
 */
const firstFaultTrigger: Pick<BreakVerb, "afterMs" | "when"> = {
  afterMs: 6000,
  when: { saved: 10, fromCities: 3, byMs: 15_000 },
};
const maxFaults = 100;

/** The act's fault schedule as an editable sentence, with one phrase per fault. */
export function faultSentence(act: Act): Sentence {
  const { break: lines } = act;
  if (lines.length === 0)
    return [
      { title: "What breaks?", text: "Nothing", controls: [{ kind: "buttons", buttons: next(act, 0) }] },
      " breaks.",
    ];
  const parts = lines.flatMap((line, i): Sentence => {
    const { subject } = describeAsClause(line);
    const before = lines[i - 1];
    const isSame = before !== undefined && describeAsClause(before).subject === subject;
    const conjunction = i === 0 ? "Then " : i === lines.length - 1 ? ", and " : ", ";
    return [`${conjunction}${isSame ? "" : `${subject} `}`, faultPhrase(act, i)];
  });
  return [...parts, "."];
}

function faultPhrase(act: Act, at: number): Phrase {
  const line = act.break[at] as BreakVerb;
  const { predicate } = describeAsClause(line);
  const mayWait = at === 0 || act.choice === undefined;
  const latestMs = mayWait ? (line.when?.byMs ?? 0) : 0;
  const wait = latestMs > line.afterMs ? ` (up to ${latestMs / 1000} s if it has to wait for writes)` : "";
  const delayText = at === 0 ? "" : `${line.afterMs > 0 ? ` after ${line.afterMs / 1000} s` : ""}${wait}`;
  const withLine = (next: BreakVerb) =>
    customiseAct(act, { break: act.break.map((each, i) => (i === at ? next : each)) });
  const controls: readonly Control[] = [
    {
      kind: "one",
      label: "What happens",
      options: faultOptions(line).map((verb): Option => {
        const { afterMs, when, byHand } = line;
        return {
          text: describeFault(verb),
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
        { text: "Nothing else", isOn: line.when === undefined, act: withLine(withoutCondition(line)) },
        {
          text: describeCondition(line.when ?? firstFaultTrigger.when),
          isOn: line.when !== undefined,
          ...(mayWait
            ? { act: withLine({ ...line, when: line.when ?? firstFaultTrigger.when }) }
            : { act: null, why: "Every option must face the same fault." }),
        },
      ],
    },
    {
      kind: "more",
      label: "Add a step after this one",
      controls: [{ kind: "buttons", buttons: next(act, at + 1) }],
    },
    {
      kind: "buttons",
      buttons: [
        { text: "Remove this step", act: customiseAct(act, { break: act.break.filter((_, i) => i !== at) }) },
      ],
    },
  ];
  return {
    title: `What happens in step ${at + 1}?`,
    text: `${predicate}${line.byHand === undefined ? "" : " by hand"}${delayText}`,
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
  if (byHand?.withinMs === undefined) return [who];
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
  if (act.break.length >= maxFaults) return [];
  const start = after === 0 ? firstFaultTrigger : { afterMs: 5000 };
  return commonFaults.map((verb) => {
    const lines = [...act.break.slice(0, after), { ...verb, ...start }, ...act.break.slice(after)];
    return { text: describeFault(verb), act: customiseAct(act, { break: lines }) };
  });
}

/** The common faults, preceded by the current one if it is not among them. */
function faultOptions(line: BreakVerb): readonly PlacedVerb[] {
  return commonFaults.some((verb) => isSame(verb, line)) ? commonFaults : [line, ...commonFaults];
}

function describeFault(verb: PlacedVerb): string {
  const { subject, predicate } = describeAsClause(verb);
  return capitalise(`${subject} ${predicate}`);
}

const isSame = (verb: PlacedVerb, line: PlacedVerb) =>
  Object.entries(verb).every(([field, value]) => {
    return JSON.stringify(value) === JSON.stringify(line[field as keyof PlacedVerb]);
  });

function withoutCondition({ when: _, ...line }: BreakVerb): BreakVerb {
  return line;
}

function describeCondition(when: BreakVerb["when"]): string {
  const { saved = 1, fromCities = 1 } = when ?? {};
  return `${saved} acknowledged ${saved === 1 ? "write" : "writes"} from ${formatCount(fromCities, "city", "cities")}`;
}
