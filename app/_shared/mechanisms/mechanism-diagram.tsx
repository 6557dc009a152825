import type { ComponentType } from "react";
import type { Mechanism } from "@/lib/protocol/lab/mechanism";
import { clockTime } from "../ui/format";
import { forkDiagrams } from "./fork";
import { heartbeatDiagrams } from "./heartbeats";
import { insertionDiagrams } from "./insertions";
import { lagDiagrams } from "./lag";
import { latencyDiagrams } from "./latency";
import { loadDiagrams } from "./load";
import { logDiagrams } from "./logs";
import { voteDiagrams } from "./merged-votes";
import type { DiagramProps } from "./parts";
import { quorumDiagrams } from "./quorum";
import { raftDiagrams } from "./raft";
import { routingDiagrams } from "./routing";
import { timelineDiagrams } from "./timeline";
import { valueDiagrams } from "./values";

type Kind = Mechanism["kind"];

const diagrams: { readonly [K in Kind]: ComponentType<DiagramProps<K>> } = {
  ...forkDiagrams,
  ...heartbeatDiagrams,
  ...insertionDiagrams,
  ...lagDiagrams,
  ...latencyDiagrams,
  ...loadDiagrams,
  ...logDiagrams,
  ...voteDiagrams,
  ...quorumDiagrams,
  ...raftDiagrams,
  ...routingDiagrams,
  ...timelineDiagrams,
  ...valueDiagrams,
};

/** Draws a mechanism in the inherited font size. */
export function MechanismDiagram<K extends Kind>(props: DiagramProps<K>) {
  const Diagram: ComponentType<DiagramProps<K>> = diagrams[props.data.kind as K];
  return <Diagram {...props} />;
}

const ruleSuffixes: Partial<Record<Kind, string>> = {
  lww: " under last-write-wins",
  crdt: " as a CRDT",
};

/** Several diagrams, side by side where there is room. */
export function MechanismDiagrams({
  all,
  className,
  ...rest
}: Omit<DiagramProps<Kind>, "data"> & { readonly all: readonly Mechanism[]; readonly className: string }) {
  if (all.length === 0) return null;
  const hasElections = all.filter(({ kind }) => kind === "raft").length > 1;
  return (
    <div
      className={`grid grid-cols-[repeat(auto-fit,minmax(min(20em,100%),1fr))] gap-x-[2.5em] gap-y-[1.5em] ${className}`}
    >
      {all.map((data) => (
        <div key={`${data.kind === "timeline" ? data.caption : data.kind} ${data.atMs}`} className="min-w-0">
          {hasElections && <p className="font-strong">{`At ${clockTime(data.atMs)}`}</p>}
          {"key" in data && data.key && (
            <p className="truncate font-strong">{`Key “${data.key}”${ruleSuffixes[data.kind] ?? ""}`}</p>
          )}
          <MechanismDiagram data={data} {...rest} />
        </div>
      ))}
    </div>
  );
}
