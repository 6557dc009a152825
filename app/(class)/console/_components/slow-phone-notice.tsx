import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** Names the sites whose own device cannot keep up, which no injected fault explains. */
export function SlowPhoneNotice({ lab }: { readonly lab: LabSnapshot }) {
  const cities = lab.pods
    .flatMap(({ sites }) => sites.filter(({ isSlow }) => isSlow))
    .map(({ city }) => city);
  return (
    <p aria-live="polite" className="text-note">
      {cities.length > 0 && (
        <>
          <b className="font-strong">{`Slow ${cities.length === 1 ? "phone" : "phones"}: ${cities.join(", ")}.`}</b>{" "}
          The device or its connection fell behind, so writes may be rejected. If this lasts, ask the class to
          tap less often.
        </>
      )}
    </p>
  );
}
