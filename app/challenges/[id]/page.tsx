import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { findChallenge } from "@/lib/challenge/bundled/all";
import { ChallengePlayer } from "../_components/play/challenge-player";

type Props = { readonly params: Promise<{ readonly id: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { id } = await params;
  return { title: findChallenge(id)?.title ?? "Challenge not found" };
}

export default async function ChallengePage({ params }: Props) {
  const { id } = await params;
  if (findChallenge(id) === undefined) notFound();
  return <ChallengePlayer id={id} />;
}
