/**
 * Checks whether every value that one JSON Schema allows is also valid in another. In general, this question
 * is undecidable, so only some keywords are compared. A change to any other keyword is reported as
 * incompatible.
 */
import { printJson } from '../exactJson.ts';
import type { Incompatibility, TextRange } from '../schema.ts';
import { anySchema, bounds, isWithin, type Subschema } from './subschema.ts';
import { JsonSchemaValidator } from './validate.ts';

export function findJsonIncompatibilities(reader: Subschema, writer: Subschema): readonly Incompatibility[] {
  return new CompatibilityChecker().compare(reader, writer, { path: [], range: undefined });
}

interface SchemaLocation {
  /** Property names, with `*` for array items and additional properties. */
  readonly path: readonly string[];
  readonly range: TextRange | undefined;
}

type Incompatibilities = readonly Incompatibility[];

const maxIncompatibilities = 100;
const comparedKeywords = new Set([
  'type',
  'enum',
  'const',
  'properties',
  'required',
  'additionalProperties',
  'items',
  '$ref',
  ...bounds.map(({ keyword }) => keyword),
]);
/** Removing one of these keywords can make a sibling keyword stricter. */
const coupledKeywords = ['patternProperties', 'prefixItems', 'minContains'];

class CompatibilityChecker {
  readonly #validator = new JsonSchemaValidator();
  /**
   * The pairs that are known to be compatible. A pair also counts as compatible while it is being compared,
   * so that recursive schemas do not cause an endless loop.
   */
  readonly #compatiblePairs = new SubschemaPairs();

  compare(reader: Subschema, writer: Subschema, parentLocation: SchemaLocation): Incompatibilities {
    if (writer.isFalse || reader === anySchema) return [];
    const previousPairCount = this.#compatiblePairs.size;
    if (!this.#compatiblePairs.add(reader, writer)) return [];
    const at = { path: parentLocation.path, range: reader.range ?? parentLocation.range };
    const incompatibilities = this.#validator.budget.nested(() => this.#differences(reader, writer, at));
    if (incompatibilities.length > 0) this.#compatiblePairs.truncate(previousPairCount);
    return incompatibilities.slice(0, maxIncompatibilities);
  }

  #differences(reader: Subschema, writer: Subschema, at: SchemaLocation): Incompatibilities {
    if (this.#areSame(reader, writer)) return [];
    if (reader.isFalse)
      return [
        incompatibility('VALUE_NOT_ALLOWED', at, 'The writer allows a value here, and the reader does not.'),
      ];
    const [onlyKeyword = '', ...others] = writer.keywords;
    if (others.length === 0 && ['$ref', 'anyOf', 'oneOf'].includes(onlyKeyword)) {
      return writer.list(onlyKeyword).flatMap((branch) => this.compare(reader, branch, at));
    }
    const types = writer.types.filter((type) => !reader.allows(type));
    return (
      this.#compareEnums(reader, writer, at) ??
      (types.length > 0
        ? [
            incompatibility(
              'TYPE_CHANGED',
              at,
              `${writer.values.has('type') ? types.join(', ') : 'A value of any type'} cannot be read as ${reader.types.join(' or ')}.`,
            ),
          ]
        : [
            ...narrowedBounds(reader, writer, at),
            ...(writer.allows('object') ? this.#compareProperties(reader, writer, at) : []),
            ...(writer.allows('array') ? this.#compareRemaining('items', reader, writer, at) : []),
            ...reader.list('$ref').flatMap((part) => this.compare(part, writer.part('$ref') ?? writer, at)),
            ...this.#compareOtherKeywords(reader, writer, at),
          ])
    );
  }

  /**
   * Compares `enum` and `const` by validating each of the writer's values. Returns undefined if neither
   * schema lists its values.
   */
  #compareEnums(reader: Subschema, writer: Subschema, at: SchemaLocation): Incompatibilities | undefined {
    const validator = this.#validator;
    if (writer.choices === undefined) {
      return (
        reader.choices && [incompatibility('ENUM_ADDED', at, 'Only the reader limits the values to a list.')]
      );
    }
    const rejected = writer.choices.filter(
      (value) => validator.accepts(writer, value) && !validator.accepts(reader, value),
    );
    if (rejected.length === 0) return validator.patterns.hasSkipped ? [notCompared('pattern', at)] : [];
    const examples = rejected.slice(0, 10).map((value) => printJson(value));
    return [incompatibility('ENUM_NARROWED', at, `The reader does not allow ${examples.join(', ')}.`)];
  }

  #compareProperties(reader: Subschema, writer: Subschema, at: SchemaLocation): Incompatibilities {
    const required = new Set(reader.strings('required'));
    for (const name of writer.strings('required')) required.delete(name);
    const declaredNames = [reader, writer].flatMap(({ parts }) => [
      ...(parts.get('properties')?.keys() ?? []),
    ]);
    this.#validator.budget.spend(declaredNames.length + required.size + writer.items('required').length);
    const incompatibilities = [...new Set([...declaredNames, ...required])].flatMap((name) => {
      const propertyLocation = {
        path: [...at.path, name],
        range: reader.part('properties', name)?.range ?? at.range,
      };
      return required.has(name)
        ? incompatibility(
            'REQUIRED_PROPERTY_ADDED',
            propertyLocation,
            'The reader requires it, and the writer does not.',
          )
        : this.#compareProperty(name, reader, writer, propertyLocation);
    });
    return [...incompatibilities, ...this.#compareRemaining('additionalProperties', reader, writer, at)];
  }

  #compareProperty(
    name: string,
    reader: Subschema,
    writer: Subschema,
    at: SchemaLocation,
  ): Incompatibilities {
    const additionalSchema = writer.parts.has('patternProperties')
      ? undefined
      : writer.part('additionalProperties');
    const writerSchema = writer.part('properties', name) ?? additionalSchema;
    const readerSchema = reader.part('properties', name) ?? reader.part('additionalProperties');
    const incompatibilities = this.compare(readerSchema ?? anySchema, writerSchema ?? anySchema, at);
    if (incompatibilities.length === 0 || writerSchema !== undefined) return incompatibilities;
    const message =
      'The writer does not declare it and has no "additionalProperties": false, so it may hold any value.';
    return [incompatibility('PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL', at, message)];
  }

  #compareRemaining(
    keyword: string,
    reader: Subschema,
    writer: Subschema,
    at: SchemaLocation,
  ): Incompatibilities {
    const readerSchema = reader.part(keyword) ?? anySchema;
    const incompatibilities = this.compare(readerSchema, writer.part(keyword) ?? anySchema, {
      ...at,
      path: [...at.path, '*'],
    });
    if (incompatibilities.length === 0 || !readerSchema.isFalse) return incompatibilities;
    return [
      incompatibility(
        'CONTENT_MODEL_CLOSED',
        { ...at, range: readerSchema.range ?? at.range },
        `Only the reader has "${keyword}": false.`,
      ),
    ];
  }

  #compareOtherKeywords(reader: Subschema, writer: Subschema, at: SchemaLocation): Incompatibilities {
    return [...new Set([...reader.keywords, ...coupledKeywords])].flatMap((keyword) => {
      // The effect of `unevaluatedProperties` and `unevaluatedItems` depends on all other keywords.
      if (keyword.startsWith('unevaluated')) return notCompared(keyword, at);
      if (comparedKeywords.has(keyword) || this.#areSame(reader, writer, [keyword])) return [];
      const branches = reader.list(keyword);
      this.#validator.budget.spend(branches.length);
      if (keyword !== 'anyOf' && !(keyword === 'oneOf' && haveDisjointTypes(branches)))
        return notCompared(keyword, at);
      const results = branches
        .filter((branch) => writer.types.some((type) => (branch.part('$ref') ?? branch).allows(type)))
        .map((branch) => this.compare(branch, writer, at));
      const [closestResult] = results.sort((a, b) => a.length - b.length);
      return (
        closestResult ??
        incompatibility('TYPE_CHANGED', at, `No schema of "${keyword}" can read ${writer.types.join(', ')}.`)
      );
    });
  }

  /**
   * Returns true if two subschemas and everything they refer to are equal.
   * @param onlyKeywords Limits the top-level comparison to these keywords.
   */
  #areSame(first: Subschema, second: Subschema, onlyKeywords?: readonly string[]): boolean {
    const pairs = new SubschemaPairs();
    const isSame = (left: Subschema, right: Subschema, keywords = [...left.keywords, ...right.keywords]) =>
      left.isFalse === right.isFalse &&
      keywords.every((keyword) => this.#isSameKeyword(keyword, left, right, pairs));
    if (!isSame(first, second, onlyKeywords && [...onlyKeywords])) return false;
    for (const [left, right] of pairs.all) if (!isSame(left, right)) return false;
    return true;
  }

  /** @param pairs Receives the nested subschemas that must also be equal. */
  #isSameKeyword(keyword: string, left: Subschema, right: Subschema, pairs: SubschemaPairs): boolean {
    const [leftValue, rightValue] = [left, right].map(({ values, parts }) => {
      const value = values.get(keyword);
      return value ? this.#validator.identity(value) : parts.get(keyword)?.size;
    });
    if (leftValue !== rightValue) return false;
    for (const [name, part] of left.parts.get(keyword) ?? []) {
      const counterpart = right.part(keyword, name);
      if (counterpart === undefined) return false;
      this.#validator.budget.spend(1);
      pairs.add(part, counterpart);
    }
    return true;
  }
}

/** A set of pairs in insertion order. */
class SubschemaPairs {
  readonly all: (readonly [Subschema, Subschema])[] = [];
  readonly #index = new Map<Subschema, Set<Subschema>>();

  get size(): number {
    return this.all.length;
  }

  /** Adds a pair. Returns true if it is new. */
  add(left: Subschema, right: Subschema): boolean {
    const partners = this.#index.get(left) ?? new Set();
    if (partners.has(right)) return false;
    this.#index.set(left, partners.add(right));
    this.all.push([left, right]);
    return true;
  }

  truncate(count: number): void {
    for (const [left, right] of this.all.splice(count)) this.#index.get(left)?.delete(right);
  }
}

/** Returns true if no two branches share a type. `oneOf` is then equivalent to `anyOf`. */
function haveDisjointTypes(branches: readonly Subschema[]): boolean {
  const types = branches.flatMap((branch) => (branch.part('$ref') ?? branch).types);
  return new Set(types.map((type) => (type === 'integer' ? 'number' : type))).size === types.length;
}

function narrowedBounds(reader: Subschema, writer: Subschema, at: SchemaLocation): Incompatibilities {
  return bounds.flatMap((bound) => {
    const limit = reader.number(bound.keyword);
    if (limit === undefined || !writer.allows(bound.type === 'number' ? 'integer' : bound.type)) return [];
    const writerLimit = writer.number(bound.keyword);
    if (writerLimit !== undefined && (writerLimit === limit || isWithin(writerLimit, bound, limit)))
      return [];
    return incompatibility(
      'BOUND_NARROWED',
      at,
      `"${bound.keyword}" is ${limit} for the reader, and ${writerLimit ?? 'not set'} for the writer.`,
    );
  });
}

function notCompared(keyword: string, at: SchemaLocation): Incompatibility {
  const message = `Eddy cannot compare this change, because of "${keyword}". To skip the check, set the compatibility level to NONE.`;
  return incompatibility('KEYWORD_NOT_COMPARED', at, message);
}

function incompatibility(
  type: string,
  { path, range }: SchemaLocation,
  description: string,
): Incompatibility {
  const message = path.length === 0 ? description : `Property "${path.join('.')}": ${description}`;
  return { type, location: `#/${path.join('/')}`, message, ...(range && { range }) };
}
