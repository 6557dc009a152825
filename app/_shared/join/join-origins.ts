import { useEffect, useState } from "react";
import { findLab } from "../lab/api";
import { originOf, reachableOrigin } from "./join-url";

/** The server's origins, best first, and every origin it has reported since this page opened. */
type JoinOrigins = {
  readonly current: readonly string[];
  readonly seen: readonly string[];
  /** The network adapter behind each origin that has one. */
  readonly adapters?: Readonly<Record<string, string>> | undefined;
  readonly warning?: string | undefined;
  readonly tunnelConnections?: number | undefined;
  readonly isTunnelDown?: boolean | undefined;
};

export const tunnelDownText = "The tunnel is down, so phones cannot reach this server.";

const refreshMs = 5_000;

/** Polls, because a laptop can change networks while its pages stay connected through localhost. */
export function useJoinOrigins(code: string): JoinOrigins {
  const [origins, setOrigins] = useState<JoinOrigins>({ current: [], seen: [] });
  useEffect(() => {
    let stopped = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    async function refresh(): Promise<void> {
      const found = await findLab(code);
      // Requests for an unknown lab count against the rate limit on guessing codes.
      if (stopped || (!found.ok && found.error.code === "LAB_NOT_FOUND")) return;
      timer = setTimeout(refresh, refreshMs);
      if (!found.ok) return;
      const current = (found.value.joinUrls ?? []).flatMap((url) => originOf(url) ?? []);
      const { joinAdapters: adapters, joinWarning: warning, isTunnelDown, tunnelConnections } = found.value;
      setOrigins(({ seen }) => ({
        current,
        adapters,
        warning,
        isTunnelDown,
        tunnelConnections,
        seen: [...new Set([...seen, ...current])],
      }));
    }
    void refresh();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }, [code]);
  return origins;
}

/** The teacher's choice, unless the server has since lost that address; otherwise one that other devices can reach. */
export function joinOrigin({ current, seen }: JoinOrigins, chosen: string | null): string {
  if (chosen !== null && (current.includes(chosen) || !seen.includes(chosen))) return chosen;
  return reachableOrigin(current);
}
