import { FooterButton, MainButton } from "@/app/_shared/phone/buttons";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { Wordmark } from "@/app/_shared/ui/wordmark";

export function StorageFailedPage({
  why,
  onAbandon,
}: {
  readonly why: string;
  readonly onAbandon: () => void;
}) {
  return (
    <Frame
      header={<Wordmark className="text-words" />}
      top={
        <>
          <Headline>Your site has stopped</Headline>
          <Subtext>{`${why} Reload to start it again with the data that it has saved.`}</Subtext>
        </>
      }
      footer={<FooterButton onClick={onAbandon}>Delete this site’s data and continue</FooterButton>}
    >
      <MainButton size="plain" onClick={() => location.reload()}>
        Reload
      </MainButton>
    </Frame>
  );
}
