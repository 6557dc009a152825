"use client";
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { namesOfClass } from "@/app/_shared/site/names";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { useStore } from "@/app/_shared/ui/use-store";
import { Wordmark } from "@/app/_shared/ui/wordmark";
import { openOnce } from "@/app/(class)/_shared/lab/open-once";
import { ErrorBoundary } from "@/app/(class)/_shared/ui/error-boundary";
import { keepAwake } from "@/app/(class)/_shared/ui/keep-awake";
import { unreachable } from "@/lib/kernel/assert";
import type { ApiError } from "@/lib/protocol/lab/api-error";
import { installSeatScript } from "@/lib/tab/scripting";
import { partsFailure } from "@/lib/tab/seat/engine-parts";
import { isFramed } from "@/lib/tab/seat/page-lifecycle";
import { createSeat } from "@/lib/tab/seat/seat";
import type { RunningSeat, Seat } from "@/lib/tab/view-model";
import { CurrentScene, type DetailsTopic } from "./current-scene";
import { DetailsError } from "./details/details-error";
import { lazyScene } from "./lazy-scene";
import { cancelLoadWatchdog } from "./load-watchdog";
import { offersDetails } from "./scene";
import { expectsSharedPage, LazyPagePanes } from "./shared-page/lazy-page-panes";
import { StorageFailedPage } from "./storage-failed-page";
import { usePreload } from "./use-preload";
import { useRedacted } from "./use-redacted";
import { useTabLabel } from "./use-tab-label";

/** Takes the seat that the URL asks for. The fragment may name a seat to resume. */
const openSeat = openOnce((code): Seat => {
  const query = new URLSearchParams(trimLink(location.search));
  const site = query.get("site");
  const pod = query.get("pod");
  const preference = { ...(site === null ? {} : { site }), ...(pod === null ? {} : { pod }) };
  const seat = createSeat({ code, preference });
  installSeatScript(seat);
  return seat;
});

/**
 * Entry point of a student's page. Joins the lab on mount.
 *
 * A seat must keep running offline, so its components use plain `<a>` and never `next/link` or `useRouter`: Next.js
 * falls back to a full page load when a navigation's request fails, which would stop the site.
 */
export function SeatEntry({ code }: { readonly code: string }) {
  const [seat, setSeat] = useState<Seat | null>(null);
  const [failure, setFailure] = useState<unknown>(null);
  useEffect(() => {
    cancelLoadWatchdog();
    setSeat(openSeat(code));
    void partsFailure.then(setFailure);
  }, [code]);
  if (failure !== null) throw failure;
  // Screen readers ignore a live region that arrives with its text, so this one outlasts the scenes.
  return (
    <div aria-live="polite">
      {seat === null ? <Joining code={code} /> : <SeatPage seat={seat} code={code} />}
    </div>
  );
}

/** Renders the running seat, or a status page while it is joining, refused or over. */
function SeatPage({ seat, code }: { readonly seat: Seat; readonly code: string }) {
  const view = useRedacted(useStore(seat.store));
  useTabLabel(view);
  switch (view.phase) {
    case "joining":
      if (view.retryingAfter?.code === "LESSON_OVER") return <TooLate />;
      return <Joining code={code} retryingAfter={view.retryingAfter} />;
    case "refused":
      return <RefusedPage error={view.error} code={code} />;
    case "over":
      return <OverPage why={view.why} code={code} />;
    case "shut-down":
      return <ShutDownScene city={view.city} onComeBack={() => void seat.comeBack()} />;
    case "storage-failed":
      return <StorageFailedPage why={view.why} onAbandon={() => void seat.abandonDisk()} />;
    case "running":
      return (
        <LessonLanguage lang={view.snapshot?.lesson?.lang}>
          <SeatView seat={seat} view={view} />
        </LessonLanguage>
      );
    default:
      return unreachable(view);
  }
}

/** Shown while joining, including while the server is unreachable. */
function Joining({
  code,
  retryingAfter = null,
}: {
  readonly code: string;
  readonly retryingAfter?: ApiError | null;
}) {
  return (
    <Frame
      header={<Wordmark className="text-words" />}
      top={
        <>
          <Headline
            markup={
              <>
                Joining <span translate="no">{code}</span>
              </>
            }
          >{`Joining ${code}`}</Headline>
          <Subtext>
            {retryingAfter?.message ?? "You are about to become a site. This takes a few seconds."}
          </Subtext>
        </>
      }
    />
  );
}

const RefusedPage = lazyScene(
  async () => (await import("@/app/(class)/_shared/lab/refused-page")).RefusedPage,
);
const TooLate = lazyScene(async () => (await import("./no-seat-pages")).TooLate);
const OverPage = lazyScene(async () => (await import("./no-seat-pages")).OverPage);
const ShutDownScene = lazyScene(async () => (await import("./prompt-scene")).ShutDownScene);
const FoundNotice = lazyComponent(async () => (await import("./preloaded-views")).FoundNotice);
const Details = lazyComponent(async () => (await import("./preloaded-views")).Details);
const SharedPageView = lazyComponent(async () => (await import("./preloaded-views")).SharedPageView);
const ClientDetails = lazyComponent(async () => (await import("./preloaded-views")).ClientDetails);

/** A running seat. The current scene stays mounted but hidden while Details is open. */
function SeatView({ seat, view }: { readonly seat: Seat; readonly view: RunningSeat }) {
  const details = useDetails();
  const isLessonOver = view.snapshot?.lesson?.isOver === true;
  useEffect(() => (isLessonOver ? undefined : keepAwake()), [isLessonOver]);
  usePreload(ShutDownScene, view.prompt === "close-tab", 0);
  usePreload(ShutDownScene, view.part === "site" && view.act === null);
  usePreload(Details);
  usePreload(ClientDetails);
  usePreload(LazyPagePanes, expectsSharedPage(view));
  const [crashedByHand, setCrashedByHand] = useState(false);
  const seatTrackingCrashes = useMemo<Seat>(
    () => ({
      ...seat,
      crash(disk) {
        setCrashedByHand(true);
        return seat.crash(disk);
      },
    }),
    [seat],
  );
  const isDown = view.part === "site" && view.state === "crashed";
  useEffect(() => {
    if (!isDown) setCrashedByHand(false);
  }, [isDown]);
  const nameOf = namesOfClass(view.snapshot);
  const hasDetails = details.isOpen && offersDetails(view);
  const request = requestOf(view);
  const lastRequest = useRef(request);
  const { close } = details;
  useEffect(() => {
    if (request !== null && request !== lastRequest.current && hasDetails) close();
    lastRequest.current = request;
  }, [request, hasDetails, close]);
  return (
    <>
      {hasDetails && (
        <div aria-live="off">
          <ErrorBoundary fallback={(error) => <DetailsError error={error} onClose={close} />}>
            {view.part === "site" && details.topic === "shared-page" && (
              <SharedPageView seat={seat} view={view} onClose={close} />
            )}
            {view.part === "site" && details.topic !== "shared-page" && (
              <Details
                seat={seatTrackingCrashes}
                view={view}
                nameOf={nameOf}
                comparedKey={details.topic?.comparedKey ?? null}
                onClose={close}
              />
            )}
            {view.part === "customer" && (
              <ClientDetails seat={seat} view={view} nameOf={nameOf} onClose={close} />
            )}
          </ErrorBoundary>
        </div>
      )}
      <div hidden={hasDetails}>
        <CurrentScene
          crashedByHand={crashedByHand}
          seat={seat}
          view={view}
          nameOf={nameOf}
          onDetails={details.open}
        />
      </div>
      {view.foundAtMs !== undefined && (
        <FoundNotice key={view.foundAtMs} city={view.city} atMs={view.foundAtMs} />
      )}
    </>
  );
}

/** Identifies a prompt that needs the student's attention. A new one closes Details. */
function requestOf({ prompt, snapshot, podSnapshot }: RunningSeat): string | null {
  if (prompt || podSnapshot?.question) return prompt ?? podSnapshot?.question?.poll ?? null;
  const { poll, showsTakeaway } = snapshot?.lesson?.act ?? {};
  return poll?.id ?? snapshot?.lesson?.slide ?? (showsTakeaway ? "takeaway" : null);
}

type Details = {
  readonly isOpen: boolean;
  readonly topic: DetailsTopic | undefined;
  readonly open: (topic?: DetailsTopic) => void;
  readonly close: () => void;
};

/**
 * Opening Details pushes a history entry, so that a phone's Back button closes it instead of leaving the lab. Frames
 * do not, because they all share one history.
 */
function useDetails(): Details {
  const [isOpen, setOpen] = useState(false);
  const [topic, setTopic] = useState<DetailsTopic>();
  useEffect(() => {
    const onBack = () => setOpen(false);
    window.addEventListener("popstate", onBack);
    return () => window.removeEventListener("popstate", onBack);
  }, []);
  return {
    isOpen,
    topic,
    open: useCallback((next) => {
      setTopic(next);
      if (!isFramed()) history.pushState(null, "");
      setOpen(true);
      scrollTo(0, 0);
    }, []),
    close: useCallback(() => (isFramed() ? setOpen(false) : history.back()), []),
  };
}
