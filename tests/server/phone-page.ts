import { text } from "node:stream/consumers";
import { createElement } from "react";
import { prerenderToNodeStream } from "react-dom/static";
import { namesOfClass } from "@/app/_shared/site/names";
import { CurrentScene } from "@/app/(class)/lab/_components/current-scene";
import type { RunningSeat } from "@/lib/tab/view-model";
import { stubSeat } from "../pictures/seat-fixtures";

/** What a student's page shows for this view, once its lazy parts have loaded. That needs real time. */
export async function phonePageOf(view: RunningSeat) {
  const props = { seat: stubSeat, view, nameOf: namesOfClass(view.snapshot), onDetails: () => {} };
  const html = await text((await prerenderToNodeStream(createElement(CurrentScene, props))).prelude);
  const words = html.replace(/<!--.*?-->/g, "").replace(/<[^>]+>/g, " ");
  return { text: words.replace(/\s+/g, " "), colour: /\[--canvas:var\(--([\w-]+)\)\]/.exec(html)?.[1] };
}
