import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { replay } from "./transcript";

const folder = join(process.cwd(), "tests/golden/engine");
const transcripts = readdirSync(folder).filter((name) => name.endsWith(".txt"));

/** `vitest -u` rewrites the golden files. Review the diff before committing it. */
test.each(transcripts)("replaying %s reproduces the golden transcript", async (name) => {
  const path = join(folder, name);
  await expect(replay(readFileSync(path, "utf8"))).toMatchFileSnapshot(path);
});
