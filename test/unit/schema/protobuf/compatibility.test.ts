/** Tests which changes to a `.proto` schema a registry rejects. */
import assert from 'node:assert/strict';
import { findProtobufIncompatibilities } from '../../../../src/schema/protobuf/compatibility.ts';
import { readLinkedFile } from '../../../../src/schema/protobuf/files.ts';

function changes(older: string, newer: string, syntax = 'proto3'): string[] {
  const [now, before] = [newer, older].map((text) => readLinkedFile(`syntax = "${syntax}"; ${text}`, []));
  assert.ok(now && before);
  return findProtobufIncompatibilities(now, before).map(({ type, location }) => `${type} ${location}`);
}

const field = (type: string): string =>
  `enum E { X = 0; } message B {} message C {} message A { ${type} n = 1; }`;

describe('findProtobufIncompatibilities', () => {
  it('accepts added, removed and renamed fields', () => {
    const older =
      'message A { int32 a = 1; string b = 2; oneof o { int32 c = 3; } } enum E { X = 0; Y = 1; }';
    const newer =
      'message A { int32 z = 1; bool n = 4; oneof p { int32 c = 3; int32 d = 5; } } enum E { X = 0; } message B {}';
    assert.deepEqual(changes(older, newer), []);
  });

  const types: readonly (readonly [older: string, newer: string, change?: string])[] = [
    ['int32', 'uint64'],
    ['int64', 'bool'],
    ['sint32', 'sint64'],
    ['string', 'bytes'],
    ['fixed64', 'sfixed64'],
    ['string', 'repeated string'],
    ['B', 'repeated B'],
    ['map<int32, B>', 'map<int64, B>'],
    ['int32', 'sint32', 'FIELD_SCALAR_KIND_CHANGED'],
    ['int32', 'string', 'FIELD_SCALAR_KIND_CHANGED'],
    ['fixed32', 'fixed64', 'FIELD_SCALAR_KIND_CHANGED'],
    ['float', 'double', 'FIELD_SCALAR_KIND_CHANGED'],
    ['map<int32, B>', 'map<string, B>', 'FIELD_SCALAR_KIND_CHANGED'],
    ['map<int32, int32>', 'map<int32, string>', 'FIELD_SCALAR_KIND_CHANGED'],
    ['int32', 'repeated int32', 'FIELD_NUMERIC_LABEL_CHANGED'],
    ['E', 'repeated E', 'FIELD_NUMERIC_LABEL_CHANGED'],
    ['E', 'int32', 'FIELD_KIND_CHANGED'],
    ['B', 'bytes', 'FIELD_KIND_CHANGED'],
    ['map<int32, B>', 'repeated B', 'FIELD_KIND_CHANGED'],
    ['B', 'C', 'FIELD_NAMED_TYPE_CHANGED'],
  ];
  for (const [older, newer, change] of types) {
    it(`${change ? 'rejects' : 'accepts'} ${older} → ${newer} and the reverse`, () => {
      const expected = change === undefined ? [] : [`${change} #/A/1`];
      assert.deepEqual(changes(field(older), field(newer)), expected);
      assert.deepEqual(changes(field(newer), field(older)), expected);
    });
  }

  it('rejects a changed package and a removed message', () => {
    assert.deepEqual(changes('package a; message A {}', 'package b; message A {}'), ['PACKAGE_CHANGED #/']);
    assert.deepEqual(
      changes('package a; message A { message B {} } message C {}', 'package a; message A {}'),
      ['MESSAGE_REMOVED #/a.C', 'MESSAGE_REMOVED #/a.A.B'],
    );
    assert.deepEqual(changes('message A { map<string, int32> m = 1; }', 'message A {}'), []);
  });

  it('rejects removing a field from a oneof or moving several fields into one', () => {
    const oneof = 'message A { oneof o { int32 a = 1; int32 b = 2; } }';
    assert.deepEqual(changes(oneof, 'message A { oneof o { int32 a = 1; } }'), ['ONEOF_FIELD_REMOVED #/A/2']);
    assert.deepEqual(changes('message A { int32 a = 1; int32 b = 2; }', oneof), [
      'MULTIPLE_FIELDS_MOVED_TO_ONEOF #/A/o',
    ]);
    assert.deepEqual(changes('message A { int32 a = 1; }', oneof), []);
  });

  it('rejects adding or removing a required field', () => {
    const [none, optional, required] = ['', 'optional int32 a = 1;', 'required int32 a = 1;'].map(
      (text) => `message A { ${text} }`,
    ) as [string, string, string];
    assert.deepEqual(changes(none, required, 'proto2'), ['REQUIRED_FIELD_ADDED #/A/1']);
    assert.deepEqual(changes(optional, required, 'proto2'), ['REQUIRED_FIELD_ADDED #/A/1']);
    assert.deepEqual(changes(required, none, 'proto2'), ['REQUIRED_FIELD_REMOVED #/A/1']);
    assert.deepEqual(changes(required, optional, 'proto2'), []);
  });

  it('compares imported messages and terminates for recursive ones', () => {
    const [older, newer] = ['int32', 'string'].map((type) =>
      readLinkedFile('import "b.proto"; message A { optional A a = 1; optional B b = 2; }', [
        { name: 'b.proto', text: `message B { optional ${type} n = 1; }` },
      ]),
    );
    assert.ok(older && newer);
    assert.deepEqual(findProtobufIncompatibilities(newer, older), [
      { type: 'FIELD_SCALAR_KIND_CHANGED', location: '#/B/1', message: 'B.n (1) was int32 and is string.' },
    ]);
  });
});
