"use client";
import { createContext, type ReactNode, useContext } from "react";

const Language = createContext<string | undefined>(undefined);

/** Provides the language of the lesson's text. The interface itself is in English. */
export function LessonLanguage({
  lang,
  children,
}: {
  readonly lang: string | undefined;
  readonly children: ReactNode;
}) {
  return <Language value={lang}>{children}</Language>;
}

const rtlLanguages = ["ar", "dv", "fa", "he", "ks", "ps", "sd", "ug", "ur", "yi"];

/** `lang` and `dir` attributes for an element that contains only lesson text. */
export function useLessonTextAttributes(): { readonly lang?: string; readonly dir?: "rtl" | "auto" } {
  const lang = useContext(Language);
  if (lang === undefined) return {};
  return { lang, dir: rtlLanguages.includes(lang.split("-")[0] ?? "") ? "rtl" : "auto" };
}

/**
 * True for scripts other than Latin, Cyrillic and Greek. Their stacked marks need taller lines, so headlines use a
 * smaller font.
 */
export const hasTallScript = (text: string) =>
  /(?![\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}])\p{L}/u.test(text);

/** Isolates lesson text inside an English sentence, so that their text directions do not interfere. */
export function AuthoredText({ children }: { readonly children: ReactNode }) {
  const lang = useContext(Language);
  const text = typeof children === "string" ? bindUnits(children) : children;
  return lang === undefined ? text : <bdi lang={lang}>{text}</bdi>;
}

/** Stops a line from breaking inside a duration such as "3 s". */
export const bindUnits = (text: string) => text.replace(/(\d) (m?s|min)\b/g, "$1\u00a0$2");

/** Converts double quotes to single ones, for text that will itself be quoted. */
export const quotable = (text: string) => text.replaceAll("“", "‘").replaceAll("”", "’");
