import { expect, test } from "vitest";
import type { PrivateSeatState } from "../../lib/protocol/lab/seat";
import { shortLesson } from "../support/lessons";
import { authOf } from "./fake-seat";
import { claimSeat, command, connect, createLab, openConsole, startServer, until } from "./harness";

test("a prediction counts even if its student reloads or leaves", async () => {
  const server = await startServer();
  const lab = await createLab(server, { lesson: shortLesson });
  const watch = await openConsole(server, lab);
  const claims = await Promise.all([1, 2, 3].map(() => claimSeat(server, lab.code)));
  const pages = await Promise.all(claims.map((claim) => connect(server, "control", authOf(claim))));
  await command(server, lab, { do: "next" });
  const poll = await until("the poll", () => watch.picture?.lesson?.act?.poll?.id);
  for (const page of pages)
    expect(await page.emitWithAck("answer", { act: "leader-dies", index: 1, poll })).toBe(true);
  const here = () => watch.picture?.cities.filter(({ isHere, isBot }) => isHere && !isBot).length;
  await until("all three are shown", () => here() === 3);

  for (const page of pages.slice(0, 2)) page.close();
  await until("two pages have gone", () => here() === 1);
  const { seatId, secret } = claims[0] ?? {};
  const again = await claimSeat(server, lab.code, { seatId, secret });
  const words: PrivateSeatState[] = [];
  const back = await connect(server, "control", authOf(again), (socket) =>
    socket.on("private-state", (word) => words.push(word)),
  );
  expect(await until("it receives its answer", () => words.at(-1))).toMatchObject({ answer: 1 });
  await command(server, lab, { do: "next" });
  await until("the question is closed", () => watch.picture?.lesson?.act?.step === "break");
  expect(watch.picture?.teacher?.counts).toEqual([0, 3, 0]);

  for (const page of [...pages, back]) page.close();
  await server.close();
  expect(server.errors).toEqual([]);
});
