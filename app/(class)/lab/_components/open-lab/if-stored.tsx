import type { ReactNode } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { listOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import { placementOf } from "@/lib/protocol/ring";
import type { View } from "@/lib/protocol/view";

type Props = {
  readonly view: View;
  readonly site: SiteId;
  readonly name: string;
  readonly nameOf: NameOf;
  readonly children: ReactNode;
};

/** Shows the value of the key `name` only at one of its replicas. Elsewhere it would stay at 0 for ever. */
export function IfStored({ view, site, name, nameOf, children }: Props) {
  const replicas = placementOf(view)(name);
  if (replicas.includes(site) || !view.members.includes(site)) return children;
  const cities = view.members.filter((member) => replicas.includes(member)).map(nameOf);
  return (
    <p>
      {nameOf(site)} does not store “{name}”. {listOf(cities)} {cities.length === 1 ? "does" : "do"}.
    </p>
  );
}
