import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";
import { github2018 } from "@/lib/teaching/lesson/outages/github-2018";
import { StartLesson } from "../_shared/join/start-lesson";
import { challengeHref, outageHref } from "../_shared/ui/page-links";
import { KeyNote } from "./key-note";

const lessons = bundledLessons.filter(({ id }) => id === "hands-on" || id === "taster");

const section = "row-span-2 grid grid-rows-subgrid";
const cards = "grid gap-3.5 lg:grid-cols-2";
const card =
  "flex w-full flex-1 flex-col gap-1 rounded-3xl bg-surface px-4.5 py-4 text-left hover:opacity-90";
const link = "py-1 text-base font-medium underline underline-offset-4";

/** The home page's cards: two lessons that start with one click, an outage and a challenge. */
export function Featured({ needsKey }: { readonly needsKey: boolean }) {
  return (
    <div className="grid gap-x-10 gap-y-3 px-10 pb-6 md:grid-cols-2 md:pt-[4.4em] max-md:flex-1 max-md:bg-sand max-md:px-6">
      <section className={section}>
        <div className="flex flex-wrap items-baseline gap-x-4.5">
          <h2 className="font-strong text-title max-lg:w-full">
            <a href="/lessons">Teach a lesson</a>
          </h2>
          <a href="/lessons" className={link}>
            All lessons
          </a>
          <StartLesson lesson={null} className={link}>
            Lab without a lesson
          </StartLesson>
          {needsKey && <KeyNote />}
        </div>
        <div className={cards}>
          {lessons.map((each) => (
            <div key={each.id} className="flex flex-col">
              <StartLesson lesson={each.id} className={card}>
                <CardText kind={`${each.lesson.minutes} min with your class`} {...each.card} />
              </StartLesson>
            </div>
          ))}
        </div>
      </section>
      <section className={section}>
        <h2 className="font-strong text-title max-md:mt-4">Learn on your own</h2>
        <div className={cards}>
          <a href={outageHref(github2018.id)} className={card}>
            <CardText kind="Real outage" title={github2018.title} line="Replay GitHub’s failover of 2018" />
          </a>
          <a href={challengeHref("async-data-loss")} className={card}>
            <CardText
              kind="Challenge"
              title="“We have a replica”"
              line="Prove that it can still lose a write"
            />
          </a>
        </div>
      </section>
    </div>
  );
}

const CardText = ({ kind, title, line }: Readonly<Record<"kind" | "title" | "line", string>>) => (
  <>
    <span className="text-base font-medium">{kind}</span>
    <b className="font-strong text-[1.25em] leading-tight tracking-[-0.035em]">{title}</b>
    <span className="text-base leading-tight text-muted">{line}</span>
  </>
);
