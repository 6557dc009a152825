import type { NameOf } from "@/app/_shared/site/names";
import type { ConcurrentWrites } from "@/lib/protocol/lab/concurrent-writes";

/** Two siblings and their common ancestor. Each sibling is ahead on its own writer's counter, which is highlighted. */
export function VersionVectors({
  writes: { sites, ancestor, siblings },
  nameOf,
}: {
  readonly writes: ConcurrentWrites;
  readonly nameOf: NameOf;
}) {
  const rows = [
    ...(ancestor === null ? [] : [{ ...ancestor, writer: null }]),
    ...siblings.map((sibling, i) => ({ ...sibling, writer: sites[i] })),
  ];
  return (
    <section className="min-w-0 flex-[1.6]">
      <h2 className="mb-4 text-muted">Each version vector is ahead on one counter</h2>
      <table className="w-full text-center text-[3.5rem] leading-tight">
        <thead className="text-wall-foot">
          <tr>
            <th className="text-left font-normal">Value</th>
            {sites.map((site) => (
              <th key={site} className="px-3 font-normal">
                {nameOf(site)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ value, vector, writer }) => (
            <tr key={vector.join()} className={writer === null ? "text-muted" : "font-strong"}>
              <th scope="row" className="py-2 text-left font-[weight:inherit]">
                {value}{" "}
                <span className="text-wall-foot font-normal">{writer === null ? "before" : "sibling"}</span>
              </th>
              {sites.map((site, i) => (
                <td key={site}>
                  <span className={site === writer ? "rounded-2xl bg-text px-6 text-canvas" : undefined}>
                    {vector[i]}
                  </span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
