import { serve } from "@/app/_shared/worker/serve";
import { judgeDesign } from "@/lib/challenge/design/judge";
import type { Brief, Design } from "@/lib/challenge/design/schema";

export type DesignRequest = { readonly brief: Brief; readonly design: Design };

serve(({ brief, design }: DesignRequest) => judgeDesign(brief, design));
