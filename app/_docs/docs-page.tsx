import { proseLook } from "./markdown";
import { addressOf, topicNames, topics } from "./topics";

/** A page of the docs: one column of text, and the way to the others. */
export function DocsPage({ html }: { readonly html: string }) {
  return (
    <div className="mx-auto w-full max-w-3xl px-4 pb-20 sm:px-6">
      <nav aria-label="Docs" className="flex flex-wrap gap-x-4 pt-5">
        {topicNames.map((name) => (
          <a
            key={name}
            href={addressOf(name)}
            className="py-1 text-muted underline-offset-4 hover:text-text hover:underline"
          >
            {topics[name].title}
          </a>
        ))}
      </nav>

      <main
        className={proseLook}
        // biome-ignore lint/security/noDangerouslySetInnerHtml: made of the repository's own files, when pages are built.
        dangerouslySetInnerHTML={{ __html: html }}
      />
    </div>
  );
}
