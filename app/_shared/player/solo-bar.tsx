import { lazy, Suspense, useEffect, useState } from "react";
import { listRepairs } from "@/lib/cluster/faults/reducer";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { SoloState } from "@/lib/simulator/playback/controller";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { CutLine } from "../map/cut-line";
import { describeSeedWait } from "../site/outage-reason";
import { CopyLink } from "../ui/copy-link";
import { cx } from "../ui/cx";
import { download } from "../ui/download";
import { isSingleFile, pageHref } from "../ui/page-links";
import { Wordmark } from "../ui/wordmark";
import { soloUrl } from "./run-link";
import { SaveMenu } from "./save-menu";
import type { SoloClient } from "./solo-client";
import { SystemChoicePlaceholder } from "./system-choice-placeholder";
import { preloadDelayMs, WhatIfButton } from "./what-if/what-if-button";

const button =
  "inline-flex min-h-11 items-center whitespace-nowrap rounded-[0.875rem] px-4 text-base font-city max-sm:px-2.5";
const plain = `${button} bg-surface inset-ring-[1.5px] inset-ring-outline`;
/** On a phone these buttons sit beside the hint. An extra row would shift the map mid-gesture. */
const transientButtonClass =
  "max-sm:absolute max-sm:right-4 max-sm:bottom-3 max-sm:w-24 max-sm:justify-center max-sm:text-note max-sm:leading-tight max-sm:whitespace-normal";
/** A fixed width prevents a layout shift when the options load. On a phone the selector has its own row. */
const selectorClass = `${button} w-72 max-sm:w-full bg-surface inset-ring-[1.5px] inset-ring-outline`;

/** Loaded lazily because it imports the data of every preset. */
const SystemChoice = lazy(async () => ({ default: (await import("./deferred-chunk")).SystemChoice }));

/** The sandbox toolbar: system selector, hint, fault controls, sharing and analysis. */
export function SoloBar({
  client,
  state,
  commandError,
  line,
  perform,
  onBack,
  onWhy,
  onWhatIf,
}: {
  readonly client: SoloClient;
  readonly state: SoloState;
  readonly commandError: string | null;
  /** A partition line that has been drawn but not yet applied. */
  readonly line: CutLine | null;
  readonly perform: (...commands: readonly Command[]) => Promise<boolean>;
  readonly onBack: (() => void) | null;
  readonly onWhy: () => void;
  readonly onWhatIf: (scenario: Script) => void;
}) {
  const [shouldLoadPresets, setShouldLoadPresets] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShouldLoadPresets(true), preloadDelayMs);
    return () => clearTimeout(timer);
  }, []);
  const pod = state.snapshot;
  const down = pod.sites.filter(({ status }) => status === "dead").map(({ id }) => id);
  const repairs = listRepairs({ faults: pod.faults, isWhole: state.isWhole, down });
  return (
    <header className="relative flex flex-wrap items-center gap-x-7 gap-y-2 px-6 pt-2 lg:py-3 max-lg:px-4 max-sm:gap-x-3">
      <h1 className="font-strong text-title max-xl:sr-only">Sandbox</h1>
      {isSingleFile && <Wordmark />}
      {onBack !== null && (
        <button type="button" className={`${button} bg-sunken`} onClick={onBack}>
          Back
        </button>
      )}
      {shouldLoadPresets ? (
        <Suspense fallback={<SystemChoicePlaceholder name={state.system} className={selectorClass} />}>
          <SystemChoice client={client} preset={pod.preset} className={selectorClass} />
        </Suspense>
      ) : (
        <SystemChoicePlaceholder
          name={state.system}
          className={selectorClass}
          onHover={() => setShouldLoadPresets(true)}
        />
      )}
      <p
        role="status"
        className={cx(
          "min-w-0 flex-1 text-muted max-lg:order-last max-lg:basis-full max-sm:line-clamp-4 max-sm:h-[4lh] max-sm:text-note max-sm:leading-tight lg:-my-2 lg:line-clamp-3 lg:leading-[1.15]",
          repairs.length > 0 && "max-sm:pr-26",
        )}
      >
        {commandError ?? hintOf(pod, line)}{" "}
        {state.actions.length === 0 && pod.view.cluster.capacity === undefined && (
          <a href={`${soloUrl()}?scenario`} className="whitespace-nowrap underline">
            Or watch a scenario.
          </a>
        )}
      </p>
      <div className="ml-auto flex flex-wrap justify-end gap-2.5 max-sm:gap-2">
        {line === null && repairs.length > 0 && (
          <button
            type="button"
            className={`${button} ${transientButtonClass} bg-surface font-strong inset-ring-3 inset-ring-text`}
            onClick={() => void perform(...repairs)}
          >
            Heal everything
          </button>
        )}
        <CopyLink link={async () => `${soloUrl()}#${await client.link()}`} className={plain} />
        <SaveMenu
          write={client.save}
          more={[
            {
              name: "Web page",
              use: "one file that runs offline",
              save: async () => saveOneFile(await client.link()),
            },
            {
              name: "Scenario",
              use: "to edit, or for npm run sim",
              save: async () =>
                download("faultline.json", `${JSON.stringify(await client.scenario(), null, 2)}\n`),
            },
          ]}
          className={plain}
        />
        <button type="button" className={plain} onClick={onWhy}>
          Why?
        </button>
        <WhatIfButton
          className={button}
          onRequest={() => {
            client.do({ do: "pause" });
            void client.scenario().then(onWhatIf);
          }}
        />
      </div>
    </header>
  );
}

function hintOf(pod: PodSnapshot, line: CutLine | null): string {
  if (line !== null) return "The line shows the two sides of the partition.";
  return (
    describeSeedWait(pod) ??
    pod.hints[0] ??
    pod.waitingFor ??
    describeOverload(pod) ??
    "Click a site to break it, or drag a line to partition the network."
  );
}

/** Has no figures, because a screen reader announces every change to the hint. */
function describeOverload({ sites }: PodSnapshot): string | null {
  const [first, ...others] = sites.filter(({ load }) => load !== undefined && load.rejected > 0);
  if (first === undefined) return null;
  return `${others.length === 0 ? `${first.city} is` : "Several sites are"} overloaded and rejecting requests.`;
}

/** The template element that holds the encoded run. */
const runSlotPattern = /(<script type="text\/plain" id="run">)[^<]*(<\/script>)/;

/** Downloads the run as a self-contained HTML page that works offline. */
async function saveOneFile(link: string): Promise<void> {
  const page = (await templateFromDocument()) ?? (await fetchTemplate());
  download("faultline.html", page.replace(runSlotPattern, `$1${link}$2`), "text/html");
}

/** A saved page is its own template, once the rendered content is removed. Null on any other page. */
async function templateFromDocument(): Promise<string | null> {
  if (pageHref("solo") !== "") return null;
  const page = document.documentElement.cloneNode(true) as HTMLElement;
  page.querySelector("#page")?.replaceChildren();
  return `<!doctype html>\n${page.outerHTML}`;
}

async function fetchTemplate(): Promise<string> {
  const response = await fetch(new URL("one-file.html", `${soloUrl().replace(/\/(index\.html)?$/, "")}/`));
  if (!response.ok) throw new Error(`Could not load the page template: ${response.status}`);
  return response.text();
}
