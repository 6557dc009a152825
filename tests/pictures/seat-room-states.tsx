import { FoundNotice } from "@/app/(class)/lab/_components/found-notice";
import type { SideSnapshot } from "@/lib/protocol/lab/lesson";
import type { PageState } from "./page-state";
import { aClientSeat, act, lab, pod, sides, site, siteSeat } from "./seat-fixtures";
import { phoneAndLaptop, seatState } from "./seat-state";

const [north, south] = sides();
const aisle = [
  { ...north, name: "Left" },
  { ...south, name: "Right" },
] as SideSnapshot[];
const [left = "", right = ""] = aisle.map(({ cities }) => cities[0]);
const split = (preset: string, primary: string | null) => lab([pod(preset, primary, { sides: aisle })]);
const voting = act({ task: { ...act().task, key: "votes" } });
const holding = (value: number) => ({ keys: { votes: { value, version: "v", type: "counter" } } }) as const;

/** Phones that the room compares, or holds up. */
export const seatRoomStates: readonly PageState[] = [
  seatState("room-left", siteSeat(left, split("yjs", null), { act: voting, engine: holding(844) })),
  seatState(
    "room-right-client",
    aClientSeat(right, split("yjs", null), { act: voting, sideTotals: [{ site: site(right), total: 1209 }] }),
  ),
  seatState(
    "room-without-lesson",
    siteSeat(right, split("postgres-async", right), { engine: { ...holding(57), role: "primary" } }),
  ),
  seatState(
    "room-without-lesson-merging",
    siteSeat(left, split("yjs", null), {
      engine: { ...holding(844), merges: { crdt: { votes: 844 }, lww: { votes: 512 } } },
    }),
  ),
  seatState(
    "room-after-reload",
    siteSeat(left, split("yjs", null), {
      engine: holding(844),
      ownVotes: { saved: 12, isSinceReturn: true },
    }),
  ),
  ...["Kochi", "Johannesburg"].map((city) => ({
    name: `found-${city.toLowerCase()}`,
    on: phoneAndLaptop,
    draw: () => <FoundNotice city={city} atMs={performance.now() + 3_600_000} />,
  })),
];
