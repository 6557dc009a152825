import { defaultRow } from "@/app/(teach)/_shared/lesson-drafts/default-row";
import { systemOf } from "@/app/(teach)/_shared/lesson-plan/act-system";
import { search } from "@/app/(teach)/_shared/lesson-plan/search";
import { synonymsIn } from "@/lib/teaching/glossary/lookup";
import { importableActs } from "@/lib/teaching/lesson/bundled/all";
import { type Act, type Lesson, languageOf } from "@/lib/teaching/lesson/schema";

export type OfferedAct = {
  readonly key: string;
  readonly act: Act;
  /** The lesson or the library's topic that it comes from. */
  readonly from: { readonly id: string; readonly name: string; readonly lang: string };
  readonly fields: readonly string[];
};

/** The acts of the teacher's other lessons, and then the library's. Each brings a row for the conclusion if it can. */
export function offeredActs(own: readonly (Lesson & { readonly id: string })[]): readonly OfferedAct[] {
  const topics = importableActs();
  const library = topics.flatMap(({ acts }) => acts);
  // In a lesson with a table of its own, an act has no row.
  const rowOf = (act: Act) => act.row ?? library.find(({ id }) => id === act.id)?.row ?? defaultRow(act);
  const lessons = [
    ...own.map((each) => ({ ...each, acts: each.acts.map((act) => ({ ...act, row: rowOf(act) })) })),
    ...topics,
  ];
  return lessons.flatMap((lesson) => {
    const from = { id: lesson.id, name: lesson.name, lang: languageOf(lesson) ?? "en" };
    return lesson.acts.map((act) => ({
      key: `${from.id}/${act.id}`,
      act,
      from,
      fields: fieldsOf(act, from.name),
    }));
  });
}

/** Most telling first. */
function fieldsOf(act: Act, topic: string): readonly string[] {
  const { title, takeaway, predict, choice, say } = act;
  const named = [title, takeaway?.term ?? "", systemOf(act), topic];
  const told = [predict?.ask, choice?.ask, takeaway?.text, ...Object.values(say)];
  return [...named, named.flatMap(synonymsIn).join(" "), told.join(" ")];
}

/** Grouped by where they come from or, for a query, in one list with the best match first. */
export function shelvesOf(offered: readonly OfferedAct[], query: string) {
  if (query.trim() !== "") return [{ from: null, acts: search(offered, query) }];
  return [...new Set(offered.map(({ from }) => from))].map((from) => ({
    from,
    acts: offered.filter((each) => each.from === from),
  }));
}
