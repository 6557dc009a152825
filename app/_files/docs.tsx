import { renderToStaticMarkup } from "react-dom/server";
import { DocsPage } from "../_docs/docs-page";
import { renderDocs } from "../_docs/render";
import { topicUrl } from "../_docs/topics";
import { SiteNav } from "../_kit/site-nav";
import { ExportHome } from "./home";

export const home = renderToStaticMarkup(
  <>
    <SiteNav section="" />
    <ExportHome />
  </>,
);

/** Every docs page as static HTML, with its path in the export. */
export const docs = renderDocs().map((page) => ({
  path: topicUrl(page.topic).slice(1),
  title: page.title,
  body: renderToStaticMarkup(
    <>
      <SiteNav section="docs" />
      <DocsPage page={page} />
    </>,
  ),
}));
