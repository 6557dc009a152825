import { type ReactNode, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { installTranslationSupport } from "@/app/_shared/translation/install";
import { ErrorBoundary } from "@/app/_shared/ui/error-boundary";
import { isEmbed, isSingleFile } from "@/app/_shared/ui/page-links";
import { SiteNav } from "@/app/_shared/ui/site-nav";
import ErrorPage from "@/app/error";

/** Mounts a page of the static export, replacing its placeholder HTML. */
export function mountPage(section: string, page: ReactNode): void {
  const container = document.getElementById("page");
  if (container === null) return;
  installTranslationSupport();
  const hasNav = !isSingleFile && !isEmbed(section, new URLSearchParams(location.search));
  createRoot(container).render(
    <StrictMode>
      {hasNav && <SiteNav section={section} />}
      <ErrorBoundary fallback={(error) => <ErrorPage error={error} />}>{page}</ErrorBoundary>
    </StrictMode>,
  );
}
