import { isSingleFile, pageHref } from "./page-links";

/** The logo: a primary and a replica, split by a fault line. */
export function Mark({ className = "size-[1.35em]" }: { readonly className?: string }) {
  return (
    <svg viewBox="0 0 24 24" aria-hidden="true" className={className}>
      <path d="M6.2 3 11 5.8v6.4L8.9 14l1.4 2.2-1.2 3.5L2 15.5V6z" className="fill-primary" />
      <path d="M14 4.6 22 9v7.4L14 21l-1.8-1 1.5-3.9-1.6-2.3 1.9-1.7z" className="fill-replica" />
    </svg>
  );
}

/** The logo and product name, linking to the home page. */
export function Wordmark({ className = "text-base" }: { readonly className?: string }) {
  return (
    <a
      href={isSingleFile ? undefined : pageHref("")}
      translate="no"
      className={`inline-flex items-center gap-2 rounded font-semibold tracking-[-0.02em] ${className}`}
    >
      <Mark />
      Faultline
    </a>
  );
}
