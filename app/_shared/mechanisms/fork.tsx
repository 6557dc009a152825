import { formatCount, formatDuration } from "@/lib/protocol/format";
import { SiteIcon } from "../site/site-mark";
import { type Fate, WriteMark } from "../site/write-mark";
import { type DiagramProps, Figure, Label } from "./parts";

const branches = [
  { branch: "discarded", fate: "lost" },
  { branch: "kept", fate: "kept" },
] as const;

/** One history that splits in two. Each box is one acknowledged write, numbered within its history. */
function ForkDiagram({ data, nameOf, own }: DiagramProps<"fork">) {
  const { shared, unit, overlapMs, oldPrimary } = data;
  const caption = `For ${formatDuration(overlapMs)} both said “saved”, because nothing told ${nameOf(oldPrimary)} to stop.`;
  return (
    <Figure kind="fork" caption={caption}>
      <div className="grid grid-cols-[1.5em_minmax(0,1fr)] items-center gap-y-[0.4em] @[36em]:grid-cols-[auto_3.5em_minmax(0,1fr)]">
        <div className="@max-[36em]:col-span-2 @[36em]:pb-[1.5em]">
          <p className="mb-[0.3em] text-muted">
            {shared === 0 ? "an empty history" : `one history of ${unit}s`}
          </p>
          <Entries after={0} count={shared} room={3} fate="before" />
        </div>
        <div className="relative self-stretch">
          <svg
            viewBox="0 0 100 100"
            preserveAspectRatio="none"
            aria-hidden="true"
            className="absolute size-full fill-none stroke-text stroke-[0.1em]"
          >
            <path
              d="M5 50C55 50 45 25 100 25M5 50C55 50 45 75 100 75"
              vectorEffect="non-scaling-stroke"
              className="@max-[36em]:hidden"
            />
            <path d="M30 0V75H100M30 25H100" vectorEffect="non-scaling-stroke" className="@[36em]:hidden" />
          </svg>
        </div>
        <ul className="grid gap-[0.5em]">
          {branches.map(({ branch, fate }) => {
            const { site, writes } = data[branch];
            return (
              <li
                key={branch}
                className="flex flex-wrap items-center gap-x-[0.8em] gap-y-[0.3em] rounded-[0.4em] p-[0.5em] font-strong bg-sunken"
              >
                <p className="flex w-full items-center gap-[0.35em]">
                  <SiteIcon state="primary" className="size-[1.5em] shrink-0" />
                  <Label
                    text={`${nameOf(site)}, ${site === oldPrimary ? "old" : "new"} primary`}
                    isOwn={own === site}
                  />
                </p>
                <Entries after={shared} count={writes} room={5} fate={fate} />
                <p>
                  {formatCount(writes, unit)} {branch}
                </p>
              </li>
            );
          })}
        </ul>
      </div>
    </Figure>
  );
}

type EntriesProps = {
  readonly fate: Fate;
  readonly after: number;
  readonly count: number;
  readonly room: number;
};

function Entries({ after, count, room, fate }: EntriesProps) {
  const first = (length: number) => Array.from({ length }, (_, i) => after + i + 1);
  const shown = count <= room ? first(count) : [...first(room - 2), "…", after + count];
  return (
    <div className="grid auto-cols-[3em] grid-flow-col gap-[0.2em] text-[0.9em]">
      {shown.map((text) => (
        <WriteMark key={text} fate={fate}>
          {text}{" "}
        </WriteMark>
      ))}
    </div>
  );
}

export const forkDiagrams = { fork: ForkDiagram };
