import { useEffect, useState } from "react";
import { cx } from "@/app/_shared/ui/cx";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { progressOf } from "./progress";

const furtherReading = (
  <>
    <a href="/learn/lecture-3#offline-lww" target="_blank" rel="noreferrer">
      Learn why
    </a>{" "}
    · <a href="/lessons?lesson=none">Teach this to a class</a>
  </>
);

export function Suggestions({ lab, pod }: { readonly lab: LabSnapshot; readonly pod: PodSnapshot }) {
  const slot = `tried:${lab.code}`;
  const [tried, setTried] = useState(() => tabMemory.find(slot)?.split("\n") ?? []);
  useEffect(() => void tabMemory.save(slot, tried.join("\n")), [slot, tried]);
  const { all, open, next, done } = progressOf(lab, pod, tried);
  if (done.some((title) => !tried.includes(title))) setTried(done);
  return (
    <ol aria-label="Things to try" className="col-span-full grid gap-x-3.5 gap-y-1.5 md:grid-cols-3">
      {all.map((each, i) => (
        <li
          key={each.title}
          aria-current={each === next ? "step" : undefined}
          className="rounded-2xl border-2 border-transparent bg-sunken px-3.5 py-1 text-note text-muted aria-[current]:border-text aria-[current]:bg-surface md:py-2.5 [&_a]:underline"
        >
          <b className="block text-words font-strong text-text">
            {open.includes(each) ? (
              i + 1
            ) : (
              <span role="img" aria-label="Done:">
                ✓
              </span>
            )}{" "}
            {each.title}
          </b>
          <span className={cx(next !== undefined && each !== next && "max-md:hidden")}>
            {open.includes(each) ? each.hint : (each.afterwards ?? furtherReading)}
          </span>
        </li>
      ))}
    </ol>
  );
}
