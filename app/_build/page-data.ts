import { readFileSync } from "node:fs";
import { must } from "@/lib/kernel/assert";
import type { PageData } from "./page-data-sources";

let built: PageData | undefined;

/** Content computed by the build. In development it is computed per request, so that edits show. */
export async function pageData<Name extends keyof PageData>(name: Name): Promise<PageData[Name]> {
  if (process.env.NODE_ENV === "development") {
    const { sources } = await import("./page-data-sources");
    return sources[name]() as PageData[Name];
  }
  const path = must(process.env.FAULTLINE_PAGE_DATA, "the page data path from the custom server");
  built ??= JSON.parse(readFileSync(/* turbopackIgnore: true */ path, "utf8")) as PageData;
  return built[name];
}
