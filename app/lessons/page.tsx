import type { Metadata } from "next";
import { outages } from "@/lib/lesson/outages/all";
import { lessonCards } from "../_join/lesson-cards";
import { Lessons } from "../_join/lessons";

export const metadata: Metadata = { title: "Lessons" };

export default function LessonsPage() {
  return <Lessons cards={lessonCards} outages={outages.length} />;
}
