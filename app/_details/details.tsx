"use client";
import { type ReactNode, useEffect } from "react";
import { unreachable } from "@/lib/kernel/assert";
import type { LabPicture, PodPicture } from "@/lib/protocol/lab/picture";
import type { TraceEvent } from "@/lib/protocol/trace";
import { resolveCluster } from "@/lib/scenario/cluster";
import { patchTo } from "@/lib/scenario/preset-of";
import type { RunCommands } from "../_console/commands";
import type { JoinAddress } from "../_console/join-panel";
import { useEscape } from "../_kit/use-escape";
import { CitiesAloud } from "../_map/marks";
import { mapOf } from "../_map/of-lab";
import type { NameOf } from "../_site/names";
import { Feed } from "../_timeline/feed";
import { Lanes } from "../_timeline/lanes";
import { Workbench } from "../_workbench/workbench";
import { LabSection } from "./lab-section";
import { LinkForm, PartitionForm } from "./link-form";
import { FiguresCard, TrafficCard } from "./measured";
import { SiteList } from "./site-list";

/** Everything behind Details, in the order of its menu. */
const sections = [
  { id: "system", title: "Cluster" },
  { id: "cities", title: "Cities" },
  { id: "network", title: "Network" },
  { id: "customers", title: "Traffic" },
  { id: "story", title: "Timeline" },
  { id: "lab", title: "This lab" },
] as const;
export type Section = (typeof sections)[number]["id"];

type DetailsProps = {
  readonly lab: LabPicture;
  readonly labKey: string;
  readonly pod: PodPicture | null;
  readonly events: readonly TraceEvent[];
  readonly address: JoinAddress;
  readonly nameOf: NameOf;
  /** Concerns the whole class. */
  readonly run: RunCommands;
  /** Concerns the pod that is shown. */
  readonly runHere: RunCommands;
  readonly section: Section;
  /** The city that Details were opened for. */
  readonly chosen: string | null;
  readonly onSection: (section: Section) => void;
  readonly onClose: () => void;
  /** What was done last, and what follows from it. */
  readonly news: ReactNode;
};

/** Everything an expert may want, a page for each concern, over the console and never in its way. */
export function Details(props: DetailsProps) {
  const { lab, pod, section, onSection, onClose, news } = props;
  useEscape(onClose);
  // On a phone the page is longer than the window, and its title is at the top.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each part is read from its beginning.
  useEffect(() => {
    // Newer browsers return a promise here, which React would take for a clean-up and fail.
    scrollTo(0, 0);
  }, [section]);
  const menu = <SectionMenu section={section} onSection={onSection} />;
  return (
    <main className="board relative flex min-h-dvh flex-col bg-canvas lg:h-dvh">
      <button
        type="button"
        className={`absolute top-8 right-6 z-10 min-h-10 text-base font-city lg:top-11 ${section === "system" ? "lg:right-[28.75rem]" : "lg:right-10"}`}
        onClick={onClose}
      >
        Close
      </button>
      <Page {...props} menu={menu} />
      {section !== "cities" && <CitiesAloud cities={mapOf(lab.cities, pod).cities} />}
      {news && <div className="border-t border-line px-6 py-2 [&_p]:text-base lg:px-10">{news}</div>}
    </main>
  );
}

function Page({ menu, ...props }: DetailsProps & { readonly menu: ReactNode }) {
  const { lab, labKey, pod, events, address, nameOf, run, runHere, section, chosen } = props;
  const nobody = (
    <p className="text-words text-muted">There is no cluster yet. Start an act to create one.</p>
  );
  switch (section) {
    case "system":
      return (
        <SystemPage lab={lab} pod={pod} runHere={runHere}>
          {menu}
        </SystemPage>
      );
    case "cities":
      return (
        <DetailsPage title="Cities" menu={menu}>
          {pod === null ? nobody : <SiteList pod={pod} run={runHere} chosen={chosen} />}
        </DetailsPage>
      );
    case "network":
      return (
        <DetailsPage title="Network" menu={menu}>
          {pod === null ? (
            nobody
          ) : (
            <div className="grid max-w-6xl gap-x-16 gap-y-10 lg:grid-cols-2">
              <section aria-label="Network partition">
                <h2 className="mb-3 text-xl font-strong">Network partition</h2>
                <PartitionForm pod={pod} run={runHere} nameOf={nameOf} />
              </section>
              <section aria-label="Link faults">
                <h2 className="mb-3 text-xl font-strong">Link faults</h2>
                <LinkForm pod={pod} run={runHere} nameOf={nameOf} />
              </section>
              <ul className="list-disc space-y-1 pl-5 lg:col-span-2">
                {pod.hints.map((hint) => (
                  <li key={hint}>{hint}</li>
                ))}
              </ul>
            </div>
          )}
        </DetailsPage>
      );
    case "customers":
      return (
        <DetailsPage title="Traffic" menu={menu}>
          {pod === null ? nobody : <TrafficCard pod={pod} run={runHere} />}
        </DetailsPage>
      );
    case "story":
      return (
        <DetailsPage title="Timeline" menu={menu}>
          {pod === null ? (
            nobody
          ) : (
            <div className="grid gap-8 xl:grid-cols-[24rem_minmax(0,1fr)]">
              <FiguresCard pod={pod} />
              <div className="min-w-0">
                <Lanes pod={pod} events={events} />
                <div className="mt-4">
                  <Feed events={[...events].reverse()} nameOf={nameOf} count={200} />
                </div>
              </div>
            </div>
          )}
        </DetailsPage>
      );
    case "lab":
      return (
        <DetailsPage title="This lab" menu={menu}>
          <LabSection lab={lab} labKey={labKey} address={address} run={run} />
        </DetailsPage>
      );
    default:
      return unreachable(section);
  }
}

/** The workbench over the cluster that runs, or over a plain one while the class is in its lobby. */
function SystemPage({
  lab,
  pod,
  runHere,
  children,
}: Pick<DetailsProps, "lab" | "pod" | "runHere"> & { readonly children: ReactNode }) {
  const plain = resolveCluster({});
  const cluster = pod?.view.cluster ?? (plain.ok ? plain.value : null);
  if (cluster === null) return null;
  const here = lab.cities.filter(({ isHere }) => isHere);
  const sites = pod?.sites ?? here.map(({ site, ...city }) => ({ ...city, id: site }));
  return (
    <Workbench
      key={pod?.id ?? "lobby"}
      cluster={cluster}
      sites={sites.map(({ id, city, lat, lon }) => ({ id, city, lat, lon }))}
      use={
        pod === null
          ? null
          : (wanted, name) =>
              runHere(`Cluster switched to ${name}`, { do: "configure", cluster: patchTo(wanted, cluster) })
      }
    >
      {children}
    </Workbench>
  );
}

/** On a phone the menu is wider than the screen: the part that is open is in sight. */
function showWhole(button: HTMLButtonElement | null): void {
  const menu = button?.closest("ul");
  if (button && menu) menu.scrollLeft = button.offsetLeft - (menu.clientWidth - button.offsetWidth) / 2;
}

/** The way from one part of Details to another, at the foot of each. */
function SectionMenu({
  section,
  onSection,
}: {
  readonly section: Section;
  readonly onSection: (section: Section) => void;
}) {
  return (
    <nav aria-label="Details" className="sticky bottom-0 bg-canvas py-3">
      <ul className="-mx-6 flex gap-x-5 overflow-x-auto px-6 text-base whitespace-nowrap [scrollbar-width:none] lg:mx-0 lg:px-0">
        {sections.map(({ id, title }) => (
          <li key={id}>
            <button
              type="button"
              ref={id === section ? showWhole : undefined}
              aria-current={id === section ? "page" : undefined}
              className={`min-h-9 ${id === section ? "font-strong text-text" : "text-muted hover:text-text"}`}
              onClick={() => onSection(id)}
            >
              {title}
            </button>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** One plain page of Details: its title, and what belongs to it. */
function DetailsPage({
  title,
  aside,
  children,
  menu,
}: {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
  readonly menu: ReactNode;
}) {
  return (
    <div className="flex min-h-0 flex-1 flex-col overflow-y-auto px-6 lg:px-10">
      <div className="flex flex-wrap items-baseline gap-x-6 pt-6 pr-20 pb-5 lg:pt-8">
        <h1 className="text-[2.25rem] leading-[1.1] font-strong tracking-display lg:text-[3.125rem]">
          {title}
        </h1>
        {aside}
      </div>
      <div className="flex-1 pb-6">{children}</div>
      {menu}
    </div>
  );
}
