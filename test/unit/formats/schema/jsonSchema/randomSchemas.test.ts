/** Uses random JSON Schemas to compare validation with Ajv, and to test invariants of compatibility. */
import assert from 'node:assert/strict';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { findIncompatibilities, readSchema } from '../../../../../src/formats/schema/kinds.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { $schema, source } from './schemas.ts';

const runs = { seed: 18, numRuns: scaleRuns(200) };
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

describe('random JSON Schemas', () => {
  let values: readonly unknown[];

  before(async () => {
    values = await fc.sample(value(2), { seed: 18, numRuns: 60 });
  });

  const acceptedValues = (jsonSchema: object): unknown[] => {
    const read = readSchema(source(jsonSchema));
    return values.filter((sample) => read.encode(JSON.stringify(sample)).problems === undefined);
  };

  it('accepts the same values as Ajv', async () => {
    const options = { strict: false, meta: false, validateSchema: false, allErrors: true };
    await fc.assert(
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

  for (const draft of [{}, { $schema }]) {
    it(`finds a schema compatible with itself and with a union that contains it, in ${draft.$schema ?? 'draft 7'}`, async () => {
      await fc.assert(
        fc.property(schema(2), schema(1), (first, second) => {
          const check = (reader: object, writer: object) =>
            findIncompatibilities(source({ ...draft, ...reader }), source({ ...draft, ...writer }));
          assert.deepEqual(check(first, first), []);
          // A `$ref` to the root would change its meaning with the union.
          if (JSON.stringify(first).includes('$ref')) return;
          assert.deepEqual(check({ anyOf: [second, first] }, { anyOf: [first] }), []);
        }),
        runs,
      );
    });
  }
});
