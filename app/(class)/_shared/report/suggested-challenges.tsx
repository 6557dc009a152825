import { itemHref, listHref } from "@/app/_shared/homework/links";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import { suggestedItems } from "@/lib/teaching/challenge/homework/suggestions";

const linkClass = "underline decoration-1 underline-offset-4 print:no-underline";

export function SuggestedChallenges({ acts }: Pick<ClassReport, "acts">) {
  const items = suggestedItems(acts);
  const ids = items.map(({ id }) => id);
  return (
    <>
      <ul>
        {items.map((item) => (
          <li
            key={item.id}
            className="grid gap-x-4 border-t border-line py-2 text-xl first:border-t-0 sheet:grid-cols-[1fr_2fr]"
          >
            <a href={itemHref(item, ids)} className={`font-strong tracking-[-0.02em] ${linkClass}`}>
              {item.title}
            </a>
            <span className="text-muted">{item.summary}</span>
          </li>
        ))}
      </ul>
      <a
        data-only-link
        href={listHref(ids)}
        className={`inline-block py-2 text-words print:hidden ${linkClass}`}
      >
        Open these as a homework set
      </a>
    </>
  );
}
