import { namesOfClass } from "@/app/_shared/site/names";
import { ClientDetails } from "@/app/(class)/lab/_components/details/client-details";
import { Details } from "@/app/(class)/lab/_components/details/details";
import type { SiteSeat } from "@/lib/tab/view-model";
import type { PageState } from "./page-state";
import { aClientSeat, act, aVote, lab, lost, op, pod, site, siteSeat, stubSeat } from "./seat-fixtures";

const phoneAndLaptop = ["phone", "laptop"] as const;
const healthy = lab([pod("postgres-async", "mumbai")]);
const activeActive = lab([pod("dynamodb-global-tables", null)]);
const links = [
  ["london", 62, "direct"],
  ["helsinki", 74, "direct"],
  ["almaty", 91, "relay"],
  ["mumbai", 46, "direct"],
  ["singapore", 84, "direct"],
  ["sydney", 136, "relay"],
  ["lagos", 38, "direct"],
  ["sao-paulo", 122, "direct"],
  ["beijing", 112, "relay"],
  ["istanbul", 48, "direct"],
].map(
  ([to, rttMs, via]) => ({ to, rttMs, via, status: "up", relayReason: null }) as SiteSeat["links"][number],
);
const cutLink = { to: site("lima"), rttMs: null, via: "direct", status: "cut", relayReason: null } as const;

function details(name: string, view: SiteSeat): PageState {
  const draw = () => (
    <Details
      seat={stubSeat}
      view={view}
      comparedKey={null}
      nameOf={namesOfClass(view.snapshot)}
      onClose={() => undefined}
    />
  );
  return { name: `seat-${name}`, on: phoneAndLaptop, draw };
}

/** The states of a student's Details page. */
export const seatDetailsStates: readonly PageState[] = [
  details(
    "details",
    siteSeat("nairobi", healthy, {
      links: [...links, cutLink],
      engine: {
        discarded: [1, 2, 3].map((n) => ({
          opId: lost(n, { kind: "disk-lost", site: site("mumbai") }).op,
          op: aVote,
          position: { epoch: 2, lsn: 1195 + n },
          acknowledged: true,
          why: "London had not replicated it.",
        })),
      },
    }),
  ),
  {
    name: "seat-details-customer",
    on: phoneAndLaptop,
    draw: () => (
      <ClientDetails
        seat={stubSeat}
        view={aClientSeat("nairobi", lab([pod("single", "mumbai")]), {
          act: act(),
          ops: [op(2, aVote, "refused"), op(1, aVote, "mumbai")],
        })}
        nameOf={namesOfClass(healthy)}
        onClose={() => undefined}
      />
    ),
  },
  details(
    "details-cart",
    siteSeat("nairobi", activeActive, {
      links,
      engine: {
        merges: {
          lww: { cart: ["Bread", "Rope"] },
          crdt: { cart: ["Bread", "Rope", "Stove", "Tent", "Torch", "Water"] },
          siblings: {
            cart: {
              siblings: [
                ["Bread", "Rope"],
                ["Stove", "Tent", "Torch", "Water"],
              ],
            },
          },
        },
      },
    }),
  ),
  details(
    "details-many-writers",
    siteSeat("nairobi", activeActive, {
      links,
      engine: {
        merges: {
          lww: { pizza: 9 },
          "lww-hlc": { pizza: 9 },
          siblings: { pizza: { siblings: [14, 9] } },
          crdt: { pizza: 23 },
          app: { pizza: 23 },
          "siblings-vv": { pizza: 9 },
          bounded: { pizza: 23 },
        },
      },
    }),
  ),
];
