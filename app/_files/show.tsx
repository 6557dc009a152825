import { Component, type ReactNode, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { isEmbed, isSingleFile } from "../_kit/pages";
import { SiteNav } from "../_kit/site-nav";
import { installTranslationSupport } from "../_translation/install";
import ErrorPage from "../error";

/** Mounts a page of the static export, replacing its placeholder HTML. */
export function show(section: string, page: ReactNode): void {
  const place = document.getElementById("page");
  if (place === null) return;
  installTranslationSupport();
  const hasNav = !isSingleFile && !isEmbed(section, new URLSearchParams(location.search));
  createRoot(place).render(
    <StrictMode>
      {hasNav && <SiteNav section={section} />}
      <Guard>{page}</Guard>
    </StrictMode>,
  );
}

class Guard extends Component<{ readonly children: ReactNode }, { readonly error: Error | null }> {
  override state = { error: null };

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  override render() {
    const { error } = this.state;
    return error === null ? this.props.children : <ErrorPage error={error} />;
  }
}
