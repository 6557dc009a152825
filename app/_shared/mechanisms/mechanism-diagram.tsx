import { unreachable } from "@/lib/kernel/assert";
import type { Mechanism } from "@/lib/protocol/lab/mechanism";
import { clockTime } from "../ui/format";
import { CrdtDiagram } from "./crdt";
import { ForkDiagram } from "./fork";
import { HeartbeatsDiagram } from "./heartbeats";
import { InsertionsDiagram } from "./insertions";
import { LagDiagram } from "./lag";
import { LatencyDiagram } from "./latency";
import { LoadDiagram } from "./load";
import { LogsDiagram } from "./logs";
import { LwwDiagram } from "./lww";
import { VotesUnderCrdt, VotesUnderLww } from "./merged-votes";
import type { DiagramProps } from "./parts";
import { QuorumDiagram } from "./quorum";
import { QuorumSidesDiagram } from "./quorum-sides";
import { RaftDiagram } from "./raft";
import { TimelineDiagram } from "./timeline";
import { VersionsDiagram } from "./versions";

type Props = DiagramProps<Mechanism["kind"]>;

/** Draws a mechanism in the inherited font size. */
export function MechanismDiagram({ data, ...rest }: Props) {
  switch (data.kind) {
    case "timeline":
      return <TimelineDiagram data={data} {...rest} />;
    case "fork":
      return <ForkDiagram data={data} {...rest} />;
    case "heartbeats":
      return <HeartbeatsDiagram data={data} {...rest} />;
    case "logs":
      return <LogsDiagram data={data} {...rest} />;
    case "lww":
      return <LwwDiagram data={data} {...rest} />;
    case "crdt":
      return <CrdtDiagram data={data} {...rest} />;
    case "lww-votes":
      return <VotesUnderLww data={data} {...rest} />;
    case "crdt-votes":
      return <VotesUnderCrdt data={data} {...rest} />;
    case "raft":
      return <RaftDiagram data={data} {...rest} />;
    case "quorum":
      return <QuorumDiagram data={data} {...rest} />;
    case "quorum-sides":
      return <QuorumSidesDiagram data={data} {...rest} />;
    case "latency":
      return <LatencyDiagram data={data} {...rest} />;
    case "versions":
      return <VersionsDiagram data={data} {...rest} />;
    case "lag":
      return <LagDiagram data={data} {...rest} />;
    case "load":
      return <LoadDiagram data={data} {...rest} />;
    case "text":
      return <InsertionsDiagram data={data} {...rest} />;
    default:
      return unreachable(data);
  }
}

const ruleSuffixes: Partial<Record<Mechanism["kind"], string>> = {
  lww: " under last-write-wins",
  crdt: " as a CRDT",
};

/** Several diagrams, side by side where there is room. */
export function MechanismDiagrams({
  all,
  className,
  ...rest
}: Omit<Props, "data"> & { readonly all: readonly Mechanism[]; readonly className: string }) {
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
