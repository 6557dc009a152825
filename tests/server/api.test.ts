import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { codeAlphabet } from "../../lib/protocol/ids";
import { recordingsSchema } from "../../lib/protocol/lab/recordings";
import { limits } from "../../lib/protocol/limits";
import { traceHeaderSchema } from "../../lib/protocol/trace";
import { taster } from "../../lib/teaching/lesson/bundled/introductions";
import { originsOf } from "../../server/addresses";
import { readConfig } from "../../server/config";
import { claimSeat, command, createLab, post, startServer, type TestServer } from "./harness";
import { createMemoryStore } from "./memory-store";

let server: TestServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  expect(server.errors).toEqual([]);
  await server.close();
});

/** Sends a request with arbitrary Host and Origin headers, and returns its status. */
function raw(path: string, method: string, headers: Record<string, string>): Promise<number> {
  return new Promise((resolve, reject) => {
    const call = request({ port: server.port, host: "127.0.0.1", path, method, headers }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    call.on("error", reject);
    call.end();
  });
}

test("a new lab has an unambiguous code, a key and absolute page URLs", async () => {
  const { status, body } = await post(`${server.origin}/api/labs`, { title: "7b", sites: 5 });
  expect(status).toBe(201);
  expect(body.code).toMatch(new RegExp(`^[${codeAlphabet}]{6}$`));
  expect(body.seatUrl).toBe(`${server.origin}/lab/${body.code}`);
  expect(body.consoleUrl).toBe(`${server.origin}/console/${body.code}#key=${body.key}`);
  expect(body.screenUrl).toBe(`${server.origin}/screen/${body.code}`);
  // The server listens on one address, so there is one join URL.
  expect(body.joinUrls).toEqual([body.seatUrl]);
  expect(new Set([body.key, body.replayToken, body.code]).size).toBe(3);
  const state = await (await fetch(`${server.origin}/api/labs/${body.code}`)).json();
  expect(state).toMatchObject({
    code: body.code,
    title: "7b",
    pods: [{ id: "pod-1", preset: "postgres-async" }],
  });
  expect(state.pods[0].sites).toHaveLength(5);
  expect(JSON.stringify(state)).not.toContain(body.key);
});

test("an invalid body is rejected with the path of the error", async () => {
  const url = `${server.origin}/api/labs`;
  for (const [body, place] of [
    [{ sites: 41 }, "$.sites"],
    [{ preset: "oracle-7" }, "$.preset"],
    [{ tilte: "typo" }, "$.tilte"],
    ["{not json", "JSON"],
  ] as const) {
    const answer = await post(url, body);
    expect(answer.status).toBe(400);
    expect(answer.body.error.code).toBe("BAD_REQUEST");
    expect(answer.body.error.message).toContain(place);
  }
  const huge = await post(url, { title: "x".repeat(limits.frameBytesMax + 1) });
  expect(huge.status).toBe(413);
  expect(huge.body.error.code).toBe("TOO_LARGE");
  expect(huge.body.error.message).toContain("at most 64 KB, plus 256 KB");
});

test("accepts a custom lesson, and reports the path of an error in one", async () => {
  const url = `${server.origin}/api/labs`;
  const lesson = structuredClone(taster.lesson) as { name: string; acts: Record<string, unknown>[] };
  lesson.name = "من يقود؟";
  const made = await post(url, { lesson: { version: 1, lang: "ar", ...lesson } });
  expect(made.status).toBe(201);
  const state = await (await fetch(`${url}/${made.body.code}`)).json();
  expect(state).toMatchObject({ title: lesson.name, lesson: { name: lesson.name, act: null } });
  const headers = { Authorization: `Bearer ${made.body.replayToken}` };
  const recorded = await (await fetch(`${url}/${made.body.code}/recordings`, { headers })).json();
  expect(recorded).toMatchObject({ title: lesson.name, lang: "ar" });

  lesson.acts[1] = { ...lesson.acts[1], predict: { ask: "?", answers: ["one"], truth: {} } };
  for (const [wrong, status, place] of [
    [lesson, 400, "acts[1].predict.answers"],
    [{ ...lesson, version: 2 }, 400, "newer Faultline"],
    [{ ...lesson, name: "x".repeat(limits.lessonBytes) }, 413, "256 KB"],
    ["nobody-wrote-this", 400, "$.lesson"],
    ["name: A lesson in YAML\n".repeat(4), 400, "a lesson as a JSON object"],
  ] as const) {
    const { status: answered, body } = await post(url, { lesson: wrong });
    expect([answered, body.error.message]).toEqual([status, expect.stringContaining(place)]);
  }
});

test("a JSON body may begin with a byte order mark", async () => {
  expect((await post(`${server.origin}/api/labs`, "\uFEFF{}")).status).toBe(201);
});

test("a body in another encoding is refused, so that no name is garbled", async () => {
  const response = await fetch(`${server.origin}/api/labs`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: Buffer.from('{"title":"Zürich"}', "latin1"),
  });
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining("UTF-8")]);
});

test("unknown codes and endpoints return 404 in the standard error shape", async () => {
  for (const path of ["/api/labs/ZZZZZZ", "/api/labs/not-a-code", "/api/nothing"]) {
    const response = await fetch(server.origin + path);
    expect(response.status).toBe(404);
    expect(await response.json()).toMatchObject({
      error: { code: expect.any(String), message: expect.any(String) },
    });
  }
});

test("a missing key returns 401 and another lab's key 403, with no effect", async () => {
  const [mine, other] = [await createLab(server), await createLab(server)];
  const url = `${server.origin}/api/labs/${mine.code}`;
  const lock = { do: "lock" };
  expect((await post(`${url}/command`, lock)).status).toBe(401);
  expect((await post(`${url}/command`, lock, { Authorization: `Bearer ${other.key}` })).status).toBe(403);
  expect((await fetch(`${url}/trace`)).status).toBe(401);
  expect(
    (await fetch(url, { method: "DELETE", headers: { Authorization: `Bearer ${other.key}` } })).status,
  ).toBe(403);
  await claimSeat(server, mine.code);
  expect((await command(server, mine, lock)).body).toMatchObject({ ok: true, unreached: [] });
  expect((await post(`${url}/seats`, {})).body.error.code).toBe("LAB_LOCKED");
});

test("the replay token grants read access to recordings only", async () => {
  const [lab, other] = [await createLab(server, { title: "Mine" }), await createLab(server)];
  await claimSeat(server, lab.code);
  const url = `${server.origin}/api/labs/${lab.code}`;
  const headers = { Authorization: `Bearer ${lab.replayToken}` };
  const { title, runs } = recordingsSchema.parse(
    await (await fetch(`${url}/recordings`, { headers })).json(),
  );
  expect({ title, runs }).toMatchObject({ title: "Mine", runs: [{ pod: "pod-1", isOpen: true }] });
  const trace = await (await fetch(`${url}/trace?pod=${runs[0]?.pod}`, { headers })).text();
  expect(traceHeaderSchema.parse(JSON.parse(trace.split("\n", 1)[0] ?? ""))).toMatchObject({ lab: lab.code });
  for (const path of ["recordings", "trace"]) {
    expect((await fetch(`${url}/${path}`)).status).toBe(401);
    const strange = { headers: { Authorization: `Bearer ${other.replayToken}` } };
    expect((await fetch(`${url}/${path}`, strange)).status).toBe(403);
  }
  expect((await post(`${url}/command`, { do: "lock" }, headers)).status).toBe(403);
  expect((await fetch(url, { method: "DELETE", headers })).status).toBe(403);
});

test("a deleted lab returns 404", async () => {
  const lab = await createLab(server);
  const headers = { Authorization: `Bearer ${lab.key}` };
  const url = `${server.origin}/api/labs/${lab.code}`;
  expect((await fetch(url, { method: "DELETE", headers })).status).toBe(200);
  expect((await fetch(url)).status).toBe(404);
  expect((await post(`${url}/seats`, {})).status).toBe(404);
});

test("rejects cross-origin POSTs and socket handshakes", async () => {
  const evil = { Origin: "http://evil.example", "Content-Type": "application/json" };
  expect(await raw("/api/labs", "POST", { ...evil, Host: `127.0.0.1:${server.port}` })).toBe(403);
  const own = { Origin: server.origin, Host: `127.0.0.1:${server.port}` };
  expect(await raw("/api/labs", "POST", own)).toBe(201);
  const handshake = "/rt/?EIO=4&transport=polling";
  expect(await raw(handshake, "GET", { ...evil, Host: `127.0.0.1:${server.port}` })).toBe(403);
  expect(await raw(handshake, "GET", own)).toBe(200);
});

test("a hosting platform may ask for readiness under any host name, and for nothing else", async () => {
  const headers = { Host: "healthcheck.platform.example" };
  for (const method of ["GET", "HEAD"]) expect(await raw("/readyz", method, headers)).toBe(200);
  expect(await raw("/readyz", "POST", headers)).toBe(403);
  for (const path of ["/", "/healthz", "/metrics", "/readyz/../metrics", "/metrics?/readyz"])
    expect(await raw(path, "GET", headers), path).toBe(403);
});

test("an unknown host name is not told why the server is not ready", async () => {
  const broken = await startServer({
    store: { ...createMemoryStore(), check: () => Promise.reject(new Error()) },
  });
  const call = request(`${broken.origin}/readyz`, { headers: { Host: "healthcheck.platform.example" } });
  const [response] = await once(call.end(), "response");
  expect([response.statusCode, await json(response)]).toEqual([503, { status: "not ready" }]);
  await broken.close();
});

test("PUBLIC_URL is the first join link, wherever the teacher is", () => {
  const config = readConfig({ PUBLIC_URL: "https://lab.school.example", HOST: "10.0.0.5" });
  expect(config.ok && originsOf(config.value, { host: "10.0.0.5:3000", isSecure: false })).toEqual([
    "https://lab.school.example",
    "http://10.0.0.5:3000",
  ]);
});

test("rejects DNS-rebinding host names and accepts local ones", async () => {
  for (const host of ["rebound.evil.example", "127.0.0.1.evil.example:80", "a b"]) {
    expect(await raw("/api/labs/ZZZZZZ", "GET", { Host: host })).toBe(403);
  }
  for (const host of [
    "lab.test:8080",
    "laptop",
    "teacher.local",
    "192.168.1.20:3000",
    "[::1]:3000",
    "localhost",
  ]) {
    expect(await raw("/healthz", "GET", { Host: host })).toBe(200);
  }
});

test("pages have a strict CSP with a fresh nonce", async () => {
  const policies = await Promise.all(
    [1, 2].map(async () => (await fetch(server.origin)).headers.get("content-security-policy") ?? ""),
  );
  expect(policies[0]).toContain("frame-ancestors 'none'");
  const framed = async (path: string) => {
    const { headers } = await fetch(server.origin + path);
    return (
      headers.get("x-frame-options") === null &&
      /frame-ancestors \*/.test(headers.get("content-security-policy") ?? "")
    );
  };
  expect(await Promise.all(["/solo?embed", "/solo", "/console/ABCDEF?embed"].map(framed))).toEqual([
    true,
    false,
    false,
  ]);
  for (const path of ["/lab/ABCDEF", "/screen/ABCDEF"]) {
    const { headers } = await fetch(server.origin + path);
    expect(headers.get("content-security-policy"), path).toContain("frame-ancestors 'self';");
    expect(headers.get("x-frame-options"), path).toBe("SAMEORIGIN");
  }
  expect((await fetch(`${server.origin}/practice`)).headers.get("x-frame-options")).toBe("DENY");
  expect(policies[0]).not.toMatch(/script-src[^;]*'unsafe/);
  const nonces = policies.map((policy) => /'nonce-([^']+)'/.exec(policy)?.[1]);
  expect(nonces[0]).toBeTruthy();
  expect(nonces[0]).not.toBe(nonces[1]);
});

test("creating labs and guessing codes is limited; a class of forty behind one address joins at once", async () => {
  const strict = await startServer({ config: { labsPerHour: 3 } });
  const lab = await createLab(strict, { sites: 12 });
  const joined = await Promise.all(Array.from({ length: 40 }, () => claimSeat(strict, lab.code)));
  expect(new Set(joined.map(({ place, site }) => `${JSON.stringify(place)} ${site}`)).size).toBe(40);
  await createLab(strict);
  await createLab(strict);
  expect((await post(`${strict.origin}/api/labs`, {})).status).toBe(429);
  const guesses = await Promise.all(
    Array.from({ length: 100 }, () => fetch(`${strict.origin}/api/labs/ZZZZZZ`).then(({ status }) => status)),
  );
  expect(guesses.filter((status) => status === 404).length).toBeLessThan(100);
  expect(guesses).toContain(429);
  await strict.close();
});

test("health, readiness and metrics", async () => {
  const health = await (await fetch(`${server.origin}/healthz`)).json();
  expect(health).toEqual({ status: "ok", version: "test", uptimeMs: expect.any(Number) });
  expect((await fetch(`${server.origin}/readyz`)).status).toBe(200);
  const metrics = await (await fetch(`${server.origin}/metrics`)).text();
  expect(metrics).toMatch(/^faultline_labs_created_total [1-9]/m);
  expect(metrics).toMatch(/^faultline_event_loop_delay_seconds \d/m);
});

test("CREATE_KEY and METRICS_KEY protect lab creation and metrics", async () => {
  const [createKey, metricsKey] = ["for-teachers-only", "for-prometheus-only"];
  const closed = await startServer({ config: { createKey, metricsKey } });
  const bearer = (key: string) => ({ Authorization: `Bearer ${key}` });
  const create = (headers = {}) => post(`${closed.origin}/api/labs`, {}, headers);
  expect(await create()).toMatchObject({ status: 401, body: { error: { code: "UNAUTHORIZED" } } });
  expect((await create(bearer(metricsKey))).status).toBe(403);
  const { status, body } = await create(bearer(createKey));
  expect(status).toBe(201);
  // Students need nothing but the code.
  await claimSeat(closed, body.code);
  const metrics = (headers = {}) => fetch(`${closed.origin}/metrics`, { headers });
  expect((await metrics()).status).toBe(401);
  expect((await metrics(bearer(createKey))).status).toBe(403);
  expect(await (await metrics(bearer(metricsKey))).text()).toMatch(/^faultline_labs 1$/m);
  const guesses = await Promise.all(Array.from({ length: 100 }, () => create(bearer("a-guess-of-many"))));
  expect(guesses.map((guess) => guess.status)).toContain(429);
  await closed.close();
});
