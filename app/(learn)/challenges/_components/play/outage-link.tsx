import { outageHref } from "@/app/_shared/ui/page-links";
import { must } from "@/lib/kernel/assert";
import { outageNamed } from "@/lib/teaching/lesson/outages/all";

/** Links to a real outage with the same cause as the challenge. */
export function OutageLink({ id }: { readonly id: string }) {
  const { who, when } = must(outageNamed(id), "a bundled outage");
  return (
    <p className="text-muted">
      It happened:{" "}
      <a href={outageHref(id) || undefined} className="underline-offset-4 [&[href]]:underline">
        {who}, {when}
      </a>
    </p>
  );
}
