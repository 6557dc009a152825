import { groupsBy, whoWrites } from "@/app/_shared/presets/grouping";
import { measureTable } from "@/lib/analysis/results/measures";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { formatCount, formatSetting } from "@/lib/protocol/format";
import { measureNames } from "@/lib/protocol/lab/measures";
import { withFixedDelays, withOption } from "@/lib/teaching/lesson/choice";
import { choiceProblem } from "@/lib/teaching/lesson/read";
import type { Act, ActCluster, Choice } from "@/lib/teaching/lesson/schema";
import { resolveSizes } from "@/lib/teaching/lesson/sizes";
import { actSystemLabel } from "@/lib/teaching/lesson/system-label";
import { duplicateNote } from "./answers";
import { inputUnitOf, round } from "./metrics";
import {
  type Control,
  customiseAct,
  maxTextChars,
  maxTitleChars,
  type Option,
  type Phrase,
  type Sentence,
} from "./phrase";

type Requirement = Choice["requirements"][number];
type ChoiceOption = Choice["options"][number];

/** The schema's limits. */
const maxRequirements = 3;
const minOptions = 2;
const maxOptions = 4;

const noLoss: Requirement = { text: "Lose no saved write", metric: "lostShare", atMost: 0 };
const recovery: Requirement = { text: "Be back within 15 s", metric: "downMs", atMost: 15_000 };
const commonTimeoutsMs = [2000, 3000, 5000, 8000, 12_000, 20_000];

/** The class's choice of a configuration: its question, its options and its requirements. */
export function choiceSentences(act: Act): readonly Sentence[] {
  const { choice } = act;
  if (act.task.do === "merge" || act.runs !== undefined) return [];
  const title = "What does the class choose?";
  if (choice === undefined) {
    const buttons = [{ text: "Let the class choose the system", act: withNewChoice(act) }];
    return [
      [
        "The class has ",
        { title, text: "no choice of system", controls: [{ kind: "buttons", buttons }] },
        ".",
      ],
    ];
  }
  const listed = (phrases: readonly Phrase[]) =>
    phrases.flatMap((phrase, i) => [phrase, i < phrases.length - 1 ? "; " : "."]);
  return [
    [
      "The class chooses: ",
      { title, text: choice.ask, isAuthored: true, controls: choiceControls(act, choice) },
    ],
    ["The options: ", ...listed(choice.options.map((option, i) => optionPhrase(act, choice, option, i)))],
    [
      "The requirements: ",
      ...listed(choice.requirements.map((each, i) => requirementPhrase(act, choice, each, i))),
    ],
  ];
}

/** Disables a menu option that would leave one of the class's options unable to run. */
export function ifPlayable(option: Option): Option {
  const problem = option.act && choiceProblem(option.act);
  if (problem === null) return option;
  return {
    ...option,
    act: null,
    why: problem.path === "$.cities" ? "Needs more sites." : "Conflicts with other settings.",
  };
}

/** The act's system becomes the first option, so that its settings do not constrain the others. */
function withNewChoice(act: Act): Act {
  const { capacity, ...own } = act.cluster;
  const other = { preset: own.preset === "postgres-sync" ? "postgres-async" : "postgres-sync" };
  return customiseAct(act, {
    cluster: capacity ? { capacity } : {},
    cities: act.cities && Math.max(3, act.cities),
    break: withFixedDelays(act.break),
    choice: {
      ask: "Which system meets the requirements?",
      requirements: [noLoss],
      options: [own, other].map((cluster) => ({ label: actSystemLabel(cluster), cluster })),
    },
  });
}

const withChoice = (act: Act, choice: Choice, change: Partial<Choice>) =>
  customiseAct(act, { choice: { ...choice, ...change } });

function choiceControls(act: Act, choice: Choice): readonly Control[] {
  const { options, requirements } = choice;
  const option = { label: actSystemLabel(act.cluster), cluster: {} };
  const requirement = requirements.some(({ metric }) => metric === recovery.metric) ? noLoss : recovery;
  return [
    {
      kind: "text",
      label: "Question",
      value: choice.ask,
      maxLength: maxTextChars,
      change: (ask) => ({ ...act, choice: { ...choice, ask } }),
    },
    {
      kind: "buttons",
      buttons: [
        ...(options.length < maxOptions
          ? [{ text: "Add an option", act: withChoice(act, choice, { options: [...options, option] }) }]
          : []),
        ...(requirements.length < maxRequirements
          ? [
              {
                text: "Add a requirement",
                act: withChoice(act, choice, { requirements: [...requirements, requirement] }),
              },
            ]
          : []),
        { text: "Remove the choice", act: customiseAct(withOption(act, 0), { choice: undefined }) },
      ],
    },
  ];
}

function optionPhrase(act: Act, choice: Choice, option: ChoiceOption, at: number): Phrase {
  const { options } = choice;
  const others = options.toSpliced(at, 1);
  const running = withOption(act, at).cluster;
  function offer(text: string, isOn: boolean, cluster: ActCluster): Option {
    const labelled = (label: string) =>
      withChoice(act, choice, { options: options.with(at, { label, cluster }) });
    const changed = labelled(option.label);
    // The label follows the settings until the author writes one.
    const isAutomatic = option.label === actSystemLabel(running);
    return ifPlayable({
      text,
      isOn,
      act: isAutomatic ? labelled(actSystemLabel(withOption(changed, at).cluster)) : changed,
    });
  }
  const systems = groupsBy(whoWrites).map(
    ({ label, presets }): Control => ({
      kind: "one",
      label,
      options: presets.map(({ name: preset }) =>
        offer(actSystemLabel({ preset }), preset === running.preset, { preset }),
      ),
    }),
  );
  return {
    title: `Option ${at + 1}`,
    text: option.label,
    isAuthored: true,
    controls: [
      {
        kind: "text",
        label: `Label of option ${at + 1}`,
        value: option.label,
        note: duplicateNote(
          option.label,
          options.map(({ label }) => label),
        ),
        maxLength: maxTitleChars,
        change: (label) => ({
          ...act,
          choice: { ...choice, options: options.with(at, { ...option, label }) },
        }),
      },
      { kind: "more", label: "System", controls: systems },
      ...settingControls(withOption(act, at), option.cluster, offer),
      {
        kind: "buttons",
        buttons: [
          ...(at > 0
            ? [
                {
                  text: "Move this option up",
                  act: withChoice(act, choice, { options: others.toSpliced(at - 1, 0, option) }),
                },
              ]
            : []),
          ...(options.length > minOptions
            ? [{ text: "Remove this option", act: withChoice(act, choice, { options: others }) }]
            : []),
        ],
      },
    ],
  };
}

/** The settings in which options commonly differ. A file can set any other. */
function settingControls(
  { cluster, cities = 5 }: Act,
  own: ActCluster,
  offer: (text: string, isOn: boolean, cluster: ActCluster) => Option,
): readonly Control[] {
  const resolved = resolveCluster(resolveSizes(cluster, cities));
  if (!resolved.ok) return [];
  const { mode, detector, quorum } = resolved.value;
  if (mode === "quorum")
    return (["r", "w"] as const).map((field) => {
      const current = cluster.quorum?.[field] ?? quorum[field];
      return {
        kind: "one",
        label: field === "r" ? "A read asks" : "A write waits for",
        options: [...new Set([1, 2, 3, "majority", "all", current] as const)].map((size) =>
          offer(typeof size === "number" ? formatCount(size, "replica") : size, size === current, {
            ...own,
            quorum: { ...own.quorum, [field]: size },
          }),
        ),
      };
    });
  if (mode !== "active-passive" && mode !== "consensus") return [];
  const options = [...new Set([...commonTimeoutsMs, detector.timeoutMs])].map((timeoutMs) =>
    offer(formatSetting(timeoutMs), timeoutMs === detector.timeoutMs, {
      ...own,
      detector: { ...own.detector, timeoutMs },
    }),
  );
  return [{ kind: "one", label: "Failure timeout", options }];
}

const boundLabels = { atMost: "At most", atLeast: "At least" } as const;
const bounds = ["atMost", "atLeast"] as const;

function requirementPhrase(act: Act, choice: Choice, requirement: Requirement, at: number): Phrase {
  const { requirements } = choice;
  const { text, metric, atLeast, atMost } = requirement;
  const { unit, times } = inputUnitOf(metric);
  const about = measureTable[metric].label;
  const replace = (next: Requirement) =>
    withChoice(act, choice, { requirements: requirements.with(at, next) });
  const used = bounds.filter((bound) => requirement[bound] !== undefined);
  const metrics = measureNames.map((name) => ({
    text: measureTable[name].label,
    isOn: name === metric,
    act: replace({ text, metric: name, atMost: 0 }),
  }));
  const removal = {
    text: "Remove this requirement",
    act: withChoice(act, choice, { requirements: requirements.toSpliced(at, 1) }),
  };
  return {
    title: `Requirement ${at + 1}`,
    text,
    isAuthored: true,
    controls: [
      {
        kind: "text",
        label: `Wording of requirement ${at + 1}`,
        value: text,
        maxLength: maxTitleChars,
        change: (typed) => ({
          ...act,
          choice: { ...choice, requirements: requirements.with(at, { ...requirement, text: typed }) },
        }),
      },
      {
        kind: "more",
        label: `Measure: ${about}`,
        controls: [{ kind: "one", label: "Measure", options: metrics }],
      },
      {
        kind: "one",
        label: "The limit is",
        options: bounds.map((bound) => ({
          text: bound === "atMost" ? "a maximum" : "a minimum",
          isOn: used.every((each) => each === bound),
          act: replace({ text, metric, [bound]: requirement[bound] ?? atMost ?? atLeast }),
        })),
      },
      ...used.map(
        (bound): Control => ({
          kind: "number",
          label: boundLabels[bound],
          unit,
          value: round((requirement[bound] ?? 0) * times),
          range:
            bound === "atMost" ? [round((atLeast ?? 0) * times), 1e9] : [0, round((atMost ?? 1e9) * times)],
          change: (value) => replace({ ...requirement, [bound]: value / times }),
        }),
      ),
      { kind: "buttons", buttons: requirements.length > 1 ? [removal] : [] },
    ],
  };
}
