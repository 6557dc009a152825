import { mkdirSync, writeFileSync } from "node:fs";
import { outageStrips } from "../../lib/teaching/lesson/outage-strips";
import { singleFiles } from "../http/one-file";
import { previewImagesFolder } from "../http/preview-images";
import { buildSingleFile } from "./one-file";
import { writePreviewImages } from "./preview-images";

// A build step, run by `ensureBuilt`: the link previews and the templates of the single files.
mkdirSync(previewImagesFolder, { recursive: true });
await writePreviewImages(previewImagesFolder, outageStrips());
for (const { entry, file } of singleFiles) writeFileSync(file, await buildSingleFile(entry));
