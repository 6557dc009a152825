import { requestValue } from "./request";

/** Runs while the HTML is parsed, before React loads. The Content Security Policy requires the nonce. */
export async function InlineScript({ code }: { readonly code: string }) {
  // Browsers hide the nonce attribute, which React would report as a mismatch.
  return (
    <script nonce={await requestValue("nonce")} suppressHydrationWarning>
      {code}
    </script>
  );
}
