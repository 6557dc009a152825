import { useEffect, useState } from "react";
import * as z from "zod/mini";
import { HomeworkPicker } from "@/app/_shared/homework/homework-picker";
import { downloadTakeHome } from "@/app/_shared/homework/take-home";
import { TakeHomeActions } from "@/app/_shared/homework/take-home-actions";
import { fetchJson } from "@/app/_shared/lab/api";
import { readReport } from "@/app/_shared/lab/records";
import { Modal } from "@/app/_shared/ui/modal";
import { previewOf } from "@/app/(class)/_shared/report/preview";
import { err, type Result } from "@/lib/kernel/result";
import type { ApiError } from "@/lib/protocol/lab/api-error";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { suggestedItems } from "@/lib/teaching/challenge/homework/suggestions";
import { type Lesson, lessonSchema } from "@/lib/teaching/lesson/schema";

type Props = { readonly lab: LabSnapshot; readonly labKey: string; readonly onClose: () => void };

const answerSchema = z.object({ lesson: z.nullable(lessonSchema) });

export function TakeHomeDialog({ lab, labKey, onClose }: Props) {
  const { code } = lab;
  const [read, setRead] = useState<Result<{ readonly lesson: Lesson | null }, ApiError>>();
  const [chosen, setChosen] = useState(
    () => suggestedItems(lab.lesson?.acts ?? []).map(({ id }) => id) as readonly string[],
  );
  useEffect(() => {
    const headers = { authorization: `Bearer ${labKey}` };
    void fetchJson(`/api/labs/${code}/lesson`, { headers }, answerSchema).then(setRead);
  }, [code, labKey]);

  async function download(lesson: Lesson | null) {
    // The students' token, so that the report is masked as it is for them.
    const found = await readReport(code, lab.lesson?.reportToken ?? lab.reportToken ?? "");
    if (!found.ok) return err(found.error.message);
    const results =
      "acts" in found.value ? [...found.value.acts, ...(found.value.whatIf ?? [])] : found.value.experiments;
    // The code would let anybody who gets the file join the lab.
    const report = results.length > 0 ? { ...found.value, code: "" as typeof code } : null;
    const title = lab.title || (lesson?.name ?? "What your class broke");
    return downloadTakeHome({
      title,
      lesson,
      report,
      setIds: chosen,
      preview: report ? previewOf(report) : undefined,
    });
  }
  return (
    <Modal title="Take-home file" onClose={onClose}>
      <p className="mt-2 text-muted">
        One file to post for your class, which works without this computer. It has the report so far
        {lab.lesson && ", the whole lesson for self-study"} and the homework that you choose here.
      </p>
      <HomeworkPicker chosen={chosen} onChange={setChosen} />
      {read?.ok === false && <p role="alert">{read.error.message}</p>}
      <TakeHomeActions onDownload={read?.ok ? () => download(read.value.lesson) : null} />
    </Modal>
  );
}
