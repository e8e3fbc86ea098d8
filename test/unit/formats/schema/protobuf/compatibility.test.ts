/** Tests which changes to a `.proto` schema a registry rejects. */
import assert from 'node:assert/strict';
import { findProtobufIncompatibilities } from '../../../../../src/formats/schema/protobuf/compatibility.ts';
import { type LinkedFile, readLinkedFile } from '../../../../../src/formats/schema/protobuf/files.ts';

function changes(older: string, newer: string, syntax = 'proto3'): string[] {
  const [now, before] = [newer, older].map((text) => readLinkedFile(`syntax = "${syntax}"; ${text}`, []));
  assert.ok(now && before);
  return findProtobufIncompatibilities(now, before).map(({ type, location }) => `${type} ${location}`);
}

const field = (type: string): string =>
  `enum E { X = 0; } enum F { Y = 0; } message B {} message C {} message A { ${type} n = 1; }`;

function withOneofs(outline: string): string {
  const body = outline
    .replaceAll(/[abc]/g, (name) => `int32 ${name} = ${'abc'.indexOf(name) + 1};`)
    .replaceAll(/(\w)\((.*?)\)/g, 'oneof $1 { $2 }');
  return `message A { ${body} }`;
}

function withImport(text: string, imported: string): LinkedFile {
  return readLinkedFile(`syntax = "proto3"; import "b.proto"; ${text}`, [
    { name: 'b.proto', text: `syntax = "proto3"; ${imported}` },
  ]);
}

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
    ['int32', 'optional int32'],
    ['int32', 'repeated int32'],
    ['E', 'int32'],
    ['E', 'uint64'],
    ['E', 'F'],
    ['map<int32, E>', 'map<int32, int32>'],
    ['map<int32, B>', 'map<int64, B>'],
    ['int32', 'sint32', 'FIELD_SCALAR_KIND_CHANGED'],
    ['int32', 'string', 'FIELD_SCALAR_KIND_CHANGED'],
    ['fixed32', 'fixed64', 'FIELD_SCALAR_KIND_CHANGED'],
    ['float', 'double', 'FIELD_SCALAR_KIND_CHANGED'],
    ['map<int32, B>', 'map<string, B>', 'FIELD_SCALAR_KIND_CHANGED'],
    ['map<int32, int32>', 'map<int32, string>', 'FIELD_SCALAR_KIND_CHANGED'],
    ['optional int32', 'repeated int32', 'FIELD_NUMERIC_LABEL_CHANGED'],
    ['optional E', 'repeated E', 'FIELD_NUMERIC_LABEL_CHANGED'],
    ['E', 'sint32', 'FIELD_SCALAR_KIND_CHANGED'],
    ['E', 'B', 'FIELD_KIND_CHANGED'],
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

  // Each letter is a field, and `o(a b)` is a oneof.
  const oneofs: readonly (readonly [title: string, older: string, newer: string, change?: string])[] = [
    ['moving one field into a new oneof', 'a', 'o(a b)'],
    ['renaming a oneof', 'o(a b)', 'p(a b)'],
    ['splitting a oneof', 'o(a b)', 'o(a) p(b)'],
    ['moving a field out of a oneof', 'o(a b)', 'o(a) b'],
    ['removing a whole oneof', 'o(a b) c', 'c'],
    ['removing a field from a oneof', 'o(a b)', 'o(a)', 'ONEOF_FIELD_REMOVED #/A/2'],
    ['removing a field from a renamed oneof', 'o(a b)', 'p(a)', 'ONEOF_FIELD_REMOVED #/A/2'],
    ['replacing all fields of a oneof', 'o(a)', 'o(b)', 'ONEOF_FIELD_REMOVED #/A/1'],
    ['moving two fields into a oneof', 'a b', 'o(a b)', 'MULTIPLE_FIELDS_MOVED_TO_ONEOF #/A/o'],
    ['moving a field into an existing oneof', 'a o(b)', 'o(a b)', 'FIELD_MOVED_TO_EXISTING_ONEOF #/A/o'],
    ['moving a field between oneofs', 'o(a b) p(c)', 'o(a) p(b c)', 'FIELD_MOVED_TO_EXISTING_ONEOF #/A/p'],
    ['merging two oneofs', 'o(a) p(b)', 'q(a b)', 'FIELD_MOVED_TO_EXISTING_ONEOF #/A/q'],
  ];
  for (const [title, older, newer, change] of oneofs) {
    it(`${change ? 'rejects' : 'accepts'} ${title}`, () => {
      assert.deepEqual(changes(withOneofs(older), withOneofs(newer)), change ? [change] : []);
    });
  }

  it('rejects adding or removing a required field', () => {
    const [none, optional, required] = ['', 'optional int32 a = 1;', 'required int32 a = 1;'].map(
      (text) => `message A { ${text} }`,
    ) as [string, string, string];
    assert.deepEqual(changes(none, required, 'proto2'), ['REQUIRED_FIELD_ADDED #/A/1']);
    assert.deepEqual(changes(optional, required, 'proto2'), ['FIELD_NUMERIC_LABEL_CHANGED #/A/1']);
    assert.deepEqual(changes(required, none, 'proto2'), ['REQUIRED_FIELD_REMOVED #/A/1']);
    assert.deepEqual(changes(required, optional, 'proto2'), ['FIELD_NUMERIC_LABEL_CHANGED #/A/1']);
  });

  it('accepts any change of the label of a string', () => {
    assert.deepEqual(changes(field('optional string'), field('required string'), 'proto2'), []);
  });

  it('compares the fields of an imported message that moved to another package', () => {
    const version = (name: string, type: string) =>
      withImport(
        `message A { ${name}.B.C c = 1; }`,
        `package ${name}; message B { message C { ${type} n = 1; } }`,
      );
    const check = (type: string) =>
      findProtobufIncompatibilities(version('v2', type), version('v1', 'int32'));
    assert.deepEqual(check('int64'), []);
    assert.deepEqual(
      check('string').map(({ location }) => location),
      ['#/v2.B.C/1'],
    );
  });

  it('accepts moving a message out of an import, but not into one', () => {
    const imported = withImport('message A { B b = 1; }', 'message B {}');
    const own = withImport('message A { B b = 1; } message B {}', '');
    assert.deepEqual(findProtobufIncompatibilities(own, imported), []);
    assert.deepEqual(
      findProtobufIncompatibilities(imported, own).map(({ type }) => type),
      ['MESSAGE_REMOVED'],
    );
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
