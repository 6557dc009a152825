import { config } from "zod/mini";
import english from "zod/v4/locales/en.js";

type ErrorMap = ReturnType<typeof english>["localeError"];
type Issue = Parameters<ErrorMap>[0];

const { localeError } = english();

// `zod/mini` has no error messages. Modules that show validation errors import this file to install them.
config({ localeError: (issue) => describeBound(issue) ?? localeError(issue) });

const units: Readonly<Record<string, string>> = { string: " character", array: " item" };

/** Range errors that non-programmers can read, such as "expected at most 30 items". */
function describeBound(issue: Issue): string | null {
  const isUpperBound = issue.code === "too_big";
  if (!isUpperBound && issue.code !== "too_small") return null;
  const [within, beyond] = isUpperBound ? ["at most", "less than"] : ["at least", "more than"];
  const text = issue.exact === true ? "exactly" : issue.inclusive === true ? within : beyond;
  const bound = Number(isUpperBound ? issue.maximum : issue.minimum);
  const unit = units[issue.origin];
  return `expected ${text} ${bound}${unit ?? ""}${unit !== undefined && bound !== 1 ? "s" : ""}`;
}
