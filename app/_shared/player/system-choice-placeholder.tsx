export const customSystemLabel = "Custom settings";

/** Stands in for the system selector until it loads. `onHover` fires on hover, to start loading. */
export function SystemChoicePlaceholder({
  name,
  className,
  onHover,
}: {
  readonly name: string | null;
  readonly className: string;
  readonly onHover?: () => void;
}) {
  return (
    <select aria-label="System" className={className} onPointerEnter={onHover}>
      <option>{name ?? customSystemLabel}</option>
    </select>
  );
}
