import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { apiError } from "../api-error";
import { root } from "../place";
import { sendError } from "./respond";
import type { Route } from "./router";

/** Written by the page build. */
export const oneFilePath = join(root, "dist", "one-file.html");

/** The HTML template for a saved run. Served only as a download, never rendered from this origin. */
export const oneFileRoute: Route = {
  method: "GET",
  path: "/solo/one-file.html",
  async handle({ response }) {
    const page = await readFile(oneFilePath).catch(() => null);
    if (page === null) return sendError(response, apiError("UNAVAILABLE", "The pages have not been built."));
    response.writeHead(200, {
      "Content-Type": "application/octet-stream",
      "Content-Disposition": 'attachment; filename="faultline.html"',
    });
    response.end(page);
  },
};
