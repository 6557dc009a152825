import type { ReactNode } from "react";
import { buttonClass } from "@/app/_shared/ui/button";
import { MessagePage } from "@/app/_shared/ui/message-page";
import type { ApiError, ApiErrorCode } from "@/lib/protocol/lab/api-error";

type ErrorText = {
  readonly title: (code: ReactNode) => ReactNode;
  readonly advice: string;
  readonly canRetry: boolean;
};

const unexpected: ErrorText = {
  title: () => "That did not work",
  advice: "Try again. If it keeps happening, ask the person who runs the lab.",
  canRetry: true,
};

/** Any other code gets `unexpected`. */
const errorTexts: Partial<Record<ApiErrorCode, ErrorText>> = {
  LAB_NOT_FOUND: {
    title: (code) => <>There is no lab {code}</>,
    advice: "Check the six-character code on the projector. You cannot join a lab that has ended.",
    canRetry: false,
  },
  LAB_FULL: {
    title: () => "This lab is full",
    advice: "Every place is taken. You can still follow the class on the projector.",
    canRetry: true,
  },
  LAB_LOCKED: {
    title: () => "This lab is locked",
    advice: "The teacher is not letting anybody new in at the moment. Try again when they say so.",
    canRetry: true,
  },
  SEAT_EXPIRED: {
    title: () => "Your place in this lab has expired",
    advice: "It was released while you were disconnected. You can take a new one.",
    canRetry: true,
  },
  SEAT_TAKEN: {
    title: () => "That site is taken",
    advice: "Somebody else is running it. Try again to get a free one.",
    canRetry: true,
  },
  TOO_MANY_REQUESTS: {
    title: () => "Too many attempts",
    advice: "Check the code on the projector.",
    canRetry: true,
  },
  UNAVAILABLE: {
    title: () => "The lab server is not responding",
    advice: "It may be starting. Check that you are on the right network, then try again.",
    canRetry: true,
  },
};

/** Error page for a student whom the server did not let in. */
export function RefusedPage({ error, code }: { readonly error: ApiError; readonly code: string }) {
  const { title, advice, canRetry } = errorTexts[error.code] ?? unexpected;
  return (
    <MessagePage
      title={title(<span translate="no">{code}</span>)}
      actions={
        <>
          {canRetry && (
            // A full page load without query or fragment, so that no state from the failed attempt survives.
            <a href={`/lab/${code}`} className={buttonClass("main", "normal")}>
              Try again
            </a>
          )}
          <a href="/" className={buttonClass(canRetry ? "plain" : "main", "normal")}>
            Go to the home page
          </a>
        </>
      }
    >
      <p>{advice}</p>
      <p className="text-note">The server said: {error.message}</p>
    </MessagePage>
  );
}
