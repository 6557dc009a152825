"use client";
import { useId, useState } from "react";
import { TextField } from "@/app/_shared/ui/field";
import { leadingPunctuationOf, PhraseButton, PhraseMenuFrame } from "@/app/_shared/ui/phrase";
import type { Act } from "@/lib/teaching/lesson/schema";
import { GrowingField } from "./growing-field";
import type { Control, Phrase, Sentence } from "./phrase";

/** Renders an act as sentences whose underlined phrases open an inline editing menu. */
export function ActText({
  sentences,
  lang,
  open,
  setOpen,
  onChange,
}: {
  readonly sentences: readonly Sentence[];
  readonly lang: string;
  /** The `title` of the phrase whose menu is open. */
  readonly open: string | null;
  readonly setOpen: (title: string | null) => void;
  readonly onChange: (act: Act, typing?: string) => void;
}) {
  return sentences.map((sentence, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: sentences have a fixed order.
    <Paragraph key={i} sentence={sentence} lang={lang} open={open} setOpen={setOpen} onChange={onChange} />
  ));
}

function Paragraph({
  sentence,
  lang,
  open,
  setOpen,
  onChange,
}: Omit<Parameters<typeof ActText>[0], "sentences"> & { readonly sentence: Sentence }) {
  const id = useId();
  const opened = sentence.find((part): part is Phrase => typeof part !== "string" && part.title === open);
  return (
    <>
      <p className="mb-5.5">
        {sentence.map((part, i) =>
          typeof part === "string" ? (
            part.slice(i === 0 ? 0 : leadingPunctuationOf(part).length)
          ) : (
            <PhraseButton
              key={part.title}
              labels={[part.text]}
              lang={part.isAuthored === true ? lang : undefined}
              punctuation={leadingPunctuationOf(sentence[i + 1])}
              isOpen={part === opened}
              menu={id}
              onOpen={() => setOpen(part === opened ? null : part.title)}
            />
          ),
        )}
      </p>
      {opened !== undefined && (
        <PhraseMenuFrame key={opened.title} id={id} title={opened.title} onClose={() => setOpen(null)}>
          <Controls
            controls={opened.controls}
            lang={lang}
            onChange={onChange}
            onDone={(act) => {
              onChange(act);
              setOpen(null);
            }}
          />
        </PhraseMenuFrame>
      )}
    </>
  );
}

type ControlProps<Edited> = {
  readonly control: Control<Edited>;
  /** Language of the text that the author writes. */
  readonly lang: string;
  /** `typing` identifies the field being edited, so that its keystrokes form one undo step. */
  readonly onChange: (edited: Edited, typing?: string) => void;
  /** Applies a change and closes the menu. */
  readonly onDone: (edited: Edited) => void;
};

/** The contents of a phrase's menu, or of a form. */
export function Controls<Edited>({
  controls,
  ...rest
}: Omit<ControlProps<Edited>, "control"> & { readonly controls: readonly Control<Edited>[] }) {
  return controls.map((control, i) => (
    // Labels are not unique, and the order is stable while a menu is open.
    // biome-ignore lint/suspicious/noArrayIndexKey: see above.
    <MenuControl key={i} control={control} {...rest} />
  ));
}

function MenuControl<Edited>({ control, lang, onChange, onDone }: ControlProps<Edited>) {
  switch (control.kind) {
    case "one":
      return <Options control={control} onChange={onChange} />;
    case "text":
      return <TextControl control={control} lang={lang} onChange={onChange} />;
    case "number":
      return <NumberControl control={control} onChange={onChange} />;
    case "buttons":
      if (control.buttons.length === 0) return null;
      return (
        <div className="flex flex-wrap gap-x-4 gap-y-1 px-3 py-1.5 lg:px-4">
          {control.label !== undefined && <p className="w-full text-note text-muted">{control.label}</p>}
          {control.buttons.map(({ text, act }) => (
            <button
              key={text}
              type="button"
              className="min-h-10 text-left font-city underline decoration-outline underline-offset-4 hover:text-accent"
              onClick={({ currentTarget }) => {
                if (!control.staysOpen) return onDone(act);
                // The change may remove this button, and Escape works only while the menu has the focus.
                currentTarget.closest("fieldset")?.focus({ preventScroll: true });
                onChange(act);
              }}
            >
              {text}
            </button>
          ))}
        </div>
      );
    case "more":
      return (
        <details className="px-3 py-1.5">
          <summary className="w-fit min-h-8 text-label font-city text-muted">{control.label}</summary>
          <div className="-mx-3">
            <Controls controls={control.controls} lang={lang} onChange={onChange} onDone={onDone} />
          </div>
        </details>
      );
  }
}

type PropsOf<Edited, Kind extends Control["kind"]> = {
  readonly control: Extract<Control<Edited>, { kind: Kind }>;
  readonly onChange: ControlProps<Edited>["onChange"];
};

/** Longer lists use two columns, so that the sentence above stays visible. */
const maxSingleColumnOptions = 5;

function Options<Edited>({ control: { label, options }, onChange }: PropsOf<Edited, "one">) {
  const name = useId();
  return (
    <fieldset
      className={`min-w-0 ${options.length > maxSingleColumnOptions ? "lg:grid lg:grid-cols-2" : ""}`}
    >
      <legend className="px-3 pt-2 pb-1 text-note text-muted lg:px-4">{label}</legend>
      {options.map((option) => (
        <label
          key={option.text}
          className={`flex min-h-10 items-center gap-4 rounded-2xl px-3 py-1.5 font-city lg:px-4 has-focus-visible:outline-2 has-focus-visible:outline-accent ${option.isOn ? "bg-sunken inset-ring-[2.5px] inset-ring-text" : ""} ${option.act === null ? "text-muted" : "hover:bg-sunken"}`}
        >
          <input
            type="radio"
            name={name}
            className="sr-only"
            checked={option.isOn}
            disabled={option.act === null}
            onChange={() => option.act !== null && onChange(option.act)}
          />
          {option.text}
          {"why" in option && <span className="ml-auto text-note">{option.why}</span>}
        </label>
      ))}
    </fieldset>
  );
}

function TextControl<Edited>({
  control,
  lang,
  onChange,
}: PropsOf<Edited, "text"> & { readonly lang: string }) {
  const { label, value, maxLength: max, mayBeEmpty, note, change } = control;
  return (
    <div className="px-3 py-1.5 lg:px-4">
      <GrowingField
        label={label}
        note={note}
        lang={lang}
        value={value}
        maxLength={max}
        mayBeEmpty={mayBeEmpty}
        onChange={(text) => onChange(change(text), label)}
      />
    </div>
  );
}

function NumberControl<Edited>({ control, onChange }: PropsOf<Edited, "number">) {
  const { label, unit, value, range, change } = control;
  const [min, max] = range;
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <TextField
      className="px-3 py-1.5 lg:px-4"
      label={unit === "" ? label : `${label} (${unit})`}
      type="number"
      step="any"
      min={min}
      max={max}
      value={typed ?? String(value)}
      onBlur={() => setTyped(null)}
      onChange={({ target }) => {
        setTyped(target.value);
        const next = target.valueAsNumber;
        if (next >= min && next <= max) onChange(change(next), label);
      }}
    />
  );
}
