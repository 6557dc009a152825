import { type InputHTMLAttributes, type ReactNode, type SelectHTMLAttributes, useId } from "react";
import { cx } from "./cx";

const controlClass =
  "min-h-10 w-full min-w-0 rounded-lg border border-outline bg-surface px-3 text-text placeholder:text-muted";

/**
 * A control with a label and a hint. They are linked by id instead of nested, so the accessible name is only the
 * label.
 */
function Labelled({
  id,
  label,
  hint,
  children,
  className,
}: {
  readonly id: string;
  readonly label: string;
  readonly hint: string | undefined;
  readonly children: ReactNode;
  readonly className: string | undefined;
}) {
  return (
    <div className={cx("flex min-w-0 flex-col gap-1", className)}>
      <label htmlFor={id} className="text-caption font-medium text-muted">
        {label}
      </label>
      {children}
      {hint !== undefined && (
        <p id={`${id}-hint`} className="text-caption text-muted">
          {hint}
        </p>
      )}
    </div>
  );
}

type TextProps = InputHTMLAttributes<HTMLInputElement> & {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly mono?: boolean;
};

export function TextField({ label, hint, mono = false, className, ...rest }: TextProps) {
  const id = useId();
  return (
    <Labelled id={id} label={label} hint={hint} className={className}>
      <input
        id={id}
        aria-describedby={hint === undefined ? undefined : `${id}-hint`}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        {...rest}
        className={cx(controlClass, mono && "font-mono text-note")}
      />
    </Labelled>
  );
}

type Option = { readonly value: string; readonly text: string };
type SelectProps = SelectHTMLAttributes<HTMLSelectElement> & {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly options: readonly Option[];
  /** Additional options, rendered as `<optgroup>`s. */
  readonly groups?: readonly { readonly label: string; readonly options: readonly Option[] }[];
};

/** Uses the native `<select>`, which works on every phone. */
export function SelectField({ label, hint, options, groups = [], className, ...rest }: SelectProps) {
  const id = useId();
  return (
    <Labelled id={id} label={label} hint={hint} className={className}>
      <select
        id={id}
        aria-describedby={hint === undefined ? undefined : `${id}-hint`}
        {...rest}
        className={controlClass}
      >
        <Options options={options} />
        {groups.map((group) => (
          <optgroup key={group.label} label={group.label}>
            <Options options={group.options} />
          </optgroup>
        ))}
      </select>
    </Labelled>
  );
}

function Options({ options }: { readonly options: readonly Option[] }) {
  return options.map(({ value, text }) => (
    <option key={value} value={value}>
      {text}
    </option>
  ));
}
