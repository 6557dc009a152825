import { useState } from "react";
import { type SiteFaultProps, SiteFaultToggles } from "@/app/_shared/fault-controls/fault-menus";
import { describeSiteStatus } from "@/app/_shared/site/site-state";
import { Button } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { TextField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import { transportLabels } from "@/app/(class)/_shared/site/display-text";
import { whyNoEffect } from "@/lib/cluster/faults/no-effect";
import { isSevered, isSeveredEitherWay, siteCondition } from "@/lib/protocol/faults";
import { formatCount } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { FindStudent } from "./find-student";

/** One site's status, and every fault that can be injected there. */
export function SiteDialog({
  pod,
  site,
  clients,
  run,
  onClose,
}: SiteFaultProps & { readonly clients: number; readonly onClose: () => void }) {
  return (
    <Modal title={site.city} onClose={onClose}>
      <SiteFacts pod={pod} site={site} clients={clients} />
      <FindStudent site={site.id} group={pod.id} />
      <SiteActions pod={pod} site={site} run={run} />
      <form method="dialog" className="mt-4 text-right">
        <Button type="submit">Done</Button>
      </form>
    </Modal>
  );
}

function SiteFacts({
  pod,
  site,
  clients,
}: {
  readonly pod: PodSnapshot;
  readonly site: PodSiteSnapshot;
  readonly clients: number;
}) {
  if (site.status === "empty") return null;
  const facts = [
    describeSiteStatus(site, pod),
    site.via !== null && transportLabels[site.via],
    clients > 0 && `${formatCount(clients, "client")} at this site`,
    site.hidden && "tab in the background",
    ...siteNotes(pod, site),
  ].filter((fact) => typeof fact === "string");
  return (
    <div className="mt-1 text-note text-muted">
      <p>{facts.join(" · ")}</p>
      {site.cannotWrite !== null && <p className="text-text">Cannot write: {site.cannotWrite}</p>}
    </div>
  );
}

function SiteActions({ pod, site, run }: SiteFaultProps) {
  if (site.status === "empty") return null;
  return (
    <>
      <div className="mt-2 grid grid-cols-2 gap-1.5">
        <SiteFaultToggles pod={pod} site={site} run={run} />
      </div>
      <div className="mt-2 space-y-3">
        <AdvancedActions pod={pod} site={site} run={run} />
        <ConditionForms pod={pod} site={site} run={run} />
      </div>
    </>
  );
}

/** Each entry is a button label, a status message and a command. */
function advancedActions(
  pod: PodSnapshot,
  { id: site, city, role }: PodSiteSnapshot,
): readonly (readonly [string, string, Command])[] {
  const isCut = isSevered(pod.faults, site, "coordinator");
  const isReplica = role !== "primary" && pod.view.cluster.mode === "active-passive";
  return [
    ["Crash and lose the disk", `${city} has crashed and lost its disk`, { do: "crash", site, disk: "lost" }],
    isCut
      ? [
          "Reconnect to the coordinator",
          `${city} is reconnected to the coordinator`,
          { do: "mend", from: site, to: "coordinator" },
        ]
      : [
          "Disconnect from the coordinator",
          `${city} is disconnected from the coordinator`,
          { do: "cut", from: site, to: "coordinator" },
        ],
    ...(isReplica
      ? ([
          ["Promote", `Promoting ${city}`, { do: "promote", site }],
          ["Fail back", `Failing back to ${city}`, { do: "failback", site }],
          ["Rejoin as a replica", `${city} is rejoining as a replica`, { do: "rejoin", site }],
        ] as const)
      : []),
  ];
}

function AdvancedActions({ pod, site, run }: SiteFaultProps) {
  return (
    <div className="flex flex-wrap gap-1.5">
      {advancedActions(pod, site).map(([label, text, command]) => (
        <Button key={label} size="small" onClick={() => void run(text, command)}>
          {label}
        </Button>
      ))}
      <RemoveButton site={site} run={run} />
    </div>
  );
}

export function RemoveButton({ site, run }: Omit<SiteFaultProps, "pod">) {
  return (
    <ConfirmButton
      size="small"
      text="Remove"
      label={`Remove student from ${site.city}`}
      question={`Remove the student from ${site.city}?`}
      explain="The student who runs this site is notified, its data is deleted, and someone else can take it over."
      confirm="Remove"
      onConfirm={() => void run(`The student was removed from ${site.city}`, { do: "kick", site: site.id })}
    />
  );
}

/** Faults that degrade a running site: clock skew, disk latency and a limited apply rate. */
function ConditionForms({ pod, site, run }: SiteFaultProps) {
  const condition = siteCondition(pod.faults, site.id);
  const { id, city } = site;
  return (
    <>
      <NumberForm
        label="Clock skew (s)"
        submit="Set clock"
        caveat={whyNoEffect("clock", pod.view.cluster)}
        range={[-86_400, 86_400]}
        initial={condition.skewMs / 1000}
        onSubmit={(seconds) =>
          run(`${city}'s clock skew is ${signedSeconds(Math.round(seconds * 1000))}`, {
            do: "clock",
            site: id,
            skewMs: Math.round(seconds * 1000),
          })
        }
      />
      <NumberForm
        label="Disk latency (ms)"
        submit="Set latency"
        caveat={whyNoEffect("disk", pod.view.cluster)}
        range={[0, 60_000]}
        initial={condition.diskDelayMs}
        onSubmit={(delayMs) =>
          run(`${city}'s disk takes ${delayMs} ms per write`, { do: "disk", site: id, delayMs })
        }
      />
      <NumberForm
        label="Writes applied per second (0 for no limit)"
        submit="Set limit"
        caveat={whyNoEffect("apply", pod.view.cluster)}
        range={[0, 100_000]}
        initial={condition.applyPerSec ?? 0}
        onSubmit={(perSec) => {
          const label =
            perSec === 0 ? "writes at full speed" : `at most ${formatCount(perSec, "write")} per second`;
          return run(`${city} applies ${label}`, {
            do: "apply",
            site: id,
            opsPerSec: perSec === 0 ? null : perSec,
          });
        }}
      />
    </>
  );
}

function NumberForm({
  label,
  submit,
  caveat,
  range: [min, max],
  initial,
  onSubmit,
}: {
  readonly label: string;
  readonly submit: string;
  readonly caveat: string | undefined;
  readonly range: readonly [number, number];
  readonly initial: number;
  readonly onSubmit: (value: number) => Promise<boolean>;
}) {
  const [text, setText] = useState(String(initial));
  return (
    <form
      className="flex flex-wrap items-end gap-1.5"
      onSubmit={(event) => {
        event.preventDefault();
        void onSubmit(Number(text));
      }}
    >
      <TextField
        label={label}
        type="number"
        step="any"
        min={min}
        max={max}
        required
        className="w-40"
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit">{submit}</Button>
      {caveat !== undefined && <p className="w-full text-caption text-muted">{caveat}</p>}
    </form>
  );
}

/** Describes a site's active faults. */
function siteNotes({ faults }: PodSnapshot, { id }: PodSiteSnapshot): string[] {
  const { paused, skewMs, driftPpm, diskDelayMs, applyPerSec } = siteCondition(faults, id);
  const notes = [
    paused && "paused",
    isSeveredEitherWay(faults, id, "coordinator") && "cut off from the coordinator",
    isSeveredEitherWay(faults, id, "edge") && "cut off from clients",
    skewMs !== 0 && `clock ${signedSeconds(skewMs)}`,
    driftPpm !== 0 && "clock drifts",
    diskDelayMs > 0 && `disk latency ${diskDelayMs} ms`,
    applyPerSec !== null && `apply limit of ${formatCount(applyPerSec, "write")} per second`,
  ];
  return notes.filter((note) => typeof note === "string");
}

function signedSeconds(ms: number): string {
  return `${ms < 0 ? "−" : "+"}${Math.abs(ms) / 1000} s`;
}
