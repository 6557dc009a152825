import type { Metadata } from "next";
import { normaliseLabCode } from "../../_join/join-url";
import { ScreenEntry } from "../../_screen/screen-entry";
import { InlineScript } from "../../_server/inline-script";
import { screenThemeCookie, themeScript } from "../../_theme/theme";

type Params = { readonly params: Promise<{ readonly code: string }> };

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  return { title: `Projector, ${normaliseLabCode((await params).code)}` };
}

/** The projector: read-only, no controls, no secrets. */
export default async function Screen({ params }: Params) {
  const code = normaliseLabCode((await params).code);
  return (
    <>
      <InlineScript code={themeScript(screenThemeCookie, "projector")} />
      <ScreenEntry code={code} />
    </>
  );
}
