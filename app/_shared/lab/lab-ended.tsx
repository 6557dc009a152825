import { useEffect } from "react";
import type { ApiError } from "@/lib/protocol/lab/api-error";
import { Button, buttonClass } from "../ui/button";
import { MessagePage } from "../ui/message-page";

/** Shown once a lab has expired or been deleted. */
export function LabEnded() {
  return (
    <MessagePage
      title="This lab has ended"
      actions={
        <a href="/" className={buttonClass("main", "normal")}>
          Create another lab
        </a>
      }
    >
      <p>It has expired or was deleted. Its report and recordings are no longer on the server.</p>
    </MessagePage>
  );
}

const reload = () => location.reload();

/** Retries by reloading, which keeps the key or token in the fragment. */
export function RetryActions() {
  // A corrected link may differ only in its fragment, and browsers do not load the page again for that.
  useEffect(() => {
    addEventListener("hashchange", reload);
    return () => removeEventListener("hashchange", reload);
  }, []);
  return (
    <>
      <Button tone="main" onClick={reload}>
        Try again
      </Button>
      <a href="/" className={buttonClass("plain", "normal")}>
        Go to the home page
      </a>
    </>
  );
}

/** Error page for a link to a lab. */
export function LabUnavailable({ error }: { readonly error: ApiError }) {
  if (error.ended) return <LabEnded />;
  return (
    <MessagePage title="This lab could not be opened" actions={<RetryActions />}>
      <p>{error.message}</p>
      {error.code === "UNAVAILABLE" && <p>Are you still on the same network as the server?</p>}
      {error.code === "LAB_NOT_FOUND" && (
        <p>If the server was restarted, check that it is using the same data folder as before.</p>
      )}
    </MessagePage>
  );
}
