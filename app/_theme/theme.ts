/** Themes a person can choose for ordinary pages; without a choice the system's is used. */
type PageTheme = "light" | "dark";
/** Themes of the screen: white for lit rooms, dark for dark ones. */
type ScreenTheme = "projector" | "projector-dark";

/** Cookies hold the choice: unlike other storage they are the same for every port, and can end. */
export const themeCookie = "faultline-theme";
export const screenThemeCookie = "faultline-screen-theme";

/** Keeps a choice of theme for a year in this browser. Holds nothing about a person. */
export function rememberTheme(cookie: string, theme: PageTheme | ScreenTheme): void {
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API does not exist on plain http.
  document.cookie = `${cookie}=${theme}; path=/; max-age=31536000; samesite=lax`;
}

/** An inline script that applies the remembered theme before the first paint. `otherwise` is the page's default. */
export function themeScript(cookie: string, otherwise?: ScreenTheme): string {
  const kept = `document.cookie.match(/(?:^|; )${cookie}=([a-z-]+)/)?.[1]`;
  const chosen = otherwise === undefined ? kept : `${kept} ?? "${otherwise}"`;
  return `{ const theme = ${chosen}; if (theme) document.documentElement.dataset.theme = theme; }`;
}
