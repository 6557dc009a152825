import { mkdirSync, writeFileSync } from "node:fs";
import { outageStrips } from "../../lib/tools/solo/outage-strips";
import { oneFilePath } from "../http/one-file";
import { previewImagesFolder } from "../http/preview-images";
import { oneFile } from "./one-file";
import { writeSharedPictures } from "./shared-pictures";

// A build step, run by `build.ts`: the link previews and the template for "save as one page".
mkdirSync(previewImagesFolder, { recursive: true });
await writeSharedPictures(previewImagesFolder, outageStrips());
writeFileSync(oneFilePath, await oneFile());
