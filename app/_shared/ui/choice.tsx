import { useId } from "react";
import { cx } from "./cx";

const sizes = {
  normal: "min-h-8 rounded-md px-2.5 text-note",
  toolbar: "min-h-10 rounded-[0.85rem] px-3.5 text-base font-city max-sm:px-2 max-sm:text-note",
  thumb: "min-h-13 rounded-[0.85rem] px-3.5 text-words font-medium",
};

/** A radio group drawn as a segmented control. */
export function Choice<T extends string>({
  label,
  options,
  value,
  wanted,
  onChange,
  hideLabel = false,
  size = "normal",
}: {
  readonly label: string;
  readonly options: readonly { readonly value: T; readonly text: string }[];
  readonly value: T;
  /** The option that a guide asks for. */
  readonly wanted?: T | undefined;
  readonly onChange: (value: T) => void;
  readonly hideLabel?: boolean;
  /** `thumb` has touch-sized targets. */
  readonly size?: keyof typeof sizes;
}) {
  const name = useId();
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: the `group` role is reserved for cities.
    <fieldset role="radiogroup" className="min-w-0">
      <legend className={cx("mb-1 text-caption font-medium text-muted", hideLabel && "sr-only")}>
        {label}
      </legend>
      <div
        className={cx(
          "inline-flex max-w-full flex-wrap gap-0.5 border border-outline bg-surface p-0.5",
          size === "normal" ? "rounded-lg" : "rounded-2xl",
        )}
      >
        {options.map((option) => (
          <label
            key={option.value}
            data-wanted={option.value === wanted || undefined}
            className={cx(
              "relative inline-flex items-center data-wanted:text-text data-wanted:inset-ring-3",
              sizes[size],
              "has-focus-visible:outline-2 has-focus-visible:outline-offset-2 has-focus-visible:outline-accent",
              option.value === value ? "bg-text text-canvas" : "text-muted hover:text-text",
            )}
          >
            <input
              type="radio"
              name={name}
              className="absolute inset-0 opacity-0"
              checked={option.value === value}
              onChange={() => onChange(option.value)}
            />
            {option.text}
          </label>
        ))}
      </div>
    </fieldset>
  );
}
