import type { Metadata, Viewport } from "next";
import type { ReactNode } from "react";
import { browserCheckScript } from "@/lib/protocol/browser-support";
import { tagline } from "./_shared/join/tagline";
import { hideKeyScript } from "./_shared/lab/key-fragment";
import { InlineScript } from "./_shared/server/inline-script";
import { requestValue } from "./_shared/server/request";
import { themeCookie, themeScript } from "./_shared/theme/theme";
import { TranslationSupport } from "./_shared/translation/translation-support";
import { RouteNav } from "./_shared/ui/route-nav";
import "./fonts.css";
import "./base.css";

export const metadata: Metadata = {
  title: { default: "Faultline: every tab is a data centre", template: "%s · Faultline" },
  description: `${tagline} A classroom lab in which every browser tab is a data centre.`,
};

export const viewport: Viewport = { width: "device-width", initialScale: 1 };

/** Reading the request makes every page render dynamically, which a per-response CSP nonce requires. */
export default async function RootLayout({ children }: { readonly children: ReactNode }) {
  return (
    // The theme script sets `data-theme` before hydration.
    <html
      lang="en"
      suppressHydrationWarning
      data-version={await requestValue("version")}
      data-public-origin={await requestValue("publicOrigin")}
    >
      <body className="min-h-dvh font-sans antialiased">
        <InlineScript code={browserCheckScript("/old-browser.html")} />
        <InlineScript code={hideKeyScript} />
        <InlineScript code={themeScript(themeCookie)} />
        <TranslationSupport />
        <RouteNav />
        {children}
      </body>
    </html>
  );
}
