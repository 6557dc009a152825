/** Themes for ordinary pages. The default follows the operating system. */
type PageTheme = "light" | "dark";
/** Projector themes, for lit and dark rooms. */
type ScreenTheme = "projector" | "projector-dark";

/** Stored in cookies, which unlike web storage are shared across ports and can expire. */
export const themeCookie = "faultline-theme";
export const screenThemeCookie = "faultline-screen-theme";

/** Stores the theme for a year. The cookie holds no personal data. */
export function rememberTheme(cookie: string, theme: PageTheme | ScreenTheme): void {
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API does not exist on plain http.
  document.cookie = `${cookie}=${theme}; path=/; max-age=31536000; samesite=lax`;
}

/** An inline script that applies the remembered theme before the first paint. `otherwise` is the page's default. */
export function themeScript(cookie: string, otherwise?: ScreenTheme): string {
  const stored = `document.cookie.match(/(?:^|; )${cookie}=([a-z-]+)/)?.[1]`;
  const chosen = otherwise === undefined ? stored : `${stored} ?? "${otherwise}"`;
  return `{ const theme = ${chosen}; if (theme) document.documentElement.dataset.theme = theme; }`;
}
