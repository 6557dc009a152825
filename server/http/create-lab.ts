import { z } from "zod";
import { problemOf } from "../../lib/cluster/presets/problem";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { limits } from "../../lib/protocol/limits";
import { withoutDeadlines } from "../../lib/teaching/lesson/by-hand";
import { labUrls } from "../addresses";
import { apiError, bodyBytesMax } from "../api-error";
import { formatProblem, type LessonLookup, planLab } from "../catalogue";
import type { Lab } from "../lab/lab";
import type { Labs, NewLab } from "../lab/labs";
import type { Metrics } from "../metrics";
import type { Allowance } from "../rate-limits";
import type { VisitorBudgets } from "../visitor-budget";
import { type AccessOptions, checkCreator, keylessAccess } from "./create-access";
import { readJson, sendError, sendJson } from "./respond";
import type { Exchange } from "./router";

export type CreationOptions = AccessOptions & {
  readonly labs: Labs;
  readonly budgets: VisitorBudgets;
  readonly metrics: Metrics;
  readonly lessonNamed: LessonLookup;
};

const notALessonId = "expected a bundled lesson's id, or a lesson as a JSON object, not as text";

const newLabSchema = z.strictObject({
  kind: z.literal("try").optional(),
  title: z.string().trim().max(limits.labTitleChars).default(""),
  preset: z.string().max(64).optional(),
  scenario: z.string().max(128).optional(),
  /** A bundled lesson's name, or a complete custom lesson. */
  lesson: z.union([z.string().max(64, notALessonId), z.looseObject({})]).optional(),
  /** False: the lesson waits for students to cause their faults, however long they take. */
  deadlines: z.boolean().default(true),
  sites: z.int().min(1).max(limits.sitesPerPod).optional(),
  oneCluster: z.boolean().optional(),
  latencyMs: z.int().min(0).max(500).optional(),
  /** It can only shorten the server's own limit. */
  ttlMinutes: z.int().min(1).optional(),
});

export async function createLab(options: CreationOptions, exchange: Exchange): Promise<void> {
  const { config, rateLimits } = options;
  const { request, response } = exchange;
  const creator = await checkCreator(options, exchange);
  if (!creator.ok && keylessAccess(config, request) === "no-lab") return sendError(response, creator.error);
  const body = await readJson(request, bodyBytesMax + limits.lessonBytes);
  if (!body.ok) return sendError(response, body.error);
  const tooLarge = tooLargeFor(body.value);
  if (tooLarge !== null) return sendError(response, tooLarge);
  const parsed = newLabSchema.safeParse(body.value);
  const kind = parsed.data?.kind;
  if (!creator.ok && kind !== "try") return sendError(response, creator.error);
  if (!parsed.success)
    return sendError(response, apiError("BAD_REQUEST", formatProblem(problemOf(parsed.error))));
  const plan = planLab(parsed.data, options.lessonNamed);
  if (!plan.ok) return sendError(response, apiError("BAD_REQUEST", plan.error));
  const title = parsed.data.title || (plan.value.lesson?.name ?? parsed.data.scenario ?? "");
  const { ttlMinutes, latencyMs } = parsed.data;
  const isVisitor = !creator.ok;
  const noRoom = isVisitor && options.budgets.checkRoom(exchange.visitor.address);
  if (noRoom) return sendError(response, noRoom);
  const hasKey = creator.ok && creator.value.hasKey;
  const allowance = kind === "try" ? rateLimits.tryLabs : rateLimits.newLabs;
  await sendNewLab(
    options,
    exchange,
    { ...plan.value, title, ttlMinutes, latencyMs, isVisitor },
    hasKey ? null : allowance,
  );
}

/** Replaces a visitor's lab with an empty one. It costs no allowance, so it gets only the time that was left. */
export async function tryAgain(options: CreationOptions, lab: Lab, exchange: Exchange): Promise<void> {
  const { kind, isVisitor, title, cluster, sites, latencyMs, expiresAtMs } = lab.state();
  await options.labs.erase(lab);
  const ttlMinutes = (expiresAtMs - Date.now()) / 60_000;
  const plan = {
    kind,
    isVisitor,
    title,
    cluster,
    sites,
    latencyMs,
    ttlMinutes,
    lesson: null,
    oneCluster: true,
  };
  await sendNewLab(options, exchange, plan, null);
}

const againSchema = newLabSchema
  .pick({ deadlines: true, ttlMinutes: true })
  .extend({ createKey: z.string().optional() });

/**
 * Creates a lab with the lesson that `lab` has stored. The lab's key does not replace the server's: otherwise one
 * console link would create labs for ever.
 */
export async function teachAgain(options: CreationOptions, lab: Lab, exchange: Exchange): Promise<void> {
  const { request, response } = exchange;
  const body = await readJson(request);
  if (!body.ok) return sendError(response, body.error);
  const parsed = againSchema.safeParse(body.value);
  if (!parsed.success)
    return sendError(response, apiError("BAD_REQUEST", formatProblem(problemOf(parsed.error))));
  const creator = await checkCreator(options, exchange, parsed.data.createKey || null);
  if (!creator.ok) return sendError(response, creator.error);
  const { title, cluster, sites, class: taught } = lab.state();
  if (taught === null) return sendError(response, apiError("BAD_REQUEST", "This lab has no lesson."));
  const allowance = creator.value.hasKey ? null : options.rateLimits.newLabs;
  const { deadlines, ttlMinutes } = parsed.data;
  const lesson = deadlines ? taught.lesson : withoutDeadlines(taught.lesson);
  await sendNewLab(options, exchange, { title, cluster, sites, lesson, ttlMinutes }, allowance);
}

async function sendNewLab(
  options: CreationOptions,
  { response, visitor }: Exchange,
  plan: NewLab,
  allowance: Allowance | null,
): Promise<void> {
  const { config, labs, metrics, rateLimits } = options;
  const limited = await allowance?.take(visitor.address);
  if (limited) return sendError(response, limited);
  const { code, key, replayToken } = await labs.create(plan);
  metrics.count("faultline_labs_created_total");
  rateLimits.recordSuccess(visitor.address, code);
  const urls = labUrls(config, visitor, code, key);
  sendJson(response, 201, { code, key, replayToken, ...urls });
}

/** A custom lesson has its own size limit. The rest of the body has the default limit. */
function tooLargeFor(body: unknown): ApiError | null {
  const { lesson, ...rest } = Object(body) as { readonly lesson?: unknown };
  if (bytesOf(rest) > bodyBytesMax) return apiError("TOO_LARGE");
  return bytesOf(lesson ?? null) > limits.lessonBytes
    ? apiError("TOO_LARGE", `$.lesson: expected at most ${limits.lessonBytes / 1024} KB.`)
    : null;
}

const bytesOf = (value: unknown) => Buffer.byteLength(JSON.stringify(value));
