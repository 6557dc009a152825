import { tunnelDownText } from "@/app/_shared/join/join-origins";
import { busyTunnelConnections, maxTunnelConnections } from "@/lib/protocol/tunnel";
import type { JoinAddress } from "./join-panel";

const noticeClass = "mt-1 w-fit rounded-lg bg-line px-2 py-1 text-note";

/** Says that the tunnel is down, or close to its limit. Screen readers announce the fact, not each new count. */
export function TunnelNotice({
  address: { isTunnelDown, tunnelConnections = 0 },
  isPlaying,
}: {
  readonly address: JoinAddress;
  readonly isPlaying: boolean;
}) {
  if (isTunnelDown)
    return (
      <p role="alert" className={noticeClass}>
        <b className="font-strong">{tunnelDownText}</b> {isPlaying && "Pause the class. "}The terminal says
        what to do.
      </p>
    );
  if (tunnelConnections < busyTunnelConnections) return null;
  return (
    <p className={noticeClass}>
      <b role="alert" className="font-strong">
        The tunnel is getting full.
      </b>{" "}
      {tunnelConnections} of its {maxTunnelConnections} connections are in use. Ask the remaining students to
      join a few at a time, or share phones.
    </p>
  );
}
