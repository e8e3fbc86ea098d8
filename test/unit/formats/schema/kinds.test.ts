/** Tests behaviour that all schema types share: equality, references and problem ranges. */
import assert from 'node:assert/strict';
import * as kinds from '../../../../src/formats/schema/kinds.ts';
import { SchemaError, type SchemaKind, type SchemaSource } from '../../../../src/formats/schema/schema.ts';

const source = (kind: SchemaKind, text: string): SchemaSource => ({ kind, text, references: [] });
const avro = (type: unknown, names: object = { name: 'shop.Order' }) =>
  source('AVRO', JSON.stringify({ type: 'record', ...names, fields: [{ name: 'id', type }] }));
const proto = (type: string) => source('PROTOBUF', `syntax = "proto3"; message Order { ${type} id = 1; }`);
const json = (type: string) => source('JSON', JSON.stringify({ properties: { id: { type } } }));

describe('all schema types', () => {
  for (const make of [avro, proto, json]) {
    it(`reports the ranges of problems and incompatibilities in ${make.name}`, () => {
      const invalid = make('strnig');
      const [problem] = kinds.findSchemaProblems(invalid);
      assert.match(invalid.text.slice(problem?.start, problem?.end), /^"?strnig"?$/);
      const reader = make('string');
      const [incompatibility] = kinds.findIncompatibilities(
        reader,
        make(make === json ? 'number' : 'double'),
      );
      assert.match(reader.text.slice(incompatibility?.range?.start, incompatibility?.range?.end), /^"?id"?$/);
      assert.match(incompatibility?.message ?? '', /\bid\b/);
    });
  }

  it('reports different schema types as incompatible', () => {
    assert.equal(
      kinds.findIncompatibilities(avro('int'), json('string'))[0]?.message,
      'JSON Schema cannot be read as Avro.',
    );
  });

  it('treats short and full Avro names as equal', () => {
    const full = kinds.canonicalText(avro(['int', 'shop.Order']));
    assert.equal(
      kinds.canonicalText(avro([{ type: 'int' }, 'Order'], { namespace: 'shop', name: 'Order' })),
      full,
    );
    assert.notEqual(kinds.canonicalText(avro([{ type: 'int', logicalType: 'date' }, 'Order'])), full);
  });

  it('treats Protobuf text and its descriptor as equal', () => {
    const written = proto('map<string, Order>');
    const descriptor = source('PROTOBUF', kinds.protobufDescriptor(written));
    for (const form of [descriptor, source('PROTOBUF', kinds.protobufText(descriptor))]) {
      assert.equal(kinds.canonicalText(form), kinds.canonicalText(written));
      assert.match(kinds.readableText(form), /map<string, Order> id = 1;/);
    }
  });

  it('lists the referenced names', () => {
    assert.deepEqual(kinds.referencedNames('AVRO', avro(['null', 'Order', 'Money']).text), ['shop.Money']);
    assert.deepEqual(
      kinds.referencedNames('PROTOBUF', 'import "a.proto"; import "google/protobuf/any.proto";'),
      ['a.proto'],
    );
    assert.deepEqual(kinds.referencedNames('JSON', '{"anyOf": [{"$ref": "#"}, {"$ref": "a.json#/b"}]}'), [
      'a.json',
    ]);
    assert.deepEqual(kinds.referencedNames('AVRO', '{'), []);
  });

  it('recognizes a SchemaError from another bundle', () => {
    assert.ok(Object.assign(new Error(), { name: 'SchemaError' }) instanceof SchemaError);
    assert.ok(!(new Error() instanceof SchemaError));
  });
});
