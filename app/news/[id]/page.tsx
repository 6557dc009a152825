import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { outageNamed } from "@/lib/lesson/outages/all";
import { OutageStory } from "../../_news/outage-story";
import { requestValue } from "../../_server/request";

type Asked = { readonly params: Promise<{ readonly id: string }> };

export async function generateMetadata({ params }: Asked): Promise<Metadata> {
  const outage = outageNamed((await params).id);
  if (outage === undefined) return {};
  const title = `${outage.who}: ${outage.title}`;
  const description = outage.facts.map(({ says }) => says).join(" ");
  const picture = { url: `/news/${outage.id}.png`, width: 1200, height: 630, alt: outage.title };
  return {
    title,
    description,
    metadataBase: new URL(await requestValue("origin")),
    openGraph: { title, description, type: "article", siteName: "Faultline", images: [picture] },
    twitter: { card: "summary_large_image" },
  };
}

export default async function OutagePage({ params }: Asked) {
  const outage = outageNamed((await params).id);
  if (outage === undefined) notFound();
  return <OutageStory id={outage.id} />;
}
