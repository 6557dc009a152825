/** A title-only placeholder, shown while a page parses its URL. */
export function PagePlaceholder({ title }: { readonly title: string }) {
  return (
    <main aria-busy="true" className="min-h-page px-6 py-6 lg:px-10">
      <h1 className="text-headline font-strong text-balance text-muted">{title}</h1>
    </main>
  );
}
