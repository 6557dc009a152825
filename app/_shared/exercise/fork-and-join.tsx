import type { Json } from "@/lib/kernel/json";
import { cityOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { Merge } from "@/lib/teaching/exercise/exercise-judge";
import { LossMark } from "../site/site-mark";
import { cx } from "../ui/cx";

type ForkAndJoinProps = {
  readonly merge: Merge;
  /** Why the test case failed. Null if it passed or this is not its last merge. */
  readonly wrong: string | null;
  /** Projector variant: larger, with the operations hidden so that the class can work them out. */
  readonly isProjector?: boolean;
  /** The result is stale: the code has changed and is being rerun. */
  readonly isStale?: boolean;
};

/** Diagram of a three-way merge: `before` forks into `a` and `b`, which join in the function's result. */
export function ForkAndJoin({ merge, wrong, isProjector = false, isStale = false }: ForkAndJoinProps) {
  const { args, result, fault, didA, didB } = merge;
  const [a, b, before] = args;
  const name = isProjector ? "text-wall-words font-strong" : "font-mono text-words font-strong";
  return (
    <figure
      aria-label="One merge"
      className={cx(
        "relative grid h-full grid-cols-[26%_36%_1fr] gap-x-[2%]",
        isProjector && "min-h-[25rem]",
      )}
    >
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        className="absolute inset-0 size-full"
        aria-hidden="true"
      >
        <path d="M28 0H64V50H28Z" fill="var(--ice)" />
        <path d="M28 50H64V100H28Z" fill="var(--sand)" />
        <path d={crack} fill="var(--rift)" />
        <path d={cliff} fill="var(--ice-cliff)" />
        <path
          d="M22 48 28 22H64L68 48M22 48 28 76H64L68 48"
          fill="none"
          stroke="var(--replica)"
          strokeWidth={isProjector ? 11 : 5}
          strokeLinejoin="round"
          vectorEffect="non-scaling-stroke"
        />
      </svg>
      {(isProjector ? [] : ["top-[22%]", "top-[76%]"]).map((place) => (
        <i
          key={place}
          className={`absolute left-[46%] size-5 -translate-1/2 rounded-full bg-text ${place}`}
        />
      ))}
      <section className={cx("relative self-center justify-self-end", isProjector ? "pr-[20%]" : "pr-[18%]")}>
        <h2 translate="no" className={cx("mb-1", name)}>
          before
        </h2>
        <Value value={before} isProjector={isProjector} />
      </section>
      <div className="relative px-4 py-4">
        <Side name="a" value={a} before={before} operations={didA} isProjector={isProjector} />
        <Side name="b" value={b} before={before} operations={didB} isProjector={isProjector} isBelow />
      </div>
      <section
        aria-live="polite"
        aria-busy={isStale}
        className={cx("relative self-center pl-[8%]", isStale && "opacity-40 transition-opacity delay-300")}
      >
        <h2 className={cx("mb-1", name)}>{isProjector ? "your merge?" : "you return"}</h2>
        {fault === null ? (
          <Value
            value={result}
            before={wrong === null ? undefined : before}
            wrong={wrong}
            isProjector={isProjector}
          />
        ) : null}
        {!isProjector && (fault !== null || wrong !== null) && (
          <p className="mt-3 flex gap-2 text-words font-strong">
            <LossMark className="mt-0.5 size-5 shrink-0" />
            {fault === null ? wrong : `Your function failed: ${fault.why}`}
          </p>
        )}
      </section>
    </figure>
  );
}

/** Outline of the rift, with the same zigzag as the logo. */
const crack =
  "M28 50 30 47.5 34 47.3 36 44.8 38 46 41 44.8 48 47 50 52 53 50.4 56 52 58 48.8 61 45 63 46.6 64 50 63 54.5 60 54 57 55.6 54 58 52 56.6 50 60 48 55.5 42 55 39 53 36 55.5 32 53.6Z";

const cliff =
  "M28 50 30 47.5 34 47.3 36 44.8 38 46 41 44.8 48 47 50 52 53 50.4 56 52 58 48.8 61 45 63 46.6 64 50 63 48.4 61 47.4 58 50.8 56 54 53 52.4 50 54 48 49 41 46.8 38 48 36 46.8 34 49.3 30 49.5Z";

type SideProps = {
  readonly name: string;
  readonly value: Merge["result"];
  readonly before: Merge["result"];
  readonly operations: readonly string[];
  readonly isProjector: boolean;
  readonly isBelow?: boolean;
};

/** One branch of the fork: its value outside the line, its operations inside. */
function Side({ name, value, before, operations, isProjector, isBelow = false }: SideProps) {
  return (
    <section>
      <div className={cx("absolute inset-x-4 flex items-start gap-3", isBelow ? "bottom-4" : "top-4")}>
        <h2
          translate="no"
          className={cx("font-strong", isProjector ? "text-wall-answer" : "font-mono text-says")}
        >
          {name}
        </h2>
        <Value value={value} before={before} isProjector={isProjector} />
      </div>
      <p
        hidden={isProjector}
        className={cx(
          "absolute inset-x-4 text-center text-words font-strong text-balance",
          isBelow ? "bottom-[28%]" : "top-[26%]",
        )}
      >
        {operations.length > 2
          ? `${operations[0]}, and ${operations.length - 1} more`
          : operations.join(", ")}
      </p>
    </section>
  );
}

/** The content of `ForkAndJoin` as rows, for phones. */
export function MergeRows({ merge, wrong }: { readonly merge: Merge; readonly wrong: string | null }) {
  const { args, result, fault } = merge;
  const [a, b, before] = args;
  return (
    <figure aria-label="One merge">
      <dl className="grid grid-cols-[4.5rem_1fr] gap-y-2">
        <dt translate="no" className={term}>
          before
        </dt>
        <dd>
          <Value value={before} />
        </dd>
        <dt translate="no" className={term}>
          a
        </dt>
        <dd>
          <Value value={a} before={before} />
        </dd>
        <dt translate="no" className={term}>
          b
        </dt>
        <dd>
          <Value value={b} before={before} />
        </dd>
        <dt className={`${term} border-t border-line pt-3`}>result</dt>
        <dd className="border-t border-line pt-3">
          {fault === null ? <Value value={result} wrong={wrong} /> : fault.why}
        </dd>
      </dl>
      {wrong !== null && (
        <p className="mt-3 flex gap-2 text-words font-strong">
          <LossMark className="size-5 shrink-0" />
          {wrong}
        </p>
      )}
    </figure>
  );
}

const term = "font-mono text-words font-strong";

type Part = { readonly name: string; readonly text: string };

/** Splits a value into chips: one per array item or object entry, or a single one for a scalar. */
function partsOf(value: Json): readonly Part[] {
  if (Array.isArray(value)) return value.map((each) => partOf("", each));
  if (value === null || typeof value !== "object")
    return [{ name: "", text: value === null ? "nothing" : String(value) }];
  if ("by" in value) return [{ name: "", text: `${cityOf(String(value.by) as SiteId)}: ${value.amount}` }];
  return Object.entries(value).map(([name, each]) => partOf(name, each));
}

function partOf(name: string, value: Json): Part {
  const isRecord = value !== null && typeof value === "object" && !Array.isArray(value);
  const text = isRecord ? ("id" in value ? String(value.id) : Object.values(value).join(" ")) : String(value);
  return { name: name || text, text: name === "" ? text : `${name}: ${text}` };
}

type ValueProps = {
  readonly value: Json;
  /** The previous value. Parts removed since then are struck through. */
  readonly before?: Json | undefined;
  /** The failure message, if this value is wrong. Parts that it mentions are red. */
  readonly wrong?: string | null;
  readonly isProjector?: boolean;
};

function Value({ value, before, wrong = null, isProjector = false }: ValueProps) {
  const chip = isProjector ? chips.projector : chips.page;
  const parts = partsOf(value);
  const isList = value !== null && typeof value === "object" && !("by" in value);
  const removed =
    isList && before !== undefined
      ? partsOf(before).filter(({ name }) => !parts.some((part) => part.name === name))
      : [];
  const isBad = ({ name }: Part) =>
    wrong !== null && (!isList || wrong.toLowerCase().includes(name.toLowerCase()));
  // A merge may return one item twice, so names alone are no keys.
  const keyedParts = parts.map((part, n) => ({ ...part, id: `${n} ${part.name}` }));
  if (parts.length === 0 && removed.length === 0) return <p className="text-words text-muted">empty</p>;
  return (
    <ul className={cx("flex flex-wrap", isProjector ? "gap-2" : "gap-1.5")}>
      {keyedParts.map((part) => (
        <li
          key={part.id}
          className={cx(
            chip,
            isBad(part) ? "border-diverged bg-diverged text-diverged-ink" : "border-text bg-surface",
          )}
        >
          {part.text}
        </li>
      ))}
      {removed.map((part) => (
        <li key={part.name} className={cx(chip, "border-dashed border-outline text-muted line-through")}>
          <span className="sr-only">removed: </span>
          {part.text}
        </li>
      ))}
    </ul>
  );
}

const chips = {
  page: "rounded-[0.7rem] border-[1.6px] px-2.5 py-0.5 text-words font-strong",
  projector: "rounded-[1.6rem] border-2 px-4 py-3 text-wall-foot leading-none font-strong",
} as const;
