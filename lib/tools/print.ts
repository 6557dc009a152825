/**
 * A text as a terminal may show it: what would steer it, or turn the direction of writing, is written out as in
 * JSON. A line of JSON stays one.
 */
export function printable(text: string): string {
  return text.replace(steering, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

const steering = /(?!\n)[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;

/**
 * The status that a shell gives a program which SIGPIPE has ended: its output is incomplete, so any other status
 * would be a false verdict.
 */
const readerGone = 141;

function leave(error: NodeJS.ErrnoException): never {
  if (error.code === "EPIPE") process.exit(readerGone);
  throw error;
}
for (const stream of [process.stdout, process.stderr]) stream.on("error", leave);

/** Prints for whoever reads. A reader that has seen enough and left, as `head` does, ends the program quietly. */
export function print(text: string): void {
  process.stdout.write(printable(text));
  // Checked here as well: the `error` event arrives only once the present computation is done.
  const { errored } = process.stdout;
  if (errored !== null) leave(errored);
}

export function warn(line: string): void {
  process.stderr.write(`warning: ${printable(line)}\n`);
}

const badInput = 2;

/** Says on stderr what was expected, and gives the exit status of bad input. */
export function complain(line: string): number {
  process.stderr.write(`${printable(line)}\n`);
  return badInput;
}
