import type { EngineSnapshot, KeyState } from "../cluster/engine/types";
import type { Receipt } from "../cluster/merge/receipts";
import type { LinkInfo } from "../cluster/net/link";
import type { Json } from "../kernel/json";
import type { Command } from "../protocol/lab/command";
import { isOperatorVerb, type OperatorRequest } from "../protocol/lab/hand-step";
import type { ActQuestion } from "../protocol/lab/lesson";
import type { ActChoice } from "../protocol/lab/poll";
import type { LabSnapshot } from "../protocol/lab/snapshot";
import type { Operation, Outcome } from "../protocol/operation";
import { origin } from "../protocol/position";
import type { TraceEvent } from "../protocol/trace";
import { botOperation, exclusiveItemIn, isTaskOpen } from "../teaching/lesson/task-actions";
import { heldValueOf } from "./held-value";
import type { LabClient, OpLine, RunningSeat, Seat, SeatAct, SeatView } from "./view-model";

/** An operation's result in the scripting API. */
export type ScriptResult = {
  readonly status: Outcome["status"];
  readonly value: Json;
  readonly version: string | null;
  readonly error: string | null;
  readonly tookMs: number;
};

/** The state of this tab's site. If the seat runs none, the data and link fields are empty. */
export type ScriptState = Pick<EngineSnapshot, "epoch" | "primary" | "position" | "lagOps" | "merges"> & {
  readonly role: EngineSnapshot["role"] | "customer" | "waiting";
  readonly act:
    | (Omit<SeatAct, "answer" | "votes" | "poll" | "tried" | "question" | "isForming"> & {
        readonly prompt: RunningSeat["prompt"];
        readonly question: Omit<ActQuestion, "soon"> | null;
        readonly choice?: ActChoice;
        readonly request?: OperatorRequest;
      })
    | null;
  readonly links: readonly Pick<LinkInfo, "to" | "status" | "via" | "rttMs">[];
  readonly keys: Readonly<Record<string, Json>>;
};

type ScriptEvents = {
  readonly role: TraceEvent;
  readonly view: TraceEvent;
  readonly fault: TraceEvent;
  /** One of this seat's operations has completed. */
  readonly op: OpLine;
  /** A write was overwritten by a concurrent one, or became a sibling under the active merge rule. */
  readonly conflict: Receipt;
};
type EventName = keyof ScriptEvents;

/** `window.faultline` on a seat. Every operation's promise resolves. */
export type SeatScript = {
  readonly ready: Promise<void>;
  readonly site: string;
  /** Null in the lobby. */
  readonly pod: string | null;
  readonly put: (key: string, value: Json) => Promise<ScriptResult>;
  readonly get: (key: string) => Promise<ScriptResult>;
  readonly delete: (key: string) => Promise<ScriptResult>;
  readonly cas: (key: string, from: Json, to: Json) => Promise<ScriptResult>;
  readonly increment: (key: string, by?: number) => Promise<ScriptResult>;
  readonly add: (key: string, value: Json) => Promise<ScriptResult>;
  readonly remove: (key: string, value: Json) => Promise<ScriptResult>;
  readonly patch: (key: string, field: string, value: Json) => Promise<ScriptResult>;
  readonly insert: (key: string, at: number, text: string) => Promise<ScriptResult>;
  readonly erase: (key: string, at: number, length: number) => Promise<ScriptResult>;
  readonly reserve: (key: string, amount: number) => Promise<ScriptResult>;
  readonly answer: Seat["answer"];
  readonly pick: Seat["pick"];
  readonly state: () => ScriptState;
  /** Makes one request of the act's task, as a bot would. Null if there is nothing to do now. */
  readonly doTask: () => Promise<ScriptResult | null>;
  readonly crash: () => Promise<void>;
  readonly shutDown: Seat["shutDown"];
  readonly setConnected: Seat["setConnected"];
  readonly assist: Seat["assist"];
  readonly decide: Seat["decide"];
  readonly on: <Name extends EventName>(name: Name, f: (event: ScriptEvents[Name]) => void) => () => void;
};

/** `window.faultline` on a console. `state` is null until the first snapshot. */
type ConsoleScript = {
  readonly command: (
    verb: string,
    fields?: Readonly<Record<string, Json>>,
  ) => ReturnType<LabClient["command"]>;
  readonly state: () => LabSnapshot | null;
};

declare global {
  interface Window {
    faultline?: SeatScript | ConsoleScript;
  }
}

/** Installs the seat API as `window.faultline`. Returns an uninstall function. */
export function installSeatScript(seat: Seat): () => void {
  return install(createSeatScript(seat));
}

/** Installs the console API as `window.faultline`. Returns an uninstall function. */
export function installConsoleScript(client: LabClient): () => void {
  return install({
    // The server validates the command.
    command: (verb, fields = {}) => client.command({ ...fields, do: verb } as Command),
    state: () => {
      const view = client.store.get();
      return view.phase === "open" ? view.snapshot : null;
    },
  });
}

function install(script: SeatScript | ConsoleScript): () => void {
  window.faultline = script;
  return () => {
    if (window.faultline === script) delete window.faultline;
  };
}

function createSeatScript(seat: Seat): SeatScript {
  const run = async (op: Operation): Promise<ScriptResult> => resultOf(await seat.run(op));
  let tasksDone = 0;
  return {
    ready: whenRunning(seat),
    get site() {
      return running(seat).site;
    },
    get pod() {
      return running(seat).pod;
    },
    put: (key, value) => run({ f: "put", key, value }),
    get: (key) => run({ f: "get", key }),
    delete: (key) => run({ f: "delete", key }),
    cas: (key, from, to) => run({ f: "cas", key, from, to }),
    increment: (key, by = 1) => run({ f: "increment", key, by }),
    add: (key, value) => run({ f: "add", key, value }),
    remove: (key, value) => run({ f: "remove", key, value }),
    patch: (key, field, value) => run({ f: "patch", key, field, value }),
    insert: (key, at, text) => run({ f: "insert", key, at, text }),
    erase: (key, at, length) => run({ f: "erase", key, at, length }),
    reserve: (key, amount) => run({ f: "reserve", key, amount }),
    answer: seat.answer,
    pick: seat.pick,
    state: () => stateOf(running(seat)),
    async doTask() {
      const op = taskOperation(seat.currentView(), tasksDone + 1);
      if (op === null) return null;
      tasksDone += 1;
      return run(op);
    },
    crash: () => seat.crash("kept"),
    shutDown: seat.shutDown,
    setConnected: seat.setConnected,
    assist: seat.assist,
    decide: seat.decide,
    on: (name, f) => listen(seat, name, f),
  };
}

function taskOperation(view: SeatView, n: number): Operation | null {
  if (view.phase !== "running" || view.act === null || view.act.isForming || view.lab.frozen) return null;
  if (!isTaskOpen(view.act) || (view.part === "site" && view.state !== "running")) return null;
  const find = view.act.task.do === "cart" ? exclusiveItemIn(view.podSnapshot, view.site) : null;
  return botOperation(view.act.task, view.seatName, {
    n,
    draw: Math.random,
    find,
    sites: view.podSnapshot?.view.members,
    held: () => heldValueOf(view),
    ops: view.ops,
  });
}

function resultOf(outcome: Outcome & { readonly tookMs: number }): ScriptResult {
  const { status, value, tookMs } = outcome;
  if (outcome.status === "ok") return { status, value, version: outcome.version, error: null, tookMs };
  return { status, value, version: null, error: outcome.error, tookMs };
}

function running(seat: Seat): RunningSeat {
  const view = seat.currentView();
  if (view.phase !== "running") throw new Error("faultline: this tab has no site yet; await faultline.ready");
  return view;
}

function whenRunning(seat: Seat): Promise<void> {
  const ready = new Promise<void>((resolve, reject) => {
    const unsubscribe = seat.store.subscribe(check);
    check();
    function check(): void {
      const view = seat.store.get();
      if (view.phase === "joining" || view.phase === "shut-down") return;
      unsubscribe();
      if (view.phase === "running") resolve();
      else reject(new Error(`faultline: ${view.phase === "refused" ? view.error.message : view.why}`));
    }
  });
  // Without a script nobody awaits `ready`: its rejection must not be reported as unhandled.
  ready.catch(() => {});
  return ready;
}

function stateOf(view: RunningSeat): ScriptState {
  const act = scriptAct(view);
  if (view.part !== "site") {
    const primary = view.podSnapshot?.view.primary ?? null;
    const epoch = view.podSnapshot?.view.epoch ?? 0;
    return {
      role: view.part,
      act,
      epoch,
      primary,
      position: origin,
      lagOps: null,
      merges: {},
      links: [],
      keys: {},
    };
  }
  const { engine, links } = view;
  const { role, epoch, primary, position, lagOps, merges } = engine;
  const keys = Object.entries<KeyState>(engine.keys).map(([key, { value }]) => [key, value] as const);
  return {
    role,
    act,
    epoch,
    primary,
    position,
    lagOps,
    links: links.map(({ to, status, via, rttMs }) => ({ to, status, via, rttMs })),
    keys: Object.fromEntries(keys),
    merges,
  };
}

function scriptAct({ act, prompt, snapshot }: RunningSeat): ScriptState["act"] {
  if (act === null) return null;
  const { id, step, task, side } = act;
  const asked = snapshot?.lesson?.act?.check ?? act.question;
  const question = asked && { ask: asked.ask, answers: asked.answers };
  const choice = act.poll?.kind === "choice" && snapshot?.lesson?.acts.find((each) => each.id === id)?.choice;
  const request = isOperatorVerb(prompt) && snapshot?.lesson?.act?.byHand?.request;
  return { id, step, task, question, side, prompt, ...(choice && { choice }), ...(request && { request }) };
}

/** Calls `f` once for each event that appears after subscribing, oldest first. */
function listen<Name extends EventName>(
  seat: Seat,
  name: Name,
  f: (event: ScriptEvents[Name]) => void,
): () => void {
  let seen = new Set(eventsById(seat, name).keys());
  return seat.store.subscribe(() => {
    const present = eventsById(seat, name);
    for (const [id, event] of [...present].reverse()) if (!seen.has(id)) f(event);
    seen = new Set(present.keys());
  });
}

/** The seat's current events of one kind, keyed by id, newest first. */
function eventsById<Name extends EventName>(seat: Seat, name: Name): Map<string, ScriptEvents[Name]> {
  const view = seat.store.get();
  const found = view.phase === "running" ? sources[name](view) : [];
  return new Map(found);
}

const timelineSource = (kind: TraceEvent["kind"]) => (view: RunningSeat) =>
  (view.part === "site" ? view.timeline : [])
    .filter((event) => event.kind === kind)
    .map((event) => [`${event.site}:${event.e}`, event] as const);

const sources: {
  readonly [Name in EventName]: (view: RunningSeat) => readonly (readonly [string, ScriptEvents[Name]])[];
} = {
  role: timelineSource("role"),
  view: timelineSource("view"),
  fault: timelineSource("fault"),
  op: ({ ops }) => ops.filter(({ outcome }) => outcome !== null).map((line) => [line.id, line] as const),
  conflict: (view) => {
    if (view.part !== "site") return [];
    const { engine } = view;
    return engine.receipts
      .filter(
        ({ outcome, unseen, merge }) =>
          (outcome === "overwritten" && unseen) ||
          (outcome === "sibling" && merge === engine.view?.cluster.merge),
      )
      .map((receipt) => [`${receipt.op} ${receipt.merge}`, receipt] as const);
  },
};
