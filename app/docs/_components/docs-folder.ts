import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const docsFolder = join(process.cwd(), "app", "docs");

/** For build time only: the installed package contains no Markdown. */
export const readDocsFile = (file: string) => readFileSync(join(docsFolder, file), "utf8");

export const imageNames = () =>
  readdirSync(join(docsFolder, "images")).filter((name) => /^[^.].*\.webp$/.test(name));
export const readImage = (name: string) => readFileSync(join(docsFolder, "images", name));
