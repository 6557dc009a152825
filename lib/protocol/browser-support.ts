/** The newest built-ins that pages and Workers use. Safari has had all of them since 16.4, which Next.js also requires. */
const required = [
  "Array.prototype.findLast",
  "Array.prototype.toReversed",
  "Array.prototype.toSorted",
  "Array.prototype.toSpliced",
  "AbortSignal.timeout",
  "CompressionStream",
  "structuredClone",
];

/**
 * An inline script that sends an old browser to `noticeUrl` before it can take a seat. It is ES5, because such a
 * browser may fail to parse the bundles. The docs stay open, since they are readable without scripts.
 */
export function browserCheckScript(noticeUrl: string): string {
  return `(function () {
  try { if (${required.join(" && ")}) return; } catch (missing) {}
  if (/^\\/docs(\\/[\\w-]+)*$/.test(location.pathname)) return;
  if (window.stop) window.stop();
  location.replace(${JSON.stringify(noticeUrl)});
})();`;
}
