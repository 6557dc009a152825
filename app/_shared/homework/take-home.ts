/** The take-home file: one HTML file with a class's report, a lesson for self-study and homework. */

import { err, ok, type Result } from "@/lib/kernel/result";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ExperimentsReport } from "@/lib/protocol/lab/experiment";
import { forReader, type ReaderLecture } from "@/lib/teaching/lesson/reading";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { download, fileNameOf } from "../ui/download";
import { takeHomeTemplateHref } from "../ui/page-links";

/** What the file's pages read. */
export type TakeHome = {
  readonly title: string;
  readonly report: ClassReport | ExperimentsReport | null;
  readonly lecture: ReaderLecture | null;
  readonly setIds: readonly string[];
};

type Contents = Omit<TakeHome, "lecture"> & {
  readonly lesson: Lesson | null;
  /** The report as it looks without scripts. */
  readonly preview?: HTMLElement | undefined;
};

/** A phone's preview may ignore `<noscript>`, so a script removes this instead. */
function noticeFor({ preview }: Contents): string {
  const rest = preview ? "For the lesson and the homework, open" : "Open";
  return `<p class="bg-sand p-6 text-words">This preview cannot run the lab. ${rest} this file in a browser on a computer.</p><script>document.currentScript.previousSibling.remove()</script>`;
}

function fillTemplate(template: string, contents: Contents): string {
  const { title, report, lesson, setIds, preview } = contents;
  const data: TakeHome = { title, report, lecture: lesson && forReader(lesson), setIds };
  const page = new DOMParser().parseFromString(template, "text/html");
  page.title = `${title} · Faultline`;
  page.querySelector("#run")?.append(JSON.stringify(data).replaceAll("<", "\\u003c"));
  page.querySelector("#page")?.insertAdjacentHTML("beforebegin", noticeFor(contents));
  if (preview) page.querySelector("#page")?.append(preview);
  return `<!doctype html>\n${page.documentElement.outerHTML}`;
}

/** Errors are user-facing messages. */
export async function downloadTakeHome(contents: Contents): Promise<Result<null, string>> {
  const template = await fetch(takeHomeTemplateHref)
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null);
  if (template === null)
    return err("The file’s pages could not be loaded. Check the connection and try again.");
  download(`${fileNameOf(contents.title)}.html`, fillTemplate(template, contents), "text/html");
  return ok(null);
}
