import { readFileSync } from "node:fs";
import type { LearnContent } from "@/app/(learn)/learn/_components/compare/learn-page";
import { renderMarkdown } from "@/app/docs/_components/markdown";
import { proseClasses } from "@/app/docs/_components/styles";
import { lectures } from "@/lib/teaching/lesson/bundled/lectures";
import { lessonSchema } from "@/lib/teaching/lesson/schema";

/** Keeps the lessons and the Markdown renderer out of the page's bundle. */
export function learnContent(): LearnContent {
  const essay = readFileSync("app/(learn)/learn/_components/compare/essay.md", "utf8");
  return {
    essay: { html: renderMarkdown(essay, ""), className: proseClasses },
    lectures: lectures.map(({ id, card, lesson }) => ({
      id,
      title: card.title,
      requiredActs: lessonSchema.parse(lesson).acts.flatMap((act) => (act.optional ? [] : act.id)),
    })),
  };
}
