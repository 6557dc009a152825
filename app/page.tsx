import { DesktopMap } from "./_join/desktop-map";
import { FirstLessons } from "./_join/first-lessons";
import { JoinForm } from "./_join/join-form";
import { firstCards, lessonCards } from "./_join/lesson-cards";
import { PhoneWorld } from "./_join/phone-world";
import { RunningLabs } from "./_lab/running-labs";

/** The way in: join above the crack, teach below it, and one button for who is alone. */
export default function FrontPage() {
  return (
    <div className="relative flex min-h-page flex-col overflow-hidden bg-ice text-[clamp(1rem,1.318vw,1.75rem)]">
      <div className="absolute inset-0 max-md:hidden">
        <DesktopMap />
      </div>
      <main className="relative flex flex-1 flex-col justify-between max-md:justify-start">
        <section
          aria-label="Join"
          className="relative z-10 w-[30em] px-10 pt-[0.6em] max-md:w-auto max-md:px-6 max-md:pt-4"
        >
          <h1 className="-ml-[0.04em] font-strong text-[4.55em] leading-[0.93] tracking-[-0.05em] whitespace-nowrap max-md:text-[min(14.4vw,5rem)]">
            Your class
            <br />
            is a database.
            <br />
            Break it.
          </h1>
          <div className="mt-[1.6em] max-md:mt-6">
            <JoinForm />
          </div>
        </section>
        <RunningLabs className="relative z-10 mx-6 my-4 md:mx-10 md:w-96 lg:absolute lg:top-0 lg:right-0" />
        <PhoneWorld />
        <section
          aria-labelledby="start"
          className="px-10 pb-8 max-md:flex-1 max-md:bg-sand max-md:px-6 max-md:pt-3 max-md:pb-4"
        >
          <h2
            id="start"
            className="mb-3.5 flex items-baseline gap-4.5 font-strong text-title max-md:mb-2 max-md:justify-between"
          >
            Start a lesson
            <a
              href="/lessons"
              className="text-base font-medium tracking-normal underline-offset-4 hover:underline"
            >
              All {lessonCards.length}
            </a>
          </h2>
          <FirstLessons cards={firstCards} />
        </section>
      </main>
    </div>
  );
}
