import { Component, type ReactNode, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { installTranslationSupport } from "@/app/_shared/translation/install";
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
      <ErrorBoundary>{page}</ErrorBoundary>
    </StrictMode>,
  );
}

class ErrorBoundary extends Component<{ readonly children: ReactNode }, { readonly error: Error | null }> {
  override state = { error: null };

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  override render() {
    const { error } = this.state;
    return error === null ? this.props.children : <ErrorPage error={error} />;
  }
}
