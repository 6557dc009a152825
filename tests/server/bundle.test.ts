import { win32 } from "node:path";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { workerImport } from "../../server/build/bundle";

test("a Worker's Windows path survives being written into source", async () => {
  const path = win32.join("C:", "users", "new teacher", "app", "trial-worker.ts");
  const contents = workerImport("program", path);
  const { metafile } = await build({
    stdin: { contents },
    bundle: true,
    format: "esm",
    external: ["program:*"],
    metafile: true,
    write: false,
  });
  expect(metafile.inputs["<stdin>"]?.imports).toMatchObject([{ path: `program:${path}` }]);
});
