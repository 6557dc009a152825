import { emptyTally, openTab, type Tally, type Ticket } from "./tab";

export type CrowdOrder = {
  readonly tickets: readonly (Ticket & { readonly origin: string })[];
  readonly heartbeatMs: number;
};

// Load generator process. It hosts most tabs, so that they neither count towards the server's CPU time nor delay the
// tabs whose heartbeats are measured. An order opens tabs; "count" returns and resets the counters.
const tally = emptyTally();
const batchSize = 20;

async function openTabs({ tickets, heartbeatMs }: CrowdOrder): Promise<void> {
  for (let n = 0; n < tickets.length; n += batchSize)
    await Promise.all(
      tickets.slice(n, n + batchSize).map((ticket) => openTab(ticket.origin, ticket, { tally, heartbeatMs })),
    );
}

function count(): Tally {
  const counted = { ...tally };
  Object.assign(tally, emptyTally());
  return counted;
}

process.on("message", (order: CrowdOrder | "count") => {
  if (order === "count") process.send?.(count());
  else void openTabs(order).then(() => process.send?.("there"));
});
