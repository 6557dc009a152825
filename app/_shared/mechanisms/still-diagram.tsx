/** Textbook drawings for a slide of definitions. They name no city, because they show no run. */

import type { ComponentProps, ReactNode } from "react";
import type { DiagramName } from "@/lib/protocol/lab/still-diagrams";
import { SiteMark } from "../site/site-mark";

type Point = readonly [x: number, y: number];

/** At 900 px wide, the text is 38 px. The shape is nearly square so that a phone can read it too. */
export function StillDiagram({
  name,
  className,
}: {
  readonly name: DiagramName;
  readonly className: string;
}) {
  const { description, drawing } = diagrams[name];
  return (
    <svg
      viewBox="0 0 900 720"
      role="img"
      aria-label={description}
      fontSize="38"
      textAnchor="middle"
      className={`fill-text ${className}`}
    >
      {drawing}
    </svg>
  );
}

function Words({
  at: [x, y],
  lines,
  className,
}: {
  readonly at: Point;
  readonly lines: readonly string[];
  readonly className?: string;
}) {
  return lines.map((line, i) => (
    <text key={line} x={x} y={y + 46 * i} className={className}>
      {line}
    </text>
  ));
}

function Site({
  at,
  name,
  ...mark
}: { readonly at: Point; readonly name?: string } & ComponentProps<typeof SiteMark>) {
  return (
    <g transform={`translate(${at})`}>
      <g transform="scale(4.4)">
        <SiteMark {...mark} />
      </g>
      {name && <Words at={[0, 98]} lines={[name]} className="font-strong" />}
    </g>
  );
}

function Box({ at, name }: { readonly at: Point; readonly name: string }) {
  return (
    <g transform={`translate(${at})`}>
      <rect x="-160" y="-44" width="320" height="88" rx="18" className="fill-surface stroke-text stroke-4" />
      <Words at={[0, 13]} lines={[name]} className="font-strong" />
    </g>
  );
}

function Arrow({
  from,
  to,
  isDashed = false,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly isDashed?: boolean;
}) {
  const degrees = Math.round((Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI);
  return (
    <g className="fill-none stroke-text stroke-4">
      <path d={`M${from}L${to}`} strokeDasharray={isDashed ? "10 10" : undefined} />
      <path d="M-18-12 0 0-18 12" transform={`translate(${to}) rotate(${degrees})`} />
    </g>
  );
}

/** Two active sites change the same data during a partition. */
function Divergence({
  before,
  writes,
  after,
  children,
}: {
  readonly before: string;
  readonly writes: readonly [string, string];
  readonly after: string;
  readonly children?: ReactNode;
}) {
  return (
    <>
      <Box at={[450, 50]} name={before} />
      <Arrow from={[370, 108]} to={[260, 185]} />
      <Arrow from={[530, 108]} to={[640, 185]} />
      <Partition y={200} />
      <Site at={[180, 295]} state="primary" variant="active" name={writes[0]} />
      <Site at={[720, 295]} state="primary" variant="active" name={writes[1]} />
      <Arrow from={[230, 455]} to={[340, 545]} />
      <Arrow from={[670, 455]} to={[560, 545]} />
      <Words at={[450, 530]} lines={["merge"]} />
      <Box at={[450, 605]} name={after} />
      {children}
    </>
  );
}

/** The two sides of a partition, 240 high, and the crack between them. */
function Partition({ y }: { readonly y: number }) {
  return (
    <g transform={`translate(0 ${y})`}>
      <rect x="10" width="340" height="240" rx="24" className="fill-ice" />
      <rect x="550" width="340" height="240" rx="24" className="fill-sand" />
      <path d="m455-10-18 50 26 8-13 42m0 62-13 42 26 8-18 50" className="fill-none stroke-text stroke-4" />
      <Words at={[450, 132]} lines={["partition"]} />
    </g>
  );
}

/** Both sides of a partition, each with a remark and an outcome. */
function Sides({
  y,
  title,
  north,
  south,
}: { readonly y: number; readonly title: string } & Record<"north" | "south", readonly [string, string]>) {
  return (
    <g transform={`translate(0 ${y})`}>
      <Words at={[450, 50]} lines={[title]} className="font-strong" />
      <Partition y={78} />
      {[north, south].map(([remark, outcome], i) => (
        <g key={remark} transform={`translate(${180 + 540 * i} 178)`}>
          <Words at={[0, 0]} lines={[outcome]} className="font-strong" />
          <Words at={[0, 66]} lines={[remark]} />
        </g>
      ))}
    </g>
  );
}

const replicas = (
  <>
    <Site at={[450, 40]} state="customer" />
    <Words at={[565, 53]} lines={["Clients"]} className="font-strong" />
    <Arrow from={[450, 92]} to={[450, 225]} />
    <Words at={[525, 165]} lines={["writes"]} />
    <Site at={[450, 300]} state="primary" name="Primary" />
    <Site at={[90, 300]} state="replica" name="Replica" />
    <Site at={[810, 300]} state="replica" name="Replica" />
    <Arrow from={[380, 300]} to={[150, 300]} />
    <Arrow from={[520, 300]} to={[750, 300]} />
    <Words at={[270, 278]} lines={["copies"]} />
    <Words at={[630, 278]} lines={["copies"]} />
  </>
);

const diagrams: Record<DiagramName, { readonly description: string; readonly drawing: ReactNode }> = {
  replicas: {
    description: "Clients write to the primary, which sends copies to its replicas.",
    drawing: <g transform="translate(0 150)">{replicas}</g>,
  },
  coordinator: {
    description:
      "Clients write to the primary, which sends copies to its replicas. Every server sends heartbeats to the coordinator, which grants the primary a lease.",
    drawing: (
      <>
        {replicas}
        <Box at={[450, 665]} name="Coordinator" />
        <Arrow from={[90, 425]} to={[275, 650]} isDashed />
        <Arrow from={[425, 425]} to={[425, 605]} isDashed />
        <Arrow from={[810, 425]} to={[625, 650]} isDashed />
        <Words at={[295, 510]} lines={["heartbeats"]} />
        <Arrow from={[475, 605]} to={[475, 425]} />
        <Words at={[540, 510]} lines={["lease"]} />
      </>
    ),
  },
  "fencing-token": {
    description:
      "Shared storage accepts the new primary’s write with token 2, and then refuses the old primary’s with token 1.",
    drawing: (
      <>
        <Site at={[220, 80]} state="primary" name="New primary" />
        <Site at={[680, 80]} state="primary" name="Old primary" />
        <Arrow from={[250, 210]} to={[380, 520]} />
        <Arrow from={[650, 210]} to={[520, 520]} />
        <Words at={[150, 350]} lines={["writes first,", "with token 2"]} />
        <Words at={[750, 350]} lines={["writes later,", "with token 1"]} />
        <Words at={[150, 455]} lines={["✓ accepted"]} className="font-strong" />
        <Words at={[750, 455]} lines={["✗ refused"]} className="font-strong" />
        <Box at={[450, 580]} name="Shared storage" />
        <Words at={[450, 680]} lines={["highest token seen: 2"]} />
      </>
    ),
  },
  "active-active": {
    description: "Two sites each accept writes from their own clients, and send each other copies.",
    drawing: (
      <>
        {[170, 730].map((x) => (
          <g key={x}>
            <Words at={[x, 130]} lines={["Clients"]} className="font-strong" />
            <Site at={[x, 190]} state="customer" />
            <Arrow from={[x, 242]} to={[x, 385]} />
            <Words at={[x + 75, 320]} lines={["writes"]} />
            <Site at={[x, 460]} state="primary" variant="active" name="Active site" />
          </g>
        ))}
        <Words at={[450, 415]} lines={["copies"]} />
        <Arrow from={[245, 440]} to={[655, 440]} />
        <Arrow from={[655, 480]} to={[245, 480]} />
      </>
    ),
  },
  quorums: {
    description:
      "In this example, a write goes to all five replicas and waits for three, and a read asks two.",
    drawing: (
      <>
        <Words at={[450, 40]} lines={["An example with N = 5 replicas"]} className="fill-muted" />
        <Box at={[450, 125]} name="A write" />
        <rect x="20" y="290" width="500" height="200" rx="24" className="fill-line" />
        <rect x="560" y="290" width="320" height="200" rx="24" className="fill-line" />
        {[-2, -1, 0, 1, 2].map((place) => (
          <g key={place}>
            <Arrow from={[450 + 60 * place, 182]} to={[450 + 170 * place, 280]} />
            <circle cx={450 + 180 * place} cy="355" r="40" className="fill-replica" />
          </g>
        ))}
        <Words at={[270, 460]} lines={["W = 3 confirm it"]} className="font-strong" />
        <Words at={[720, 460]} lines={["R = 2 answer"]} className="font-strong" />
        <Arrow from={[680, 600]} to={[635, 502]} />
        <Arrow from={[760, 600]} to={[805, 502]} />
        <Box at={[720, 660]} name="A read" />
      </>
    ),
  },
  cap: {
    description:
      "In a partition, etcd saves a write on its larger side and refuses one on the other. A CRDT counter saves both, and its copies differ.",
    drawing: (
      <>
        <Sides
          y={0}
          title="Consistent, such as the database etcd"
          north={["3 of 5 servers", "✓ saved"]}
          south={["2 of 5 servers", "✗ refused"]}
        />
        <Sides
          y={390}
          title="Available, such as a CRDT counter"
          north={["reads 7", "✓ saved"]}
          south={["reads 4", "✓ saved"]}
        />
      </>
    ),
  },
  "two-majorities": {
    description:
      "Three of five servers have a committed write, and three elect the next leader. The server in both groups backs no candidate that lacks the write.",
    drawing: (
      <>
        <Words at={[270, 130]} lines={["3 have the committed write"]} className="font-strong" />
        <rect x="20" y="160" width="520" height="190" rx="24" className="fill-line" />
        <rect x="360" y="200" width="520" height="190" rx="24" className="fill-none stroke-text stroke-4" />
        {[90, 270, 450, 630, 810].map((x) => (
          <circle key={x} cx={x} cy="275" r="40" className="fill-replica" />
        ))}
        <Words at={[690, 445]} lines={["3 elect a leader"]} className="font-strong" />
        <Arrow from={[450, 540]} to={[450, 330]} />
        <Words at={[450, 590]} lines={["This server backs no candidate", "that lacks the write."]} />
      </>
    ),
  },
  "raft-roles": {
    description:
      "A follower that hears no leader becomes a candidate for a new term. A candidate that a majority elects becomes the leader. A leader that sees a newer term, or loses its majority, becomes a follower.",
    drawing: (
      <>
        <Site at={[190, 70]} state="replica" variant="raft" name="Follower" />
        <Words at={[190, 214]} lines={["copies the leader"]} className="fill-muted" />
        <Arrow from={[255, 70]} to={[645, 70]} />
        <Words at={[450, 48]} lines={["hears no leader"]} />
        <circle cx="710" cy="70" r="40" className="fill-surface stroke-replica stroke-6" />
        <Words at={[710, 84]} lines={["C"]} className="font-strong" />
        <Words at={[710, 168]} lines={["Candidate"]} className="font-strong" />
        <Words at={[710, 214]} lines={["seeks a new term"]} className="fill-muted" />
        <Arrow from={[690, 245]} to={[510, 495]} />
        <Words at={[725, 400]} lines={["a majority", "elects it"]} />
        <Site at={[450, 550]} state="primary" variant="raft" name="Leader" />
        <Words at={[450, 694]} lines={["orders all writes"]} className="fill-muted" />
        <Arrow from={[390, 495]} to={[210, 245]} />
        <Words at={[175, 400]} lines={["newer term, or", "no majority"]} />
      </>
    ),
  },
  "last-seat": {
    description:
      "During a partition, one site sells the last seat to Asha and another to Luis. The merge keeps both sales, so the seat has two owners.",
    drawing: (
      <Divergence before="One seat left" writes={["Sold to Asha", "Sold to Luis"]} after="Both sales kept">
        <Words at={[450, 702]} lines={["One seat, two owners"]} className="fill-diverged font-strong" />
      </Divergence>
    ),
  },
  "write-conflict": {
    description:
      "The total is 5. During a partition, one site writes 8 and another writes 6. The merge must decide what the total is.",
    drawing: <Divergence before="The total is 5" writes={["Sets it to 8", "Sets it to 6"]} after="8 or 6?" />,
  },
};
