"use client";
import { useSearchParams, useSelectedLayoutSegment } from "next/navigation";
import { isEmbed } from "./page-links";
import { SiteNav } from "./site-nav";

/** Following a link from one of these pages would interrupt the class. */
const classPages = ["lab", "console", "screen"];

/** Shows the navigation bar on every route except those of a running class, and embeds. */
export function RouteNav() {
  const section = useSelectedLayoutSegment() ?? "";
  const query = useSearchParams();
  if (classPages.includes(section) || isEmbed(section, query)) return null;
  return <SiteNav section={["lesson", "practice"].includes(section) ? "lessons" : section} />;
}
