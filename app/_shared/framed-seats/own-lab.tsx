"use client";
import { type ComponentType, useEffect, useEffectEvent, useState } from "react";
import { normaliseLabCode } from "@/app/_shared/join/join-url";
import { useCreateLab } from "@/app/_shared/join/start-lesson";
import { findTabKey, keepTabKey } from "@/app/_shared/lab/console-key";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { announceInUse, isInUse } from "@/lib/tab/seat/live-tabs";
import { whenShown } from "@/lib/tab/seat/page-lifecycle";
import { createLabClient } from "@/lib/tab/server/lab-client";
import type { LabClient, LabView } from "@/lib/tab/view-model";
import type { NewLabRequest } from "../lab/api";
import { useStore } from "../ui/use-store";
import { idleTryLab, rememberTryLab } from "./last-try-lab";
import { isSeated } from "./roster";

export type OpenedLab = {
  readonly labKey: string;
  readonly client: LabClient;
  readonly view: Extract<LabView, { phase: "open" }>;
};

type Props = {
  /** What the page sets up, for its messages. */
  readonly noun: "class" | "cluster";
  /** The lab that the page's address asks for. Null if it cannot be created again. */
  readonly requestFor: (query: URLSearchParams) => NewLabRequest | null;
  readonly page: ComponentType<OpenedLab>;
};

type Connection = Omit<OpenedLab, "view"> & { readonly againUrl: string };

/**
 * Resumes the lab in `?lab=` if it belongs to this tab, and otherwise creates one. The key stays out of the address, so
 * whoever is sent a copy of it gets a lab of their own. A visitor who returns to `/try` resumes their last lab, or
 * replaces it if this tab does not have its seats.
 */
export function OwnLab({ noun, requestFor, page }: Props) {
  const [lab, setLab] = useState<Connection | "not-ours" | null>(null);
  const { isBusy, create, problem, keyField } = useCreateLab();

  function enter(code: string, key: string, request: NewLabRequest | null): void {
    announceInUse(code);
    if (request && "kind" in request) rememberTryLab({ code, key });
    const query = new URLSearchParams(
      request && "lesson" in request ? { lesson: String(request.lesson) } : {},
    );
    const againUrl = request === null ? "/lessons" : `${location.pathname}?${query}`;
    query.set("lab", code);
    history.replaceState(history.state, "", `?${query}`);
    setLab({ labKey: key, againUrl, client: createLabClient({ code, key }) });
  }

  async function open(): Promise<void> {
    const query = new URLSearchParams(trimLink(location.search));
    const request = requestFor(query);
    const last = request && "kind" in request ? await idleTryLab() : null;
    const code = normaliseLabCode(query.get("lab") ?? last?.code ?? "");
    const key = findTabKey(code);
    // A reload while the tabs were joining may have orphaned a seat, and nothing has happened yet that is worth keeping.
    const isUsable = request === null || isSeated(code);
    if (code !== "" && key !== null && isUsable && !(await isInUse(code))) enter(code, key, request);
    else if (request === null) setLab("not-ours");
    else
      await create(last ? { again: last.code, labKey: last.key } : request, (created) => {
        keepTabKey(created.code, created.key);
        enter(created.code, created.key, request);
      });
  }
  const onShown = useEffectEvent(() => void open());
  useEffect(() => whenShown(onShown), []);

  if (lab === "not-ours")
    return (
      <MessagePage title="This rehearsal belongs to another tab" actions={<LessonsLink />}>
        <p>Continue in that tab, or open the lesson in the editor and press Rehearse again.</p>
      </MessagePage>
    );
  if (lab !== null) return <ConnectedLab {...lab} noun={noun} page={page} />;
  if (problem === null)
    return (
      <MessagePage title={`Setting up your ${noun}`}>
        <p role="status">Creating a lab…</p>
      </MessagePage>
    );
  return (
    <MessagePage title={`The ${noun} could not be set up`}>
      <p role="alert">{problem}</p>
      <form
        className="grid gap-4 text-text"
        onSubmit={(event) => {
          event.preventDefault();
          void open();
        }}
      >
        {keyField}
        <div className="flex flex-wrap gap-3">
          <Button type="submit" tone="main" disabled={isBusy}>
            {keyField ? "Start" : "Try again"}
          </Button>
          <LessonsLink />
          <a href="/learn" className={buttonClass("plain", "normal")}>
            Learn it alone
          </a>
          <a href="/solo" className={buttonClass("plain", "normal")}>
            Open the sandbox
          </a>
        </div>
      </form>
    </MessagePage>
  );
}

function ConnectedLab({
  labKey,
  client,
  againUrl,
  noun,
  page: Page,
}: Connection & Omit<Props, "requestFor">) {
  const view = useStore(client.store);
  if (view.phase === "open") return <Page labKey={labKey} client={client} view={view} />;
  if (view.phase === "connecting")
    return (
      <MessagePage title={`Setting up your ${noun}`}>
        <p role="status">Connecting to the lab server…</p>
      </MessagePage>
    );
  return (
    <MessagePage
      title={view.phase === "over" ? "This lab has ended" : "This lab could not be opened"}
      actions={
        <a href={againUrl} className={buttonClass("main", "normal")}>
          Start again
        </a>
      }
    >
      <p>{view.phase === "over" ? "It has expired or was deleted." : view.error.message}</p>
    </MessagePage>
  );
}

function LessonsLink() {
  return (
    <a href="/lessons" className={buttonClass("plain", "normal")}>
      Choose a lesson
    </a>
  );
}
