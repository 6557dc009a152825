import { type Document, isMap, isScalar, isSeq, type Scalar } from "yaml";
import { jsonPath, type Problem } from "../../../cluster/presets/problem";
import { ok, type Result } from "../../../kernel/result";
import { parseYaml } from "../../../simulator/formats/parse/document";

type LessonYaml = {
  readonly document: Document;
  readonly value: unknown;
  readonly warnings: readonly Problem[];
};

/** Matches a path without its indexes. */
const textField =
  /^\$\.(name|opening|conclusion|summary\.(source|columns\[\]|rows\[\]\.(label|cells\[\](\.text)?))|(topics|objectives)\[\]|stops\[\]\.(title|say|question\.(ask|(answers|why)\[\]))|acts\[\]\.(title|row\.label|premises\[\]|(say|takeaway|remedy|terms\[\])\.\w+|\w+\.(ask|(answers|whyNot|why)\[\])|choice\.\w+\[\]\.(label|text|why)))$/i;

/** Parses a lesson's YAML. Text fields keep their spelling: the answers `True` and `1.50` are not `true` and `1.5`. */
export function parseLessonYaml(text: string): Result<LessonYaml, string> {
  const parsed = parseYaml(text);
  if (!parsed.ok) return parsed;
  const { document } = parsed.value;
  const warnings: Problem[] = [];
  for (const [path, scalar] of scalarsIn(document.contents, [])) {
    if (scalar.type !== "PLAIN" || !textField.test(path.replaceAll(/\d+/g, ""))) continue;
    if (scalar.source) scalar.value = scalar.source;
    // A deliberate comment usually has a space after its #.
    if (/^\S/.test(scalar.comment ?? ""))
      warnings.push({
        path,
        expected: `YAML reads "#${scalar.comment}" as a comment. Put the whole text in quotes to keep it.`,
      });
  }
  // `parseYaml` has already limited the size of expanded aliases.
  return ok({ document, value: document.toJS({ maxAliasCount: -1 }), warnings });
}

function* scalarsIn(node: unknown, path: readonly PropertyKey[]): Generator<readonly [string, Scalar]> {
  if (isScalar(node)) yield [jsonPath(path), node];
  if (isSeq(node)) for (const [i, item] of node.items.entries()) yield* scalarsIn(item, [...path, i]);
  if (isMap(node)) for (const { key, value } of node.items) yield* scalarsIn(value, [...path, String(key)]);
}
