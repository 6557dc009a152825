import type { Metadata } from "next";
import { StoredPlan } from "../_components/stored-plan";

export const metadata: Metadata = { title: "Lesson plan" };

export default function OwnLessonPlanPage() {
  return <StoredPlan />;
}
