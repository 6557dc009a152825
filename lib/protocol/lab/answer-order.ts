/** A question's answers as every page lists them. `index` is the position in the lesson file. */
export function displayedAnswers({
  answers,
  order = [...answers.keys()],
}: {
  readonly answers: readonly string[];
  readonly order?: readonly number[] | undefined;
}): readonly { readonly index: number; readonly letter: string; readonly text: string }[] {
  return order.map((index, place) => ({ index, letter: "ABCD".charAt(place), text: answers[index] ?? "" }));
}
