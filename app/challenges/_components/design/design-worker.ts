import { judgeDesign } from "@/lib/challenge/design/judge";
import type { Brief, Design } from "@/lib/challenge/design/schema";

export type DesignRequest = { readonly brief: Brief; readonly design: Design };

addEventListener("message", ({ data }: MessageEvent<DesignRequest>) => {
  postMessage(judgeDesign(data.brief, data.design));
});
