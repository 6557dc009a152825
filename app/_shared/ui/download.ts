/** The browser may still be showing a save dialog or reading the blob long after the click. */
const revokeAfterMs = 60_000;

/** Saves text as a file, without contacting the server. */
export function download(name: string, text: string, type = "application/json"): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), revokeAfterMs);
}
