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
import { type CostOf, CostPanel, useCosts } from "./cost-panel";
import { CustomAmount, clusterOptionsOf, PhraseMenu } from "./phrase-menu";
import { RulesEditor, ruleProblem } from "./rules-editor";
import { isSameCluster, shortName, systemName, systemOptionGroups } from "./systems";

/** The open menu: the system picker, or a phrase identified by its sentence and title. */
type OpenMenu = "system" | { readonly sentence: string; readonly title: string } | null;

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
  const context: ClusterContext = { cluster: edited, sites };
  const { main, advanced } = clusterSentencesOf(context);
  const [search, setSearch] = useState<SystemFilter>({ query: "", grouping: whoWrites.title });
  const systems = open === "system" ? systemOptionGroups(context, search) : [];
  const costOf = useCosts(sites, [current, edited, ...candidateClusters(context, open, systems)]);
  const isDirty = !isSameCluster(edited, current);
  const isValid = edited.app.rules.every((rule) => ruleProblem(rule) === null);
  const id = useId();
  const preset = presetOf(edited);
  const name = shortName(systemName(edited));
  const lastWord = name.lastIndexOf(" ") + 1;
  const choose = (cluster: Cluster) => setDraft(cluster);
  const page = { context, open, setOpen, costOf, choose };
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
              title="Which system?"
              groups={systems}
              costOf={costOf}
              onChoose={choose}
              onClose={() => setOpen(null)}
              head={
                <div className="p-2">
                  <FindSystem filter={search} onChange={setSearch} />
                </div>
              }
            >
              {systems.length === 0 && <p className="px-4 py-3 text-muted">No matching systems.</p>}
            </PhraseMenu>
          )}
          <Paragraphs {...page} sentences={main} />
          {advanced.length > 0 && (
            <details className="mb-4 text-[1.25rem] lg:text-lead">
              <summary className="w-fit text-base font-city text-text">Advanced settings</summary>
              <div className="pt-3">
                <Paragraphs {...page} sentences={advanced} />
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
      <CostPanel present={current} wanted={edited} costOf={costOf}>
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
  context: ClusterContext,
  open: OpenMenu,
  systems: ReturnType<typeof systemOptionGroups>,
): readonly Cluster[] {
  if (open === null) return [];
  const { main, advanced } = clusterSentencesOf(context);
  const phrase = [...main, ...advanced]
    .flat()
    .find((part) => typeof part !== "string" && open !== "system" && part.title === open.title);
  const options =
    open === "system"
      ? systems.flatMap((group) => group.options)
      : phrase === undefined || typeof phrase === "string"
        ? []
        : clusterOptionsOf(context, phrase);
  return options.flatMap(({ cluster }) => (cluster === null ? [] : [cluster]));
}

type PageState = {
  readonly context: ClusterContext;
  readonly open: OpenMenu;
  readonly setOpen: (open: OpenMenu) => void;
  readonly costOf: CostOf;
  readonly choose: (cluster: Cluster) => void;
};

function Paragraphs({ sentences, ...page }: PageState & { readonly sentences: readonly Sentence[] }) {
  return sentences.map((sentence) => <Paragraph key={keyOf(sentence)} sentence={sentence} {...page} />);
}

/** A React key that is stable across selections: the first phrase's title, or else the text. */
function keyOf(sentence: Sentence): string {
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string");
  return phrase?.title ?? sentence.join("");
}

function Paragraph({ sentence, ...page }: PageState & { readonly sentence: Sentence }) {
  const { context, open, setOpen } = page;
  const id = useId();
  const name = keyOf(sentence);
  const isOpen = ({ title }: Phrase) =>
    typeof open === "object" && open?.title === title && open.sentence === name;
  const phrase = sentence.find((part): part is Phrase => typeof part !== "string" && isOpen(part));
  return (
    <>
      <p className="mb-3.5">
        {sentence.map((part, i) =>
          typeof part === "string" ? (
            part.slice(i === 0 ? 0 : leadingPunctuationOf(part).length)
          ) : (
            <PhraseButton
              key={part.title}
              labels={selectedTextsOf(context.cluster, part)}
              separator={part.kind === "several" ? part.separator : ""}
              punctuation={leadingPunctuationOf(sentence[i + 1])}
              isOpen={isOpen(part)}
              menu={id}
              onOpen={() => setOpen(isOpen(part) ? null : { sentence: name, title: part.title })}
            />
          ),
        )}
      </p>
      {phrase !== undefined && <OpenPhrase key={phrase.title} id={id} phrase={phrase} {...page} />}
    </>
  );
}

function OpenPhrase({
  id,
  phrase,
  context,
  setOpen,
  costOf,
  choose,
}: PageState & { readonly id: string; readonly phrase: Phrase }) {
  return (
    <PhraseMenu
      id={id}
      title={phrase.title}
      groups={[{ options: clusterOptionsOf(context, phrase) }]}
      isOneOf={phrase.kind !== "several"}
      costOf={costOf}
      onChoose={choose}
      onClose={() => setOpen(null)}
    >
      {phrase.kind === "amount" && <CustomAmount context={context} phrase={phrase} onChoose={choose} />}
      {phrase.kind === "rules" && (
        <RulesEditor
          rules={context.cluster.app.rules}
          onChange={(rules) => choose({ ...context.cluster, app: { rules: [...rules] } })}
        />
      )}
    </PhraseMenu>
  );
}
