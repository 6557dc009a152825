"use client";
import { useReducer, useState } from "react";
import { useCreateLab } from "@/app/_shared/join/start-lesson";
import { rehearsalOf } from "@/app/_shared/lab/api";
import { openWithKey } from "@/app/_shared/lab/console-key";
import { buttonClass } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { CopyLink } from "@/app/_shared/ui/copy-link";
import { download, fileNameOf } from "@/app/_shared/ui/download";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { Notice } from "@/app/_shared/ui/notice";
import { type LessonChange, lessonDraftReducer } from "@/app/(teach)/_shared/lesson-drafts/draft";
import { planHref, type StoredLessonDraft } from "@/app/(teach)/_shared/lesson-drafts/lesson-storage";
import { linkOf, linkTo } from "@/app/(teach)/_shared/lesson-drafts/link";
import { partsOf } from "@/app/(teach)/_shared/lesson-drafts/outline";
import { isUnparsed } from "@/app/(teach)/_shared/lesson-drafts/unparsed";
import { must } from "@/lib/kernel/assert";
import { formatCount } from "@/lib/protocol/format";
import { lessonToYaml } from "@/lib/teaching/lesson/files/lesson-file";
import type { RepairedLesson } from "@/lib/teaching/lesson/lesson-repair";
import { partOf, runningOrder } from "@/lib/teaching/lesson/running-order";
import { type Act, languageOf } from "@/lib/teaching/lesson/schema";
import { ActText } from "./act-text";
import { ActButtons, ActList } from "./acts";
import { AddAct } from "./add-act";
import { ConclusionForm } from "./conclusion-form";
import { ConclusionReminder, InvalidSource, Warnings } from "./draft-notices";
import { LanguageField, NameField } from "./lesson-fields";
import { lessonSentences } from "./row-sentence";
import { sentencesOf } from "./sentences";
import { StopForm } from "./stop-form";
import { TopicsAndObjectives } from "./topics-and-objectives";
import { StopPanel, TrialPanel } from "./trial-panel";
import { useAutosave } from "./use-autosave";
import { useTrial } from "./use-trial";
import { FileView, Problems } from "./yaml-view";

const Rehearsal = lazyComponent(async () => (await import("@/app/_shared/replay/rehearsal")).Rehearsal);

const toolbarButton =
  "inline-flex min-h-11 items-center rounded-[0.875rem] bg-surface px-4 text-base font-city whitespace-nowrap inset-ring-[1.5px] inset-ring-outline hover:bg-sunken aria-pressed:bg-text aria-pressed:text-canvas";

/** The content of the central pane. */
type View = "act" | "add" | "conclusion" | "topics" | "file";

const lessonViews = [
  ["conclusion", "Opening and conclusion"],
  ["topics", "About the lesson"],
] as const;

/** The lesson editor. Acts are edited as sentences or as YAML, and simulated as they change. */
export function LessonEditor({
  opened,
  from,
}: {
  readonly opened: StoredLessonDraft & RepairedLesson;
  /** `shared`: it came in a link or a file, so a summary of it is shown first. */
  readonly from: "shared" | "local";
}) {
  const [draft, dispatch] = useReducer(lessonDraftReducer, { ...opened, at: 0, undoStack: [], typing: null });
  const hasLesson = !isUnparsed(draft);
  const [chosenView, setView] = useState<View>(hasLesson ? "act" : "file");
  const view = hasLesson ? chosenView : "file";
  const [open, setOpen] = useState<string | null>(null);
  const [isWatching, setWatching] = useState(false);
  const { lesson, source, invalidSource, at, problems, undoStack } = draft;
  const lang = languageOf(lesson) ?? "en";
  const parts = partsOf(lesson);
  const entry = must(runningOrder(lesson)[at], "the selected act or stop");
  const { act, index = 0 } = entry;
  const trial = useTrial(lesson, index, hasLesson && act !== undefined);
  const [isEndingInDoubt, setEndingInDoubt] = useState(false);
  const ending = lesson.conclusion ?? lesson.opening;
  const isChanged = undoStack.length > 0;
  const { id, hasFailed, isCopy, save } = useAutosave(opened, draft);
  const { isBusy, create, problem, keyField } = useCreateLab();

  const fileText = () => invalidSource ?? source ?? lessonToYaml(lesson);
  const saveFile = () => download(`${fileNameOf(lesson.name)}.yaml`, fileText(), "application/yaml");
  function change(next: LessonChange): void {
    // An edit cannot be written into unreadable YAML, so it would be lost once the YAML is fixed.
    if (invalidSource !== undefined && next.do !== "select" && next.do !== "undo") setView("file");
    else dispatch(next);
    if (next.do === "remove" && act !== undefined) setEndingInDoubt(true);
  }
  function show(next: View): void {
    setView(next);
    if (next === "conclusion") setEndingInDoubt(false);
  }
  function openPlan(): void {
    const saved = save();
    if (saved !== null) window.open(planHref(saved));
  }
  function link(): Promise<string> {
    save();
    return hasLesson ? linkOf(lesson) : linkTo(invalidSource);
  }
  function start(): void {
    save();
    void create({ lesson });
  }
  function rehearse(): void {
    save();
    void create(rehearsalOf({ lesson }), (lab) => openWithKey(`/practice?lab=${lab.code}`, lab));
  }
  function changeAndCloseMenu(next: LessonChange): void {
    change(next);
    if (next.do !== "act") setOpen(null);
  }
  const changeAct = (next: Act, typing?: string) => change({ do: "act", act: next, typing });
  const fileNotices = (
    <>
      {invalidSource !== undefined && (
        <InvalidSource
          text={invalidSource}
          onDiscard={hasLesson ? () => dispatch({ do: "discard-invalid" }) : null}
        />
      )}
      <Problems problems={problems} />
      <Warnings lesson={lesson} source={source} at={index} runs={trial.runs} />
    </>
  );
  const actions = (
    <>
      {keyField && <div className="mb-3">{keyField}</div>}
      <p role="alert" className="mb-2 text-note empty:hidden">
        {problem}
      </p>
      <div className="flex gap-2.5">
        <button
          type="button"
          disabled={isBusy}
          className="min-h-16 flex-1 rounded-[1.625rem] bg-text px-3 text-lead leading-tight font-strong tracking-[-0.03em] text-canvas disabled:opacity-60 lg:min-h-21"
          onClick={start}
        >
          Start with my class
        </button>
        <button
          type="button"
          disabled={isBusy}
          className={`${toolbarButton} disabled:opacity-60`}
          onClick={rehearse}
        >
          Rehearse
        </button>
      </div>
    </>
  );
  if (isWatching)
    return (
      <Rehearsal lesson={lesson} first={index} back="Back to the lesson" onClose={() => setWatching(false)} />
    );
  return (
    <main className="board fitted grid min-h-page grid-cols-[minmax(0,1fr)] lg:h-page lg:grid-cols-[minmax(0,1fr)_26.25rem]">
      <div className="flex min-h-0 flex-col px-6 pt-6 lg:overflow-y-auto lg:px-10">
        <header className="flex flex-wrap items-center gap-x-2.5 gap-y-3">
          <h1 className="min-w-0 flex-1 basis-80">
            <NameField name={lesson.name} lang={lang} onChange={(name) => change({ do: "name", name })} />
          </h1>
          {isChanged && (
            <button
              type="button"
              className={buttonClass("quiet", "normal")}
              onClick={() => changeAndCloseMenu({ do: "undo" })}
            >
              Undo
            </button>
          )}
          <button
            type="button"
            aria-pressed={view === "file"}
            className={toolbarButton}
            onClick={() => setView(view === "file" ? "act" : "file")}
          >
            File
          </button>
          {hasLesson && (
            <button type="button" className={toolbarButton} onClick={openPlan}>
              Print plan
            </button>
          )}
          <CopyLink link={link} className={toolbarButton} />
          {invalidSource === undefined ? (
            <button type="button" className={toolbarButton} onClick={saveFile}>
              Save
            </button>
          ) : (
            <ConfirmButton
              text="Save"
              question="Save a file with an error?"
              explain="Your text is saved as you typed it. The lesson in it cannot run until the error is fixed."
              confirm="Save anyway"
              onConfirm={saveFile}
            />
          )}
        </header>
        {from === "shared" && hasLesson && !isChanged && (
          <p className="mt-4 text-words text-muted">
            Opened from a link or file: {formatCount(lesson.acts.length, "act")}, {lesson.minutes} minutes.
            You can review and edit it before you start it with your class.
          </p>
        )}
        <div role="status" className="grid gap-2 not-empty:mt-4">
          {hasFailed && (
            <Notice look="warn" title="Your changes are not saved">
              This browser’s storage is full or blocked. Press Save to download the lesson.
            </Notice>
          )}
          {isCopy && (
            <Notice title="This lesson was changed in another tab">
              You are now editing a copy. Both versions are in your list of lessons.
            </Notice>
          )}
          {isEndingInDoubt && isChanged && ending !== undefined && (
            <ConclusionReminder text={ending} onOpen={() => show("conclusion")} />
          )}
          {view !== "file" && fileNotices}
        </div>
        <div className="mt-7 grid flex-1 grid-cols-[minmax(0,1fr)] gap-x-10.5 gap-y-6 pb-8 lg:grid-cols-[14.75rem_minmax(0,1fr)]">
          <div className={hasLesson ? undefined : "invisible max-lg:hidden"}>
            <ActList
              parts={parts}
              lang={lang}
              at={view === "topics" || view === "conclusion" ? null : at}
              isAdding={view === "add"}
              onChoose={(next) => {
                setView("act");
                changeAndCloseMenu({ do: "select", at: next });
              }}
              onAdd={() => setView(view === "add" ? "act" : "add")}
            />
            {lessonViews.map(([name, label]) => (
              <button
                key={name}
                type="button"
                aria-pressed={view === name}
                className={`${toolbarButton} mt-2 mr-2`}
                onClick={() => show(view === name ? "act" : name)}
              >
                {label}
              </button>
            ))}
            <p className="mt-4 px-4 text-label text-muted">{lesson.minutes} minutes in total.</p>
            <LanguageField lang={lang} onChange={(next) => change({ do: "lang", lang: next })} />
          </div>
          <article className="max-w-[43.75rem] text-lead leading-[1.42] tracking-[-0.02em] text-muted lg:text-[1.6875rem]">
            {view === "file" && (
              <FileView text={fileText()} lang={lang} onChange={(text) => dispatch({ do: "file", text })}>
                {fileNotices}
              </FileView>
            )}
            {view === "topics" && <TopicsAndObjectives lesson={lesson} lang={lang} onChange={change} />}
            {view === "conclusion" && <ConclusionForm lesson={lesson} lang={lang} onChange={change} />}
            {view === "add" && (
              <AddAct
                lesson={lesson}
                draftId={id}
                after={partOf(entry).title}
                onAdd={(addition) => {
                  setView("act");
                  changeAndCloseMenu(addition);
                }}
              />
            )}
            {view === "act" && (
              <>
                {entry.stop ? (
                  <StopForm
                    key={entry.stop.id}
                    stop={entry.stop}
                    lang={lang}
                    onChange={(stop, typing) => change({ do: "stop", stop, typing })}
                  />
                ) : (
                  <>
                    <h2 lang={lang} className="sr-only">
                      {entry.act.title}
                    </h2>
                    <ActText
                      key={at}
                      sentences={[
                        ...sentencesOf(entry.act, trial.runs),
                        ...lessonSentences(entry.act, lesson),
                      ]}
                      lang={lang}
                      open={open}
                      setOpen={setOpen}
                      onChange={changeAct}
                    />
                  </>
                )}
                <ActButtons parts={parts} at={at} change={changeAndCloseMenu} />
              </>
            )}
          </article>
        </div>
      </div>
      {hasLesson && act === undefined && <StopPanel>{actions}</StopPanel>}
      {hasLesson && act !== undefined && (
        <TrialPanel
          act={act}
          trial={trial}
          lang={lang}
          onChange={changeAct}
          onWatch={() => setWatching(true)}
        >
          {actions}
        </TrialPanel>
      )}
    </main>
  );
}
