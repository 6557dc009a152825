import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { bundledLessons } from "@/lib/teaching/lesson/bundled/all";
import type { BundledLesson } from "@/lib/teaching/lesson/bundled/bundled-lesson";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { LessonPlan } from "../_components/lesson-plan";

type Props = { readonly params: Promise<{ readonly id: string }> };

async function lessonOf({ params }: Props): Promise<BundledLesson> {
  const wanted = trimLink((await params).id);
  return bundledLessons.find(({ id }) => id === wanted) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: `Lesson plan: ${(await lessonOf(props)).lesson.name}` };
}

export default async function LessonPlanPage(props: Props) {
  const { id, lesson, facts } = await lessonOf(props);
  return <LessonPlan lesson={lessonSchema.parse(lesson)} id={id} facts={facts} />;
}
