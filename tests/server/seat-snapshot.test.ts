import { expect, test } from "vitest";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { must } from "@/lib/kernel/assert";
import { changesBetween } from "@/lib/kernel/changes";
import { seatSnapshotOf } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { inAct } from "./in-act";

test("a laptop gets the routes that its map draws, a phone none, and both only whether writes were lost", () =>
  inAct(
    "leader-dies",
    async (room) => {
      await room.press({ do: "next" });
      await room.press({ do: "stop" });
      await room.until(() => room.snapshot().cities.every(({ savedBy }) => savedBy !== undefined), 30_000);
      const lab = room.snapshot();
      const seat = seatSnapshotOf(lab);
      const pod = must(seat.pods[0], "the act's pod");
      const map = mapModelOf(seat.cities, pod);
      expect(map).toEqual(mapModelOf(lab.cities, pod));
      expect(map.links.filter(({ kind }) => kind === "client")).toHaveLength(1);

      const unrouted = { ...lab, cities: lab.cities.map(({ savedBy: _, sentTo: _to, ...city }) => city) };
      const route = { savedBy: [pod.view.primary], sentTo: [pod.view.primary] };
      const client = lab.cities.findIndex(({ part }) => part === "customer");
      expect(changesBetween(seatSnapshotOf(unrouted), seat)).toEqual({ cities: { [client]: route } });

      expect(seatSnapshotOf(lab, true).cities).toEqual(unrouted.cities);
      await room.time.sleep(1000);
      for (const phone of room.phones) expect(phone.tab()?.view()?.snapshot?.cities).toEqual(unrouted.cities);

      const withLosses = (lostWrites: number): LabSnapshot => ({
        ...lab,
        pods: lab.pods.map((each) => ({ ...each, figures: { ...each.figures, lostWrites } })),
      });
      expect(seatSnapshotOf(withLosses(1))).not.toEqual(seatSnapshotOf(withLosses(0)));
      expect(seatSnapshotOf(withLosses(2))).toEqual(seatSnapshotOf(withLosses(1)));
    },
    4,
  ));
