import { Check, X } from "lucide-react";
import { useEffect, useState } from "react";
import { encodeRunLink } from "@/app/_shared/player/run-link";
import { cx } from "@/app/_shared/ui/cx";
import { pageHref } from "@/app/_shared/ui/page-links";
import type { RequirementResult } from "@/lib/challenge/design/judge";
import { targetOf } from "@/lib/challenge/design/measures";
import type { Requirement } from "@/lib/challenge/design/schema";
import type { Trial } from "@/lib/challenge/design/trials";

/** A requirement's target and measured value. A failed one offers its run and a hint. */
export function RequirementItem({
  requirement,
  result,
  isOutdated,
}: {
  readonly requirement: Requirement;
  readonly result: RequirementResult | undefined;
  readonly isOutdated: boolean;
}) {
  const Mark = result?.isMet ? Check : X;
  return (
    <li className="border-t border-line py-1.5">
      <div className="flex items-center justify-between gap-3">
        <p>
          {requirement.label}{" "}
          <span className="block text-note text-muted">Target: {targetOf(requirement)}</span>
        </p>
        {result !== undefined && (
          <p
            className={cx(
              "flex shrink-0 items-center gap-1.5 text-words font-strong",
              isOutdated && "text-muted",
            )}
          >
            <span className="sr-only">Measured: </span>
            {result.measured}
            <Mark
              role="img"
              aria-label={result.isMet ? "Met" : "Not met"}
              strokeWidth={3}
              className={cx("size-6 rounded-full p-1", !result.isMet && "bg-text text-canvas")}
            />
          </p>
        )}
      </div>
      {result?.isMet === false && (
        <div className="flex flex-wrap justify-between gap-x-3 text-note">
          <RunLink trial={result.trial} />
          <details className="open:w-full">
            <summary className="w-fit py-1 text-muted max-lg:py-3">Hint</summary>
            {requirement.hint}
          </details>
        </div>
      )}
    </li>
  );
}

function RunLink({ trial: { scenario, text } }: { readonly trial: Trial }) {
  const [href, setHref] = useState<string>();
  useEffect(() => {
    void encodeRunLink({ scenario, atMs: 0 }).then((fragment) => setHref(`${pageHref("solo")}#${fragment}`));
  }, [scenario]);
  return (
    <a href={href} className="py-1 underline underline-offset-4 max-lg:py-3">
      Open run: {text}
    </a>
  );
}
