import { Headline, Subtext } from "@/app/_shared/phone/frame";
import type { NameOf } from "@/app/_shared/site/names";
import { listOf, listSides } from "@/lib/protocol/format";
import type { CitySituation, SeatPartition } from "./situation";

/** Headline for a city that is primary, partitioned, joining or in an outage. Otherwise null, and the task provides one. */
export function SituationHeadline({
  situation,
  primary,
  before,
  nameOf,
}: {
  readonly situation: CitySituation;
  /** What this cluster calls its primary: "leader" under consensus. */
  readonly primary: string;
  /** A sentence about the previous primary, if one is known. */
  readonly before: string | null;
  readonly nameOf: NameOf;
}) {
  switch (situation.is) {
    case "plain":
      return null;
    case "primary": {
      if (situation.cut !== null) {
        const { cities, name, canWrite, leaders } = situation.cut.mine;
        // A side with one site is named after that city, however many clients it has.
        const isAlone = cities.some((city) => nameOf(city) === name);
        return (
          <>
            <Headline size="small" className="mt-4">
              {isAlone ? `You are an isolated ${primary}.` : `You are the ${primary} on your side.`}
            </Headline>
            {!isAlone && situation.outage !== null && <Subtext>Nobody here can write.</Subtext>}
            {/* If the side lists no primary, the snapshot predates this site's promotion. */}
            {isAlone && leaders.length > 0 && (
              <Subtext>
                {canWrite
                  ? "Your writes are not being replicated."
                  : "You cannot acknowledge writes while you are cut off."}
              </Subtext>
            )}
          </>
        );
      }
      return (
        <>
          <Headline size="compact">
            {situation.alone ? "You are the server." : `You are the ${primary}.`}
          </Headline>
          <Subtext>
            <span aria-live={situation.outage === null ? undefined : "off"}>
              {situation.alone
                ? (situation.outage?.refusal ?? "You hold all the data. There is no replica.")
                : [before, describeRole(situation, nameOf)].filter(Boolean).join(" ")}
            </span>
          </Subtext>
        </>
      );
    }
    case "cut": {
      const { mine, others } = situation.cut;
      return (
        <>
          <Headline size="small" className="mt-4">{`You cannot reach ${listSides(others)}.`}</Headline>
          {!mine.canWrite && <Subtext>{describeBlockedSide(situation.cut)}</Subtext>}
        </>
      );
    }
    case "joining":
      return (
        <>
          <Headline size="compact">Your site needs the data.</Headline>
          <Subtext>{situation.obstacle}</Subtext>
        </>
      );
    case "dark":
      return (
        <>
          <Headline size="huge">Nobody can write.</Headline>
          <Subtext>
            {/* A reason may count seconds, and a screen reader would announce each change. */}
            <span aria-live="off">{describeOutage(situation, nameOf)}</span>
          </Subtext>
        </>
      );
  }
}

function describeRole(
  { outage, rivals }: Extract<CitySituation, { is: "primary" }>,
  nameOf: NameOf,
): string | null {
  if (outage !== null) return outage.refusal;
  if (rivals === null) return null;
  if (rivals.length === 0) return "Every write now goes through you.";
  return `The lab can see that ${listOf(rivals.map(nameOf))} also ${rivals.length === 1 ? "acts" : "act"} as primary.`;
}

/** Why this side cannot write. A client-only seat may still be routed to a side that can. */
function describeBlockedSide({ mine }: SeatPartition): string {
  return `Nobody here can write.${mine.why === null ? "" : ` ${mine.why}`}`;
}

/** Explains why nobody can write. */
function describeOutage(
  { singleServer, obstacle, isBalancerDown }: Extract<CitySituation, { is: "dark" }>,
  nameOf: NameOf,
): string {
  if (isBalancerDown) return "The load balancer is down, so no request reaches the database.";
  if (singleServer !== null) return `${nameOf(singleServer)} held all the data, and there is no standby.`;
  return obstacle ?? "";
}
