/** What a phone shows once it has lost its seat, or if it came too late for one. */

import { MainLink } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { Wordmark } from "@/app/_shared/ui/wordmark";

/** Shown to a newcomer while the lesson is over. The seat keeps trying to join. */
export function TooLate() {
  return (
    <Frame
      header={<Wordmark className="text-words" />}
      top={
        <>
          <Headline>This lesson has finished</Headline>
          <Subtext>
            Keep this page open, and you will join if the teacher continues. If you took part, use the same
            browser as before, or ask the teacher for the report’s link.
          </Subtext>
        </>
      }
    />
  );
}

const endMessages = {
  kicked: {
    title: "The teacher has removed you from the lab",
    text: "Your place is now free for someone else. Ask the teacher whether you should join again.",
  },
  superseded: {
    title: "Your site is open in another tab",
    text: "A site runs in one tab at a time. Continue in the other tab, or join as a new site here.",
  },
  "lab-ended": {
    title: "This lab has ended",
    text: "It expired, or the teacher deleted it. Its data has been removed from this device.",
  },
} as const;

export function OverPage({ why, code }: { readonly why: keyof typeof endMessages; readonly code: string }) {
  const { title, text } = endMessages[why];
  return (
    <Frame
      header={<Wordmark className="text-words" />}
      top={
        <>
          <Headline>{title}</Headline>
          <Subtext>{text}</Subtext>
        </>
      }
      footer={why !== "lab-ended" && <a href="/">Go to the home page</a>}
    >
      <MainLink
        // A full page load, so that a new seat is claimed.
        href={why === "lab-ended" ? "/" : `/lab/${code}?new`}
      >
        {why === "lab-ended" ? "Go to the home page" : "Join as a new site"}
      </MainLink>
    </Frame>
  );
}
