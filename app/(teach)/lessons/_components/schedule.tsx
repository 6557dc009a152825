import { clockTime } from "@/app/_shared/ui/format";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { allowances, attemptsPerChoice, scheduleOf, wordsPerMinute } from "@/lib/teaching/lesson/timing";

/** Where the lesson's minutes go, and what each estimate assumes. */
export function Schedule({ lesson }: { readonly lesson: Lesson }) {
  const { joining, framing, running, answering, talking, stopped, spare } = scheduleOf(lesson);
  const { vote, slide, discussion } = allowances;
  const attempts = lesson.acts.some(({ choice }) => choice)
    ? `, with ${attemptsPerChoice} attempts at a choice`
    : "";
  const rows = [
    ["Joining", joining, "Students scan the QR code"],
    ["Running", running, `The acts’ scripts${attempts}`],
    ["Answering", answering, `${vote} s for each question`],
    ["Talking", talking, `${wordsPerMinute} words a minute, and ${slide} s for each result or takeaway`],
    ["Stops", stopped, "Your own slides and questions"],
    ["Opening and conclusion", framing, "The lecture’s question, and its answer"],
    ["Spare", spare, `A discussion and a second answer take about ${clockTime(1000 * discussion)}`],
    ["Overrun", -spare, "Let students join before you begin"],
  ] as const;
  return (
    <table className="w-full break-inside-avoid text-left">
      <caption className="pb-2 text-left">
        Estimates in minutes and seconds
        {lesson.acts.some(({ optional }) => optional) && ", without the optional acts"}. A large class takes
        longer.
      </caption>
      <tbody>
        {rows
          .filter(([, seconds]) => seconds > 0)
          .map(([name, seconds, basis]) => (
            <tr key={name} className="border-t border-line align-top *:py-1.5">
              <th scope="row" className="font-semibold">
                {name}
              </th>
              <td className="px-4 text-right tabular-nums">{clockTime(1000 * seconds)}</td>
              <td className="text-muted">{basis}</td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}
