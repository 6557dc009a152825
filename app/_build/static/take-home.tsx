import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import { linksTo, listHref } from "@/app/_shared/homework/links";
import type { TakeHome } from "@/app/_shared/homework/take-home";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { pageAddress } from "@/app/_shared/ui/page-links";
import { placeLinkClass } from "@/app/_shared/ui/site-nav";
import { Wordmark } from "@/app/_shared/ui/wordmark";
import { itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { mountPage } from "./mount-page";

// The take-home file. Its pages are the static export's, and each starts only when it is first shown.

const Report = lazyComponent(async () => (await import("@/app/(class)/_shared/report/preview")).KeptReport);
const Lecture = lazyComponent(
  async () => (await import("@/app/(learn)/learn/_components/lecture/lecture")).SelfPacedLecture,
);
const List = lazyComponent(
  async () => (await import("@/app/(learn)/challenges/_components/list/challenge-list")).ChallengeList,
);
const Challenge = lazyComponent(
  async () => (await import("@/app/(learn)/challenges/_components/play/challenge-player")).ChallengePlayer,
);
const Design = lazyComponent(
  async () => (await import("@/app/(learn)/challenges/_components/design/design-challenge")).DesignChallenge,
);
const Merge = lazyComponent(
  async () => (await import("@/app/(learn)/merge/_components/workshop")).ExerciseEntry,
);

const { report, lecture, setIds } = JSON.parse(document.getElementById("run")?.textContent ?? "") as TakeHome;

const tabs = [
  ...(report ? [{ name: "Report", href: "#/report", paths: /^\/report/ }] : []),
  ...(lecture ? [{ name: "Lesson", href: "#/lesson", paths: /^\/lesson/ }] : []),
  {
    name: setIds.length > 0 ? "Homework" : "Challenges",
    href: listHref(setIds),
    paths: /^\/(challenges|merge)/,
  },
];

function pageAt(path: string): ReactNode {
  if (path === "/report" && report) return <Report report={report} />;
  if (path === "/lesson" && lecture)
    return <Lecture lecture={lecture} course={[]} challenges={linksTo(itemsWithIds(setIds), setIds)} />;
  if (path === "/merge") return <Merge />;
  const [item] = itemsWithIds([path.replace("/challenges/", "")]);
  if (item?.kind === "challenge") return <Challenge id={item.id} />;
  return item?.kind === "design" ? <Design id={item.id} /> : <List />;
}

function onHashChange(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}

function Pages() {
  useSyncExternalStore(onHashChange, () => location.hash);
  const { pathname, search, hash } = pageAddress();
  const page = `${pathname}${search}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new page starts at its top.
  useEffect(() => {
    scrollTo(0, 0);
    document.getElementById(hash.slice(1))?.scrollIntoView();
  }, [page, hash]);
  return (
    <>
      <nav
        aria-label="Main"
        className="site-nav flex h-(--nav-height) items-center gap-x-1 border-b border-line bg-surface px-4 text-base font-medium lg:px-10 print:hidden"
      >
        <Wordmark className="mr-3 max-[22rem]:hidden" />
        {tabs.map(({ name, href, paths }) => (
          <a
            key={name}
            href={href}
            aria-current={paths.test(pathname) || undefined}
            className={placeLinkClass}
          >
            {name}
          </a>
        ))}
      </nav>
      <div key={page} className="contents">
        {pageAt(pathname)}
      </div>
    </>
  );
}

if (!location.hash.startsWith("#/")) location.replace(tabs[0]?.href ?? "");
mountPage("", <Pages />);
