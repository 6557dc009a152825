import type { ReactNode } from "react";
import type { MechanismOf, WrittenValue } from "@/lib/protocol/lab/mechanism";
import { formatValueForDisplay, type NameOf } from "../site/names";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure, Label, sideTintOf } from "./parts";

type Versions = MechanismOf<"versions">;

const maxValueChars = 24;
const maxLargeChars = 4;

/** Two conflicting values and what the database did with them. It reads from left to right, or downwards if narrow. */
function VersionsDiagram({ data, nameOf, own }: DiagramProps<"versions">) {
  const { versions, resolution, vectors } = data;
  const show = ({ value }: Pick<WrittenValue, "value">) =>
    formatValueForDisplay(value, nameOf, maxValueChars);
  const tinted = versions.map((version, i) => ({
    ...version,
    tint: sideTintOf(i),
    isRejected: version.outcome === "rejected",
    isLost: version.outcome === "lost",
  }));
  const hasRejection = tinted.some(({ isRejected }) => isRejected);
  function fateOf({ isRejected, isLost, isShown }: (typeof tinted)[number]): string {
    if (hasRejection) return isRejected ? "second: rejected" : "first: saved";
    if (data.decidedBy) return isLost ? "saved, then lost" : "won";
    if (isShown) return "shown";
    return versions.some((each) => each.isShown) ? "hidden" : "sibling";
  }
  const vectorOf = (counts: readonly number[] | undefined, writer?: string) =>
    vectors && counts && <Vector sites={vectors.sites} counts={counts} writer={writer} nameOf={nameOf} />;
  return (
    <Figure kind="versions" caption={captionOf(data, nameOf)}>
      <div className="flex flex-col text-center @[36em]:flex-row @[36em]:items-center">
        {vectors?.ancestor && (
          <>
            <Card value={show(vectors.ancestor)} className="bg-line">
              before {vectorOf(vectors.ancestor.vector)}
            </Card>
            <Connector shape="fork" />
          </>
        )}
        <div className="flex gap-[0.6em] @[36em]:flex-auto @[36em]:flex-col">
          {tinted.map((version) => (
            <Card key={version.tint} value={show(version)} className={version.tint}>
              <Label text={`set in ${nameOf(version.site)}`} isOwn={version.site === own} />{" "}
              {vectorOf(version.vector, version.site)}
            </Card>
          ))}
        </div>
        <Connector shape="join" />
        <div className="flex-auto rounded-[0.4em] border-[0.1em] border-text p-[0.35em]">
          <p className="mb-[0.3em] text-[0.9em] text-muted">
            {hasRejection ? "in the agreed order" : "after replication"}
          </p>
          <div className="flex gap-[0.35em]">
            {tinted
              .toSorted((a, b) => Number(a.isRejected) - Number(b.isRejected))
              .map((version) => (
                <Card
                  key={version.tint}
                  value={show(version)}
                  className={cx(
                    version.tint,
                    (version.isRejected || version.isLost) && "*:first:line-through",
                  )}
                >
                  {fateOf(version)}
                </Card>
              ))}
          </div>
        </div>
        {resolution && (
          <>
            <Connector shape="line" />
            <Card value={show(resolution)} className="bg-newer text-newer-ink">
              <Label text={`chosen in ${nameOf(resolution.site)}`} isOwn={resolution.site === own} />
            </Card>
          </>
        )}
      </div>
    </Figure>
  );
}

const criteria: Readonly<Record<NonNullable<Versions["decidedBy"]>, string>> = {
  timestamp: "last-write-wins keeps only the value with the latest timestamp",
  updates: "only one copy is kept, chosen first by its update count",
  revisions: "only one revision counts as the current one",
  siblings: "the siblings were resolved by choosing one value",
  rule: "the merge rule kept only one of the two",
};

function captionOf({ versions, resolution, vectors, decidedBy }: Versions, nameOf: NameOf): string {
  const lost = versions.find(({ outcome }) => outcome === "lost");
  if (decidedBy && typeof lost?.value === "number" && versions.every(({ value }) => value === lost.value))
    return `Both writes produced ${lost.value}, and one update was lost: ${criteria[decidedBy]}.`;
  if (lost && decidedBy)
    return `The winning value did not include ${nameOf(lost.site)}’s write, and ${criteria[decidedBy]}.`;
  const rejected = versions.find(({ outcome }) => outcome === "rejected");
  if (rejected)
    return `${nameOf(rejected.site)}’s write conflicted with the one ordered before it, so its client got an error.`;
  if (resolution) return "Neither value was lost, but somebody had to decide.";
  return vectors
    ? "Each vector is ahead on one counter, so neither value replaces the other."
    : "Neither writer had seen the other’s value, so both are kept.";
}

function Card({
  value,
  className,
  children,
}: {
  readonly value: string;
  readonly className: string | undefined;
  readonly children: ReactNode;
}) {
  return (
    <p className={cx("min-w-0 flex-auto rounded-[0.35em] p-[0.5em]", className)}>
      <b
        className={cx(
          "block font-strong wrap-anywhere",
          value.length <= maxLargeChars && "text-[2.2em] leading-[1.2]",
        )}
      >
        {value}
      </b>{" "}
      <span className="text-[0.9em]">{children}</span>
    </p>
  );
}

/** The writer's own counter is highlighted. */
function Vector({
  sites,
  counts,
  writer,
  nameOf,
}: {
  readonly sites: readonly string[];
  readonly counts: readonly number[];
  readonly writer: string | undefined;
  readonly nameOf: NameOf;
}) {
  return (
    <span className="mt-[0.2em] flex flex-wrap justify-center">
      {sites.map((site, i) => (
        <span
          key={site}
          className={cx("rounded-[0.3em] px-[0.3em]", site === writer && "bg-text font-strong text-canvas")}
        >
          {nameOf(site)}: {counts[i]}{" "}
        </span>
      ))}
    </span>
  );
}

const paths = {
  fork: "M0 2C2 2 2 1 4 1M0 2C2 2 2 3 4 3",
  join: "M0 1C2 1 2 2 4 2M0 3C2 3 2 2 4 2",
  line: "M0 2H4",
} as const;

function Connector({ shape }: { readonly shape: keyof typeof paths }) {
  return (
    <svg
      viewBox="0 0 4 4"
      preserveAspectRatio="none"
      aria-hidden="true"
      className="h-[1.6em] w-full shrink-0 fill-none stroke-text @[36em]:h-[10em] @[36em]:w-[2.5em]"
    >
      <path
        d={paths[shape]}
        strokeWidth="0.1em"
        vectorEffect="non-scaling-stroke"
        className="@max-[36em]:[transform:matrix(0,1,1,0,0,0)]"
      />
    </svg>
  );
}

export const versionDiagrams = { versions: VersionsDiagram };
