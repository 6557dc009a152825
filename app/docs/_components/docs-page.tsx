import { DocsNav } from "./docs-nav";
import type { RenderedPage } from "./render";
import { proseClasses, searchResultClasses } from "./styles";

export function DocsPage({ page }: { readonly page: RenderedPage }) {
  return (
    <div className="mx-auto w-full max-w-3xl px-4 pb-20 sm:px-6 lg:flex lg:max-w-[68rem] lg:gap-10">
      <DocsNav currentTopic={page.topic} />
      <main className="min-w-0 flex-1">
        <search className="block pt-4 wrap-anywhere lg:pt-8 print:hidden noscript:hidden">
          <form name="search" action="/docs">
            <input
              id="search-field"
              type="search"
              name="q"
              aria-label="Search the manual"
              placeholder="Search the manual"
              autoComplete="off"
              maxLength={100}
              className="min-h-11 w-full rounded-lg border border-outline bg-surface px-4 text-[1rem] placeholder:text-muted"
            />
            <p role="status" className="text-note text-muted not-empty:mt-2" />
            <ol aria-label="Search results" className={searchResultClasses} />
          </form>
        </search>
        <div
          className={proseClasses}
          // biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from the repository's own files at build time.
          dangerouslySetInnerHTML={{ __html: page.html }}
        />
      </main>
    </div>
  );
}
