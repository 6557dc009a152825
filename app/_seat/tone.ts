/**
 * The colour of a whole phone. The room is the map: whoever looks around sees which city leads, which
 * half each city is in, and where nobody can write.
 */
export type Tone = "plain" | "leads" | "ice" | "sand" | "heath" | "dark";

/** Every tone sets these anew, as one may stand inside another: the banner of the far side, on a dark page. */
const ink = "[--text:light-dark(#14181f,#e8ecf2)] [--do:var(--text)] [--do-ink:light-dark(#ffffff,#0e1116)]";

/** Each tone redefines the few colours that everything on the page is made of. */
export const toneClasses: Readonly<Record<Tone, string>> = {
  plain: ink,
  leads:
    "[--canvas:#00549a] [--surface:#004780] [--text:#ffffff] [--muted:#d5e6f6] [--line:#5b93c4] [--outline:#8db8de] [--do:#ffffff] [--do-ink:#14181f]",
  ice: `${ink} [--canvas:var(--ice)] [--muted:light-dark(#2f4668,#b3c6e0)]`,
  sand: `${ink} [--canvas:var(--sand)] [--muted:light-dark(#4f4327,#d8c6a3)]`,
  heath: `${ink} [--canvas:var(--heath)] [--muted:light-dark(#454545,#cccccc)]`,
  dark: "[--canvas:var(--outage)] [--surface:light-dark(#1d232c,#eff1f5)] [--text:var(--outage-ink)] [--muted:light-dark(#b9c0ca,#333a44)] [--line:light-dark(#3a4350,#c9ced6)] [--do:var(--outage-ink)] [--do-ink:var(--outage)]",
};
