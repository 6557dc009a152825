import { useContext, useEffect, useRef, useState } from "react";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import type { MapCity } from "@/app/_shared/map/types";
import { WorldMap } from "@/app/_shared/map/world-map";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { hasSharedCities, studentsHere } from "@/app/(class)/_shared/lab/attendance";
import { formatCount } from "@/lib/protocol/format";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { HowToJoin, JoinContext } from "./joining";
import { ProjectorFooter, ProjectorFrame } from "./projector-frame";

const mapMargins = { top: 5.4, right: 3, bottom: 3, left: 3.2 };
/** Long enough for a student to find their city on the map. */
const highlightMs = 2600;

/** Joining instructions beside a map on which each student's city lights up. */
export function Lobby({ lab }: { readonly lab: LabSnapshot }) {
  const { cities } = mapModelOf(lab.cities, null);
  const canJoin = useContext(JoinContext).origin !== null;
  const newestId = useNewest(lab);
  const isShared = hasSharedCities(lab);
  const shown = cities.map(
    (city): MapCity => (city.id === newestId && !isShared ? { ...city, isHighlighted: true } : city),
  );
  const hasBots = cities.some(({ isBot }) => isBot);
  const hint = hasBots
    ? "Your phone becomes a site. Names in italics are bots."
    : "Your phone becomes a site";
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 gap-10 pt-21 pl-24 portrait:flex-col portrait:pl-10">
        <HowToJoin className="pb-6 text-[1rem]" />
        <section aria-label="Who is here" className="relative min-h-0 min-w-0 flex-1 text-wall-city">
          <h1 className="relative z-10 -mt-4 px-10 font-strong text-wall-headline text-balance portrait:px-0">
            {isShared ? formatCount(studentsHere(lab), "student") : headline(cities.length, canJoin)}
          </h1>
          <div className="absolute inset-0 -bottom-8 [mask-composite:intersect] [mask-image:linear-gradient(to_right,transparent,black_8%),linear-gradient(to_top,transparent_2%,black_12%)] portrait:static portrait:h-200">
            <WorldMap cities={shown} links={[]} margins={mapMargins} mark={0.75} isLit />
          </div>
          <ScreenReaderCities cities={cities} />
        </section>
      </main>
      <ProjectorFooter
        left={<AuthoredText>{lab.title === "" ? "Faultline" : lab.title}</AuthoredText>}
        right={isShared ? "You share a site and take turns to run it" : hint}
      />
    </ProjectorFrame>
  );
}

function headline(count: number, canJoin: boolean): string {
  if (count === 0) return canJoin ? "Scan to join" : "Nobody can join yet";
  return count === 1 ? "1 site is here" : `${count} sites are here`;
}

/** The id of the last city to join, until its highlight expires. */
function useNewest({ cities }: LabSnapshot): string | null {
  const present = cities.filter(({ isHere }) => isHere);
  const newest = present.reduce<(typeof present)[number] | null>(
    (last, city) => (last === null || city.joinedMs > last.joinedMs ? city : last),
    null,
  );
  const key = newest === null ? null : `${newest.site} ${newest.joinedMs}`;
  const [expiredKey, setExpiredKey] = useState<string | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => {
    timer.current = setTimeout(() => setExpiredKey(key), highlightMs);
    return () => clearTimeout(timer.current);
  }, [key]);
  return key === expiredKey || newest === null ? null : newest.site;
}
