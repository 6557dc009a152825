/**
 * A phone's background colour. It lets students see across the classroom who is on which side of a partition (`ice`,
 * `sand`, `heath`) and otherwise who is primary, or that nobody can write (`dark`).
 */
export type Tone = "plain" | "primary" | "ice" | "sand" | "heath" | "dark";

const ink = "[--text:light-dark(#14181f,#e8ecf2)] [--do:var(--text)] [--do-ink:light-dark(#ffffff,#0e1116)]";

/** Each tone overrides the theme's colour variables. */
export const toneClasses: Readonly<Record<Tone, string>> = {
  plain: ink,
  primary:
    "[--canvas:#00549a] [--surface:#004780] [--text:#ffffff] [--muted:#d5e6f6] [--line:#5b93c4] [--outline:#8db8de] [--do:#ffffff] [--do-ink:#14181f]",
  ice: `${ink} [--canvas:var(--ice-land)] [--muted:light-dark(#2f4668,#b3c6e0)]`,
  sand: `${ink} [--canvas:var(--sand-land)] [--muted:light-dark(#4f4327,#d8c6a3)]`,
  heath: `${ink} [--canvas:var(--heath-land)] [--muted:light-dark(#454545,#cccccc)]`,
  dark: "[--canvas:var(--outage)] [--surface:light-dark(#1d232c,#eff1f5)] [--text:var(--outage-ink)] [--muted:light-dark(#b9c0ca,#333a44)] [--line:light-dark(#3a4350,#c9ced6)] [--do:var(--outage-ink)] [--do-ink:var(--outage)]",
};
