import { itemHref } from "@/app/_shared/homework/links";
import { StatusBadge } from "@/app/(learn)/_shared/progress/status-badge";
import type { CourseItem } from "@/lib/teaching/challenge/homework/course";
import { countSolved, statusOf } from "@/lib/teaching/challenge/homework/status";
import type { Progress } from "@/lib/teaching/challenge/homework/submission";

type Props = {
  readonly title: string;
  readonly items: readonly CourseItem[];
  readonly progress: Progress;
  readonly setIds: readonly string[];
};

export function Chapter({ title, items, progress, setIds }: Props) {
  return (
    <>
      <div className="mt-6 mb-1.5 flex justify-between gap-4 text-label font-medium text-muted">
        <h2>{title}</h2>
        <p className="shrink-0">{`${countSolved(items, progress)} of ${items.length} solved`}</p>
      </div>
      <ul aria-label={title}>
        {items.map((item) => (
          <li key={item.id} className="border-t border-line">
            <a
              href={itemHref(item, setIds)}
              className="-mx-4 flex min-h-16.75 gap-x-4 gap-y-1 rounded-2xl px-4 py-2 text-base text-muted hover:bg-surface max-sm:flex-col sm:items-center sm:justify-between"
            >
              <span className="min-w-0">
                <b className="block font-strong text-xl leading-tight tracking-[-0.02em] text-text">
                  {item.title}
                </b>
                {item.summary}
              </span>
              <StatusBadge status={statusOf(item, progress)} />
            </a>
          </li>
        ))}
      </ul>
    </>
  );
}
