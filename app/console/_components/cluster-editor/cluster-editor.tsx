"use client";
import { ChevronDown } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import {
  type ClusterContext,
  type Phrase,
  type Sentence,
  selectedTextsOf,
} from "@/app/_shared/cluster-settings/phrase";
import { clusterSentencesOf } from "@/app/_shared/cluster-settings/sentences";
import { FindSystem, type SystemFilter } from "@/app/_shared/presets/find-system";
import { whoWrites } from "@/app/_shared/presets/grouping";
import { presetDocsAt } from "@/app/_shared/ui/page-links";
import { leadingPunctuationOf, PhraseButton } from "@/app/_shared/ui/phrase";
import type { Cluster } from "@/lib/protocol/cluster";
import type { City } from "@/lib/scenario/cities";
import { presetOf } from "@/lib/scenario/preset-of";
import { CostPanel, type PriceOf, usePrices } from "./cost-panel";
import { CustomAmount, clusterOptionsOf, PhraseMenu } from "./phrase-menu";
import { RulesEditor, ruleProblem } from "./rules-editor";
import { isSameCluster, shortName, systemName, systemOptionGroups } from "./systems";

/** The open menu: the system picker, or a phrase identified by its sentence and title. */
type OpenMenu = "system" | { readonly sentence: string; readonly ask: string } | null;

/**
 * Edits a cluster's configuration as sentences with selectable phrases, simulating the cost of each visible option.
 * Changes stay in a local draft until applied.
 */
export function ClusterEditor({
  cluster: current,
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
  const [open, setOpen] = useState<OpenMenu>(null);
  const edited = draft ?? current;
  const subject: ClusterContext = { cluster: edited, sites };
  const { main, finePrint } = clusterSentencesOf(subject);
  const [search, setSearch] = useState<SystemFilter>({ typed: "", ask: whoWrites.ask });
  const systems = open === "system" ? systemOptionGroups(subject, search) : [];
  const priceOf = usePrices(sites, [current, edited, ...candidateClusters(subject, open, systems)]);
  const isDirty = !isSameCluster(edited, current);
  const isValid = edited.app.rules.every((rule) => ruleProblem(rule) === null);
  const id = useId();
  const preset = presetOf(edited);
  const name = shortName(systemName(edited));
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
      <CostPanel present={current} wanted={edited} priceOf={priceOf}>
        {isDirty && (
          <button type="button" className="mb-2 min-h-10 font-city underline" onClick={() => setDraft(null)}>
            Discard changes
          </button>
        )}
        <button
          type="button"
          disabled={!isDirty || !isValid || use === null}
          className="min-h-16 w-full rounded-[1.625rem] bg-text text-[2rem] font-strong tracking-[-0.03em] text-canvas disabled:bg-sunken disabled:text-muted lg:min-h-21"
          onClick={() => {
            setOpen(null);
            void use?.(edited, systemName(edited)).then((isApplied) => isApplied && setDraft(null));
          }}
        >
          {isDirty || use === null ? "Apply" : "In use"}
        </button>
      </CostPanel>
    </div>
  );
}

/** The valid configurations in the open menu, which need simulating. */
function candidateClusters(
  subject: ClusterContext,
  open: OpenMenu,
  systems: ReturnType<typeof systemOptionGroups>,
): readonly Cluster[] {
  if (open === null) return [];
  const { main, finePrint } = clusterSentencesOf(subject);
  const phrase = [...main, ...finePrint]
    .flat()
    .find((part) => typeof part !== "string" && open !== "system" && part.ask === open.ask);
  const offers =
    open === "system"
      ? systems.flatMap((group) => group.offers)
      : phrase === undefined || typeof phrase === "string"
        ? []
        : clusterOptionsOf(subject, phrase);
  return offers.flatMap(({ cluster }) => (cluster === null ? [] : [cluster]));
}

type PageState = {
  readonly subject: ClusterContext;
  readonly open: OpenMenu;
  readonly setOpen: (open: OpenMenu) => void;
  readonly priceOf: PriceOf;
  readonly choose: (cluster: Cluster) => void;
};

function Paragraphs({ sentences, ...page }: PageState & { readonly sentences: readonly Sentence[] }) {
  return sentences.map((sentence) => <Paragraph key={keyOf(sentence)} sentence={sentence} {...page} />);
}

/** A React key that is stable across selections: the first phrase's title, or else the text. */
function keyOf(sentence: Sentence): string {
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string");
  return phrase?.ask ?? sentence.join("");
}

function Paragraph({ sentence, ...page }: PageState & { readonly sentence: Sentence }) {
  const { subject, open, setOpen } = page;
  const id = useId();
  const name = keyOf(sentence);
  const isOpen = ({ ask }: Phrase) => typeof open === "object" && open?.ask === ask && open.sentence === name;
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string" && isOpen(part));
  return (
    <>
      <p className="mb-3.5">
        {sentence.map((part, i) =>
          typeof part === "string" ? (
            part.slice(i === 0 ? 0 : leadingPunctuationOf(part).length)
          ) : (
            <PhraseButton
              key={part.ask}
              words={selectedTextsOf(subject.cluster, part)}
              joint={part.kind === "several" ? part.joint : ""}
              stop={leadingPunctuationOf(sentence[i + 1])}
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
      groups={[{ offers: clusterOptionsOf(subject, phrase) }]}
      isOneOf={phrase.kind !== "several"}
      priceOf={priceOf}
      onChoose={choose}
      onClose={() => setOpen(null)}
    >
      {phrase.kind === "amount" && <CustomAmount subject={subject} phrase={phrase} onChoose={choose} />}
      {phrase.kind === "rules" && (
        <RulesEditor
          rules={subject.cluster.app.rules}
          onChange={(rules) => choose({ ...subject.cluster, app: { rules: [...rules] } })}
        />
      )}
    </PhraseMenu>
  );
}
