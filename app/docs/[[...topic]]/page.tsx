import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { DocsPage } from "../../_docs/docs-page";
import { FollowSectionLinks } from "../../_docs/follow-section-links";
import type { RenderedPage } from "../../_docs/render";
import { trimLink } from "../../_kit/trim-link";
import { pageData } from "../../_server/page-data";

type Props = { readonly params: Promise<{ readonly topic?: readonly string[] }> };

async function findPage({ params }: Props): Promise<RenderedPage> {
  const path = trimLink((await params).topic?.join("/") ?? "");
  return (await pageData("docs")).find(({ topic }) => topic === path) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: (await findPage(props)).title };
}

export default async function Page(props: Props) {
  return (
    <>
      <DocsPage page={await findPage(props)} />
      <FollowSectionLinks />
    </>
  );
}
