/**
 * Creates a small example value for a JSON Schema by trying a few candidates. If no candidate is valid,
 * the first candidate is returned. Validation then shows the user
 * what to change.
 */
import { arrayNode, getMember, type JsonNode, objectNode, stringNode, toJsonNode } from '../exactJson.ts';
import { stringValue } from '../jsonText.ts';
import { createPatternExample } from './patternExample.ts';
import { anySchema, type Subschema } from './subschema.ts';
import { JsonSchemaValidator } from './validate.ts';
import { stringFormats } from './values.ts';

export function createJsonSchemaExample(schema: Subschema): JsonNode {
  return new ExampleBuilder().build(schema) ?? toJsonNode(null);
}

/** After this many subschemas, only required properties are added. */
const maxSubschemasWithOptional = 500;
const maxLength = 1000;

class ExampleBuilder {
  readonly #validator = new JsonSchemaValidator();
  readonly #inProgress = new Set<Subschema>();
  #subschemaCount = 0;

  /** Returns undefined if the schema contains itself. */
  build(schema: Subschema): JsonNode | undefined {
    if (this.#inProgress.has(schema)) return undefined;
    this.#subschemaCount++;
    this.#inProgress.add(schema);
    const example = this.#validator.budget.nested(() => this.#firstValidCandidate(schema));
    this.#inProgress.delete(schema);
    return example;
  }

  #firstValidCandidate(schema: Subschema): JsonNode | undefined {
    let first: JsonNode | undefined;
    for (const candidate of this.#candidates(schema)) {
      if (candidate === undefined) continue;
      // Count the candidate's text length against the budget, because a default is printed again for each
      // use.
      this.#validator.budget.spend(candidate.end - candidate.start);
      if (this.#validator.accepts(schema, candidate)) return candidate;
      first ??= candidate;
    }
    return first;
  }

  *#candidates(schema: Subschema): Generator<JsonNode | undefined> {
    const examples = getMember(schema.node, 'examples');
    yield getMember(schema.node, 'default');
    if (examples?.type === 'array') yield* examples.items;
    yield* schema.choices ?? [];
    const parts = [...schema.list('$ref'), ...schema.list('allOf')].map((part) => this.build(part));
    if (parts.includes(undefined)) return;
    const branches = [...schema.list('anyOf'), ...schema.list('oneOf')];
    for (const branch of nullLast(branches, ({ types }) => types.join())) {
      const value = this.build(branch);
      if (value) yield mergeObjects([value, ...parts, this.#buildObject(schema, true)]);
    }
    if (parts.length > 0) yield mergeObjects([...parts, this.#buildObject(schema, true)]);
    for (const type of nullLast(schema.types, String)) yield* this.#candidatesForType(schema, type);
  }

  *#candidatesForType(schema: Subschema, type: string): Generator<JsonNode> {
    if (type === 'object') {
      yield this.#buildObject(schema, true);
      yield this.#buildObject(schema, false);
    } else if (type === 'array') {
      yield this.#buildArray(schema);
      yield arrayNode([]);
    } else if (type === 'string') {
      const format = stringFormats.get(stringValue(getMember(schema.node, 'format')) ?? '');
      const length = Math.min(Number(schema.number('minLength') ?? 0), maxLength);
      yield stringNode(format?.example ?? ''.padEnd(length, 'a'));
      yield* schema.strings('pattern').map((pattern) => stringNode(createPatternExample(pattern, length)));
      yield* ['a', 'A', '0'].flatMap((character) =>
        [1, 2, 3].map((minLength) => stringNode(character.repeat(Math.max(minLength, length)))),
      );
    } else if (type === 'number' || type === 'integer') {
      yield* numberCandidates(schema).map(toJsonNode);
    } else {
      yield toJsonNode(type === 'boolean' ? false : null);
    }
  }

  #buildObject(schema: Subschema, withOptional: boolean): JsonNode {
    const required = new Set(schema.strings('required'));
    const names = new Set([...(schema.parts.get('properties')?.keys() ?? []), ...required]);
    this.#validator.budget.spend(names.size);
    return objectNode(
      [...names].flatMap((name) => {
        if (!required.has(name) && !(withOptional && this.#subschemaCount < maxSubschemasWithOptional))
          return [];
        const part = schema.part('properties', name) ?? schema.part('additionalProperties') ?? anySchema;
        const value = this.build(part);
        const isIncluded = value && (required.has(name) || this.#validator.accepts(part, value));
        return isIncluded ? { name: stringNode(name), value } : [];
      }),
    );
  }

  #buildArray(schema: Subschema): JsonNode {
    const prefixSchemas = schema.list('prefixItems');
    const itemSchema = schema.part('contains') ?? schema.part('items') ?? anySchema;
    const length = Math.min(
      Math.max(prefixSchemas.length, Number(schema.number('minItems') ?? 0), 1),
      maxLength,
    );
    return arrayNode(
      Array.from({ length }).flatMap((_, index) => this.build(prefixSchemas[index] ?? itemSchema) ?? []),
    );
  }
}

function nullLast<T>(items: readonly T[], typeOf: (item: T) => string): readonly T[] {
  return items.toSorted((item, other) => Number(typeOf(item) === 'null') - Number(typeOf(other) === 'null'));
}

/** Returns the first value. If it is an object, the properties of the other values are merged into it. */
function mergeObjects(values: readonly (JsonNode | undefined)[]): JsonNode | undefined {
  if (values[0]?.type !== 'object') return values[0];
  const members = values.flatMap((value) => (value?.type === 'object' ? value.members : []));
  return objectNode([...new Map(members.map((member) => [member.name.value, member])).values()]);
}

function numberCandidates(schema: Subschema): readonly (number | bigint)[] {
  const low = schema.number('minimum') ?? schema.number('exclusiveMinimum') ?? 0;
  const high = schema.number('maximum') ?? schema.number('exclusiveMaximum') ?? 0;
  const step = Number(schema.number('multipleOf') ?? 1);
  const multipleAboveLow = (Math.floor(Number(low) / step) + 1) * step;
  const multipleBelowHigh = (Math.ceil(Number(high) / step) - 1) * step;
  return [0, low, multipleAboveLow, high, multipleBelowHigh, (Number(low) + Number(high)) / 2];
}
