/** The subset of JSON Schema that zod emits. */
export type JsonSchema = {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, JsonSchema>>;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly allOf?: readonly JsonSchema[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: boolean | JsonSchema;
  readonly items?: false | JsonSchema;
  readonly prefixItems?: readonly JsonSchema[];
  readonly pattern?: string;
  readonly [bound: string]: unknown;
};

/** Inclusive and exclusive bounds are treated alike. */
const lowerBounds = [["minimum", "exclusiveMinimum"], ["minLength"], ["minItems"]] as const;
const upperBounds = [["maximum", "exclusiveMaximum"], ["maxLength"], ["maxItems"]] as const;

/**
 * Lists, by path, what `previous` accepts and `current` rejects. Empty if the schema has only widened. For a union,
 * reports the closest alternative.
 */
export function breakingChanges(current: JsonSchema, previous: JsonSchema): readonly string[] {
  /** Schemas are recursive, so a comparison in progress is assumed to succeed. */
  const known = new Map<string, readonly string[]>();

  function formsOf(root: JsonSchema, schema: JsonSchema): readonly JsonSchema[] {
    if (schema.$ref !== undefined) {
      const { $ref, ...bounds } = schema;
      const target = $ref === "#" ? root : (root.$defs?.[$ref.split("/").at(-1) ?? ""] ?? {});
      return formsOf(root, target).map((form) => ({ ...form, ...bounds }));
    }
    const several = schema.anyOf ?? schema.oneOf;
    if (several !== undefined) return several.flatMap((each) => formsOf(root, each));
    if (Array.isArray(schema.type)) return schema.type.map((type: string) => ({ ...schema, type }));
    if (schema.allOf === undefined) return [schema];
    return schema.allOf
      .map((each) => formsOf(root, each))
      .reduce((all, forms) => all.flatMap((a) => forms.map((b) => intersect(a, b))));
  }

  function compare(wide: JsonSchema, narrow: JsonSchema, at: string): readonly string[] {
    const pair = `${JSON.stringify(wide)} ${JSON.stringify(narrow)}`;
    const before = known.get(pair);
    if (before !== undefined) return before;
    known.set(pair, []);
    const forms = formsOf(current, wide);
    const found = formsOf(previous, narrow).flatMap((form) =>
      forms
        .map((each) => compareForms(each, form, at))
        .reduce((best, next) => (next.length < best.length ? next : best)),
    );
    known.set(pair, found);
    return found;
  }

  function compareForms(wide: JsonSchema, narrow: JsonSchema, at: string): readonly string[] {
    const allowed = valuesOf(wide);
    const values = valuesOf(narrow);
    if (allowed !== null) {
      const refused = values?.filter((value) => !allowed.includes(value)) ?? [narrow.type];
      return refused.map((value) => `${at}: ${JSON.stringify(value)} is refused`);
    }
    if (wide.type === undefined) return [];
    const type = narrow.type ?? typeof values?.[0];
    if (type !== wide.type && !(type === "integer" && wide.type === "number"))
      return Array(99).fill(`${at}: ${type} is refused, ${wide.type} expected`);
    return [...boundsOf(wide, narrow, at), ...membersOf(wide, narrow, at)];
  }

  function boundsOf(wide: JsonSchema, narrow: JsonSchema, at: string): readonly string[] {
    const tighter = [
      ...lowerBounds.filter(
        (names) => Math.max(...boundsIn(wide, names, -1)) > Math.max(...boundsIn(narrow, names, -1)),
      ),
      ...upperBounds.filter(
        (names) => Math.min(...boundsIn(wide, names, 1)) < Math.min(...boundsIn(narrow, names, 1)),
      ),
    ].map(([name]) => name);
    const isOther =
      wide.pattern !== undefined && wide.pattern !== narrow.pattern && valuesOf(narrow) === null;
    return [...tighter, ...(isOther ? ["pattern"] : [])].map((name) => `${at}: ${name} is tighter`);
  }

  function membersOf(wide: JsonSchema, narrow: JsonSchema, at: string): readonly string[] {
    const had = narrow.properties ?? {};
    const more = typeof wide.additionalProperties === "object" ? wide.additionalProperties : {};
    const missing = (wide.required ?? []).filter((name) => !narrow.required?.includes(name));
    const items = (narrow.prefixItems ?? []).flatMap((item, n) =>
      compare(wide.prefixItems?.[n] ?? (wide.items || {}), item, `${at}[${n}]`),
    );
    return [
      ...missing.map((name) => `${at}.${name}: was not there and is expected`),
      ...Object.entries(had).flatMap(([name, member]) => {
        const place = `${at}.${name}`;
        const known = wide.properties?.[name];
        if (known === undefined && wide.additionalProperties === false) return [`${place}: is refused`];
        return compare(known ?? more, member, place);
      }),
      ...items,
      ...(narrow.items ? compare(wide.items || {}, narrow.items, `${at}[]`) : []),
      ...(typeof narrow.additionalProperties === "object" && wide.additionalProperties !== undefined
        ? compare(more, narrow.additionalProperties, `${at}.*`)
        : []),
    ];
  }

  return compare(current, previous, "");
}

function boundsIn(schema: JsonSchema, names: readonly string[], none: 1 | -1): readonly number[] {
  const bounds = names.map((name) => schema[name]).filter((bound) => typeof bound === "number");
  return [...bounds, none * Number.POSITIVE_INFINITY];
}

function valuesOf(schema: JsonSchema): readonly unknown[] | null {
  return "const" in schema ? [schema.const] : (schema.enum ?? null);
}

/** Intersects two object schemas. */
function intersect(a: JsonSchema, b: JsonSchema): JsonSchema {
  return {
    ...a,
    ...b,
    properties: { ...a.properties, ...b.properties },
    required: [...(a.required ?? []), ...(b.required ?? [])],
  };
}
