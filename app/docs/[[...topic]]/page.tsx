import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { DocsPage } from "../../_docs/docs-page";
import { OpenLinkedSection } from "../../_docs/open-linked-section";
import { type Topic, topicNames, topics } from "../../_docs/topics";
import { trimLink } from "../../_kit/trim-link";
import { pageData } from "../../_server/page-data";

type Props = { readonly params: Promise<{ readonly topic?: readonly string[] }> };

async function topicOf({ params }: Props): Promise<Topic> {
  const path = trimLink((await params).topic?.join("/") ?? "");
  return topicNames.find((name) => name === path) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: topics[await topicOf(props)].title };
}

export default async function Page(props: Props) {
  const docs = await pageData("docs");
  return (
    <>
      <DocsPage html={docs[await topicOf(props)]} />
      <OpenLinkedSection />
    </>
  );
}
