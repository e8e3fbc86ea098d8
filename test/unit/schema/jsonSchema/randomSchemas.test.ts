/**
 * Uses random JSON Schemas to compare validation with Ajv and to check compatibility against sample values.
 */
import assert from 'node:assert/strict';
import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { findIncompatibilities, readSchema } from '../../../../src/schema/kinds.ts';
import type { SchemaSource } from '../../../../src/schema/schema.ts';

const runs = { seed: 18, numRuns: 200 };
const name = fc.constantFrom('a', 'b', 'ab');
const names = fc.uniqueArray(name, { maxLength: 2 });
const scalar = fc.constantFrom<unknown>(null, true, 0, 1, 2, 1.5, -1, '', 'a', 'ab', '😀');
const smallArray = <T>(items: fc.Arbitrary<T>) => fc.array(items, { minLength: 1, maxLength: 3 });
const smallObject = <T>(items: fc.Arbitrary<T>) =>
  fc.dictionary(name, items, { maxKeys: 3, noNullPrototype: true });
const keywordEntry = (keywords: string, items: fc.Arbitrary<unknown>) =>
  fc.tuple(fc.constantFrom(...keywords.split(' ')), items);

function value(depth: number): fc.Arbitrary<unknown> {
  return depth === 0 ? scalar : fc.oneof(scalar, smallArray(value(depth - 1)), smallObject(value(depth - 1)));
}

function schema(depth: number): fc.Arbitrary<object> {
  const inner =
    depth === 0 ? fc.boolean() : fc.oneof(fc.boolean(), { weight: 5, arbitrary: schema(depth - 1) });
  const keyword = fc.oneof(
    keywordEntry(
      'type',
      fc.constantFrom<unknown>('object', 'array', 'string', 'number', 'integer', ['null', 'string']),
    ),
    keywordEntry(
      'minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength',
      fc.constantFrom(1, 2),
    ),
    keywordEntry('minItems maxItems minProperties maxProperties minContains maxContains', fc.nat(2)),
    fc.oneof(
      keywordEntry('enum', smallArray(value(1))),
      keywordEntry('const', scalar),
      keywordEntry('pattern', name),
      keywordEntry('uniqueItems', fc.boolean()),
    ),
    fc.oneof(keywordEntry('required', names), keywordEntry('dependentRequired', smallObject(names))),
    keywordEntry('properties properties patternProperties dependentSchemas', smallObject(inner)),
    keywordEntry('items additionalProperties', fc.oneof(inner, fc.constant({ $ref: '#' }))),
    keywordEntry('not if then else contains propertyNames', inner),
    keywordEntry('allOf anyOf oneOf prefixItems', smallArray(inner)),
  );
  return smallArray(keyword).map(Object.fromEntries);
}

function toSource(jsonSchema: object): SchemaSource {
  return { kind: 'JSON', text: JSON.stringify(jsonSchema), references: [] };
}

describe('random JSON Schemas', () => {
  const values = fc.sample(value(2), { seed: 18, numRuns: 60 });
  const acceptedValues = (jsonSchema: object): unknown[] => {
    const read = readSchema(toSource(jsonSchema));
    return values.filter((sample) => read.encode(JSON.stringify(sample)).problems === undefined);
  };

  it('accepts the same values as Ajv', () => {
    const options = { strict: false, meta: false, validateSchema: false, allErrors: true };
    fc.assert(
      fc.property(schema(2), (jsonSchema) => {
        const validate = new Ajv2020(options).compile(jsonSchema);
        assert.deepEqual(
          acceptedValues(jsonSchema),
          values.filter((sample) => validate(sample)),
        );
      }),
      runs,
    );
  });

  it('reports compatibility only if the reader accepts every value that the writer accepts', () => {
    let compatible = 0;
    const check = (reader: object, writer: object): void => {
      if (findIncompatibilities(toSource(reader), toSource(writer)).length > 0) return;
      compatible++;
      const read = acceptedValues(reader);
      assert.deepEqual(
        acceptedValues(writer).filter((sample) => !read.includes(sample)),
        [],
      );
    };
    fc.assert(
      fc.property(schema(2), schema(1), (base, change) => {
        check(base, { ...base, ...change });
        check({ ...base, ...change }, base);
        check(change, base);
      }),
      runs,
    );
    assert.ok(compatible > runs.numRuns / 2, `only ${compatible} pairs were compatible`);
  });
});
