"use client";
import { useEffect, useRef, useState } from "react";
import { useTemporaryAddress } from "@/app/_shared/homework/use-temporary-address";
import { LabUnavailable, RetryActions } from "@/app/_shared/lab/lab-ended";
import { readReport } from "@/app/_shared/lab/records";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { download } from "@/app/_shared/ui/download";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { ExperimentsSheet } from "@/app/(class)/_shared/report/experiments-sheet";
import { citiesCsvOf, csvOf } from "@/app/(class)/_shared/report/report-csv";
import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { toStandaloneHtml } from "@/app/(class)/_shared/report/saved-report";
import { keptOwnPredictions } from "@/app/(class)/_shared/results/own-predictions";
import type { SiteId } from "@/lib/protocol/ids";
import type { ApiError } from "@/lib/protocol/lab/api-error";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ExperimentsReport } from "@/lib/protocol/lab/experiment";
import type { OwnPrediction } from "@/lib/protocol/lab/seat";

/** Loads and shows the class report. The URL fragment holds the access token and, optionally, the reader's city. */
export function ReportEntry({ code }: { readonly code: string }) {
  const [report, setReport] = useState<ClassReport | ExperimentsReport | ApiError | null>(null);
  const [ownSite, setOwnSite] = useState<SiteId | null>(null);
  const [predictions, setPredictions] = useState<readonly OwnPrediction[]>([]);
  const isTemporary = useTemporaryAddress();
  const [token, setToken] = useState("");
  const sheet = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [linkToken = "", rest] = trimLink(location.hash).slice(1).split("&", 2);
    setToken(linkToken);
    const city = new URLSearchParams(rest).get("city");
    if (city !== null) {
      setOwnSite(city as SiteId);
      setPredictions(keptOwnPredictions(code, city));
    }
    void readReport(code, linkToken).then((read) => setReport(read.ok ? read.value : read.error));
  }, [code]);

  useEffect(() => {
    const fit = () => {
      const paper = sheet.current?.querySelector<HTMLElement>(".paper");
      if (paper != null) fitOnPaper(paper);
    };
    addEventListener("beforeprint", fit);
    return () => removeEventListener("beforeprint", fit);
  }, []);

  if (report === null) {
    return (
      <MessagePage title="What your class broke">
        <p role="status">Loading the report…</p>
      </MessagePage>
    );
  }
  if ("message" in report) return <ReportError error={report} />;

  const save = () => {
    if (sheet.current !== null)
      download(
        `faultline-${code}.html`,
        toStandaloneHtml(sheet.current, "What your class broke"),
        "text/html",
      );
  };
  const actions = (
    <div data-live className="flex flex-wrap gap-2 print:hidden">
      <a
        href={`/replay/${code}#${token}`}
        className={`basis-full sheet:basis-auto ${buttonClass("plain", "normal")}`}
      >
        Watch the replay
      </a>
      <Button onClick={() => print()}>Print</Button>
      <Button onClick={save}>Save</Button>
      {"acts" in report && (
        <>
          <Button onClick={() => download(`faultline-${code}.csv`, csvOf(report), "text/csv")}>
            Acts CSV
          </Button>
          <Button onClick={() => download(`faultline-${code}-sites.csv`, citiesCsvOf(report), "text/csv")}>
            Sites CSV
          </Button>
        </>
      )}
    </div>
  );
  return (
    <div ref={sheet}>
      {isTemporary && <SavePrompt onSave={save} />}
      {"experiments" in report ? (
        <ExperimentsSheet report={report} actions={actions} />
      ) : (
        <LessonLanguage lang={report.lang}>
          <ReportSheet
            report={report}
            mine={ownSite}
            predictions={predictions}
            onSelectCity={setOwnSite}
            actions={actions}
          />
        </LessonLanguage>
      )}
    </div>
  );
}

function SavePrompt({ onSave }: { readonly onSave: () => void }) {
  return (
    <aside
      data-live
      className="mx-auto flex max-w-[85.4rem] flex-wrap items-center gap-x-6 gap-y-3 bg-surface px-6 py-4 text-words sheet:px-[6.4rem] print:hidden"
    >
      <p className="grow basis-64">
        <b className="font-strong">This address may not work after class.</b> A saved copy opens without a
        connection.
      </p>
      <Button tone="main" size="large" className="max-sm:w-full" onClick={onSave}>
        Save this report
      </Button>
    </aside>
  );
}

/** A missing token and a wrong one get the same message, because the remedy is the same. */
function ReportError({ error }: { readonly error: ApiError }) {
  if (!["UNAUTHORIZED", "FORBIDDEN", "NOT_FOUND"].includes(error.code))
    return <LabUnavailable error={error} />;
  return (
    <MessagePage title="There is no report at this address" actions={<RetryActions />}>
      <p>Scan the QR code on the projector again, or ask your teacher for the full link.</p>
    </MessagePage>
  );
}

/** Height of an A4 page in px, less an allowance for printer rounding. */
const paperHeight = 1115;
/** The rem size at which the desktop layout fills the page's width. */
const maxPrintRemPx = 9.2;
/** A report that would need a smaller rem than this is printed on several pages instead. */
const minPrintRemPx = 7.5;

/**
 * Scales the printed report to fit on one page if it can. The measurement needs the desktop layout, so this does
 * nothing in a narrow window.
 */
function fitOnPaper(sheet: HTMLElement): void {
  const root = document.documentElement;
  const rem = Number.parseFloat(getComputedStyle(root).fontSize);
  if (innerWidth < 56 * rem) return;
  const { width } = sheet.style;
  sheet.style.width = "85.4rem";
  const rems = sheet.scrollHeight / rem;
  sheet.style.width = width;
  const onOnePage = Math.min(maxPrintRemPx, paperHeight / rems);
  root.style.setProperty(
    "--on-paper",
    `${(onOnePage < minPrintRemPx ? maxPrintRemPx : onOnePage).toFixed(2)}px`,
  );
}
