/**
 * Whether every value that one JSON Schema allows is valid in another. That cannot be decided in general: a
 * change of a keyword that is not compared here is refused by its name, never taken for compatible.
 */
import { printJson } from '../exactJson.ts';
import type { Incompatibility, TextPlace } from '../schema.ts';
import { anything, bounds, isWithin, type Subschema } from './subschema.ts';
import { Validator } from './validate.ts';

export function findJsonIncompatibilities(reader: Subschema, writer: Subschema): readonly Incompatibility[] {
  return new Comparison().compare(reader, writer, { path: [], place: undefined });
}

interface Where {
  /** Names of properties, and `*` for items and other properties. */
  readonly path: readonly string[];
  readonly place: TextPlace | undefined;
}

type Found = readonly Incompatibility[];

const maxFound = 100;
const compared = new Set([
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
/** Without one of these, a keyword beside it may allow less. */
const coupled = ['patternProperties', 'prefixItems', 'minContains'];

class Comparison {
  readonly #validator = new Validator();
  /** A pair that is being compared counts as compatible, so that cycles end. */
  readonly #compatible = new Pairs();

  compare(reader: Subschema, writer: Subschema, around: Where): Found {
    if (writer.isFalse || reader === anything) return [];
    const before = this.#compatible.size;
    if (!this.#compatible.add(reader, writer)) return [];
    const at = { path: around.path, place: reader.place ?? around.place };
    const found = this.#validator.budget.nested(() => this.#differences(reader, writer, at));
    if (found.length > 0) this.#compatible.keepFirst(before);
    return found.slice(0, maxFound);
  }

  #differences(reader: Subschema, writer: Subschema, at: Where): Found {
    if (this.#areSame(reader, writer)) return [];
    if (reader.isFalse)
      return [fault('VALUE_NOT_ALLOWED', at, 'The writer allows a value here, and the reader does not.')];
    const [only = '', ...others] = writer.keywords;
    if (others.length === 0 && ['$ref', 'anyOf', 'oneOf'].includes(only)) {
      return writer.list(only).flatMap((branch) => this.compare(reader, branch, at));
    }
    const types = writer.types.filter((type) => !reader.allows(type));
    return (
      this.#choices(reader, writer, at) ??
      (types.length > 0
        ? [
            fault(
              'TYPE_CHANGED',
              at,
              `${writer.values.has('type') ? types.join(', ') : 'A value of any type'} cannot be read as ${reader.types.join(' or ')}.`,
            ),
          ]
        : [
            ...narrowedBounds(reader, writer, at),
            ...(writer.allows('object') ? this.#properties(reader, writer, at) : []),
            ...(writer.allows('array') ? this.#rest('items', reader, writer, at) : []),
            ...reader.list('$ref').flatMap((part) => this.compare(part, writer.part('$ref') ?? writer, at)),
            ...this.#otherKeywords(reader, writer, at),
          ])
    );
  }

  /** Where the writer lists its values, each is tried. Undefined when that decides nothing. */
  #choices(reader: Subschema, writer: Subschema, at: Where): Found | undefined {
    const validator = this.#validator;
    if (writer.choices === undefined) {
      return reader.choices && [fault('ENUM_ADDED', at, 'Only the reader limits the values to a list.')];
    }
    const lost = writer.choices.filter(
      (one) => validator.accepts(writer, one) && !validator.accepts(reader, one),
    );
    if (lost.length === 0) return validator.patterns.hasSkipped ? [notCompared('pattern', at)] : [];
    const shown = lost.slice(0, 10).map((value) => printJson(value));
    return [fault('ENUM_NARROWED', at, `The reader does not allow ${shown.join(', ')}.`)];
  }

  #properties(reader: Subschema, writer: Subschema, at: Where): Found {
    const required = new Set(reader.texts('required'));
    for (const name of writer.texts('required')) required.delete(name);
    const declared = [reader, writer].flatMap(({ parts }) => [...(parts.get('properties')?.keys() ?? [])]);
    this.#validator.budget.spend(declared.length + required.size + writer.items('required').length);
    const found = [...new Set([...declared, ...required])].flatMap((name) => {
      const here = { path: [...at.path, name], place: reader.part('properties', name)?.place ?? at.place };
      return required.has(name)
        ? fault('REQUIRED_PROPERTY_ADDED', here, 'The reader requires it, and the writer does not.')
        : this.#property(name, reader, writer, here);
    });
    return [...found, ...this.#rest('additionalProperties', reader, writer, at)];
  }

  #property(name: string, reader: Subschema, writer: Subschema, at: Where): Found {
    const other = writer.parts.has('patternProperties') ? undefined : writer.part('additionalProperties');
    const written = writer.part('properties', name) ?? other;
    const read = reader.part('properties', name) ?? reader.part('additionalProperties');
    const found = this.compare(read ?? anything, written ?? anything, at);
    if (found.length === 0 || written !== undefined) return found;
    const message =
      'The writer does not declare it and has no "additionalProperties": false, so it may hold any value.';
    return [fault('PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL', at, message)];
  }

  #rest(keyword: string, reader: Subschema, writer: Subschema, at: Where): Found {
    const read = reader.part(keyword) ?? anything;
    const found = this.compare(read, writer.part(keyword) ?? anything, { ...at, path: [...at.path, '*'] });
    if (found.length === 0 || !read.isFalse) return found;
    return [
      fault(
        'CONTENT_MODEL_CLOSED',
        { ...at, place: read.place ?? at.place },
        `Only the reader has "${keyword}": false.`,
      ),
    ];
  }

  #otherKeywords(reader: Subschema, writer: Subschema, at: Where): Found {
    return [...new Set([...reader.keywords, ...coupled])].flatMap((keyword) => {
      // What these two allow depends on all the other keywords.
      if (keyword.startsWith('unevaluated')) return notCompared(keyword, at);
      if (compared.has(keyword) || this.#areSame(reader, writer, [keyword])) return [];
      const branches = reader.list(keyword);
      this.#validator.budget.spend(branches.length);
      if (keyword !== 'anyOf' && !(keyword === 'oneOf' && haveOwnTypes(branches)))
        return notCompared(keyword, at);
      const tried = branches
        .filter((branch) => writer.types.some((type) => (branch.part('$ref') ?? branch).allows(type)))
        .map((branch) => this.compare(branch, writer, at));
      const [nearest] = tried.sort((one, other) => one.length - other.length);
      return (
        nearest ?? fault('TYPE_CHANGED', at, `No schema of "${keyword}" can read ${writer.types.join(', ')}.`)
      );
    });
  }

  /** With all that they refer to. @param only the keywords to look at in these two */
  #areSame(first: Subschema, second: Subschema, only?: readonly string[]): boolean {
    const pairs = new Pairs();
    const isSame = (one: Subschema, other: Subschema, keywords = [...one.keywords, ...other.keywords]) =>
      one.isFalse === other.isFalse &&
      keywords.every((keyword) => this.#isSameKeyword(keyword, one, other, pairs));
    if (!isSame(first, second, only && [...only])) return false;
    for (const [one, other] of pairs.all) if (!isSame(one, other)) return false;
    return true;
  }

  /** @param pairs gets the subschemas that must be the same, too */
  #isSameKeyword(keyword: string, one: Subschema, other: Subschema, pairs: Pairs): boolean {
    const [mine, theirs] = [one, other].map(({ values, parts }) => {
      const value = values.get(keyword);
      return value ? this.#validator.identity(value) : parts.get(keyword)?.size;
    });
    if (mine !== theirs) return false;
    for (const [name, part] of one.parts.get(keyword) ?? []) {
      const counterpart = other.part(keyword, name);
      if (counterpart === undefined) return false;
      this.#validator.budget.spend(1);
      pairs.add(part, counterpart);
    }
    return true;
  }
}

/** A set of pairs in the order in which they were added. */
class Pairs {
  readonly all: (readonly [Subschema, Subschema])[] = [];
  readonly #known = new Map<Subschema, Set<Subschema>>();

  get size(): number {
    return this.all.length;
  }

  /** @returns whether it is new */
  add(one: Subschema, other: Subschema): boolean {
    const known = this.#known.get(one) ?? new Set();
    if (known.has(other)) return false;
    this.#known.set(one, known.add(other));
    this.all.push([one, other]);
    return true;
  }

  keepFirst(count: number): void {
    for (const [one, other] of this.all.splice(count)) this.#known.get(one)?.delete(other);
  }
}

/** Then no value matches two of them, and `oneOf` means the same as `anyOf`. */
function haveOwnTypes(branches: readonly Subschema[]): boolean {
  const types = branches.flatMap((branch) => (branch.part('$ref') ?? branch).types);
  return new Set(types.map((type) => (type === 'integer' ? 'number' : type))).size === types.length;
}

function narrowedBounds(reader: Subschema, writer: Subschema, at: Where): Found {
  return bounds.flatMap((bound) => {
    const limit = reader.number(bound.keyword);
    if (limit === undefined || !writer.allows(bound.type === 'number' ? 'integer' : bound.type)) return [];
    const before = writer.number(bound.keyword);
    if (before !== undefined && (before === limit || isWithin(before, bound, limit))) return [];
    return fault(
      'BOUND_NARROWED',
      at,
      `"${bound.keyword}" is ${limit} for the reader, and ${before ?? 'not set'} for the writer.`,
    );
  });
}

function notCompared(keyword: string, at: Where): Incompatibility {
  const message = `Eddy cannot compare this change, because of "${keyword}". To skip the check, set the compatibility level to NONE.`;
  return fault('KEYWORD_NOT_COMPARED', at, message);
}

function fault(type: string, { path, place }: Where, what: string): Incompatibility {
  const message = path.length === 0 ? what : `Property "${path.join('.')}": ${what}`;
  return { type, location: `#/${path.join('/')}`, message, ...(place && { place }) };
}
