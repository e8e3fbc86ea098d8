/**
 * Random JSON Schemas and values: Eddy's verdicts against Ajv's, and compatibility against the values
 * themselves.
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
const few = <T>(items: fc.Arbitrary<T>) => fc.array(items, { minLength: 1, maxLength: 3 });
const named = <T>(items: fc.Arbitrary<T>) =>
  fc.dictionary(name, items, { maxKeys: 3, noNullPrototype: true });
const under = (keywords: string, items: fc.Arbitrary<unknown>) =>
  fc.tuple(fc.constantFrom(...keywords.split(' ')), items);

function value(depth: number): fc.Arbitrary<unknown> {
  return depth === 0 ? scalar : fc.oneof(scalar, few(value(depth - 1)), named(value(depth - 1)));
}

function schema(depth: number): fc.Arbitrary<object> {
  const inner =
    depth === 0 ? fc.boolean() : fc.oneof(fc.boolean(), { weight: 5, arbitrary: schema(depth - 1) });
  const keyword = fc.oneof(
    under(
      'type',
      fc.constantFrom<unknown>('object', 'array', 'string', 'number', 'integer', ['null', 'string']),
    ),
    under(
      'minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength',
      fc.constantFrom(1, 2),
    ),
    under('minItems maxItems minProperties maxProperties minContains maxContains', fc.nat(2)),
    fc.oneof(
      under('enum', few(value(1))),
      under('const', scalar),
      under('pattern', name),
      under('uniqueItems', fc.boolean()),
    ),
    fc.oneof(under('required', names), under('dependentRequired', named(names))),
    under('properties properties patternProperties dependentSchemas', named(inner)),
    under('items additionalProperties', fc.oneof(inner, fc.constant({ $ref: '#' }))),
    under('not if then else contains propertyNames', inner),
    under('allOf anyOf oneOf prefixItems', few(inner)),
  );
  return few(keyword).map(Object.fromEntries);
}

function sourceOf(jsonSchema: object): SchemaSource {
  return { kind: 'JSON', text: JSON.stringify(jsonSchema), references: [] };
}

describe('random JSON Schemas', () => {
  const values = fc.sample(value(2), { seed: 18, numRuns: 60 });
  const accepted = (jsonSchema: object): unknown[] => {
    const read = readSchema(sourceOf(jsonSchema));
    return values.filter((one) => read.encode(JSON.stringify(one)).problems === undefined);
  };

  it('accept the values that Ajv accepts', () => {
    const options = { strict: false, meta: false, validateSchema: false, allErrors: true };
    fc.assert(
      fc.property(schema(2), (jsonSchema) => {
        const validate = new Ajv2020(options).compile(jsonSchema);
        assert.deepEqual(
          accepted(jsonSchema),
          values.filter((one) => validate(one)),
        );
      }),
      runs,
    );
  });

  it('are compatible only if the reader accepts all that the writer does', () => {
    let compatible = 0;
    const check = (reader: object, writer: object): void => {
      if (findIncompatibilities(sourceOf(reader), sourceOf(writer)).length > 0) return;
      compatible++;
      const read = accepted(reader);
      assert.deepEqual(
        accepted(writer).filter((one) => !read.includes(one)),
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
