/** What the function logged during the displayed merge. */
export function ConsoleOutput({ lines }: { readonly lines: readonly string[] }) {
  return (
    <section aria-label="Console output">
      <h2 className="text-note text-muted">Console output</h2>
      <pre
        translate="no"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it.
        tabIndex={0}
        className="max-h-28 overflow-y-auto whitespace-pre-wrap font-mono text-note wrap-anywhere"
      >
        {lines.join("\n")}
      </pre>
    </section>
  );
}
