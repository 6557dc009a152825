import { expect, test } from "vitest";
import { storyboard } from "../storyboard/golden";

test("one act is played alone, with bots if the class is too small", async () => {
  const { lines, stderr } = await storyboard("consensus", "--act", "leader-with-the-few", "--students", "2");
  expect(stderr).toContain("the teacher added 3 bots");
  expect(new Set(lines.map(({ act }) => act))).toEqual(new Set(["leader-with-the-few"]));
  expect(lines).toContainEqual(expect.objectContaining({ screen: "takeaway", mechanism: "raft" }));
});

test.each(["no-such-lesson", "hands-on --students 301", "hands-on --act none", "hands-on --seed -1"])(
  "%s is rejected in one line",
  async (args) => {
    expect(await storyboard(...args.split(" "))).toEqual({
      status: 2,
      lines: [],
      stderr: expect.stringMatching(/^.+\n$/),
    });
  },
);
