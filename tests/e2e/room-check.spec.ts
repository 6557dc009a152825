import { expect } from "@playwright/test";
import { io } from "socket.io-client";
import { maxRoomDevices, roomCheckPlane } from "../../lib/protocol/lab/room-check";
import { socketPath } from "../../lib/protocol/lab/wire";
import { test } from "./fixtures";

test("a full room check says so, and admits a waiting device when another leaves", async ({
  page,
  server,
}) => {
  const others = Array.from({ length: maxRoomDevices }, () =>
    io(`${server.origin}${roomCheckPlane}`, { path: socketPath, forceNew: true }),
  );
  await expect.poll(() => others.every(({ connected }) => connected)).toBe(true);
  await page.goto(`${server.origin}/check`);
  const headline = page.getByRole("heading", { level: 1 });
  await expect(headline).toContainText("is full");
  others[0]?.close();
  await expect(page.getByText("1 device")).toBeVisible();
  await expect(headline).not.toContainText("is full");
  for (const socket of others) socket.close();
});
