/**
 * Classifies subschemas for the compatibility check. Confluent's registry compares the structure of two
 * schemas, not the values that they allow. It gives each subschema exactly one kind. A list of types counts
 * as `anyOf`, and a subschema with keywords of several kinds counts as `allOf`.
 */
import { getMember, type JsonNode } from '../../exactJson.ts';
import type { StepBudget } from '../budget.ts';
import { type Dialect, isLegacyDraft } from '../dialect.ts';
import type { Subschema } from '../subschema.ts';
import { equalityKey } from '../values.ts';

const combinators = ['allOf', 'anyOf', 'oneOf'] as const;
const sharedKeywords = {
  enum: 'enum',
  not: 'not',
  array: 'items minItems maxItems uniqueItems contains',
  object:
    'properties patternProperties additionalProperties required propertyNames minProperties maxProperties',
  number: 'minimum maximum exclusiveMinimum exclusiveMaximum multipleOf',
  string: 'minLength maxLength pattern',
};
/** The keywords that give a subschema a kind, in addition to `sharedKeywords`. */
const draft4Keywords = { array: 'additionalItems', object: 'dependencies', string: 'format' };
const draft6Keywords = { ...draft4Keywords, const: 'const' };
const draft7Keywords = { ...draft6Keywords, if: 'if then else' };
const modernKeywords = {
  const: 'const',
  if: 'if',
  $ref: '$ref',
  array: 'prefixItems unevaluatedItems',
  object: 'dependentRequired dependentSchemas unevaluatedProperties',
};

const knownKeywords = new Set(
  [
    ...combinators,
    ...Object.values(sharedKeywords),
    ...Object.values(modernKeywords),
    'type then else format minContains maxContains',
    '$schema $id $anchor $dynamicAnchor title description default deprecated readOnly writeOnly',
  ].flatMap((keywords) => keywords.split(' ')),
);

export type ShapeKind =
  | (typeof combinators)[number]
  | keyof typeof sharedKeywords
  | keyof typeof modernKeywords
  | 'boolean'
  | 'null'
  | 'any'
  | 'false';

/** A subschema, or the keywords of one kind in a subschema. */
export class Shape {
  readonly kind: ShapeKind;
  readonly schema: Subschema;
  /** The entry of `type` that selected this kind. */
  readonly typeName: string | undefined;
  /** The branches of a combinator that the schema implies, but does not spell out. */
  readonly impliedBranches: readonly Shape[] | undefined;
  readonly #classifier: ShapeClassifier;
  #branches: ReadonlyMap<string, Shape> | undefined;

  constructor(
    classifier: ShapeClassifier,
    schema: Subschema,
    kind: ShapeKind,
    details: { readonly typeName?: string; readonly impliedBranches?: readonly Shape[] } = {},
  ) {
    this.#classifier = classifier;
    this.schema = schema;
    this.kind = kind;
    this.typeName = details.typeName;
    this.impliedBranches = details.impliedBranches;
  }

  get isLegacy(): boolean {
    return isLegacyDraft(this.#classifier.dialect);
  }

  get isCombinator(): boolean {
    return combinators.some((combinator) => combinator === this.kind);
  }

  /** The target of a `$ref`, or this shape. Confluent follows only one `$ref` of a chain. */
  get resolved(): Shape {
    return (this.kind === '$ref' && this.part('$ref')) || this;
  }

  /** The distinct branches of a combinator. Branches with the same key have the same text. */
  get branches(): ReadonlyMap<string, Shape> {
    this.#branches ??= new Map(
      this.#listBranches().map((branch) => [this.#classifier.keyOf(branch), branch]),
    );
    return this.#branches;
  }

  /** True for a combinator with one branch. A repeated branch counts twice here. */
  get isSingleton(): boolean {
    return (
      this.branches.size === 1 &&
      (this.impliedBranches?.length ?? this.schema.parts.get(this.kind)?.size) === 1
    );
  }

  /** False if the subschema has keywords of other kinds too. */
  get isWhole(): boolean {
    return this === this.#classifier.shapeOf(this.schema);
  }

  /**
   * True if `unevaluatedProperties`, `unevaluatedItems`, `minContains` and `maxContains` are compared. Since
   * draft 2019-09, Confluent loses them next to definitions or to a keyword that it does not know.
   */
  get comparesNewKeywords(): boolean {
    const { node } = this.schema;
    if (this.isLegacy || node.type !== 'object') return false;
    return !this.isWhole || node.members.every(({ name }) => knownKeywords.has(name.value));
  }

  part(keyword: string, name = ''): Shape | undefined {
    const part = this.schema.part(keyword, name);
    return part && this.#classifier.shapeOf(part);
  }

  parts(keyword: string): ReadonlyMap<string, Shape> {
    const parts = [...(this.schema.parts.get(keyword) ?? [])];
    return new Map(parts.map(([name, part]) => [name, this.#classifier.shapeOf(part)]));
  }

  /** Returns a keyword's value as it is written, without the renaming of older drafts. */
  written(keyword: string): JsonNode | undefined {
    return getMember(this.schema.node, keyword);
  }

  /** Returns a short name for messages, such as `string with "enum"`. */
  describe(): string {
    const names = this.impliedBranches?.map((branch) => branch.describe());
    if (names) return names.join(this.kind === 'anyOf' ? ' or ' : ' with ');
    if (this.kind === 'any') return 'any value';
    return this.typeName ?? (/^(array|object|number|string)$/.test(this.kind) ? this.kind : `"${this.kind}"`);
  }

  #listBranches(): readonly Shape[] {
    if (this.impliedBranches) return this.impliedBranches;
    // Since draft 2019-09, Confluent replaces a branch of several kinds with one branch for each kind.
    return [...this.parts(this.kind).values()].flatMap((branch) =>
      !this.isLegacy && branch.kind === 'allOf' ? (branch.impliedBranches ?? branch) : branch,
    );
  }
}

/** Creates the shapes of one schema and its references. The draft of the main schema applies to all. */
export class ShapeClassifier {
  readonly dialect: Dialect;
  readonly #kindsByKeyword = new Map<string, ShapeKind>(combinators.map((keyword) => [keyword, keyword]));
  readonly #shapes = new Map<Subschema, Shape>();
  readonly #budget: StepBudget;

  constructor(dialect: Dialect, budget: StepBudget) {
    this.#budget = budget;
    this.dialect = dialect;
    const legacyKeywords = { 4: draft4Keywords, 6: draft6Keywords }[dialect.draft] ?? draft7Keywords;
    for (const table of [sharedKeywords, isLegacyDraft(dialect) ? legacyKeywords : modernKeywords]) {
      for (const [kind, keywords] of Object.entries(table) as [ShapeKind, string][]) {
        for (const keyword of keywords.split(' ')) this.#kindsByKeyword.set(keyword, kind);
      }
    }
  }

  shapeOf(schema: Subschema): Shape {
    const shape = this.#shapes.get(schema) ?? this.#classify(schema);
    this.#shapes.set(schema, shape);
    return shape;
  }

  /** Returns the text of the keywords that belong to a shape. */
  keyOf(shape: Shape): string {
    const { node } = shape.schema;
    this.#budget.spend((node.end - node.start) / 100);
    if (node.type !== 'object' || shape.isWhole) return equalityKey(node);
    const members = node.members.filter(({ name }) => this.#kindsByKeyword.get(name.value) === shape.kind);
    return `${shape.describe()} ${equalityKey({ ...node, members })}`;
  }

  #classify(schema: Subschema): Shape {
    if (schema.isFalse) return new Shape(this, schema, 'false');
    if (isLegacyDraft(this.dialect) && getMember(schema.node, '$ref')) return new Shape(this, schema, '$ref');
    const typed = schema.strings('type').map((typeName) => {
      const kind = typeName === 'integer' ? 'number' : (typeName as ShapeKind);
      return new Shape(this, schema, kind, { typeName });
    });
    const members = schema.node.type === 'object' ? schema.node.members : [];
    const kinds = new Set(members.flatMap(({ name }) => this.#kindsByKeyword.get(name.value) ?? []));
    for (const { kind } of typed) kinds.delete(kind);
    const isTypeList = schema.values.get('type')?.type === 'array';
    const impliedBranches = [
      ...(isTypeList ? [new Shape(this, schema, 'anyOf', { impliedBranches: typed })] : typed),
      ...[...kinds].map((kind) => new Shape(this, schema, kind)),
    ];
    if (impliedBranches.length > 1) return new Shape(this, schema, 'allOf', { impliedBranches });
    return impliedBranches[0] ?? new Shape(this, schema, 'any');
  }
}
