import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { apiError } from "../api-error";
import { root } from "../place";
import { sendError } from "./respond";
import type { Route } from "./router";

/** The templates of a saved run and of the take-home file, which the page build writes. */
export const singleFiles = (
  [
    { entry: "one-file", method: "GET", path: "/solo/one-file.html" },
    { entry: "take-home", method: "GET", path: "/challenges/take-home.html" },
  ] as const
).map((each) => ({ ...each, file: join(root, "dist", `${each.entry}.html`) }));

/** Served only as downloads, never rendered from this origin. */
export const singleFileRoutes = singleFiles.map(
  ({ method, path, file }): Route => ({
    method,
    path,
    async handle({ response }) {
      const page = await readFile(file).catch(() => null);
      if (page === null)
        return sendError(response, apiError("UNAVAILABLE", "The pages have not been built."));
      response.writeHead(200, {
        "Content-Type": "application/octet-stream",
        "Content-Disposition": 'attachment; filename="faultline.html"',
      });
      response.end(page);
    },
  }),
);
