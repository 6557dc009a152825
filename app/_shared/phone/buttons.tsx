import type { ButtonHTMLAttributes, ReactNode } from "react";
import { cx } from "../ui/cx";
import { useTappingPaused } from "./use-tapping-paused";

const sizes = {
  /** The task's tap target. Its height depends on the window alone, so that it stays under the student's finger. */
  thumb:
    "h-[clamp(5.75rem,40dvh-10.5rem,10.5rem)] shrink-0 rounded-[2rem] text-[min(3rem,13vw)] leading-none tracking-[-0.035em] wide:h-[clamp(5.75rem,24dvh,10.5rem)] framed:h-14 framed:text-[1.75rem]",
  /** For navigation, such as Continue. */
  plain: "min-h-23 shrink-0 rounded-[2rem] px-4 text-action tracking-[-0.03em]",
} as const;

/** The main button of a student's page. Drawn in the text colour, because blue is reserved for the primary. */
export function MainButton({
  size,
  className,
  ...rest
}: ButtonHTMLAttributes<HTMLButtonElement> & { readonly size: keyof typeof sizes }) {
  return (
    <button
      type="button"
      {...rest}
      className={cx(
        "mt-5.5 grid w-full place-items-center bg-(--do) font-[650] text-(--do-ink) select-none framed:mt-2 framed:min-h-14 framed:rounded-3xl",
        "transition-transform duration-75 active:scale-[0.98] disabled:opacity-45 motion-reduce:active:scale-100",
        sizes[size],
        className,
      )}
    />
  );
}

/** A link styled as a `MainButton`. */
export function MainLink({ href, children }: { readonly href: string; readonly children: ReactNode }) {
  return (
    <a
      href={href}
      className={cx(
        "mt-5.5 grid w-full place-items-center bg-(--do) text-center font-[650] text-(--do-ink)",
        sizes.plain,
      )}
    >
      {children}
    </a>
  );
}

/** A secondary action in the footer. */
export function FooterButton({
  children,
  onClick,
}: {
  readonly children: string;
  readonly onClick: () => void;
}) {
  return (
    <button type="button" onClick={onClick} className="-m-3 rounded-lg p-3">
      {children}
    </button>
  );
}

/** Asks the lab to do a step for the student. `isMain` if they have no better way to do it. */
export function AssistButton({
  isMain = false,
  ...props
}: {
  readonly isMain?: boolean;
  readonly children: string;
  readonly onClick: () => void;
}) {
  const isReady = useTappingPaused(props.children);
  if (isMain)
    return (
      <MainButton size="plain" className="disabled:pointer-events-none" disabled={!isReady} {...props} />
    );
  return (
    <button
      type="button"
      disabled={!isReady}
      {...props}
      className="mt-3 min-h-16 w-full shrink-0 rounded-[1.375rem] border-2 border-text px-4 text-aside font-semibold disabled:pointer-events-none disabled:opacity-45 short:min-h-13"
    />
  );
}
