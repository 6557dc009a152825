import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { apiError } from "../api-error";
import { root } from "../place";
import { sendError } from "./respond";
import type { Route } from "./router";

export const previewImagesFolder = join(root, "dist", "news");

/** An outage's Open Graph image. The build renders them, because each would block the server while it is drawn. */
export const previewImageRoute: Route = {
  method: "GET",
  path: "/news/:id.png",
  async handle({ response, params: { id = "" } }) {
    const path = join(previewImagesFolder, `${id}.png`);
    const image = /^[a-z0-9-]+$/.test(id) ? await readFile(path).catch(() => null) : null;
    if (image === null) return sendError(response, apiError("NOT_FOUND"));
    response.writeHead(200, { "Content-Type": "image/png" });
    response.end(image);
  },
};
