import type { Picture } from "../mechanisms/picture";
import { readsTimeline, reroutingTimeline, waitingReadTimeline } from "./clients";
import { failbackTimeline, flappingTimeline, forkOf, leaseTimeline, pauseTimeline } from "./primaries";
import { operatorTimeline, outageTimeline, recoveryPointTimeline, restoreTimeline } from "./recovery";
import { fromStory } from "./story";

export const timelinePictures = {
  outage: { label: "Timeline of an outage", draw: fromStory(outageTimeline) },
  operator: { label: "Timeline of a manual failover", draw: fromStory(operatorTimeline) },
  "recovery-point": { label: "Timeline of lost writes, with an RPO", draw: fromStory(recoveryPointTimeline) },
  flapping: { label: "Timeline of lost heartbeats", draw: fromStory(flappingTimeline) },
  failback: { label: "Timeline of a failback", draw: fromStory(failbackTimeline) },
  reads: { label: "Timeline of reads during an outage", draw: fromStory(readsTimeline) },
  lease: { label: "Timeline of an expiring lease", draw: fromStory(leaseTimeline) },
  pause: { label: "Timeline of a paused primary", draw: fromStory(pauseTimeline) },
  "waiting-read": { label: "Timeline of a read that waits", draw: fromStory(waitingReadTimeline) },
  rerouting: { label: "Timeline of client routing", draw: fromStory(reroutingTimeline) },
  "last-client": {
    label: "Timeline of the last client to return",
    draw: fromStory((story) => reroutingTimeline(story, "Last")),
  },
  restore: { label: "Timeline of a standby taking over", draw: fromStory(restoreTimeline) },
  fork: { label: "Histories of two primaries", draw: fromStory(forkOf) },
} satisfies Record<string, Picture>;
