import { buttonClass } from "../ui/button";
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
      <p>It has expired or was deleted, and its data is no longer on the server.</p>
    </MessagePage>
  );
}
