/** Tests that the problems of a value name their field, for each kind of schema. */
import assert from 'node:assert/strict';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import type { SchemaKind } from '../../../../src/formats/schema/schema.ts';

const item = { type: 'record', name: 'Item', fields: [{ name: 'cents', type: ['null', 'int'] }] };
const jsonItem = { properties: { cents: { type: 'integer' } } };
const schemas: Readonly<Record<SchemaKind, string>> = {
  AVRO: JSON.stringify({
    type: 'record',
    name: 'Order',
    fields: [{ name: 'items', type: { type: 'array', items: item } }],
  }),
  PROTOBUF: 'syntax = "proto3"; message Order { repeated Item items = 1; } message Item { int32 cents = 1; }',
  JSON: JSON.stringify({ properties: { items: { items: jsonItem } } }),
};

function findProblem(kind: SchemaKind, json: string): string {
  return readSchema({ kind, text: schemas[kind], references: [] }).encode(json).problems?.[0]?.message ?? '';
}

describe('the problem of a value', () => {
  for (const kind of ['AVRO', 'PROTOBUF', 'JSON'] as const)
    it(`names the field in ${kind}`, () => {
      assert.match(
        findProblem(kind, '{"items":[{"cents":1},{"cents":true}]}'),
        /^items\[1\]\.cents: Expected/,
      );
    });

  it('names the object that lacks a field, unless it is the whole value', () => {
    assert.match(findProblem('AVRO', '{"items":[{}]}'), /^items\[0\]: The field "cents" is missing/);
    assert.match(findProblem('AVRO', '{}'), /^The field "items" is missing/);
  });
});
