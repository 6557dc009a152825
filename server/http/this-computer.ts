import type { IncomingMessage } from "node:http";
import { isIP, type Socket } from "node:net";
import { bareAddress, isLoopbackHost, isWildcardHost, ownNames } from "../addresses";
import type { Config } from "../config";
import { nameOf } from "../host-names";
import { isForwardedByPeer } from "./visitor";

type Arrival = Pick<IncomingMessage, "headers" | "httpVersion"> & {
  readonly socket: Pick<Socket, "remoteAddress" | "localAddress" | "localPort">;
};

/** A server that passes a request on to the lab's owner says here whether it came from its own computer. */
export const thisComputerHeader = "x-faultline-this-computer";

const proxyHeader = /^(forwarded|via|x-forwarded-.*|x-real-ip|cf-connecting-ip)$/;

/**
 * Whether a program on this computer sent the request on its own behalf. A local proxy or tunnel connects from here
 * too, so the request must also be addressed to the very socket that it reached. A forwarder of raw TCP, whose client
 * names `localhost` and this port, cannot be told apart.
 */
export function isFromThisComputer(config: Pick<Config, "host">, request: Arrival): boolean {
  const { headers, httpVersion, socket } = request;
  if (isForwardedByPeer(headers)) return headers[thisComputerHeader] === "true";
  const remote = bareAddress(socket.remoteAddress);
  const local = bareAddress(socket.localAddress);
  // A connection to one of the computer's own addresses also comes from that address.
  if (remote === "" || (remote !== local && !isLoopbackHost(remote))) return false;
  // By default nginx adds no header and rewrites `Host`, but speaks HTTP/1.0.
  if (httpVersion === "1.0" || Object.keys(headers).some((name) => proxyHeader.test(name))) return false;
  const name = bareAddress(nameOf(headers.host) ?? "");
  if (name === "") return false;
  const { origin, port } = new URL(`http://${headers.host}`);
  if (Number(port || 80) !== socket.localPort || (headers.origin ?? origin) !== origin) return false;
  if (isIP(name) !== 0) return name === local || isWildcardHost(name);
  const names = [config.host.toLowerCase(), ...ownNames().flatMap((own) => [own, `${own}.local`])];
  return /(^|\.)localhost$/.test(name) || names.includes(name);
}
