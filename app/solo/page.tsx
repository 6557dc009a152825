import type { Metadata } from "next";
import { pageData } from "../_server/page-data";
import { SoloEntry } from "../_solo/solo-entry";

export const metadata: Metadata = { title: "Sandbox" };

/** The sandbox simulates a whole cluster in one tab. Runs never reach the server, even when shared. */
export default async function Solo() {
  const first = await pageData("firstPicture");
  return <SoloEntry first={first} />;
}
