/** Tests converting Protobuf messages to JSON and back. */
import assert from 'node:assert/strict';
import { readLinkedFile } from '../../../../../src/formats/schema/protobuf/files.ts';
import {
  base64Encode,
  FileDescriptorProtoSchema,
  toBinary,
} from '../../../../../src/formats/schema/protobuf/library.ts';
import { readProtobuf } from '../../../../../src/formats/schema/protobuf/protobuf.ts';
import { type Schema, SchemaError } from '../../../../../src/formats/schema/schema.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { allFieldTypesProto, randomBytes } from './randomMessage.ts';

const order = `syntax = "proto3";
package shop;
message Header { string h = 1; }
message Order {
  enum State { OPEN = 0; PAID = 1; }
  map<string, int64> totals = 1;
  message Line { string sku = 1; int32 count = 2; }
  repeated Line lines = 2;
  State state = 3;
  oneof payment { string card = 4; bytes token = 5; }
  optional int64 id = 6;
}`;

function bytesOf(...bytes: number[]): Uint8Array {
  return Uint8Array.from(bytes);
}

function encodeToBytes(schema: Schema, json: string): Uint8Array {
  const result = schema.encode(json);
  assert.ok('bytes' in result, JSON.stringify(result.problems));
  return result.bytes;
}

describe('Protobuf as JSON', () => {
  it('round-trips random messages', () => {
    const schema = readProtobuf(allFieldTypesProto);
    const desc = readLinkedFile(allFieldTypesProto, []).registry.getMessage('shop.Everything');
    assert.ok(desc);
    const random = seededRandom(7);
    for (let round = 0; round < scaleRuns(50); round++) {
      const bytes = randomBytes(desc, random);
      const json = schema.decode(bytes);
      assert.ok(Buffer.from(encodeToBytes(schema, json)).equals(bytes), `round ${round}: ${json}`);
    }
  });

  it('includes default values and omits unset optional fields', () => {
    const schema = readProtobuf(order, [], 'shop.Order');
    assert.equal(schema.decode(bytesOf()), '{"totals":{},"lines":[],"state":"OPEN"}');
    assert.equal(
      schema.decode(bytesOf(0x22, 0, 0x30, 5)),
      '{"totals":{},"lines":[],"state":"OPEN","card":"","id":"5"}',
    );
  });

  it('counts unknown fields, including those in nested messages', () => {
    const schema = readProtobuf(order, [], 'shop.Order');
    const bytes = bytesOf(0x12, 2, 0x78, 1, 0x78, 1, 0x7a, 1, 65);
    assert.equal(schema.unknownFields(bytes), 2);
    assert.equal(schema.unknownFields(bytesOf(0x30, 5)), 0);
  });

  it('round-trips an out-of-range Timestamp as seconds and nanos', () => {
    const schema = readProtobuf(
      'syntax = "proto3"; import "google/protobuf/timestamp.proto"; message A { google.protobuf.Timestamp at = 1; }',
    );
    const json = '{"at":{"seconds":"1767312000000","nanos":0}}';
    const bytes = encodeToBytes(schema, json);
    assert.equal(schema.decode(bytes), json);
  });

  it('prints floats with no more digits than needed', () => {
    const schema = readProtobuf('syntax = "proto3"; message A { repeated float all = 1; }');
    const json = '{"all":[0.1,-0.0,16777216,3.4028234663852886e+38,"NaN"]}';
    assert.equal(schema.decode(encodeToBytes(schema, json)), json);
    assert.match(schema.encode('{"all":[3.5e38]}').problems?.[0]?.message ?? '', /a number/);
  });

  it('keeps the bytes of an Any with an unknown type', () => {
    const schema = readProtobuf(
      'syntax = "proto3"; import "google/protobuf/any.proto"; message A { repeated google.protobuf.Any all = 1; }',
    );
    const json =
      '{"all":[{"@type":"x.y/shop.Gone","value":"AQL/"},{"@type":"x.y/google.protobuf.Duration","value":"1s"},{"@type":"x.y/A","all":[]},{}]}';
    assert.equal(schema.decode(encodeToBytes(schema, json)), json);
    const invalid = '{"all":[{"@type":"x.y/shop.Gone","n":1}]}';
    assert.match(schema.encode(invalid).problems?.[0]?.message ?? '', /no type shop\.Gone/);
  });

  it('reports a map key of another type, instead of omitting its entry', () => {
    const schema = readProtobuf('syntax = "proto3"; message A { map<int32, string> m = 1; }');
    assert.match(schema.encode('{"m":{"x":"y"}}').problems?.[0]?.message ?? '', /whole number.*in quotes/);
  });

  it('reads extensions and required fields of proto2', () => {
    const schema = readProtobuf(`package shop;
      message A { required int32 n = 1; extensions 100 to 200; }
      extend A { optional string note = 100; }`);
    const json = '{"n":1,"[shop.note]":"x"}';
    const bytes = encodeToBytes(schema, json);
    assert.equal(schema.decode(bytes), json);
    assert.equal(schema.unknownFields(bytes), 0);
    assert.deepEqual(schema.encode('{}').problems, [{ start: 0, end: 1, message: 'n is required.' }]);
    assert.equal(schema.encode('{"n":null}').problems?.[0]?.message, 'n is required.');
  });

  it('throws only SchemaError for truncated or corrupt bytes', () => {
    const schema = readProtobuf(allFieldTypesProto);
    const desc = readLinkedFile(allFieldTypesProto, []).registry.getMessage('shop.Everything');
    assert.ok(desc);
    const random = seededRandom(8);
    let rejected = 0;
    for (let round = 0; round < 100; round++) {
      const bytes = randomBytes(desc, random).slice(0, 2000);
      bytes[Math.floor(random() * bytes.length)] = Math.floor(random() * 256);
      try {
        schema.decode(bytes.subarray(0, Math.floor(random() * bytes.length)));
      } catch (error) {
        assert.ok(error instanceof SchemaError, String(error));
        rejected++;
      }
    }
    assert.ok(rejected > 10);
  });

  it('rejects a value that is nested too deeply', () => {
    const schema = readProtobuf('message A { optional A a = 1; }');
    let bytes = bytesOf();
    for (let depth = 0; depth < 50; depth++) bytes = bytesOf(0x0a, bytes.length, ...bytes);
    assert.equal(schema.decode(bytes).length, 50 * 6 + 2);
    const deep = Buffer.concat([Buffer.alloc(3000, bytesOf(0x0b)), Buffer.alloc(3000, bytesOf(0x0c))]);
    assert.throws(() => schema.decode(deep), SchemaError);
  });

  it('generates a valid example with every field', () => {
    for (const [textSchema, name] of [
      [allFieldTypesProto, 'shop.Everything'],
      [order, 'shop.Order'],
    ] as const) {
      const schema = readProtobuf(textSchema, [], name);
      assert.equal(schema.encode(schema.example()).problems, undefined);
    }
    const example: unknown = JSON.parse(readProtobuf(order, [], 'shop.Order').example());
    const line = { sku: '', count: 0 };
    assert.deepEqual(example, { totals: { key: '0' }, lines: [line], state: 'OPEN', card: '', id: '0' });
  });
});

describe('Protobuf JSON validation', () => {
  const schema = readProtobuf(order, [], 'shop.Order');
  const cases: readonly (readonly [json: string, ...problems: string[]])[] = [
    [
      '{"nme": 1, "id": true}',
      '"nme": shop.Order has no field "nme".',
      'true: id: Expected a whole number from -9223372036854775808 to 9223372036854775807.',
    ],
    [
      '{"lines": [{"count": 1.5}, 5]}',
      '1.5: lines[0].count: Expected a whole number from -2147483648 to 2147483647.',
      '5: lines[1]: Expected an object with the fields of shop.Order.Line.',
    ],
    ['{"state": "PAYED"}', '"PAYED": state: Expected one of "OPEN", "PAID".'],
    ['{"card": "a", "token": ""}', '"token": payment appears twice. Remove one.'],
    ['{"token": "?"}', '"?": token: Expected bytes as base64 in quotes.'],
    ['{"lines": {}}', '{}: lines: Expected a list: [ ].'],
    ['{"totals": {"a": "1", "a": "2"}}', '"a": totals: a appears twice. Remove one.'],
    ['[]', '[]: Expected an object with the fields of shop.Order.'],
  ];
  for (const [json, ...problems] of cases) {
    it(json, () => {
      const reported = schema
        .encode(json)
        .problems?.map((problem) => `${json.slice(problem.start, problem.end)}: ${problem.message}`);
      assert.deepEqual(reported, problems);
    });
  }

  it('rejects values that cannot be encoded', () => {
    const fullSchema = readProtobuf(allFieldTypesProto);
    for (const invalid of [
      '"stringOne":"\\ud800"',
      '"value":[1e999]',
      '"struct":{"a":{"b":-1e999}}',
      '"at":"2026-13-01T00:00:00Z"',
    ]) {
      assert.equal(fullSchema.encode(`{${invalid}}`).problems?.length, 1, invalid);
    }
  });

  it('accepts unquoted 64-bit integers, enum numbers and null for unset fields', () => {
    const json = '{"id": 9007199254740993, "state": 1, "card": null, "lines": null}';
    const bytes = encodeToBytes(schema, json);
    assert.equal(schema.decode(bytes), '{"totals":{},"lines":[],"state":"PAID","id":"9007199254740993"}');
  });
});

describe('message indexes', () => {
  const textSchema = readProtobuf(order);
  const line = bytesOf(0x0a, 1, 65, 0x10, 2);

  it('resolves indexes with and without counting map entries', () => {
    assert.equal(textSchema.forIndexes([0], bytesOf()).name, 'shop.Header');
    assert.equal(textSchema.forIndexes([1], bytesOf()).name, 'shop.Order');
    assert.equal(textSchema.forIndexes([1, 0], line).name, 'shop.Order.Line');
    // The Python client counts the map entry message first.
    assert.equal(textSchema.forIndexes([1, 1], line).name, 'shop.Order.Line');
    assert.throws(
      () => textSchema.forIndexes([5], line),
      /message index in the value does not exist .* 5\.$/,
    );
  });

  it('writes the indexes of the schema as it was registered', () => {
    assert.deepEqual(textSchema.forMessage('shop.Order.Line').indexes, [1, 0]);
    const descriptor = toBinary(FileDescriptorProtoSchema, readLinkedFile(order, []).file.descriptor);
    const registered = readProtobuf(base64Encode(descriptor));
    assert.deepEqual(registered.forMessage('shop.Order.Line').indexes, [1, 1]);
    assert.equal(registered.forIndexes([1, 1], line).name, 'shop.Order.Line');
    assert.deepEqual(registered.messages, ['shop.Header', 'shop.Order', 'shop.Order.Line']);
  });

  it('rejects a message that is not in the schema', () => {
    assert.throws(
      () => readProtobuf(order, [], 'shop.Invoice'),
      /no message shop\.Invoice\. It has shop\.Header/,
    );
    assert.throws(() => readProtobuf('enum A { B = 0; }'), /has no message/);
  });
});
