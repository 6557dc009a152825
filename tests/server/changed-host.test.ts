import { expect, onTestFinished, test, vi } from "vitest";
import { socketPath } from "../../lib/protocol/lab/wire";
import { startServer } from "./harness";

test("behind a proxy that changes Host, the refusal and the log give the remedy", async () => {
  const onWarning = vi.fn();
  const server = await startServer({ onWarning });
  onTestFinished(() => server.close());
  const headers = { origin: "https://lab.school.example" };
  const remedy = /PUBLIC_URL.*Host header/;

  // A phone that is joining sends nothing but this, and Socket.IO shows it no reason.
  const socket = await fetch(`${server.origin}${socketPath}/?EIO=4&transport=polling`, { headers });
  expect(socket.status).toBe(403);
  expect(onWarning).toHaveBeenCalledWith(expect.stringMatching(remedy));

  const created = await fetch(`${server.origin}/api/labs`, { method: "POST", headers });
  expect(created.status).toBe(403);
  expect((await created.json()).error.message).toMatch(remedy);
  expect(onWarning).toHaveBeenCalledOnce();
});
