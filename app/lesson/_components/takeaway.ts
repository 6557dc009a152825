import { glossary, glossarySections } from "@/lib/glossary/glossary";
import { splitAtTerms } from "@/lib/glossary/lookup";
import type { Term } from "@/lib/glossary/term";
import type { Act } from "@/lib/lesson/schema";
import { actSystemLabel } from "@/lib/lesson/system-label";
import { type Control, maxTextChars, maxTitleChars, type Sentence } from "./phrase";

const maxSuggestions = 5;

/** The concept that the act ends with: typed, or taken from the glossary. */
export function takeawaySentence(act: Act): Sentence {
  const { takeaway, ...withoutTakeaway } = act;
  // Both fields are required, so typing the first fills the other with the teacher's own words.
  const current = takeaway ?? { term: act.title, text: act.say.explain };
  const choices = (label: string, terms: readonly Term[]): Control => ({
    kind: "buttons",
    label,
    buttons: terms.map(({ name, definition }) => ({
      text: name,
      act: { ...act, takeaway: { term: name, text: definition } },
    })),
  });
  const controls: readonly Control[] = [
    {
      kind: "text",
      label: "Concept",
      value: takeaway?.term ?? "",
      maxLength: maxTitleChars,
      change: (term) => ({ ...act, takeaway: { ...current, term } }),
    },
    choices("Suggestions from the glossary", suggestionsFor(act)),
    {
      kind: "text",
      label: "One-sentence definition",
      value: takeaway?.text ?? "",
      maxLength: maxTextChars,
      change: (text) => ({ ...act, takeaway: { ...current, text } }),
    },
    {
      kind: "more",
      label: "All glossary terms",
      controls: glossarySections.map(({ title, terms }) => choices(title, terms)),
    },
    { kind: "buttons", buttons: takeaway ? [{ text: "Remove the takeaway", act: withoutTakeaway }] : [] },
  ];
  return [
    "The takeaway: ",
    {
      title: "What is the takeaway?",
      text: takeaway?.term ?? "add a concept",
      isAuthored: takeaway !== undefined,
      controls,
    },
  ];
}

/** Terms that match the typed concept, then terms that the act mentions. */
function suggestionsFor({ takeaway, title, say, cluster }: Act): readonly Term[] {
  const typed = takeaway?.term.trim().toLowerCase();
  const matching = glossary.filter(
    ({ name, synonyms }) => typed && [name, ...synonyms].some((each) => each.toLowerCase().includes(typed)),
  );
  const text = [title, say.explain, say.see, say.break, say.predict, actSystemLabel(cluster)].join("\n");
  const mentioned = splitAtTerms(text).flatMap(({ term }) => term ?? []);
  return [...new Set([...matching, ...mentioned])]
    .filter(({ name, definition }) => name !== takeaway?.term || definition !== takeaway.text)
    .slice(0, maxSuggestions);
}
