import { useId, useState } from "react";
import { maxTitleChars } from "./phrase";

/** Blank input is not reported, so the lesson keeps its last name. */
export function NameField({
  name,
  lang,
  onChange,
}: {
  readonly name: string;
  readonly lang: string;
  readonly onChange: (name: string) => void;
}) {
  const [blank, setBlank] = useState<string | null>(null);
  return (
    <input
      aria-label="Name of the lesson"
      lang={lang}
      dir="auto"
      maxLength={maxTitleChars}
      value={blank ?? name}
      onBlur={() => setBlank(null)}
      onChange={({ target: { value } }) => {
        const isName = value.trim() !== "";
        setBlank(isName ? null : value);
        if (isName) onChange(value);
      }}
      className="-mx-2 w-[calc(100%+1rem)] rounded-xl bg-transparent px-2 text-[min(2.625rem,9vw)] leading-tight font-strong tracking-display hover:bg-sunken"
    />
  );
}

/** Common languages of instruction. A lesson file may specify any other. */
const commonLanguages = [
  "en",
  "zh",
  "hi",
  "es",
  "ar",
  "fr",
  "bn",
  "pt",
  "ru",
  "ur",
  "id",
  "de",
  "ja",
  "sw",
  "tr",
  "vi",
  "ko",
  "fa",
  "it",
  "ta",
  "te",
  "mr",
  "th",
  "pl",
  "uk",
  "nl",
  "ro",
  "el",
  "he",
  "cs",
  "hu",
  "sv",
];

export function LanguageField({
  lang,
  onChange,
}: {
  readonly lang: string;
  readonly onChange: (lang: string) => void;
}) {
  const id = useId();
  const known = commonLanguages.includes(lang) ? commonLanguages : [lang, ...commonLanguages];
  return (
    <p className="flex items-center gap-1 px-4 text-label text-muted">
      <label htmlFor={id}>Written in</label>
      <select
        id={id}
        value={lang}
        onChange={({ target }) => onChange(target.value)}
        className="min-h-9 min-w-0 flex-1 bg-transparent font-city text-text underline decoration-outline underline-offset-4"
      >
        {known.map((each) => (
          <option key={each} value={each} lang={each}>
            {nativeNameOf(each)}
          </option>
        ))}
      </select>
    </p>
  );
}

/** The language's name in that language. */
function nativeNameOf(lang: string): string {
  try {
    return new Intl.DisplayNames([lang], { type: "language" }).of(lang) ?? lang;
  } catch {
    return lang;
  }
}
