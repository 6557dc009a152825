import { buttonClass } from "./_shared/ui/button";
import { MessagePage } from "./_shared/ui/message-page";

export const metadata = { title: "Page not found" };

export default function NotFound() {
  return (
    <MessagePage
      title="Page not found"
      actions={
        <a href="/" className={buttonClass("main", "normal")}>
          Go to the home page
        </a>
      }
    >
      <p>To join a class, enter its six-character code on the home page.</p>
    </MessagePage>
  );
}
