import { lectureHref, pageHref } from "@/app/_shared/ui/page-links";
import { Comparison } from "./comparison";
import { FinishedMark } from "./finished-mark";

export type LearnContent = {
  readonly essay: { readonly html: string; readonly className: string };
  readonly lectures: readonly {
    readonly id: string;
    readonly title: string;
    readonly requiredActs: readonly string[];
  }[];
};

const practice = [
  { href: pageHref("challenges"), title: "Challenges" },
  { href: pageHref("news"), title: "Real outages" },
  { href: pageHref("merge"), title: "Merge exercises" },
];

export function LearnPage({ essay, lectures }: LearnContent) {
  const course = lectures.map(({ id, ...lecture }) => ({ ...lecture, href: lectureHref(id) }));
  return (
    <main className="mx-auto max-w-[90rem] px-4 pt-4 pb-20 text-base sm:px-6 lg:px-10">
      <h1 className="text-says leading-[1.1] font-strong tracking-[-0.045em] sm:text-[2.375rem]">
        Active-passive or <span className="inline-block">active-active?</span>
      </h1>
      <Comparison />
      <div className="grid items-start gap-x-16 lg:grid-cols-[minmax(0,46rem)_22rem] lg:justify-between">
        <div id="lectures" className="lg:order-last">
          <Links heading="Take the four lectures" links={course} />
          <Links heading="Practise" links={practice} />
        </div>
        {/* biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from essay.md at build time. */}
        <article className={essay.className} dangerouslySetInnerHTML={{ __html: essay.html }} />
      </div>
    </main>
  );
}

type Link = { readonly href: string; readonly title: string; readonly requiredActs?: readonly string[] };

function Links({ heading, links }: { readonly heading: string; readonly links: readonly Link[] }) {
  return (
    <nav aria-label={heading} className="mt-10 grid gap-2">
      <h2 className="mb-1 text-2xl font-semibold tracking-[-0.02em]">{heading}</h2>
      {links.map(({ href, title, requiredActs }) => (
        <a
          key={href}
          href={href}
          className="flex justify-between rounded-2xl border border-line bg-surface px-4 py-3 font-city hover:border-text"
        >
          <span>
            {requiredActs && <FinishedMark acts={requiredActs} />}
            {title}
          </span>{" "}
          <span aria-hidden="true">→</span>
        </a>
      ))}
    </nav>
  );
}
