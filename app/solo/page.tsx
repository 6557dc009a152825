import type { Metadata } from "next";
import { pageData } from "@/app/_build/page-data";
import { SoloEntry } from "./_components/solo-entry";

export const metadata: Metadata = { title: "Sandbox" };

/** The sandbox simulates a whole cluster in one tab. Runs never reach the server, even when shared. */
export default async function Solo() {
  const first = await pageData("initialSoloState");
  return <SoloEntry first={first} />;
}
