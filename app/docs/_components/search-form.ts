import { hasServer } from "@/app/_shared/ui/page-links";
import { must } from "@/lib/kernel/assert";
import type { Hit, Search } from "./search-index";
import { topicUrl } from "./topics";

/** Drives the form in `DocsPage` without React, which the exported docs do not load. */
export function attachSearch(): void {
  const form = must(document.forms.namedItem("search"), "the search form");
  const input = must(form.querySelector("input"), "the search field");
  const status = must(form.querySelector("p"), "the search status");
  const list = must(form.querySelector("ol"), "the search results");
  let loading: Promise<Search | null> | undefined;

  async function update(): Promise<void> {
    if (loading === undefined) status.textContent = "Searching…";
    loading ??= loadSearch(form.action).catch(() => null);
    const search = await loading;
    const query = input.value.trim();
    const found = search?.(query) ?? { hits: [], status: "Search could not load. Press Enter to try again." };
    list.replaceChildren(...found.hits.map((hit) => itemOf(hit, form.action)));
    status.textContent = query === "" ? "" : found.status;
  }

  form.oninput = update;
  // Back then returns to these results.
  list.onclick = () =>
    history.replaceState(null, "", `?${new URLSearchParams({ q: input.value })}${location.hash}`);
  form.onkeydown = (event) => {
    if (event.isComposing || !["ArrowDown", "ArrowUp", "Escape"].includes(event.key)) return;
    event.preventDefault();
    const stops = [input, ...list.querySelectorAll("a")];
    const at = stops.findIndex((stop) => stop.matches(":focus"));
    if (event.key !== "Escape") return stops[at + (event.key === "ArrowDown" ? 1 : -1)]?.focus();
    input.value = "";
    input.focus();
    void update();
  };
  // The reader may have typed before this script loaded.
  input.value ||= new URLSearchParams(location.search).get("q")?.slice(0, input.maxLength) ?? "";
  if (input.value === "") return;
  void update();
  // On a phone, the keyboard would cover the results.
  if (matchMedia("(pointer: fine)").matches) input.focus({ preventScroll: true });
}

async function loadSearch(overviewUrl: string): Promise<Search> {
  const url = new URL(hasServer ? "/docs/search.json" : "search.json", overviewUrl);
  const [{ createSearch }, response] = await Promise.all([import("./search-index"), fetch(url)]);
  return createSearch(await response.json());
}

function itemOf({ topic, anchor, page, heading, excerpt }: Hit, overviewUrl: string): HTMLElement {
  const link = element("a", [
    element("strong", [heading === page ? page : `${page} › ${heading}`]),
    ...excerpt.map((part, i) => (i % 2 === 0 ? part : element("mark", [part]))),
  ]);
  link.href = new URL(hasServer ? topicUrl(topic) : `${topic || "."}/index.html`, overviewUrl).href;
  link.hash = anchor;
  return element("li", [link]);
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, children: readonly (Node | string)[]) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}
