import { textWidth } from "@/app/_shared/map/labels";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText, bindUnits, quotable, useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { displayedAnswers } from "@/lib/protocol/lab/answer-order";
import type { ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { staggerDelay } from "./projector-frame";

type Props = { readonly lab: LabSnapshot; readonly act: ActSnapshot };

/** The answers in display order, with their votes. */
function rowsOf({ lesson }: LabSnapshot, { expected, firstVote, result }: ActSnapshot) {
  const question = lesson?.act?.question;
  if (!question || expected === null) return [];
  return displayedAnswers(question).map(({ index, letter, text }) => ({
    index,
    letter,
    answer: text,
    count: expected[index] ?? 0,
    before: firstVote?.[index],
    isRight: index === result?.verdict.truth,
  }));
}
type Row = ReturnType<typeof rowsOf>[number];

/** If an answer is wider than this, in em, a lettered list replaces the bar chart. */
const maxShortWidth = 28;
const areLong = (rows: readonly Row[]) => rows.some(({ answer }) => textWidth(answer) > maxShortWidth);

/** The index of the most popular wrong answer for which the lesson has an explanation. */
export function commonMistake({ expected, whyNot = [] }: ActSnapshot): number | null {
  const counts = whyNot.map((why, i) => (why === "" ? 0 : (expected?.[i] ?? 0)));
  const maxCount = Math.max(0, ...counts);
  return maxCount === 0 ? null : counts.indexOf(maxCount);
}

/** Explains the class's most common wrong prediction. */
export function Mistake({ lab, act }: Props) {
  const langProps = useLessonTextAttributes();
  const rows = rowsOf(lab, act);
  const row = rows.find(({ index }) => index === commonMistake(act));
  if (row === undefined) return null;
  const { index, letter, answer } = row;
  return (
    <p {...langProps} className="in-turn text-[2.75rem] leading-tight" style={staggerDelay(4)}>
      {areLong(rows) ? <b translate="no">{letter}?</b> : `“${quotable(answer)}”?`}{" "}
      <span className="text-muted">{bindUnits(act.whyNot?.[index] ?? "")}</span>
    </p>
  );
}

/** How many students chose each answer, with the right one in bold. `isWide`: nothing is shown beside it. */
export function Predictions({ lab, act, isWide }: Props & { readonly isWide: boolean }) {
  const rows = rowsOf(lab, act);
  if (rows.every(({ count }) => count === 0))
    return <RightAnswer answer={rows.find(({ isRight }) => isRight)?.answer} />;
  const isLong = areLong(rows);
  return (
    <section className={cx("min-w-0", isLong ? "landscape:flex-2" : "flex-1")}>
      <h2 className="mb-4 text-muted">
        {act.firstVote ? "Before and after you discussed it" : "What you predicted"}
      </h2>
      {isLong ? <LetteredList rows={rows} /> : <BarChart rows={rows} isWide={isWide} />}
    </section>
  );
}

/** The right answer and how many chose it, in one line, for a result that needs the rest of the screen. */
export function PredictionSummary({ lab, act }: Props) {
  const rows = rowsOf(lab, act);
  const right = rows.find(({ isRight }) => isRight);
  if (right === undefined) return null;
  const { answer, count, before } = right;
  const all = rows.reduce((sum, row) => sum + row.count, 0);
  return (
    <p className="text-[3.5rem] leading-[1.1] tracking-[-0.02em]">
      {all === 0 ? "The answer:" : `${count} of ${all} correctly predicted`}{" "}
      <b className="font-strong">
        “<AuthoredText>{answer}</AuthoredText>”
      </b>
      {all > 0 && before !== undefined && ` (${before} before the discussion)`}
    </p>
  );
}

function Count({ row: { count, before, isRight } }: { readonly row: Row }) {
  return (
    <em className="font-strong leading-none whitespace-nowrap not-italic">
      {before !== undefined && <span className="font-medium text-muted">{before} → </span>}
      {count}
      {isRight && (count === 1 ? " was right" : " were right")}
    </em>
  );
}

function LetteredList({ rows }: { readonly rows: readonly Row[] }) {
  return (
    <ul className="grid grid-cols-[max-content_minmax(0,1fr)_max-content] items-baseline gap-x-6 gap-y-3 text-wall-foot">
      {rows.map((row) => (
        <li key={row.letter} className={cx("contents", row.isRight && "font-strong")}>
          <b translate="no">{row.letter}</b>
          <span>
            <AuthoredText>{row.answer}</AuthoredText>
          </span>
          <Count row={row} />
        </li>
      ))}
    </ul>
  );
}

function BarChart({ rows, isWide }: { readonly rows: readonly Row[]; readonly isWide: boolean }) {
  const largest = Math.max(...rows.map(({ count }) => count));
  const isFull = rows.length > 3;
  const classes = isWide
    ? {
        list: `grid grid-cols-[fit-content(60%)_minmax(0,1fr)] items-center gap-x-14 ${isFull ? "gap-y-3.5 text-[3rem]" : "gap-y-6 text-[3.5rem]"} portrait:grid-cols-1`,
        row: "contents",
        bar: isFull ? "h-10 rounded-xl" : "h-13 rounded-xl",
      }
    : { list: "text-wall-foot", row: "mb-1.5 block", bar: "h-7 rounded-lg" };
  return (
    <ul className={classes.list}>
      {rows.map((row) => (
        <li key={row.letter} className={cx(classes.row, row.isRight && "font-strong")}>
          <span className="block leading-[1.1] wrap-anywhere">
            <AuthoredText>{row.answer}</AuthoredText>
          </span>
          <span className="flex items-center gap-4.5">
            {row.count > 0 && (
              <i
                aria-hidden="true"
                // The longest bar leaves room for "300 were right", and for the first vote.
                style={{
                  width: `calc(min(62%, 100% - ${row.before === undefined ? 7.6 : 11}em) * ${row.count / largest})`,
                }}
                className={cx(
                  "border-4",
                  classes.bar,
                  row.isRight ? "border-text bg-text" : "border-outline",
                )}
              />
            )}
            <Count row={row} />
          </span>
        </li>
      ))}
    </ul>
  );
}

/** Shown instead of the counts if nobody answered, as in a rehearsal with bots. */
function RightAnswer({ answer }: { readonly answer: string | undefined }) {
  if (answer === undefined) return null;
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">The answer</h2>
      <p className="text-[3.5rem] leading-[1.1] font-strong">
        <AuthoredText>{answer}</AuthoredText>
      </p>
    </section>
  );
}
