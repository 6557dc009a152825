import type { Guide } from "./guide";
import { steps } from "./steps";

export function StepList({ guide: { done, step } }: { readonly guide: Guide }) {
  return (
    <ol aria-label="Things to try" className="flex gap-x-7 text-label text-muted max-lg:sr-only">
      {steps.map(({ title }, i) => (
        <li
          key={title}
          aria-current={title === step?.title ? "step" : undefined}
          className="aria-[current]:font-strong aria-[current]:text-text"
        >
          {done.includes(title) ? (
            <span role="img" aria-label="Done:">
              ✓
            </span>
          ) : (
            i + 1
          )}{" "}
          {title}
        </li>
      ))}
    </ol>
  );
}
