/** Tests the conversion of payload types to JSON Schema, and its limits. */
import assert from 'node:assert/strict';
import type { Field, PayloadType } from '../../../../../src/analysis/scan/payload/payloadType.ts';
import { SchemaWriter } from '../../../../../src/analysis/scan/payload/schemaWriter.ts';

function reference(name: string, create?: () => PayloadType): PayloadType {
  return {
    kind: 'reference',
    name,
    resolve: () => create && { type: create(), declaration: { path: 'a', line: 0 } },
  };
}

function field(name: string, type: PayloadType, isRequired = false): Field {
  return { name, type, isRequired };
}

function write(type: PayloadType) {
  const writer = new SchemaWriter({ isExhausted: false });
  return { schema: JSON.parse(JSON.stringify(writer.write(type))), gaps: writer.gaps };
}

describe('SchemaWriter', () => {
  it('puts inherited fields first, and lets a type replace them', () => {
    const fields = [field('id', { kind: 'string' }), field('type', { kind: 'string' })];
    const parents = [reference('Event', () => ({ kind: 'object', fields }))];
    const own = [
      field('total', { kind: 'number' }),
      field('type', { kind: 'enum', values: ['order'] }, true),
    ];
    const { schema } = write({ kind: 'object', name: 'Order', parents, fields: own });
    assert.deepEqual(Object.entries(schema.properties), [
      ['id', { type: 'string' }],
      ['type', { enum: ['order'] }],
      ['total', { type: 'number' }],
    ]);
    assert.deepEqual(
      [schema.title, schema.required, schema.additionalProperties],
      ['Order', ['type'], false],
    );
  });

  it('names the fields and parents whose type is outside the workspace', () => {
    const item: PayloadType = { kind: 'object', fields: [field('price', reference('Money'))] };
    const fields = [field('items', { kind: 'list', item })];
    const { schema, gaps } = write({ kind: 'object', parents: [reference('Base')], fields });
    assert.equal(schema.additionalProperties, true);
    assert.deepEqual(gaps, [
      { field: '', typeName: 'Base', reason: 'external' },
      { field: 'items[].price', typeName: 'Money', reason: 'external' },
    ]);
  });

  it('ends at a type that contains itself, without reporting a gap', () => {
    const node: PayloadType = reference('Node', () => ({ kind: 'object', fields: [field('next', node)] }));
    const { schema, gaps } = write(node);
    assert.deepEqual([schema.properties, gaps], [{ next: { 'x-unknown': true } }, []]);
  });

  it('limits a type that expands without end', () => {
    const expand = (name: string): PayloadType =>
      reference(name, () => ({
        kind: 'object',
        fields: [...'abcd'].map((key) => field(key, expand(name + key))),
      }));
    const { schema, gaps } = write(expand('T'));
    assert.ok(JSON.stringify(schema).length < 200_000);
    assert.deepEqual(new Set(gaps.map(({ reason }) => reason)), new Set(['limit']));
  });
});
