import { join } from "node:path";
import { manifest, root } from "../place";
import { ensureBuilt } from "./ensure-built";
import { replaceScripts } from "./replace-scripts";
import { bundleServer } from "./server-bundle";

// Builds what `npm pack` packs: the Next.js build in `.next`, and the server as plain JavaScript in `dist`.
// Packages in `dependencies` are installed with it, not bundled.
if (!ensureBuilt()) process.exit(1);
const { outputFiles } = await bundleServer(Object.keys(manifest.dependencies ?? {}));
replaceScripts(join(root, "dist"), outputFiles);
