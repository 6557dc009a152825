import { renderToStaticMarkup } from "react-dom/server";
import { DocsPage } from "../_docs/docs-page";
import { renderDocs } from "../_docs/render";
import { addressOf, topicNames } from "../_docs/topics";
import { SiteNav } from "../_kit/site-nav";
import { ExportHome } from "./home";

export const home = renderToStaticMarkup(
  <>
    <SiteNav section="" />
    <ExportHome />
  </>,
);

const html = renderDocs();

/** Every page of the docs as the HTML of its body, by the folder that it goes to. */
export const docs: readonly (readonly [folder: string, body: string])[] = topicNames.map((topic) => [
  addressOf(topic).slice(1),
  renderToStaticMarkup(
    <>
      <SiteNav section="docs" />
      <DocsPage html={html[topic]} />
    </>,
  ),
]);
