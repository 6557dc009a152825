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
import { isSingleFile, presetDocsAt } from "@/app/_shared/ui/page-links";
import { leadingPunctuationOf, PhraseButton } from "@/app/_shared/ui/phrase";
import { presetOf } from "@/lib/cluster/presets/preset-of";
import type { Cluster } from "@/lib/protocol/cluster";
import { caveatOf } from "./caveats";
import { answersTo, CustomAmount, clusterOptionsOf, type OptionTags, PhraseMenu } from "./phrase-menu";
import { RulesEditor } from "./rules-editor";
import { presetTitleOf, rememberSystemName, shortName, systemName, systemOptionGroups } from "./systems";

/** The open menu: the system picker, or a phrase identified by its sentence and title. */
type OpenMenu = "system" | { readonly sentence: string; readonly title: string } | null;

/** The state of `ClusterForm`'s menus. `candidates` are the configurations on offer in the open one. */
export function useClusterMenus(context: ClusterContext) {
  const [open, setOpen] = useState<OpenMenu>(null);
  const [search, setSearch] = useState<SystemFilter>({ query: "", grouping: whoWrites.title });
  const systems = open === "system" ? systemOptionGroups(context, search) : [];
  return {
    context,
    open,
    setOpen,
    search,
    setSearch,
    systems,
    candidates: candidateClusters(context, open, systems),
  };
}

type PageState = ReturnType<typeof useClusterMenus> & {
  readonly tags?: OptionTags;
  readonly choose: (cluster: Cluster) => void;
};

/** A cluster's configuration as a system picker and sentences with selectable phrases. */
export function ClusterForm({
  renderHeading,
  isCapacityFixed = false,
  children,
  ...page
}: PageState & {
  readonly renderHeading: (systemButton: ReactNode) => ReactNode;
  readonly isCapacityFixed?: boolean;
  /** Rendered between the main and the advanced settings. */
  readonly children?: ReactNode;
}) {
  const { main, advanced } = clusterSentencesOf(page.context, { isCapacityFixed });
  const title = presetTitleOf(page.context.cluster);
  const preset = presetOf(page.context.cluster);
  return (
    <>
      <SystemPicker {...page} renderHeading={renderHeading} />
      <Paragraphs {...page} sentences={main} />
      {children}
      {advanced.length > 0 && (
        <details className="mb-4 text-[1.25rem] lg:text-lead">
          <summary className="w-fit text-base font-city text-text">Advanced settings</summary>
          <div className="pt-3">
            <Paragraphs {...page} sentences={advanced} />
          </div>
        </details>
      )}
      {preset !== null && !isSingleFile && (
        <p className="text-base">
          {title !== systemName(page.context.cluster) && `Other pages call these settings “${title}”. `}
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
    </>
  );
}

function SystemPicker({
  renderHeading,
  ...page
}: PageState & { readonly renderHeading: (button: ReactNode) => ReactNode }) {
  const { context, open, setOpen, search, setSearch, systems, tags, choose } = page;
  const id = useId();
  const name = shortName(systemName(context.cluster));
  const lastWord = name.lastIndexOf(" ") + 1;
  return (
    <>
      {renderHeading(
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
        </button>,
      )}
      {open === "system" && (
        <PhraseMenu
          id={id}
          title="Which system?"
          groups={systems}
          tags={tags}
          onChoose={(cluster, text) => {
            rememberSystemName(text);
            choose(cluster);
          }}
          onClose={() => closeMenu(id, setOpen)}
          head={
            <div className="p-2">
              <FindSystem filter={search} onChange={setSearch} />
            </div>
          }
        >
          {systems.length === 0 && <p className="px-4 py-3 text-muted">No matching systems.</p>}
        </PhraseMenu>
      )}
    </>
  );
}

/** Returns the focus to the menu's button, or it would be lost with the menu. */
function closeMenu(id: string, setOpen: PageState["setOpen"]): void {
  document.querySelector<HTMLElement>(`[aria-controls="${id}"]`)?.focus();
  setOpen(null);
}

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

export function Paragraphs({ sentences, ...page }: PageState & { readonly sentences: readonly Sentence[] }) {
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
  tags,
  choose,
}: PageState & { readonly id: string; readonly phrase: Phrase }) {
  const caveat = caveatOf(context.cluster, answersTo(phrase)[0]?.patch ?? {});
  return (
    <PhraseMenu
      id={id}
      title={phrase.title}
      groups={[{ options: clusterOptionsOf(context, phrase) }]}
      isOneOf={phrase.kind !== "several"}
      tags={tags}
      onChoose={(cluster) => choose(cluster)}
      onClose={() => closeMenu(id, setOpen)}
    >
      {caveat !== null && <p className="px-3 py-2 text-note text-muted lg:px-4">{caveat}</p>}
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
