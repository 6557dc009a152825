import { expect, test } from "vitest";
import { readArgs } from "../../../lib/cli/sim-args";

test.each([
  ["--challenge paxos --moves wait", 'Unknown challenge "paxos": expected one of single-point-of-failure, '],
  ["--challenge oversell", "--moves: expected up to 4 of buy-virginia, "],
  ["--challenge oversell --moves wait,steal", 'Unknown move "steal": expected one of buy-virginia, '],
  ["--challenge oversell --moves wait,wait,wait,wait,wait", "expected at most 4, found 5"],
  ["--challenge oversell --moves wait --fix pray", 'Unknown fix "pray": expected one of causal, '],
  ["--challenge raft-durability --moves wait --fix sync", "this challenge has none"],
  ["--challenge oversell --moves wait --seed 2", "no options other than --moves or --fix"],
  ["run.json --moves wait", "expected --challenge"],
])("sim rejects %s", (line, message) => {
  expect(readArgs(line.split(" "))).toEqual({ ok: false, error: expect.stringContaining(message) });
});
