/** Tests parsing `.proto` files into descriptors, and the problems that are reported. */
// @slow

import assert from 'node:assert/strict';
import { findProtobufIncompatibilities } from '../../../../../src/formats/schema/protobuf/compatibility.ts';
import { findProtobufProblems, readLinkedFile } from '../../../../../src/formats/schema/protobuf/files.ts';
import {
  base64Encode,
  FileDescriptorProtoSchema,
  toBinary,
  toJson,
} from '../../../../../src/formats/schema/protobuf/library.ts';
import { readProtobuf } from '../../../../../src/formats/schema/protobuf/protobuf.ts';
import { SchemaError, type SchemaReference } from '../../../../../src/formats/schema/schema.ts';

const proto3 = 'syntax = "proto3";\n';

/** Formats each problem as the marked text followed by the message. */
function problemsIn(text: string, references: readonly SchemaReference[] = []): string[] {
  return findProtobufProblems(text, references).map(
    ({ start, end, message }) => `${text.slice(start, end)}: ${message}`,
  );
}

function toDescriptorJson(text: string, references: readonly SchemaReference[] = []): unknown {
  return toJson(FileDescriptorProtoSchema, readLinkedFile(text, references).file.descriptor);
}

describe('parsing .proto files', () => {
  it('resolves types from the innermost scope outwards', () => {
    const text = `${proto3}package a.b;
      message Item { string x = 1; }
      message Order { message Item { int32 y = 1; } Item inner = 1; .a.b.Item outer = 2; b.Item same = 3; }`;
    const { registry } = readLinkedFile(text, []);
    const fields = registry.getMessage('a.b.Order')?.fields ?? [];
    assert.deepEqual(
      fields.map(({ message }) => message?.typeName),
      ['a.b.Order.Item', 'a.b.Item', 'a.b.Item'],
    );
  });

  it('resolves types from imports and their public imports', () => {
    const references = [
      { name: 'all.proto', text: `${proto3}import public "money.proto"; import "hidden.proto";` },
      { name: 'money.proto', text: `${proto3}package shared; message Money { int64 units = 1; }` },
      { name: 'hidden.proto', text: `${proto3}message Hidden {}` },
    ];
    const order = `${proto3}import "all.proto"; import "google/protobuf/timestamp.proto";
      message Order { shared.Money price = 1; google.protobuf.Timestamp at = 2; }`;
    assert.deepEqual(problemsIn(order, references), []);
    assert.ok(readLinkedFile(order, references).registry.getMessage('shared.Money'));
    assert.deepEqual(problemsIn(`${proto3}import "all.proto"; message A { Hidden h = 1; }`, references), [
      'Hidden: The type Hidden is not defined in this file or its imports.',
    ]);
  });

  it('tolerates a missing import that provides only options', () => {
    const text = `${proto3}import "shop/rules.proto"; message A { int32 n = 1 [(shop.rule) = {max: 5}]; }`;
    assert.deepEqual(problemsIn(text), ['"shop/rules.proto": The file shop/rules.proto was not found.']);
    assert.ok(readLinkedFile(text, []).registry.getMessage('A'));
    const other = { name: 'b.proto', text: `${proto3}import "a.proto";` };
    assert.deepEqual(problemsIn('import "b.proto"; import "a.proto";', [other]), [
      '"a.proto": The file a.proto was not found.',
    ]);
    assert.throws(() => readLinkedFile(`${text} message B { shop.Rule rule = 1; }`, []), {
      name: 'SchemaError',
      message: /^Line 2: The type shop\.Rule is not defined .*Missing: shop\/rules\.proto\.$/,
    });
  });

  it('provides the built-in registry files unless a reference overrides them', () => {
    const text = `${proto3}import "confluent/type/decimal.proto"; import "google/type/date.proto"; import "confluent/meta.proto";
      import "confluent/type/variant.proto";
      message Paid { confluent.type.Decimal sum = 1 [(confluent.field_meta) = { params: [{ key: "scale", value: "2" }] }];
        google.type.Date on = 2; confluent.type.Variant details = 3; }`;
    assert.deepEqual(problemsIn(text), []);
    const override = { name: 'google/type/date.proto', text: `${proto3}package google.type; message Day {}` };
    assert.match(problemsIn(text, [override]).join(), /The type google\.type\.Date is not defined/);
  });

  it('treats an explicit map entry message as a map', () => {
    const text = `${proto3}message A {
      repeated TotalsEntry totals = 1;
      message TotalsEntry { option map_entry = true; string key = 1; int64 value = 2; }
    }`;
    const [field] = readLinkedFile(text, []).registry.getMessage('A')?.fields ?? [];
    assert.equal(field?.fieldKind, 'map');
  });

  it('reads groups, defaults and extensions of proto2', () => {
    const text = `message A {
        extensions 100 to max;
        optional string s = 1 [default = "a\\n\\x41" "b"];
        optional bytes b = 2 [default = "\\001\\""];
        optional int32 i = 3 [default = -0x10, json_name = "eye"];
        repeated group Line = 4 { optional int32 n = 1; }
      }
      extend A { optional float ratio = 100 [default = -inf]; }`;
    const { messageType, extension } = toDescriptorJson(text) as Record<string, Record<string, unknown>[]>;
    const fields = messageType?.[0]?.field as { defaultValue?: string; jsonName: string; type: string }[];
    assert.deepEqual(
      fields.map(({ defaultValue, jsonName, type }) => [jsonName, type, defaultValue]),
      [
        ['s', 'TYPE_STRING', 'a\nAb'],
        ['b', 'TYPE_BYTES', '\\001\\"'],
        ['eye', 'TYPE_INT32', '-16'],
        ['line', 'TYPE_GROUP', undefined],
      ],
    );
    assert.deepEqual([extension?.[0]?.extendee, extension?.[0]?.defaultValue], ['.A', '-inf']);
  });

  it('reads editions with their features', () => {
    const text = `edition = "2023"; option features.field_presence = IMPLICIT;
      message A { int32 n = 1; int32 m = 2 [features.field_presence = EXPLICIT]; reserved x, y; }`;
    const fields = readLinkedFile(text, []).registry.getMessage('A')?.fields ?? [];
    assert.deepEqual(
      fields.map(({ presence }) => presence),
      [2, 1],
    );
  });

  it('reads a base64 descriptor like its source text', () => {
    const text = `${proto3}package shop; message Order { map<string, int32> counts = 1; optional int32 n = 2; }`;
    const { descriptor } = readLinkedFile(text, []).file;
    const base64 = base64Encode(toBinary(FileDescriptorProtoSchema, descriptor));
    assert.deepEqual(toDescriptorJson(base64), toDescriptorJson(text));
    assert.throws(() => readLinkedFile('abcd', []), SchemaError);
  });
});

describe('problems in .proto files', () => {
  const cases: readonly (readonly [text: string, ...problems: string[]])[] = [
    ['message A { int32 n = 1 }', '}: Expected ";", found }.'],
    ['message A {', ': Expected the type of a field, found the end of the text.'],
    ['message A { int32 n = x; }', 'x: Expected a whole number, found x.'],
    [
      'mesage A {}',
      'mesage: Expected message, enum, import, option, package, service or extend, found mesage.',
    ],
    ['/* message A {}', '/*: Unterminated comment: */ is missing.'],
    ['import "a;\n', '": Unterminated string: " is missing.'],
    ['message A { int32 é = 1; }', 'é: Unexpected é.'],
    ['message A { int32 a = 1; int32 b = 1; }', 'b: a already uses the number 1.'],
    ['message A { int32 a = 1; int32 a = 2; } message A {}', 'a: a appears twice.', 'A: A appears twice.'],
    ['message A { reserved 2 to 4; int32 a = 3; }', 'a: The number 3 is reserved.'],
    ['message A { reserved "a"; int32 a = 3; }', 'a: The name a is reserved.'],
    ['message A { int32 a = 0; }', 'a: A field number must be from 1 to 536870911.'],
    ['message A { required int32 a = 1; }', 'a: proto3 does not allow required fields.'],
    ['message A { map<float, int32> a = 1; }', 'float: Map keys must be strings, integers or booleans.'],
    ['message A { oneof a { } }', 'a: A oneof must have at least one field.'],
    ['message A { oneof a { repeated int32 b = 1; } }', 'repeated: A field in a oneof cannot be repeated.'],
    ['enum A { B = 1; }', 'B: The first value of an enum must be 0 in proto3.'],
    ['enum A { B = 0; C = 0; }', 'C: B already uses the number 0.'],
    [
      'option java_pakage = "x";',
      'java_pakage: Unknown option java_pakage. Write a custom option in parentheses: (java_pakage).',
    ],
    ['message A { int32 a = 1 [packed = 5]; }', 'packed: The option packed cannot have this value.'],
  ];
  for (const [text, ...problems] of cases) {
    it(text.trim(), () => assert.deepEqual(problemsIn(proto3 + text), problems));
  }

  it('reports invalid default values', () => {
    const text = `enum E { X = 1; }
      message A { optional E a = 1 [default = Y]; optional int32 b = 2 [default = "x"]; optional bool c = 3 [default = 1];
        optional E d = 4 [default = X]; optional double e = 5 [default = -inf]; optional float f = 6 [default = .5]; }`;
    const mismatch = 'The default value does not match the type of the field.';
    assert.deepEqual(problemsIn(text), [
      'E: Y is not a value of this enum.',
      `b: ${mismatch}`,
      `c: ${mismatch}`,
    ]);
    assert.deepEqual(problemsIn(`${proto3}message A { int32 a = 1 [default = 5]; }`), [
      'a: proto3 does not allow default values.',
    ]);
  });

  it('reports valid problems and never throws for truncated text', () => {
    const text = `${proto3}package a; import "b.proto"; option java_package = "c"; // d
      message E { oneof f { string g = 1 [deprecated = true, (h).i = {j: [1, 2]}]; } map<int32, E> k = 2; reserved 5 to max; }
      enum L { M = 0; } service N { rpc O (stream E) returns (E) { option deprecated = true; } }`;
    let problemCount = 0;
    for (let end = 0; end <= text.length; end++) {
      for (const damaged of [text.slice(0, end), `${text.slice(0, end)}${text.slice(end + 1)}`]) {
        for (const problem of findProtobufProblems(damaged, [])) {
          assert.ok(problem.start >= 0 && problem.end <= damaged.length && problem.message !== '');
          problemCount += 1;
        }
      }
    }
    assert.ok(problemCount > 0);
  });

  it('reports import cycles and excessive nesting', () => {
    const references = [
      { name: 'a.proto', text: 'import "b.proto";' },
      { name: 'b.proto', text: 'import "a.proto";' },
    ];
    assert.match(problemsIn('import "a.proto";', references).join(), /is part of an import cycle/);
    assert.match(problemsIn('message A { '.repeat(100_000)).join(), /At most 100 levels/);
    assert.match(problemsIn(`option (a) = ${'{'.repeat(100_000)}`).join(), /At most 100 levels/);
  });
});

describe('malicious Protobuf schemas', () => {
  it('parses large schemas in linear time', () => {
    const repeat = (count: number, make: (index: number) => string): string =>
      Array.from({ length: count }, (_, index) => make(index)).join('');
    const fields = repeat(15_000, (index) => `int32 f${index} = ${20_000 + index};`);
    const reserved = repeat(15_000, (index) => `reserved ${index + 100_000};`);
    const oneofs = repeat(5_000, (index) => `oneof o${index} { int32 g${index} = ${200_000 + index}; }`);
    assert.deepEqual(problemsIn(`${proto3}message A { ${fields}${reserved}${oneofs} }`), []);
    assert.match(problemsIn(`package ${'a.'.repeat(200_000)}a;`).join(), /at most 100 parts/);
    const layers = Array.from({ length: 40 }, (_, layer) =>
      [0, 1].map((side) => ({
        name: `${layer}-${side}.proto`,
        text: layer === 0 ? proto3 : `${proto3}import "${layer - 1}-0.proto"; import "${layer - 1}-1.proto";`,
      })),
    ).flat();
    assert.ok(readLinkedFile('import "39-0.proto"; message A {}', layers).registry.getMessage('A'));
    const chain = Array.from({ length: 5_000 }, (_, index) => ({
      name: `${index}`,
      text: `import "${index + 1}";`,
    }));
    assert.match(problemsIn('import "0";', chain).join(), /nested at most 100 levels/);
  });

  it('allows names such as __proto__ and constructor', () => {
    const text = `${proto3}message __proto__ { int32 __proto__ = 1; map<string, int32> constructor = 2; __proto__ toString = 3; }`;
    const schema = readProtobuf(text);
    const json = '{"Proto":5,"constructor":{"__proto__":1},"toString":{"Proto":0,"constructor":{}}}';
    const encoded = schema.encode(json);
    assert.ok('bytes' in encoded, JSON.stringify(encoded.problems));
    assert.equal(schema.decode(encoded.bytes), json);
  });

  it('limits the length of a chain of messages', () => {
    const chain = (length: number): string =>
      Array.from({ length }, (_, index) => `message M${index} { M${index + 1} next = 1; }`).join('');
    const schema = readProtobuf(`${proto3}${chain(900)}message M900 {}`);
    assert.ok('bytes' in schema.encode(schema.example()));
    const tooLong = `${proto3}${chain(5_000)}message M5000 {}`;
    assert.throws(() => readProtobuf(tooLong), /chain of more than 1000 message references/);
    const linked = readLinkedFile(tooLong, []);
    assert.deepEqual(findProtobufIncompatibilities(linked, linked), []);
  });
});
