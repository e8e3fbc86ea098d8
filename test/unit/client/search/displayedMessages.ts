/** Generates one parcel, and stores it in every format that Eddy decodes. */

import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import type { SubjectVersion } from '../../../../src/client/schemas/registryService.ts';
import { encodeWithFormat, readFormat } from '../../../../src/formats/kafkaFile/formats.ts';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import { confluentFrame, type SchemaIdentifier } from '../../../../src/formats/schema/wire.ts';
import { FakeRegistry } from '../schemas/orders.ts';

export interface Parcel {
  readonly id: number;
  readonly label: string;
  readonly tier: string;
  readonly day: number;
  readonly weight: number;
}

export interface StoredForm {
  readonly side?: 'key';
  readonly choice?: { readonly format?: string; readonly subject?: string };
  encode(parcel: Parcel, uuid: string): Uint8Array;
}

const tiers = ['BASIC', 'Zone9', 'next_day2'];
const labelParts = [
  '영수증',
  '영수증'.normalize('NFD'),
  'e\u0301te\u0301',
  'D:\\new',
  '"x"',
  'a\tb',
  'R&D',
  '📦',
  'P-7',
];

export const parcels: fc.Arbitrary<Parcel> = fc.record({
  id: fc.oneof(fc.integer(), fc.nat(300)),
  label: fc
    .array(fc.constantFrom(...labelParts), { minLength: 1, maxLength: 3 })
    .map((parts) => `to ${parts.join('/')}`),
  tier: fc.constantFrom(...tiers),
  day: fc.nat(30_000),
  weight: fc.nat(100_000).map((grams) => grams / 1_000),
});

const avroFields = [
  { name: 'id', type: 'long' },
  { name: 'label', type: 'string' },
  { name: 'tier', type: { type: 'enum', name: 'Tier', symbols: tiers } },
  { name: 'day', type: { type: 'int', logicalType: 'date' } },
  { name: 'weight', type: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 3 } },
];
const protobufText = `syntax = "proto3";
  message Parcel { sint64 id = 1; string label = 2; Tier tier = 3; fixed32 day = 4; double weight = 5; }
  enum Tier { ${tiers.map((tier, index) => `${tier} = ${index};`).join(' ')} }`;
const sources = [
  { kind: 'AVRO', text: JSON.stringify({ type: 'record', name: 'Parcel', fields: avroFields }) },
  { kind: 'PROTOBUF', text: protobufText },
  { kind: 'JSON', text: '{}' },
] as const;
const versions = sources.map((source, index) => ({
  ...source,
  id: index + 1,
  subject: 'parcels',
  version: 1,
  references: [],
}));
const schemas = versions.map((version) => readSchema(version));

export class TierRegistry extends FakeRegistry {
  override async findSchema(name: SchemaIdentifier): Promise<SubjectVersion | undefined> {
    return versions.find(({ id }) => 'id' in name && id === name.id);
  }

  override async version(): Promise<SubjectVersion | undefined> {
    return versions[0];
  }
}

function withSchema(id: number, parcel: Parcel): Uint8Array {
  const result = schemas[id - 1]?.encode(JSON.stringify(parcel));
  assert.ok(result && result.problems === undefined, JSON.stringify(result));
  return result.bytes;
}

function inFormat(format: string, toText: (parcel: Parcel, uuid: string) => string): StoredForm {
  const parsed = readFormat(format, false);
  assert.ok('value' in parsed);
  const encode: StoredForm['encode'] = (parcel, uuid) => {
    const encoded = encodeWithFormat(toText(parcel, uuid), parsed.value);
    assert.ok('value' in encoded);
    return encoded.value;
  };
  return { choice: { format }, encode };
}

/** Escapes all characters beyond ASCII, as Python does. */
function toAsciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export function toEnvelope(parcel: Parcel): Buffer {
  const decimal = { type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal' };
  const fields = [
    { field: 'id', ...decimal, parameters: { scale: '0' } },
    { field: 'weight', ...decimal, parameters: { scale: '3' } },
    { field: 'day', type: 'int32', name: 'io.debezium.time.Date' },
  ];
  const [id, weight] = [parcel.id, Math.round(parcel.weight * 1_000)].map((unscaled) => {
    const bytes = Buffer.alloc(4);
    bytes.writeInt32BE(unscaled);
    return bytes.toString('base64');
  });
  return toJson({ schema: { type: 'struct', fields }, payload: { ...parcel, id, weight } });
}

function toJson(value: unknown): Buffer {
  return Buffer.from(JSON.stringify(value));
}

const windowStart = Buffer.from('0000019000000000', 'hex');

export const storedForms: Readonly<Record<string, StoredForm>> = {
  text: { encode: ({ label }) => Buffer.from(label) },
  JSON: { encode: toJson },
  'indented JSON': {
    encode: (parcel) => {
      const nested = { parcel, stop: { day: parcel.day }, parts: [parcel.id, parcel.label, [1, null], {}] };
      return Buffer.from(JSON.stringify(nested, undefined, '\t').replaceAll('": ', '" : '));
    },
  },
  'JSON in ASCII': { encode: (parcel) => Buffer.from(toAsciiJson(parcel)) },
  'the format json': { choice: { format: 'json' }, encode: toJson },
  'an outbox event': {
    encode: (parcel) => toJson({ schema: { type: 'string' }, payload: toAsciiJson(parcel) }),
  },
  'a detected envelope': { encode: toEnvelope },
  'an envelope in the key': { side: 'key', encode: toEnvelope },
  'connect-json': { choice: { format: 'connect-json' }, encode: toEnvelope },
  Avro: { encode: (parcel) => confluentFrame(1, withSchema(1, parcel)) },
  'an Avro key': { side: 'key', encode: (parcel) => confluentFrame(1, withSchema(1, parcel)) },
  'Avro without an ID': { choice: { subject: 'parcels' }, encode: (parcel) => withSchema(1, parcel) },
  Protobuf: { encode: (parcel) => confluentFrame(2, withSchema(2, parcel), [0]) },
  'protobuf-raw': { choice: { format: 'protobuf-raw' }, encode: (parcel) => withSchema(2, parcel) },
  'JSON Schema': { encode: (parcel) => confluentFrame(3, toJson(parcel)) },
  MessagePack: inFormat('msgpack', (parcel) => JSON.stringify(parcel)),
  'detected gzip': { encode: (parcel) => gzipSync(toJson(parcel)) },
  'a gzip key': { side: 'key', choice: { format: 'gzip' }, encode: ({ label }) => gzipSync(label) },
  'Avro in gzip': { encode: (parcel) => gzipSync(confluentFrame(1, withSchema(1, parcel))) },
  'Avro without an ID in gzip': {
    choice: { format: 'gzip', subject: 'parcels' },
    encode: (parcel) => gzipSync(withSchema(1, parcel)),
  },
  'UTF-16': inFormat('string(utf16le)', (parcel) => JSON.stringify(parcel)),
  'a long key': { side: 'key', ...inFormat('long', ({ id }) => String(id)) },
  integer: inFormat('integer', ({ id }) => String(id)),
  short: inFormat('short', ({ day }) => String(day)),
  double: inFormat('double', ({ weight }) => String(weight)),
  float: inFormat('float', ({ weight }) => String(weight)),
  'a UUID key': { side: 'key', ...inFormat('uuid', (_parcel, uuid) => uuid) },
  'a windowed key': {
    side: 'key',
    choice: { format: 'windowed' },
    encode: ({ label }) => Buffer.concat([Buffer.from(label), windowStart]),
  },
};
