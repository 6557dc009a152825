export const customSystemLabel = "Custom settings";

/** Stands in for the system selector until it loads. `onReach` fires on hover, to start loading. */
export function SystemChoicePlaceholder({
  name,
  className,
  onReach,
}: {
  readonly name: string | null;
  readonly className: string;
  readonly onReach?: () => void;
}) {
  return (
    <select aria-label="System" className={className} onPointerEnter={onReach}>
      <option>{name ?? customSystemLabel}</option>
    </select>
  );
}
