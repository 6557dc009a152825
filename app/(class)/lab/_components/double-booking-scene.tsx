import type { ReactNode } from "react";
import { MainButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline } from "@/app/_shared/phone/frame";
import type { NameOf } from "@/app/_shared/site/names";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { cityOfSeat } from "@/lib/protocol/seat-name";
import type { RunningSeat } from "@/lib/tab/view-model";
import { CityHeader, ownMarkOf } from "./city-header";
import type { DoubleBooking } from "./tasks/bookings";
import { TornSeat } from "./torn-seat";

type Props = {
  readonly view: RunningSeat;
  readonly booking: DoubleBooking;
  readonly sides: readonly SeatSide[];
  readonly nameOf: NameOf;
  readonly settled: boolean;
  readonly footer: ReactNode;
  readonly onContinue: () => void;
};

/** Tells a student that somebody on another side of the partition has booked their seat too. */
export function DoubleBookingScene({ view, booking, sides, nameOf, settled, footer, onContinue }: Props) {
  const other = nameOf(booking.other);
  return (
    <Frame
      header={<CityHeader city={view.city} pod={view.podSnapshot} mark={ownMarkOf(view)} />}
      top={
        <Headline size="lines" className="mt-[min(2.125rem,4dvh)]">
          {`Seat ${booking.place} is yours.\nAnd ${other}’s.`}
        </Headline>
      }
      middle={
        <TornSeat
          place={booking.place}
          other={other}
          sides={sides}
          cities={[cityOfSeat(booking.other), view.site]}
        />
      }
      footer={footer}
    >
      <p className="mt-auto text-xl leading-[1.3] font-[550]">
        The partition has healed.
        <br />
        The seat is double-booked.
      </p>
      <MainButton size="plain" disabled={!settled} onClick={onContinue}>
        Pick another seat
      </MainButton>
    </Frame>
  );
}
