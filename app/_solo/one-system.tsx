export const ownSystem = "Custom settings";

/** The system that runs, until there are others to choose from; `onReach`: somebody is about to. */
export function OneSystem({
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
      <option>{name ?? ownSystem}</option>
    </select>
  );
}
