import { type ComponentProps, useState } from "react";
import { HomeworkPicker } from "@/app/_shared/homework/homework-picker";
import { linkWarning, listHref, shareableUrl } from "@/app/_shared/homework/links";
import { downloadTakeHome } from "@/app/_shared/homework/take-home";
import { TakeHomeActions } from "@/app/_shared/homework/take-home-actions";
import { SelectField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import { LinkField } from "@/app/(learn)/_shared/progress/link-field";
import { bundledLessons, lessonNamed } from "@/lib/teaching/lesson/bundled/all";

type Props = ComponentProps<typeof HomeworkPicker> & { readonly onClose: () => void };

const lessons = [
  { value: "", text: "None" },
  ...bundledLessons.map(({ id, lesson }) => ({ value: id, text: lesson.name })),
];

/** Makes a take-home file of a set of challenges, or a link to them. */
export function HomeworkDialog({ chosen, onChange, onClose }: Props) {
  const [lessonId, setLessonId] = useState("");
  const link = shareableUrl(listHref(chosen));
  const warning = linkWarning(link);
  function download() {
    const lesson = lessonNamed(lessonId);
    return downloadTakeHome({ title: lesson?.name ?? "Homework", report: null, lesson, setIds: chosen });
  }
  return (
    <Modal title="Set homework" onClose={onClose}>
      <HomeworkPicker chosen={chosen} onChange={onChange} />
      <LinkField label={`Homework link (${chosen.length} selected)`} link={chosen.length > 0 ? link : ""} />
      {warning && <p className="mb-3 text-note font-medium">{warning} Post the take-home file instead.</p>}
      <SelectField
        label="Lesson for self-study, in the file"
        hint="For your own lesson or your class’s report, download the file from the lab’s console."
        options={lessons}
        value={lessonId}
        onChange={({ target }) => setLessonId(target.value)}
      />
      <TakeHomeActions onDownload={chosen.length > 0 || lessonId !== "" ? download : null} />
    </Modal>
  );
}
