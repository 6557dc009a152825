/**
 * Removes the punctuation that chat and mail programs append to a link from the surrounding sentence. Browsers
 * percent-encode some of it. Our ids and base64url tokens can end in `-` or `_`, so those stay.
 */
export function trimLink(part: string): string {
  return part.replace(/(?:%[0-9a-f]{2}|[^\w=-]){1,32}$/i, "");
}
