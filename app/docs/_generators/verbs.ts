import * as z from "zod/mini";
import { findWording } from "@/lib/cluster/faults/describe";
import { type CommandVerb, commandVerbSchema } from "@/lib/protocol/lab/command";
import type { Verb } from "@/lib/protocol/verb";
import { code, table } from "./markdown";

/** The lab's own commands. The verbs of a scenario carry their descriptions. */
const commandDescriptions: Readonly<Record<Exclude<CommandVerb["do"], Verb["do"]>, string>> = {
  traffic:
    "Sets the background traffic: operations per second and the mix of reads and writes. A rate of 0 turns it off. With `unattendedMinutes`, the lab rests after that long without a visit.",
  rename: "Changes the lab's title, which its report shows.",
  phase: "Sets a label for the current activity, reported in the lab's state.",
  freeze:
    "Freezes the class: every site rejects operations, and background traffic and the lesson clock stop.",
  unfreeze: "Unfreezes the class.",
  reset:
    "Clears all data and faults, and restarts the live figures and the report’s `metrics` and `ledger`. Students stay connected, and the report keeps the earlier operations and incidents. Without a lesson, `cluster` also changes the system. A lab with one cluster moves to a new pod, with its own trace and report.",
  lock: "Stops new students from joining.",
  unlock: "Lets new students join again.",
  kick: "Removes the student who runs this site and frees the seat. In a lesson, a site whose student has voted stays vacant until the next act. Except in separate groups, `seat` selects any of the site's students by number.",
  kickAbsent:
    "In a lesson, removes every student who is asleep or away, and withdraws their unmarked answers. Students whom the act told to disconnect are kept.",
  find: "Makes the city's phone say “That’s you. Hold up your phone.” It is refused if no phone can show it. With separate groups, `group` names the pod.",
  allowSeat:
    "Grants a student's request for a [forgotten seat](hands-on.md#forgotten-seat). The console supplies the `id`.",
  refuseSeat: "Refuses a request for a forgotten seat.",
  removeText:
    "Masks text that a student typed. `GET /api/labs/CODE/student-text` lists the ids, and `city:SITE` masks a city's words in a merged text.",
  restoreText: "Undoes `removeText`.",
  showPage:
    "Projects the [shared page](teaching.md#shared-page) as it is now. The console supplies `merge`, the text that it previewed.",
  project:
    "Without a lesson: puts the `board` or the `map` on the projector. With separate groups, `group` shows one in full.",
  hidePage: "Takes the shared page off the projector.",
  repair: "Clears every link, clock and disk fault, resumes paused sites and restarts crashed ones.",
  showResult: "Without a lesson: shows an experiment’s result on every screen. The report lists the ids.",
  hideResult: "Takes the result down, as **Back to live** does.",
  addBots:
    "Adds sites that are run by bots on the server. In a lesson, the default is as many as its largest act lacks. Without a lesson, `vote` makes all bots vote from then on.",
  next: "Advances the lesson to its next step. It closes any open vote and passes over slides, except that `showTerms` opens a new act on its terms. It visits every act, unless `skipOptional` is set.",
  back: "From a prediction or the lesson's end, shows the previous act's result without changing it, or its question if it was skipped. Otherwise restarts the act.",
  approveText:
    "Shows students' text on the projector, in the report and in the replay. Without `ids`, it shows all that was typed so far and not removed.",
  takeaway: "Shows the act's takeaway in place of its result, or the result again.",
  slide:
    "Shows `opening` (in the lobby), `terms` (before the question), `remedy`, `check` or its `answer` (after the result), or `results` or `recap` (at the end; `page` counts its diagrams from 0). `null` leaves the slide.",
  check: "Opens the act's check question, after its result. Votes are final once its answer has been shown.",
  discuss:
    "Stores the answers to a prediction and asks it again. Students who do not reply keep their answer.",
  closeChoice:
    "Closes a choice with `option`, or else with the winner. The class then predicts or, if the act has no prediction, it starts.",
  skip: "Skips the rest of the current act and, with `skipOptional`, the optional acts after it.",
  includeOptional: "Sets whether the Next button visits the optional acts.",
  act: "Jumps to a step of any act (by default, its first step). For an act that has a result, `explain` shows that result again. `maxSites` limits the sites in this and later runs of the act, down to what its system needs. `showTerms` opens the act on its terms.",
  choose: "Selects which of the students' merge functions the class runs. `code` is its source.",
  ask: "Without a lesson: [asks the class to predict](no-lesson.md#predict) whether a saved vote will be lost (`loss`) or who can still write (`writers`). The next experiment marks the answers.",
  withdrawQuestion: "Withdraws the question that has no result yet, and discards its answers.",
  askToFail:
    "Without a lesson: [asks students to fail together](no-lesson.md#together), by closing their tabs (`crash`) or going offline (`isolate`). Without `side`, it asks everybody. `repair` asks them back.",
  finishRequest:
    "Causes the requested fault for the sites that have not or, once they have been asked back, stops waiting for them.",
  whatIf:
    "At an act's result or after the last act, [sets the lesson aside](teaching.md#what-if). The lab then takes the commands of one without a lesson, and refuses to move through the lesson.",
  backToLesson: "Ends a `whatIf`, and shows the screen that the class left.",
  stop: "Pauses the lesson timer, so no faults are injected or healed automatically.",
  go: "Resumes the lesson timer.",
};

function describeVerb(verb: CommandVerb["do"]): string {
  return verb in commandDescriptions
    ? commandDescriptions[verb as keyof typeof commandDescriptions]
    : findWording(verb as Verb["do"]).description;
}

/** The subset of JSON Schema that the table uses. */
type Field = {
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
};
type Fields = {
  readonly properties: Readonly<Record<string, Field>> & {
    readonly do: { readonly const: CommandVerb["do"] };
  };
  readonly required: readonly string[];
};

/** Every command, with its fields taken from the schema. */
export function verbTable(): string {
  const verbs = commandVerbSchema.def.options.map(
    (option) => z.toJSONSchema(option, { io: "input", unrepresentable: "any" }) as unknown as Fields,
  );
  const rows = verbs.map(({ properties: { do: verb, ...fields }, required }) => [
    code(verb.const),
    describeVerb(verb.const),
    Object.entries(fields)
      .map(([name, field]) => `${code(required.includes(name) ? name : `${name}?`)}${allowedValues(field)}`)
      .join(", "),
  ]);
  return table(["Verb", "Description", "Fields"], rows);
}

function allowedValues({ enum: names, minimum, maximum }: Field): string {
  if (names !== undefined) return ` (${names.map((name) => `"${name}"`).join(", ")})`;
  if (minimum === undefined || maximum === undefined || minimum === Number.MIN_SAFE_INTEGER) return "";
  return maximum === Number.MAX_SAFE_INTEGER ? ` (from ${minimum})` : ` (${minimum} to ${maximum})`;
}
