import { pageHref } from "../ui/page-links";
import { ScenarioCatalogue } from "./scenario-catalogue";

/** Lists every bundled scenario. */
export function ScenarioListPage() {
  return (
    <main className="mx-auto max-w-[90rem] px-10 py-6 max-lg:px-5">
      <h1 className="mb-5 font-strong text-headline max-lg:text-title">What can go wrong</h1>
      {pageHref("news") !== "" && (
        <p className="-mt-3 mb-5">
          <a href={pageHref("news")} className="underline underline-offset-4">
            Replay a real outage that made the news.
          </a>
        </p>
      )}
      <h2 className="sr-only">All scenarios</h2>
      <ScenarioCatalogue />
    </main>
  );
}
