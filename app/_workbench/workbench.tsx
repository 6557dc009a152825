"use client";
import { ChevronDown } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import type { Cluster } from "@/lib/protocol/cluster";
import type { City } from "@/lib/scenario/cities";
import { presetOf } from "@/lib/scenario/preset-of";
import { presetDocsAt } from "../_kit/pages";
import { PhraseButton, stopOf } from "../_kit/phrase";
import { FindSystem, type Wanted } from "../_presets/find-system";
import { whoWrites } from "../_presets/questions";
import { CostPanel, type PriceOf, usePrices } from "./cost-panel";
import { type Phrase, type Sentence, type Subject, wordsOf } from "./phrase";
import { OwnAmount, offersOf, PhraseMenu } from "./phrase-menu";
import { RulesEditor, ruleProblem } from "./rules-editor";
import { readAloud } from "./sentences";
import { isSame, shortName, systemName, systemOffers } from "./systems";

/** The open menu: the system picker, or a phrase identified by its sentence and title. */
type Open = "system" | { readonly sentence: string; readonly ask: string } | null;

/**
 * Edits a cluster's configuration as sentences with selectable phrases, simulating the cost of each visible option.
 * Changes stay in a local draft until applied.
 */
export function Workbench({
  cluster: present,
  sites,
  use,
  children,
}: {
  readonly cluster: Cluster;
  readonly sites: readonly City[];
  /** Applies a configuration and resolves to whether that succeeded. Null while there is nothing to apply it to. */
  readonly use: ((cluster: Cluster, name: string) => Promise<boolean>) | null;
  /** Rendered below the sentences. */
  readonly children: ReactNode;
}) {
  const [draft, setDraft] = useState<Cluster | null>(null);
  const [open, setOpen] = useState<Open>(null);
  const wanted = draft ?? present;
  const subject: Subject = { cluster: wanted, sites };
  const { main, finePrint } = readAloud(subject);
  const [search, setSearch] = useState<Wanted>({ typed: "", ask: whoWrites.ask });
  const systems = open === "system" ? systemOffers(subject, search) : [];
  const priceOf = usePrices(sites, [present, wanted, ...offered(subject, open, systems)]);
  const isNew = !isSame(wanted, present);
  const isReady = wanted.app.rules.every((rule) => ruleProblem(rule) === null);
  const id = useId();
  const preset = presetOf(wanted);
  const name = shortName(systemName(wanted));
  const lastWord = name.lastIndexOf(" ") + 1;
  const choose = (cluster: Cluster) => setDraft(cluster);
  const page = { subject, open, setOpen, priceOf, choose };
  return (
    <div className="grid min-h-0 flex-1 grid-cols-[minmax(0,1fr)] lg:grid-cols-[minmax(0,1fr)_26.25rem]">
      <div className="flex min-h-0 flex-col px-6 lg:overflow-y-auto lg:px-10">
        <div className="flex-1 pt-6 pb-6 text-lead leading-normal tracking-[-0.02em] text-muted lg:pt-8 lg:text-section">
          <h1 className="mb-3 pr-20 text-[1.875rem] leading-[1.1] font-strong tracking-display text-text lg:text-[3.125rem]">
            <button
              type="button"
              aria-expanded={open === "system"}
              aria-controls={open === "system" ? id : undefined}
              className="text-left"
              onClick={() => setOpen(open === "system" ? null : "system")}
            >
              {name.slice(0, lastWord)}
              <span className="whitespace-nowrap">
                {name.slice(lastWord)}
                <ChevronDown aria-hidden="true" className="ml-2 inline size-[0.75em]" strokeWidth={2.6} />
              </span>
            </button>
          </h1>
          {open === "system" && (
            <PhraseMenu
              id={id}
              ask="Which system?"
              groups={systems}
              priceOf={priceOf}
              onChoose={choose}
              onClose={() => setOpen(null)}
              head={
                <div className="p-2">
                  <FindSystem wanted={search} onChange={setSearch} />
                </div>
              }
            >
              {systems.length === 0 && <p className="px-4 py-3 text-muted">No matching systems.</p>}
            </PhraseMenu>
          )}
          <Paragraphs {...page} sentences={main} />
          {finePrint.length > 0 && (
            <details className="mb-4 text-[1.25rem] lg:text-lead">
              <summary className="w-fit text-base font-city text-text">Advanced settings</summary>
              <div className="pt-3">
                <Paragraphs {...page} sentences={finePrint} />
              </div>
            </details>
          )}
          {preset !== null && (
            <p className="text-base">
              <a
                href={presetDocsAt(preset)}
                target="_blank"
                rel="noopener"
                className="underline underline-offset-4"
              >
                How the real system behaves, with sources
              </a>
            </p>
          )}
        </div>
        {children}
      </div>
      <CostPanel present={present} wanted={wanted} priceOf={priceOf}>
        {isNew && (
          <button type="button" className="mb-2 min-h-10 font-city underline" onClick={() => setDraft(null)}>
            Discard changes
          </button>
        )}
        <button
          type="button"
          disabled={!isNew || !isReady || use === null}
          className="min-h-16 w-full rounded-[1.625rem] bg-text text-[2rem] font-strong tracking-[-0.03em] text-canvas disabled:bg-sunken disabled:text-muted lg:min-h-21"
          onClick={() => {
            setOpen(null);
            void use?.(wanted, systemName(wanted)).then((isUsed) => isUsed && setDraft(null));
          }}
        >
          {isNew || use === null ? "Apply" : "In use"}
        </button>
      </CostPanel>
    </div>
  );
}

/** The valid configurations in the open menu, which need simulating. */
function offered(subject: Subject, open: Open, systems: ReturnType<typeof systemOffers>): readonly Cluster[] {
  if (open === null) return [];
  const { main, finePrint } = readAloud(subject);
  const phrase = [...main, ...finePrint]
    .flat()
    .find((part) => typeof part !== "string" && open !== "system" && part.ask === open.ask);
  const offers =
    open === "system"
      ? systems.flatMap((group) => group.offers)
      : phrase === undefined || typeof phrase === "string"
        ? []
        : offersOf(subject, phrase);
  return offers.flatMap(({ cluster }) => (cluster === null ? [] : [cluster]));
}

type PageState = {
  readonly subject: Subject;
  readonly open: Open;
  readonly setOpen: (open: Open) => void;
  readonly priceOf: PriceOf;
  readonly choose: (cluster: Cluster) => void;
};

function Paragraphs({ sentences, ...page }: PageState & { readonly sentences: readonly Sentence[] }) {
  return sentences.map((sentence) => <Paragraph key={nameOf(sentence)} sentence={sentence} {...page} />);
}

/** A React key that is stable across selections: the first phrase's title, or else the text. */
function nameOf(sentence: Sentence): string {
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string");
  return phrase?.ask ?? sentence.join("");
}

function Paragraph({ sentence, ...page }: PageState & { readonly sentence: Sentence }) {
  const { subject, open, setOpen } = page;
  const id = useId();
  const name = nameOf(sentence);
  const isOpen = ({ ask }: Phrase) => typeof open === "object" && open?.ask === ask && open.sentence === name;
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string" && isOpen(part));
  return (
    <>
      <p className="mb-3.5">
        {sentence.map((part, i) =>
          typeof part === "string" ? (
            part.slice(i === 0 ? 0 : stopOf(part).length)
          ) : (
            <PhraseButton
              key={part.ask}
              words={wordsOf(subject.cluster, part)}
              joint={part.kind === "several" ? part.joint : ""}
              stop={stopOf(sentence[i + 1])}
              isOpen={isOpen(part)}
              menu={id}
              onOpen={() => setOpen(isOpen(part) ? null : { sentence: name, ask: part.ask })}
            />
          ),
        )}
      </p>
      {phrase !== undefined && <OpenPhrase key={phrase.ask} id={id} phrase={phrase} {...page} />}
    </>
  );
}

function OpenPhrase({
  id,
  phrase,
  subject,
  setOpen,
  priceOf,
  choose,
}: PageState & { readonly id: string; readonly phrase: Phrase }) {
  return (
    <PhraseMenu
      id={id}
      ask={phrase.ask}
      groups={[{ offers: offersOf(subject, phrase) }]}
      isOneOf={phrase.kind !== "several"}
      priceOf={priceOf}
      onChoose={choose}
      onClose={() => setOpen(null)}
    >
      {phrase.kind === "amount" && <OwnAmount subject={subject} phrase={phrase} onChoose={choose} />}
      {phrase.kind === "rules" && (
        <RulesEditor
          rules={subject.cluster.app.rules}
          onChange={(rules) => choose({ ...subject.cluster, app: { rules: [...rules] } })}
        />
      )}
    </PhraseMenu>
  );
}
