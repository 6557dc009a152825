import type { SeatConnection } from "../server/seat-connection";
import type { SeatFeed } from "./feed";

const retryMs = 8_000;

const askerOf = (feed: SeatFeed) => feed.snapshot()?.lesson?.act ?? feed.snapshot()?.lesson?.stop;

/** The poll of the act or the stop, or else the question before an experiment. A seat's snapshot has only its own pod. */
function openPollOf(feed: SeatFeed): string | undefined {
  const question = feed.snapshot()?.pods[0]?.question;
  return question?.isOpen ? question.poll : askerOf(feed)?.poll?.id;
}

/** Sends a seat's votes of one kind. A phone that has just woken up may be reconnecting, so it retries while the poll is open. */
export function createVoter(kind: "answer" | "pick", feed: SeatFeed, connection: SeatConnection) {
  let latest = 0;
  return async (index: number): Promise<boolean> => {
    const act = askerOf(feed)?.id ?? "";
    const poll = openPollOf(feed);
    if (poll === undefined) return false;
    latest = index;
    const giveUpAt = connection.timing.now() + retryMs;
    return connection.retryUntilAnswered(async () =>
      openPollOf(feed) === poll && connection.timing.now() < giveUpAt
        ? connection.vote(kind, { act, index: latest, poll })
        : false,
    );
  };
}
