/**
 * A small value of a JSON Schema: of a few guesses, the first that is valid. Where none is, as with most
 * patterns, the first guess stays, and checking it shows the person what to change.
 */
import { arrayNode, getMember, type JsonNode, objectNode, stringNode, toJsonNode } from '../exactJson.ts';
import { anything, type Subschema } from './subschema.ts';
import { Validator } from './validate.ts';
import { formats } from './values.ts';

export function exampleOf(schema: Subschema): JsonNode {
  return new Examples().of(schema) ?? toJsonNode(null);
}

/** After so many subschemas, only what is required is added. */
const maxOptional = 500;
const maxLength = 1000;

class Examples {
  readonly #validator = new Validator();
  readonly #open = new Set<Subschema>();
  #count = 0;

  /** Undefined where the schema contains itself. */
  of(schema: Subschema): JsonNode | undefined {
    if (this.#open.has(schema)) return undefined;
    this.#count++;
    this.#open.add(schema);
    const found = this.#validator.budget.nested(() => this.#best(schema));
    this.#open.delete(schema);
    return found;
  }

  #best(schema: Subschema): JsonNode | undefined {
    let first: JsonNode | undefined;
    for (const guess of this.#guesses(schema)) {
      if (guess === undefined) continue;
      // A default is printed once for each use.
      this.#validator.budget.spend(guess.end - guess.start);
      if (this.#validator.accepts(schema, guess)) return guess;
      first ??= guess;
    }
    return first;
  }

  *#guesses(schema: Subschema): Generator<JsonNode | undefined> {
    const examples = getMember(schema.node, 'examples');
    yield getMember(schema.node, 'default');
    if (examples?.type === 'array') yield* examples.items;
    yield* schema.choices ?? [];
    const parts = [...schema.list('$ref'), ...schema.list('allOf')].map((part) => this.of(part));
    if (parts.includes(undefined)) return;
    const branches = [...schema.list('anyOf'), ...schema.list('oneOf')];
    for (const branch of nullLast(branches, ({ types }) => types.join())) {
      const value = this.of(branch);
      if (value) yield merged([value, ...parts, this.#object(schema, true)]);
    }
    if (parts.length > 0) yield merged([...parts, this.#object(schema, true)]);
    for (const type of nullLast(schema.types, String)) yield* this.#ofType(schema, type);
  }

  *#ofType(schema: Subschema, type: string): Generator<JsonNode> {
    if (type === 'object') {
      yield this.#object(schema, true);
      yield this.#object(schema, false);
    } else if (type === 'array') {
      yield this.#array(schema);
      yield arrayNode([]);
    } else if (type === 'string') {
      const format = formats.get(schema.texts('format').join());
      const length = Math.min(Number(schema.number('minLength') ?? 0), maxLength);
      yield stringNode(format?.example ?? ''.padEnd(length, 'a'));
      yield* ['a', 'A', '0'].flatMap((one) =>
        [1, 2, 3].map((least) => stringNode(one.repeat(Math.max(least, length)))),
      );
    } else if (type === 'number' || type === 'integer') {
      yield* numbersOf(schema).map(toJsonNode);
    } else {
      yield toJsonNode(type === 'boolean' ? false : null);
    }
  }

  #object(schema: Subschema, withOptional: boolean): JsonNode {
    const required = new Set(schema.texts('required'));
    const names = new Set([...(schema.parts.get('properties')?.keys() ?? []), ...required]);
    this.#validator.budget.spend(names.size);
    return objectNode(
      [...names].flatMap((name) => {
        if (!required.has(name) && !(withOptional && this.#count < maxOptional)) return [];
        const part = schema.part('properties', name) ?? schema.part('additionalProperties') ?? anything;
        const value = this.of(part);
        const isWanted = value && (required.has(name) || this.#validator.accepts(part, value));
        return isWanted ? { name: stringNode(name), value } : [];
      }),
    );
  }

  #array(schema: Subschema): JsonNode {
    const first = schema.list('prefixItems');
    const rest = schema.part('contains') ?? schema.part('items') ?? anything;
    const length = Math.min(Math.max(first.length, Number(schema.number('minItems') ?? 0), 1), maxLength);
    return arrayNode(Array.from({ length }).flatMap((_, index) => this.of(first[index] ?? rest) ?? []));
  }
}

function nullLast<T>(all: readonly T[], typeOf: (one: T) => string): readonly T[] {
  return all.toSorted((one, other) => Number(typeOf(one) === 'null') - Number(typeOf(other) === 'null'));
}

/** The first value; if that is an object, with the properties of the others. */
function merged(values: readonly (JsonNode | undefined)[]): JsonNode | undefined {
  if (values[0]?.type !== 'object') return values[0];
  const members = values.flatMap((value) => (value?.type === 'object' ? value.members : []));
  return objectNode([...new Map(members.map((member) => [member.name.value, member])).values()]);
}

function numbersOf(schema: Subschema): readonly (number | bigint)[] {
  const low = schema.number('minimum') ?? schema.number('exclusiveMinimum') ?? 0;
  const high = schema.number('maximum') ?? schema.number('exclusiveMaximum') ?? 0;
  const step = Number(schema.number('multipleOf') ?? 1);
  const above = (Math.floor(Number(low) / step) + 1) * step;
  const below = (Math.ceil(Number(high) / step) - 1) * step;
  return [0, low, above, high, below, (Number(low) + Number(high)) / 2];
}
