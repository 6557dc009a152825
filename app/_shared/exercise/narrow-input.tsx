import { type ComponentProps, type ReactNode, useState } from "react";
import { useDesktop } from "../ui/use-size";
import { Answers } from "./answers";

/** Phones get multiple choice, unless that would hide code which was typed or shared. */
export function NarrowInput({
  editor,
  ...choice
}: ComponentProps<typeof Answers> & { readonly editor: ReactNode }) {
  const { exercise, code } = choice;
  const isDesktop = useDesktop();
  const isCustom = code !== exercise.start && !exercise.answers.some((answer) => answer.code === code);
  // The editor must not vanish when the text happens to match an answer.
  const [wasCustom] = useState(isCustom);
  if (!isDesktop && !isCustom && !wasCustom) return <Answers {...choice} />;
  return (
    <section className="relative h-80" aria-label="Code editor">
      {editor}
    </section>
  );
}
