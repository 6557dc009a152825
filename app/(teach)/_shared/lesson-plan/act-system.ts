import type { Act } from "@/lib/teaching/lesson/schema";
import { actSystemLabel } from "@/lib/teaching/lesson/system-label";

/** The system that an act runs. While students write a merge function, the cluster plays no part. */
export function systemOf({ task, cluster, runs, choice }: Act): string {
  if (choice) return "Chosen by the class";
  return task.do === "merge" ? "JavaScript exercise" : actSystemLabel(cluster, runs);
}
