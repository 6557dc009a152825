import { WriteMark } from "../site/write-mark";
import { Bar, type Block } from "./bar";

export const beforeWidth = "w-[4em] shrink-0";

type Props = {
  /** Null if no row has any writes from before the fault. */
  readonly before: number | null;
  readonly blocks: readonly Block[];
  readonly scale: number;
};

/** The writes from before a fault, in a block of fixed width, and those since. */
export function SinceBar({ before, blocks, scale }: Props) {
  return (
    <div className="flex min-w-0 flex-1 items-start gap-[0.12em] text-[0.9em]">
      {before === 0 && <span className={beforeWidth} />}
      {before !== null && before > 0 && (
        <WriteMark fate="before" count={before} meaning="before" className={beforeWidth}>
          {before}
        </WriteMark>
      )}
      <Bar blocks={blocks} scale={scale} />
    </div>
  );
}

export function SinceHeading({
  hasBefore,
  children,
}: {
  readonly hasBefore: boolean;
  readonly children: string;
}) {
  return (
    <span className="flex gap-[0.12em] text-[0.9em]">
      {hasBefore && <span className={beforeWidth}>Before </span>}
      {children}
    </span>
  );
}
