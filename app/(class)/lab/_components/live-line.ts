import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import { formatValueForDisplay, type NameOf } from "@/app/_shared/site/names";
import { formatDuration, formatSetting } from "@/lib/protocol/format";
import { isRoutingPicture } from "@/lib/protocol/lab/mechanism";
import type { RunningSeat } from "@/lib/tab/view-model";
import { isAbout, shownAct } from "./scene";
import { ownSiteOf } from "./situation";

/** What this phone can see, right now, of the thing that its act asks about. */
export function liveLine(view: RunningSeat, nameOf: NameOf): FeedbackLine | null {
  if (view.server !== "connected") return null;
  if (isRoutingPicture(shownAct(view)?.picture) || isAbout(view, "last-client"))
    return staleAddressLine(view, nameOf);
  if (isAbout(view, "read-wait", "other-stale-reads")) return readLine(view);
  if (isAbout(view, "latency-by-city")) return latencyLine(view);
  return scriptedWriteLine(view, nameOf);
}

function staleAddressLine({ podSnapshot, ops, site }: RunningSeat, nameOf: NameOf): FeedbackLine | null {
  if (podSnapshot?.view.primary == null) return null;
  const {
    primary,
    cluster: { route },
  } = podSnapshot.view;
  if (typeof route !== "object" || !("dnsTtlMs" in route)) return null;
  const since = ops.findIndex(({ outcome }) => outcome?.status === "ok");
  const old = ops[since]?.outcome?.servedBy;
  // A single request in flight may be about to succeed.
  const isStuck = since > 1 || (since === 1 && ops[0]?.outcome !== null);
  // In the old primary's own city, writes may have failed only because the phone was offline.
  if (!isStuck || old == null || old === primary || old === site) return null;
  return {
    icon: "waiting",
    text: `You still use ${nameOf(old)}’s address`,
    detail: `DNS now points to ${nameOf(primary)} (TTL ${formatSetting(route.dnsTtlMs)}).`,
  };
}

function readLine({ ops, act }: RunningSeat): FeedbackLine | null {
  const read = ops.find(({ op }) => op.f === "get" && op.key === act?.task.key);
  if (read?.outcome === null) return { icon: "waiting", text: "Your read is waiting…", detail: null };
  if (read?.outcome?.status !== "ok" || read.tookMs === null) return null;
  return { icon: "saved", text: `Your read took ${formatDuration(read.tookMs)}`, detail: null };
}

/** A student who taps faster than the answers arrive would otherwise only ever see "Sending…". */
function latencyLine({ ops }: RunningSeat): FeedbackLine | null {
  const [latest, ...earlier] = ops.filter(({ op }) => op.f !== "get");
  const tookMs = earlier.find(({ outcome }) => outcome?.status === "ok")?.tookMs;
  if (latest?.outcome !== null || tookMs == null) return null;
  return {
    icon: "saved",
    text: `The last one took ${formatDuration(tookMs)}`,
    detail: null,
    isEarlier: true,
  };
}

function scriptedWriteLine(view: RunningSeat, nameOf: NameOf): FeedbackLine | null {
  const write = view.podSnapshot?.live?.values?.writes.findLast(({ site }) => site === ownSiteOf(view));
  if (write === undefined) return null;
  const text = `Your site wrote ${formatValueForDisplay(write.value, nameOf, 30)}`;
  return write.isRejected
    ? { icon: "refused", text, detail: "It was rejected." }
    : { icon: "saved", text, detail: "It was acknowledged." };
}
