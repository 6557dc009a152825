import { initialSoloState } from "@/lib/tools/solo/first-picture";
import { outageStrips } from "@/lib/tools/solo/outage-strips";
import { renderDocs } from "../_docs/render";

/** Page content that is too slow to compute on the thread that handles heartbeats. Results must be plain JSON. */
export const sources = { docs: renderDocs, firstPicture: initialSoloState, outageStrips } as const;

export type PageData = { readonly [Name in keyof typeof sources]: ReturnType<(typeof sources)[Name]> };
