/** Pictures of a simulated class, drawn by the storyboard's player. They are the same on every run. */
import type { Page } from "@playwright/test";
import sharp from "sharp";
import { must } from "@/lib/kernel/assert";
import type { formerRoutingNames, PictureName } from "@/lib/protocol/lab/mechanism";
import { bundledLessons, lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { type Board, frameOf } from "../storyboard/board";
import { showFrame } from "../storyboard/browser";
import { playBoards } from "../storyboard/play";

type Shot = (player: Page) => Promise<Buffer>;

const exampleActs: Readonly<Record<Exclude<PictureName, (typeof formerRoutingNames)[number]>, string>> = {
  outage: "one-server",
  operator: "a-copy-by-hand",
  flapping: "nervous",
  failback: "planned-failback",
  reads: "reads-during-failover",
  lease: "fencing-with-a-lease",
  pause: "paused-primary",
  "waiting-read": "bring-a-token",
  routing: "two-balancers",
  restore: "cold-standby",
  fork: "no-fencing",
  heartbeats: "primary-offline",
  logs: "gitlab-2017",
  "recovery-point": "leader-dies",
  "stale-log": "missing",
  lww: "offline-lww",
  crdt: "offline-crdt",
  raft: "leader-with-the-few",
  quorum: "they-meet",
  "quorum-sides": "the-smaller-side",
  latency: "distant-primary",
  versions: "version-vectors",
  lag: "single-thread-replay",
  load: "busy-primary",
  text: "offline-text",
};

/** The act's board, or the lobby of its lesson. */
async function play(act: string, isLobby = false, picture?: string): Promise<Board> {
  const bundled = bundledLessons.find(({ lesson }) =>
    lesson.acts.some((each) => each.id === act && each.picture === (picture ?? each.picture)),
  );
  const lesson = must(lessonNamed(bundled?.id ?? ""), `a lesson with the act ${act}`);
  // Only a whole lesson has a lobby. Optional acts are skipped, which saves playing them.
  const acts = lesson.acts.map((each) => ({ ...each, optional: each.id !== act }));
  const story = isLobby ? { lesson: { ...lesson, acts } } : { lesson, acts: [act] };
  const [board] = await playBoards({ ...story, students: 30, seed: 1 });
  return must(board, "a board");
}

/** Shows the last moment of a screen, on a student's phone while voting is open, or else on the projector. */
async function show(player: Page, { moments }: Board, screen: string, seat?: string): Promise<void> {
  const moment = must(
    moments.findLast(
      (each) => each.screen === screen && each.phones[seat ?? ""]?.act?.voting?.is !== "closed",
    ),
    `${screen} among ${moments.map((each) => each.screen)}`,
  );
  await player.setViewportSize(
    seat === undefined ? { width: 1280, height: 720 } : { width: 360, height: 680 },
  );
  await showFrame(player, frameOf(moment, seat), true);
}

const wholePage =
  (act: string, screen: string, surface: "projector" | "phone"): Shot =>
  async (player) => {
    const board = await play(act, screen === "lobby");
    await show(player, board, screen, surface === "phone" ? board.seats.at(-1) : undefined);
    // The map is drawn once its container has been measured.
    await player.waitForTimeout(500);
    return player.screenshot({ animations: "disabled" });
  };

const diagram =
  (act: string, picture: string): Shot =>
  async (player) => {
    await show(player, await play(act, false, picture), "takeaway");
    const figure = await player.locator("[data-mechanism]").first().screenshot({ animations: "disabled" });
    return sharp(figure).extend({ top: 20, right: 20, bottom: 20, left: 20, background: "white" }).toBuffer();
  };

export const simulatedShots: Readonly<Record<string, Shot>> = {
  "projector-lobby": wholePage("close-the-tab", "lobby", "projector"),
  "projector-result": wholePage("leader-dies", "result", "projector"),
  phone: wholePage("no-fencing", "partition", "phone"),
  ...Object.fromEntries(
    Object.entries(exampleActs).map(([name, act]) => [`diagram-${name}`, diagram(act, name)]),
  ),
};
