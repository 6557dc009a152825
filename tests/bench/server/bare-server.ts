import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { Server, type Socket } from "socket.io";
import { relayParser } from "../../../lib/cluster/net/relay-parser";
import { planes, type RelayedFrame, socketPath } from "../../../lib/protocol/lab/wire";
import { inflateBatch } from "../../../server/gateway/inflate-batch";

// Baseline Socket.IO server without application logic. It answers the same messages as the lab server, relays frames
// and broadcasts updates at the given rate and size. It runs in its own process to isolate its CPU time.
const [updatesPerSec = 0, updateBytes = 0] = process.argv.slice(2).map(Number);
const delay = monitorEventLoopDelay({ resolution: 10 });
delay.enable();
const http = createServer((_, response) => {
  const { user, system } = process.cpuUsage();
  response.write(`process_cpu_seconds_total ${(user + system) / 1e6}\n`);
  response.end(`faultline_event_loop_delay_seconds ${delay.max / 1e9}\n`);
  delay.reset();
});
const io = new Server(http, {
  path: socketPath,
  serveClient: false,
  perMessageDeflate: false,
  parser: relayParser,
  pingInterval: 3000,
  pingTimeout: 4000,
});
const coordination = io.of(planes.coordination);
/** Each lab's primary, whose replication makes up most of the traffic. */
const primaries = new Map<string, string>();
const viewOf = (code: string) => ({ type: "view", view: { primary: primaries.get(code) ?? null } });
coordination.on("connection", (socket) => {
  const { code } = socket.handshake.auth;
  void socket.join(code);
  socket.emit("message", viewOf(code));
  socket.on("message", ({ beat, sentMono }) =>
    socket.emit("message", { type: "beat-reply", beat, sentMono, granted: true, leaseMs: 2500, syncSet: [] }),
  );
});
const control = io.of(planes.control);
const labs = new Set<string>();
control.on("connection", (socket: Socket) => {
  const { code } = socket.handshake.auth;
  labs.add(code);
  void socket.join(code);
  socket.on("report", () => undefined);
  socket.on("trace", (_pod, batch, answer) => {
    const [events] = inflateBatch(batch) as [{ e: number }[]];
    answer(events.at(-1)?.e ?? 0);
  });
});
io.of(planes.edge);
io.of(planes.relay).on("connection", (socket) => {
  const { code, site } = socket.handshake.auth;
  void socket.join(`${code} ${site}`);
  if (!primaries.has(code)) {
    primaries.set(code, site);
    coordination.to(code).emit("message", viewOf(code));
  }
  socket.on("frames", (frames: readonly RelayedFrame[]) => {
    for (const { site: to, incarnation, bytes } of frames)
      io.of(planes.relay).to(`${code} ${to}`).emit("frames", [{ site, incarnation, bytes }]);
  });
});
if (updatesPerSec > 0) {
  const picture = "x".repeat(updateBytes);
  setInterval(() => {
    for (const lab of labs) control.to(lab).emit("snapshot", picture);
  }, 1000 / updatesPerSec);
}
http.listen(0, "127.0.0.1", () => process.stdout.write(`${(http.address() as AddressInfo).port}\n`));
