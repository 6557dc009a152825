import type { Metadata } from "next";
import { News } from "../_news/news";
import { pageData } from "../_server/page-data";

export const metadata: Metadata = { title: "Real outages" };

/** Each strip is a run of the lab, played when the page is built. */
export default async function NewsPage() {
  const strips = await pageData("outageStrips");
  return <News strips={strips} />;
}
