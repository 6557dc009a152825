import { problemOf } from "../../lib/cluster/presets/problem";
import { err, ok, type Result } from "../../lib/kernel/result";
import { labCodeSchema, podIdSchema } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import type { LessonSnapshot } from "../../lib/protocol/lab/lesson";
import type { SeatAssignment } from "../../lib/protocol/lab/seat";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { claimRequestSchema } from "../../lib/protocol/lab/wire";
import { adaptersOf, joinUrls } from "../addresses";
import { apiError } from "../api-error";
import { formatProblem } from "../catalogue";
import { publicUrlWarnings } from "../config";
import { actRowsOf, classReportOf, publishReport, reportTokenOf } from "../lab/class/report";
import { runCommand } from "../lab/commands";
import type { Lab } from "../lab/lab";
import { redactReport } from "../lab/redact";
import type { Pod } from "../pod/pod";
import { createLiveReports } from "../report/live-report";
import { hashSecret, matchesHash } from "../secrets";
import type { LabStore } from "../store/lab-store";
import { iceServersOf } from "../stun";
import { turnServers } from "../turn";
import { type CreationOptions, createLab, teachAgain, tryAgain } from "./create-lab";
import { recordingsOf } from "./recordings";
import { readJson, sendError, sendJson, sendRawJson } from "./respond";
import type { Exchange, Route } from "./router";
import { bearerTokenOf } from "./server-key";
import { canReadRecordings, identifyReader, sendTrace } from "./trace";

type ApiOptions = CreationOptions & {
  readonly store: LabStore;
  /** Port that this server listens on, for the built-in STUN responder. */
  readonly port: number;
  /** Counts the connections of all labs through the tunnel. Null without one. */
  readonly tunnelConnections: (() => number) | null;
};

/** The public HTTP API for labs. */
export function labRoutes(options: ApiOptions): readonly Route[] {
  const { labs, rateLimits, budgets, store } = options;
  const liveReport = createLiveReports(store);

  /** Resolves the route's lab. An unknown code counts towards the guess limit. */
  function withLab(handle: (lab: Lab, exchange: Exchange) => Promise<void> | void) {
    return async (exchange: Exchange) => {
      const lab = await visitLab(exchange);
      if (lab.ok) await handle(lab.value, exchange);
      else sendError(exchange.response, lab.error);
    };
  }

  /** Like `withLab`, but requires the lab key. */
  function withKey(handle: (lab: Lab, exchange: Exchange) => Promise<void> | void) {
    return withLab(async (lab, exchange) => {
      const { response, visitor } = exchange;
      const key = bearerTokenOf(exchange);
      if (key === null) return sendError(response, apiError("UNAUTHORIZED"));
      if (matchesHash(key, lab.state().keyHash)) return handle(lab, exchange);
      await rateLimits.recordFailure(visitor.address);
      sendError(response, apiError("FORBIDDEN"));
    });
  }

  /** Like `withLab`, but requires read access to the recordings. */
  function withRecordings(handle: (lab: Lab, exchange: Exchange) => Promise<void> | void) {
    return withLab(async (lab, exchange) => {
      const secret = bearerTokenOf(exchange);
      if (secret === null) return sendError(exchange.response, apiError("UNAUTHORIZED"));
      if (canReadRecordings(lab.state(), secret)) return handle(lab, exchange);
      await rateLimits.recordFailure(exchange.visitor.address);
      sendError(exchange.response, apiError("FORBIDDEN"));
    });
  }

  async function visitLab(exchange: Exchange, hasSeat = false): Promise<Result<Lab, ApiError>> {
    const lab = await findLab(exchange, hasSeat);
    if (!lab.ok) return lab;
    const refusal = budgets.of(lab.value, exchange.visitor.address)?.request();
    if (refusal) return err(refusal);
    lab.value.rest.wake();
    labs.renew(lab.value);
    return lab;
  }

  /** For a handler that reads a whole trace. */
  function asReport(handle: (lab: Lab, exchange: Exchange) => Promise<void>) {
    return async (lab: Lab, exchange: Exchange) => {
      const refusal = budgets.of(lab, exchange.visitor.address)?.report();
      if (refusal) sendError(exchange.response, refusal);
      else await handle(lab, exchange);
    };
  }

  /** `hasSeat`: the caller claims to have a seat in the lab. */
  async function findLab(exchange: Exchange, hasSeat = false): Promise<Result<Lab, ApiError>> {
    const { address } = exchange.visitor;
    const code = labCodeSchema.safeParse(exchange.params.code?.toUpperCase()).data ?? null;
    if (code !== null) await labs.open(code);
    const lab = code === null ? null : labs.get(code);
    const key = bearerTokenOf(exchange);
    if (lab !== null && key !== null && matchesHash(key, lab.state().keyHash)) return ok(lab);
    if (lab === null) {
      const error = code === null ? apiError("LAB_NOT_FOUND") : await labs.missing(code, hasSeat);
      if (error.ended || (code !== null && labs.whyClosed(code) !== null)) return err(error);
      return err((await rateLimits.recordFailure(address)) ?? error);
    }
    const limited = await rateLimits.checkLookUp(address, code);
    if (limited !== null) return err(limited);
    rateLimits.recordSuccess(address, lab.code);
    return ok(lab);
  }

  return [
    { method: "POST", path: "/api/labs", handle: (exchange) => createLab(options, exchange) },
    {
      method: "GET",
      path: "/api/labs/:code",
      handle: withLab((lab, { response, visitor }) => {
        const urls = joinUrls(options.config, visitor, lab.code);
        const [joinWarning] = publicUrlWarnings(options.config.publicUrl);
        const isTunnelDown = options.config.isTunnelDown?.();
        sendJson(response, 200, {
          ...publicState(lab.snapshot("room")),
          joinUrls: urls,
          joinAdapters: adaptersOf(urls),
          joinWarning,
          isTunnelDown,
          tunnelConnections: options.tunnelConnections?.(),
        });
      }),
    },
    {
      method: "GET",
      path: "/api/labs/:code/exists",
      async handle(exchange) {
        const lab = await findLab(exchange);
        if (lab.ok) sendJson(exchange.response, 200, { ok: true });
        else sendError(exchange.response, lab.error);
      },
    },
    {
      method: "DELETE",
      path: "/api/labs/:code",
      handle: withKey(async (lab, { response }) => {
        await labs.erase(lab);
        sendJson(response, 200, { ok: true });
      }),
    },
    {
      method: "POST",
      path: "/api/labs/:code/seats",
      handle: (exchange) => claim(options, (hasSeat) => visitLab(exchange, hasSeat), exchange),
    },
    {
      method: "POST",
      path: "/api/labs/:code/again",
      handle: withKey((lab, each) =>
        (lab.state().kind === "try" ? tryAgain : teachAgain)(options, lab, each),
      ),
    },
    {
      method: "GET",
      path: "/api/labs/:code/lesson",
      handle: withKey((lab, { response }) =>
        sendJson(response, 200, { lesson: lab.state().class?.lesson ?? null }),
      ),
    },
    { method: "POST", path: "/api/labs/:code/command", handle: withKey(command) },
    { method: "GET", path: "/api/labs/:code/student-text", handle: withKey(asReport(sendStudentText)) },
    {
      method: "GET",
      path: "/api/labs/:code/lesson-report",
      handle: withLab((lab, each) => sendLessonReport(options, lab, each)),
    },
    {
      method: "GET",
      path: "/api/labs/:code/trace",
      handle: withRecordings(asReport((lab, exchange) => sendTrace(exchange, store, lab))),
    },
    {
      method: "GET",
      path: "/api/labs/:code/experiments",
      handle: withRecordings(async (lab, exchange) => {
        const { response } = exchange;
        await lab.experiments?.catchUp();
        const experiments = lab.allExperiments(identifyReader(lab, exchange));
        const { code, title, createdAtMs, expiresAtMs } = lab.state();
        const [beganAt, expiresAt] = [createdAtMs, expiresAtMs].map((ms) => new Date(ms).toISOString());
        if (experiments) sendJson(response, 200, { code, title, beganAt, expiresAt, experiments });
        else sendError(response, apiError("NOT_FOUND", "This lab has a lesson, and so a lesson report."));
      }),
    },
    {
      method: "GET",
      path: "/api/labs/:code/recordings",
      handle: withRecordings((lab, { response }) => sendJson(response, 200, recordingsOf(lab.state()))),
    },
    {
      method: "GET",
      path: "/api/labs/:code/report",
      handle: withKey(
        asReport(async (lab, { request, response }) => {
          await lab.conductor?.measured();
          await lab.experiments?.catchUp();
          const acts = actRowsOf(lab.state());
          // Between acts there is no pod to report on.
          if (acts !== null && lab.pods().length === 0) return sendJson(response, 200, { acts });
          const pod = requestedPod(lab, request.url);
          if (!pod.ok) return sendError(response, pod.error);
          const extraFields = {
            missing: pod.value.missing(),
            ...(acts && { acts }),
            experiments: lab.allExperiments(),
          };
          const client = new AbortController();
          response.once("close", () => client.abort());
          const report = await liveReport(lab, pod.value, extraFields, client.signal);
          if (report.ok) sendRawJson(response, 200, report.value);
          else sendError(response, report.error);
        }),
      ),
    },
  ];
}

async function claim(
  options: ApiOptions,
  find: (hasSeat: boolean) => Promise<Result<Lab, ApiError>>,
  { request, response, visitor }: Exchange,
): Promise<void> {
  const { config, metrics, rateLimits } = options;
  const body = await readJson(request);
  const parsed = claimRequestSchema.safeParse(body.ok ? body.value : null);
  const lab = await find(parsed.data?.seatId !== undefined);
  if (!lab.ok) return sendError(response, lab.error);
  const limited = await rateLimits.claims.take(visitor.address);
  if (limited !== null) return sendError(response, limited);
  if (!body.ok) return sendError(response, body.error);
  if (!parsed.success)
    return sendError(response, apiError("BAD_REQUEST", formatProblem(problemOf(parsed.error))));
  const claimed = await lab.value.seating.claim(parsed.data);
  if (!claimed.ok) return sendError(response, claimed.error);
  metrics.count("faultline_seats_claimed_total");
  const turn = turnServers(config.turn, claimed.value.seatId, Date.now());
  const iceServers = [...iceServersOf(config, options.port), ...turn].filter(
    ({ credential }) => credential === undefined || lab.value.state().kind !== "try",
  );
  sendJson(response, 200, { ...claimed.value, ...siteFields(claimed.value.place), iceServers });
}

/** The HTTP API documents these at the top level of the response. */
function siteFields(place: SeatAssignment) {
  return place.part === "site" ? { pod: place.pod, index: place.index } : {};
}

/** Requires the report token, which participants get in the fragment of the report's URL. */
async function sendLessonReport({ rateLimits }: ApiOptions, lab: Lab, exchange: Exchange): Promise<void> {
  const { response, visitor } = exchange;
  const token = bearerTokenOf(exchange);
  if (token === null) return sendError(response, apiError("UNAUTHORIZED", "The report's token is missing."));
  if (!matchesHash(token, hashSecret(reportTokenOf(lab.state())))) {
    await rateLimits.recordFailure(visitor.address);
    return sendError(response, apiError("FORBIDDEN", "That is not this report's token."));
  }
  await Promise.all(lab.pods().map((pod) => pod.loadStoredTrace()));
  await lab.conductor?.measured();
  await lab.experiments?.catchUp();
  const report = classReportOf(lab.state());
  if (report === null) sendError(response, apiError("NOT_FOUND", "This lab has no lesson."));
  else sendJson(response, 200, publishReport(redactReport(report, lab.state())));
}

async function sendStudentText(lab: Lab, { request, response }: Exchange): Promise<void> {
  const query = new URL(request.url ?? "/", "http://lab").searchParams.get("q") ?? "";
  sendJson(response, 200, await lab.studentText.search(query));
}

async function command(lab: Lab, { request, response }: Exchange): Promise<void> {
  const body = await readJson(request);
  const result = body.ok ? await runCommand(lab, body.value) : body;
  if (!result.ok) return sendError(response, result.error);
  // For `op`, the response also includes the operation's outcome.
  const { outcome, ...done } = result.value;
  sendJson(response, 200, { ok: true, ...done, ...outcome });
}

/** The pod that `?pod=` names; it may be left out where there is only one. */
function requestedPod(lab: Lab, url: string | undefined): Result<Pod, ApiError> {
  const requested = new URL(url ?? "/", "http://lab").searchParams.get("pod");
  const pods = lab.pods();
  const [only] = pods;
  if (requested === null && pods.length === 1 && only !== undefined) return ok(only);
  const id = podIdSchema.safeParse(requested);
  const pod = id.success ? lab.pod(id.data) : null;
  if (pod !== null) return ok(pod);
  return err(apiError("BAD_REQUEST", `pod: expected one of ${pods.map((each) => each.id).join(", ")}.`));
}

/** The lab state that is visible without a key. */
function publicState({ code, title, phase, pods, lesson, whatIf }: LabSnapshot) {
  return {
    code,
    title,
    phase,
    lesson: lesson && lessonState(lesson),
    whatIf,
    pods: pods.map(({ id, preset, view, sites }) => ({
      id,
      mode: view.cluster.mode,
      preset,
      epoch: view.epoch,
      primary: view.primary,
      sites: sites.map(({ id: site, city, role, status, position, via }) => ({
        id: site,
        city,
        role,
        status,
        position,
        via,
      })),
    })),
  };
}

/** Where a class is in its lesson; `act` is null in the lobby and at a stop. */
function lessonState({ name, acts, act, stop }: LessonSnapshot) {
  const title = acts[act?.index ?? -1]?.title ?? "";
  return {
    name,
    acts: acts.map(({ id, title: actTitle, minutes }) => ({ id, title: actTitle, minutes })),
    act: act && { id: act.id, title, index: act.index, step: act.step },
    ...(stop && { stop: { id: stop.id, title: stop.title } }),
  };
}
