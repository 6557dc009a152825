"use client";
import { useState } from "react";
import { SimulationLoading } from "@/app/_shared/player/simulation-loading";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { useChallengeProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { must } from "@/lib/kernel/assert";
import { findChallenge } from "@/lib/teaching/challenge/bundled/all";
import type { Challenge } from "@/lib/teaching/challenge/schema";
import { Board } from "./board";
import { BreakIt, Claim } from "./break-it";
import { FixIt } from "./fix-it";
import type { RepairedRun } from "./repaired-run";
import { ClaimHolds } from "./solved";
import { Stage } from "./stage";
import { useGame } from "./use-game";

const AttemptDiagram = lazyComponent(
  async () => (await import("./attempt-diagram")).AttemptDiagram,
  <SimulationLoading />,
);

/** A challenge's page: the student breaks the claim, then fixes the cluster. */
export function ChallengePlayer({ id }: { readonly id: string }) {
  const challenge = must(findChallenge(id), "a bundled challenge");
  const { isLoaded } = useChallengeProgress(id);
  if (isLoaded) return <LoadedPlayer key={id} challenge={challenge} />;
  return (
    <Board>
      <Claim challenge={challenge} />
      <Stage simulation={null} atMs={0} />
    </Board>
  );
}

function LoadedPlayer({ challenge }: { readonly challenge: Challenge }) {
  const game = useGame(challenge);
  const [explained, explain] = useState<RepairedRun | null>(null);
  if (game.error !== null)
    return (
      <MessagePage title={challenge.title}>
        <p role="alert">{game.error}</p>
      </MessagePage>
    );
  if (explained !== null) return <AttemptDiagram {...explained} onClose={() => explain(null)} />;
  if (game.result?.verdict.won) return <FixIt game={game} attack={game.result} onExplain={explain} />;
  if (game.state.answer === "holds" && challenge.answer === "holds") return <ClaimHolds game={game} />;
  return <BreakIt game={game} onExplain={explain} />;
}
