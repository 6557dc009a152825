import type { Metadata } from "next";
import { pageData } from "../_server/page-data";
import { SoloEntry } from "../_solo/solo-entry";

export const metadata: Metadata = { title: "Sandbox" };

/** A whole cluster in one tab: nothing of it reaches a server, a shared run neither. */
export default async function Solo() {
  const first = await pageData("firstPicture");
  return <SoloEntry first={first} />;
}
