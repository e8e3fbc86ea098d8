/** Generates seeded random Protobuf messages whose fields hold edge values. */
import {
  type DescField,
  type DescMessage,
  type ReflectMessage,
  reflect,
  ScalarType,
  toBinary,
} from '../../../../../src/formats/schema/protobuf/library.ts';

type Random = () => number;

const scalars = [
  ...['double', 'float', 'int32', 'int64', 'uint32', 'uint64', 'sint32', 'sint64'],
  ...['fixed32', 'fixed64', 'sfixed32', 'sfixed64', 'bool', 'string', 'bytes'],
];
const wrappers = ['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32', 'Bool', 'String', 'Bytes'];

/** A schema with every kind of field. */
export const allFieldTypesProto = `syntax = "proto3";
  package shop;
  import "google/protobuf/any.proto";
  import "google/protobuf/duration.proto";
  import "google/protobuf/struct.proto";
  import "google/protobuf/timestamp.proto";
  import "google/protobuf/wrappers.proto";
  enum State { OPEN = 0; PAID = 1; LOST = -1; }
  message Everything {
    ${scalars.map((type, index) => `${type} ${type}_one = ${index + 1};`).join('\n')}
    ${scalars.map((type, index) => `optional ${type} ${type}_maybe = ${index + 21};`).join('\n')}
    ${scalars.map((type, index) => `repeated ${type} ${type}_list = ${index + 41};`).join('\n')}
    ${scalars
      .slice(2, 14)
      .map((type, index) => `map<${type}, State> ${type}_map = ${index + 61};`)
      .join('\n')}
    ${wrappers.map((type, index) => `google.protobuf.${type}Value ${type}_wrapped = ${index + 81};`).join('\n')}
    oneof payment { string card = 101; Everything other = 102; State state = 103; google.protobuf.NullValue none = 104; }
    repeated Everything more = 105;
    map<string, Everything> named = 106;
    google.protobuf.Timestamp at = 107;
    google.protobuf.Duration ttl = 108;
    google.protobuf.Struct struct = 109;
    google.protobuf.Value value = 110;
    google.protobuf.ListValue list = 111;
    google.protobuf.Any extra = 112;
    repeated google.protobuf.Value values = 113;
  }`;

export function randomBytes(desc: DescMessage, random: Random): Uint8Array {
  return toBinary(desc, randomMessage(desc, random, 0).message);
}

function randomMessage(desc: DescMessage, random: Random, depth: number): ReflectMessage {
  const message = reflect(desc);
  const pick = <T>(values: readonly T[]): T | undefined => values[Math.floor(random() * values.length)];
  const set = (name: string, value: unknown): void => {
    const field = desc.fields.find((candidate) => candidate.name === name);
    if (field !== undefined) message.set(field, value);
  };
  switch (desc.typeName) {
    case 'google.protobuf.Timestamp':
      set('seconds', pick([0n, -62_135_596_800n, 253_402_300_799n, 1_767_312_000n]));
      set('nanos', pick([0, 1, 500_000_000, 999_999_999]));
      return message;
    case 'google.protobuf.Duration':
      set('seconds', pick([0n, 5n, 315_576_000_000n]));
      set('nanos', pick([0, 1, 999_999_999]));
      return message;
    case 'google.protobuf.Any':
      set('type_url', 'type.googleapis.com/google.protobuf.StringValue');
      set('value', Uint8Array.of(10, 1, 65));
      return message;
  }
  const isOneof = desc.typeName === 'google.protobuf.Value';
  const value = (field: DescField): unknown => {
    if (field.message !== undefined) return randomMessage(field.message, random, depth + 1);
    if (field.enum !== undefined) return pick(field.enum.values)?.number;
    // google.protobuf.Value represents JSON, which has no NaN.
    if (isOneof && field.scalar === ScalarType.DOUBLE) return pick([0, -0, 1.5]);
    return pick(edgeValues(field.scalar ?? ScalarType.INT32));
  };
  const chosen = isOneof ? [pick(desc.fields.slice(0, depth > 4 ? 4 : undefined))] : desc.fields;
  for (const field of chosen) {
    if (field === undefined || (!isOneof && random() < (field.message ? 0.3 + depth * 0.2 : 0.3))) continue;
    if (field.fieldKind === 'list') {
      const list = message.get(field);
      for (let count = Math.floor(random() * 4); count > 0; count--) list.add(value(field));
    } else if (field.fieldKind === 'map') {
      const map = message.get(field);
      for (let count = Math.floor(random() * 4); count > 0; count--) {
        map.set(pick(edgeValues(field.mapKey)), value(field));
      }
    } else {
      message.set(field, value(field));
    }
  }
  return message;
}

function edgeValues(type: ScalarType): readonly unknown[] {
  switch (type) {
    case ScalarType.STRING:
      return ['', 'a', '__proto__', '"\\\n\u0000', 'é😀', '10', '9'];
    case ScalarType.BYTES:
      return [new Uint8Array(), Uint8Array.of(0, 255, 128)];
    case ScalarType.BOOL:
      return [true, false];
    case ScalarType.DOUBLE:
      return [0, -0, 0.1, 5e-324, 1.7976931348623157e308, 2 ** 63, Number.POSITIVE_INFINITY, Number.NaN];
    case ScalarType.FLOAT:
      return [0, -0, Math.fround(0.1), 1.401298464324817e-45, Math.fround(3.4e38), 16_777_217, -Infinity];
    case ScalarType.UINT32:
    case ScalarType.FIXED32:
      return [0, 1, 2 ** 32 - 1];
    case ScalarType.UINT64:
    case ScalarType.FIXED64:
      return [0n, 1n, 2n ** 53n + 1n, 2n ** 64n - 1n];
    case ScalarType.INT64:
    case ScalarType.SINT64:
    case ScalarType.SFIXED64:
      return [0n, -1n, 2n ** 53n + 1n, -(2n ** 63n)];
    default:
      return [0, -1, 2 ** 31 - 1, -(2 ** 31)];
  }
}
