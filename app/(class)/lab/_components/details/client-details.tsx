"use client";
import type { NameOf } from "@/app/_shared/site/names";
import type { ClientSeat, Seat } from "@/lib/tab/view-model";
import { OperationLog } from "../keys/operation-log";
import { SideQuestion } from "../side-question";
import { ClusterLine, DetailsHead, DetailsTitle, detailsPageClass, VendorError } from "./details-frame";

/** Details for a client-only seat. It stores no data, so this is mainly its operation log. */
export function ClientDetails({
  seat,
  view,
  nameOf,
  onClose,
}: {
  readonly seat: Seat;
  readonly view: ClientSeat;
  readonly nameOf: NameOf;
  readonly onClose: () => void;
}) {
  const { servedBy, podSnapshot } = view;
  return (
    <main className={detailsPageClass}>
      <DetailsHead view={view} mark="customer" onClose={onClose} />
      <DetailsTitle>
        {servedBy === null ? "Client, stores no data" : `Client of ${nameOf(servedBy)}, stores no data`}
      </DetailsTitle>
      <VendorError view={view} />
      <div className="mt-6 space-y-4 wide:max-w-[35rem]">
        <SideQuestion seat={seat} view={view} place="details" />
        <OperationLog view={view} nameOf={nameOf} />
        {podSnapshot !== null && <ClusterLine pod={podSnapshot} />}
      </div>
    </main>
  );
}
