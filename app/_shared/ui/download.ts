/** The browser may still be showing a save dialog or reading the blob long after the click. */
const revokeAfterMs = 60_000;

/** Saves text or a picture as a file, without contacting the server. */
export function download(name: string, content: string | Blob, type = "application/json"): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), revokeAfterMs);
}

/** A file-system-safe name that keeps letters and digits of any script. */
export function fileNameOf(name: string): string {
  const plain = name.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, "-").replaceAll(/^-+|-+$/g, "");
  return plain.slice(0, 60) || "lesson";
}
