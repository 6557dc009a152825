import { groupsBy, whoWrites } from "@/app/_shared/presets/grouping";
import { SelectField } from "@/app/_shared/ui/field";
import { presetDocsAt } from "@/app/_shared/ui/page-links";
import { presets } from "@/lib/scenario/presets/all";

/** Presets grouped by replication mode. */
const groups = groupsBy(whoWrites).map(({ label, presets: members }) => ({
  label,
  options: members.map(({ name, title }) => ({ value: name, text: title })),
}));

/** Preset selector. An empty name means no selection and shows `placeholder`. */
export function PresetField({
  label,
  name,
  placeholder,
  onChange,
}: {
  readonly label: string;
  readonly name: string;
  readonly placeholder?: string;
  readonly onChange: (name: string) => void;
}) {
  return (
    <SelectField
      label={label}
      className="flex-1"
      value={name}
      options={placeholder === undefined ? [] : [{ value: "", text: placeholder }]}
      groups={groups}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

/** The preset's summary, with a link to its documentation. */
export function PresetDescription({ name }: { readonly name: string }) {
  const preset = presets.find((each) => each.name === name);
  if (preset === undefined) return null;
  return (
    <>
      <p className="mt-2 text-note text-muted">{preset.paragraph}</p>
      <p className="mt-1 text-note">
        <a className="underline underline-offset-4" href={presetDocsAt(name)} target="_blank" rel="noopener">
          How this model compares with the real system
        </a>
      </p>
    </>
  );
}
