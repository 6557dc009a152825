import { X } from "lucide-react";
import { Button } from "@/app/_shared/ui/button";
import type { LessonChange } from "@/app/(teach)/_shared/lesson-drafts/draft";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { GrowingField } from "./growing-field";
import { maxTextChars, maxTitleChars } from "./phrase";

/** The schema's limit for both lists. */
const maxItems = 20;
const lists = {
  topics: {
    title: "Topics",
    item: "Topic",
    hint: "The terms that this lesson covers, such as failover or quorum.",
    maxLength: maxTitleChars,
  },
  objectives: {
    title: "Learning objectives",
    item: "Objective",
    hint: "What students should be able to do afterwards.",
    maxLength: maxTextChars,
  },
} as const;

type Props = {
  readonly lesson: Lesson;
  readonly lang: string;
  readonly onChange: (change: LessonChange) => void;
};

export function TopicsAndObjectives(props: Props) {
  return (
    <div className="grid gap-8 text-words tracking-normal text-text">
      <TextList field="topics" {...props} />
      <TextList field="objectives" {...props} />
    </div>
  );
}

/** Ends with an empty field; typing there adds an item. */
function TextList({ field, lesson, lang, onChange }: Props & { readonly field: keyof typeof lists }) {
  const { title, item, hint, maxLength } = lists[field];
  const items = lesson[field] ?? [];
  return (
    <section className="grid gap-2">
      <h2 className="text-lead font-strong">{title}</h2>
      <p className="text-muted">{`${hint} Up to ${maxItems}.`}</p>
      {[...items, ""].slice(0, maxItems).map((value, index) => {
        const label = `${item} ${index + 1}`;
        return (
          <div key={label} className="flex items-end gap-1">
            <GrowingField
              label={label}
              lang={lang}
              value={value}
              maxLength={maxLength}
              onChange={(text) =>
                onChange({ do: "list", field, items: items.toSpliced(index, 1, text), typing: label })
              }
            />
            <Button
              tone="quiet"
              aria-label={`Remove ${label.toLowerCase()}`}
              disabled={index === items.length}
              onClick={() => onChange({ do: "list", field, items: items.toSpliced(index, 1) })}
            >
              <X className="size-5" />
            </Button>
          </div>
        );
      })}
    </section>
  );
}
