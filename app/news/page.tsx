import type { Metadata } from "next";
import { News } from "../_news/news";
import { pageData } from "../_server/page-data";

export const metadata: Metadata = { title: "Real outages" };

/** The availability strips are simulated at build time. */
export default async function NewsPage() {
  const strips = await pageData("outageStrips");
  return <News strips={strips} />;
}
