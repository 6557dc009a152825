import type { PlayedAct } from "@/app/_shared/results/wording";
import { fateLooks } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import { formatCount } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { Writes } from "@/lib/protocol/lab/result/parts";

const maxListedCities = 12;
/** If any city lost more writes than this, numbers replace the boxes. */
const maxBoxes = 12;

type Cities = { readonly cities: ClassReport["cities"]; readonly mine: SiteId | null };

/** Lost writes for each act: the total, the cause and a breakdown by city. The reader's own are highlighted. */
export function LostWritesByCity({ acts, cities, mine }: Cities & { readonly acts: readonly PlayedAct[] }) {
  return (
    <div className="grid grid-cols-1 gap-x-10 gap-y-6 sheet:grid-cols-2">
      {acts
        .filter(({ result }) => result.writes.lost > 0)
        .map(({ id, title, result }) => (
          <section key={id} aria-label={title} className="break-inside-avoid">
            <p className="text-[4.125rem] leading-none font-strong tracking-[-0.05em] text-diverged">
              {result.writes.lost}
            </p>
            <p className="text-xl tracking-[-0.01em]">
              {(result.writes.cause ?? title).replace(/[^.]$/, "$&.")}
            </p>
            <Breakdown lostBy={result.writes.lostBy} cities={cities} mine={mine} />
          </section>
        ))}
    </div>
  );
}

/** The cities that lost the most, the reader's own, and one total for the rest. */
function Breakdown({ lostBy, cities, mine }: Cities & Pick<Writes, "lostBy">) {
  const names = new Map(cities.map(({ site, city }) => [site, city]));
  const listed = lostBy.filter(({ site }, i) => i < maxListedCities || site === mine);
  const rest = lostBy.filter((loss) => !listed.includes(loss));
  const hasBoxes = listed.every(({ count }) => count <= maxBoxes);
  return (
    <ul className="mt-3 flex flex-wrap items-end gap-x-5 gap-y-2 text-words">
      {listed.map(({ site, count }) => (
        <li key={site} className={cx(site === mine && "font-strong")}>
          {hasBoxes && <Boxes count={count} isMine={site === mine} />}
          {names.get(site) ?? site}
          <span className={hasBoxes ? "sr-only" : "font-strong"}> {count}</span>
        </li>
      ))}
      {rest.length > 0 && (
        <li className="text-muted">
          and {rest.reduce((sum, { count }) => sum + count, 0)} in{" "}
          {formatCount(rest.length, "other city", "other cities")}
        </li>
      )}
    </ul>
  );
}

function Boxes({ count, isMine }: { readonly count: number; readonly isMine: boolean }) {
  return (
    <span aria-hidden="true" className="mb-1 flex h-6.5 items-center gap-1">
      {Array.from({ length: count }, (_, i) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: these shapes have no ids.
          key={i}
          className={cx(
            "h-full w-[0.6875rem] rounded-[0.1875rem] border-2 print:print-exact",
            fateLooks.lost,
            isMine && "bg-diverged/25",
          )}
        />
      ))}
    </span>
  );
}
