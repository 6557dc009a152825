import { isSingleFile, outageHref } from "@/app/_shared/ui/page-links";
import { must } from "@/lib/kernel/assert";
import { outageNamed } from "@/lib/teaching/lesson/outages/all";

/** Links to a real outage with the same cause as the challenge. A take-home file has no such page. */
export function OutageLink({ id }: { readonly id: string }) {
  if (isSingleFile) return null;
  const { who, when } = must(outageNamed(id), "a bundled outage");
  return (
    <p className="text-muted">
      It happened:{" "}
      <a href={outageHref(id)} className="underline underline-offset-4">
        {who}, {when}
      </a>
    </p>
  );
}
