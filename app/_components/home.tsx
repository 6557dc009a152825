import { tagline } from "../_shared/join/tagline";
import { DesktopMap } from "./desktop-map";
import { Featured } from "./featured";
import { JoinForm } from "./join-form";
import { PhoneWorld } from "./phone-world";
import { RunningLabs } from "./running-labs";

const tryAlone = { href: "/try", title: "Try it alone", line: "Break a cluster of four tabs" };
/** For visitors who may not create a lab. */
const learnAlone = { href: "/learn", title: "Learn it alone", line: "Break a simulated cluster" };

/** The home page, where visitors try a cluster, students join a class and teachers start a lesson. */
export function Home({ canTry, needsKey }: Readonly<Record<"canTry" | "needsKey", boolean>>) {
  const alone = canTry ? tryAlone : learnAlone;
  return (
    <div className="fitted relative flex min-h-page flex-col overflow-hidden bg-ice text-[clamp(1rem,1.318vw,1.75rem)] lg:text-[clamp(1rem,min(1.318vw,2.35dvh),1.75rem)]">
      <div className="absolute inset-0 max-md:hidden">
        <DesktopMap />
      </div>
      <main className="relative flex flex-1 flex-col justify-between max-md:justify-start">
        <section
          aria-label="Start"
          className="relative z-10 w-[32em] px-10 pt-[1em] max-md:w-auto max-md:px-6 max-md:pt-4"
        >
          <h1 className="-ml-[0.04em] font-strong text-[4em] leading-[0.93] tracking-[-0.05em] whitespace-nowrap max-md:text-[min(14.4vw,5rem)]">
            Your class
            <br />
            is a database.
            <br />
            Break it.
          </h1>
          <p className="mt-[0.7em] leading-snug font-medium">{tagline}</p>
          <div className="mt-[0.8em] grid items-start gap-3 md:grid-cols-2">
            <a
              href={alone.href}
              className="grid min-h-[4em] content-center rounded-3xl bg-text px-3 text-center leading-tight text-canvas hover:opacity-90"
            >
              <b className="font-strong text-[1.6em] tracking-[-0.035em]">{alone.title}</b>
              <span className="text-label">{alone.line}</span>
            </a>
            <JoinForm />
          </div>
        </section>
        <RunningLabs className="relative z-10 mx-6 my-4 md:mx-10 md:w-96 lg:absolute lg:top-0 lg:right-0" />
        <PhoneWorld />
        <Featured needsKey={needsKey} />
      </main>
    </div>
  );
}
