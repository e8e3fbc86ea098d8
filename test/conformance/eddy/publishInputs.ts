/** The inputs of `publishInputs.test.ts`, with the messages that each must store. */
import { type PartitionerName, partitionForKey } from '../../../src/client/produce/send/partitioner.ts';
import type { SchemaInfo } from '../../../src/formats/messages/decoded.ts';
import { writeJsonLine } from '../../../src/formats/messages/jsonLines/jsonLine.ts';

export interface StoredMessage {
  readonly key?: string | Buffer;
  readonly value: string | Buffer | null;
  readonly headers?: readonly (readonly [name: string, value: string])[];
  /** By default, murmur2 places the key. The partition of a message without a key is not compared. */
  readonly partition?: number;
}

export interface PublishInput {
  readonly title: string;
  /** The start of the topic's name, which selects an entry of `schemaEntries`. */
  readonly topicPrefix?: string;
  readonly subjects?: { readonly key?: SchemaName; readonly value?: SchemaName };
  readonly isCompacted?: boolean;
  /** The messages that an application has sent before. */
  readonly traffic?: readonly StoredMessage[];
  /** The default is `input.jsonl`. */
  readonly fileName?: string;
  readonly text: string | Buffer;
  /** True if only the name of a file identifies the format. */
  readonly needsFileName?: boolean;
  /** The argument of the MCP tool, which takes no files. */
  readonly messages?: readonly object[];
  /** The same options for the command line, for the MCP tool, and as the labels to select in the preview. */
  readonly options?: {
    readonly flags: readonly string[];
    readonly mcp?: object;
    readonly preview?: readonly string[];
  };
  /** The new messages, or the reason why nothing is sent. */
  readonly expected: readonly StoredMessage[] | RegExp;
}

export const partitionCount = 6;

const toRecord = (name: string, field: string): string =>
  JSON.stringify({ type: 'record', name, fields: [{ name: field, type: 'int' }] });

/** The test registers these in order, each in a subject with its name, so their IDs start at 1. */
export const schemas = {
  Seat: { kind: 'AVRO', text: toRecord('Seat', 'row') },
  Ticket: { kind: 'AVRO', text: toRecord('Ticket', 'price') },
  Name: { kind: 'AVRO', text: '"string"' },
  Gate: {
    kind: 'PROTOBUF',
    text: 'syntax="proto3"; message Opened { int32 n=1; } message Closed { int32 n=1; }',
  },
  Note: { kind: 'JSON', text: '{"title":"Note","type":"object"}' },
} as const;

type SchemaName = keyof typeof schemas;

export const schemaEntries = [
  { topic: 'long-*', key: 'long' },
  { topic: 'file-*', value: 'ticket.avsc' },
];

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');
/** A Ticket with the price 7. */
const ticket = hex('00 00000002 0e');
const closed = hex('00 00000004 0202 0807');
const users = Array.from({ length: 20 }, (_, index) => `user-${index}`);

function place(key: string, partitioner: PartitionerName, count = partitionCount): number {
  return partitionForKey(Buffer.from(key), count, partitioner);
}

function toTraffic(partitioner: PartitionerName): readonly StoredMessage[] {
  return users.map((key) => ({ key, value: 'old', partition: place(key, partitioner) }));
}

/** Returns the same messages as JSON Lines and as the argument of the MCP tool. */
function asLines(...messages: readonly object[]): Pick<PublishInput, 'text' | 'messages'> {
  return { text: messages.map((message) => `${JSON.stringify(message)}\n`).join(''), messages };
}

function toExport(value: Buffer, json: string, schema: SchemaInfo): Record<string, unknown> {
  const position = { partition: 0, offset: 0, timestamp: Date.now(), headers: [] };
  const decoded = { value: { json, schema } };
  return JSON.parse(writeJsonLine({ ...position, key: Buffer.from('a'), value, decoded }));
}

const foreignTicket = toExport(hex('00 00000001 0e'), '{"price":7}', { kind: 'AVRO', name: 'Ticket', id: 1 });
const ownTicket = toExport(ticket, '{"price":7}', { kind: 'AVRO', name: 'Ticket', id: 2 });
const otherPartition = (place('a', 'murmur2') + 1) % partitionCount;
const exportedPosition = { partition: otherPartition, offset: 0 };

const layouts: readonly PublishInput[] = [
  {
    title: 'keys, values and headers',
    ...asLines({ key: '주문', value: { n: 1 }, headers: { via: '웹' } }, { key: 'b', value: 'two\nlines' }),
    expected: [
      { key: '주문', value: '{"n":1}', headers: [['via', '웹']] },
      { key: 'b', value: 'two\nlines' },
    ],
  },
  {
    title: 'a tombstone and an empty value',
    ...asLines({ key: 'a', value: null }, { key: 'b', value: '' }),
    expected: [
      { key: 'a', value: null },
      { key: 'b', value: '' },
    ],
  },
  {
    title: 'binary data and repeated headers',
    ...asLines({
      key: { base64: '/wA=' },
      value: { base64: '/wE=' },
      headers: [
        ['h', '1'],
        ['h', '2'],
      ],
    }),
    expected: [
      {
        key: hex('ff00'),
        value: hex('ff01'),
        headers: [
          ['h', '1'],
          ['h', '2'],
        ],
      },
    ],
  },
  {
    title: 'a bare value with a long integer',
    text: '{"id":9007199254740993}\n',
    expected: [{ value: '{"id":9007199254740993}' }],
  },
  {
    title: 'a formatted array of messages',
    fileName: 'input.json',
    text: JSON.stringify([{ key: 'a', value: 'one' }], null, 2),
    expected: [{ key: 'a', value: 'one' }],
  },
  {
    title: 'a table of keys and values',
    fileName: 'input.csv',
    text: 'key,value\na,one\n',
    expected: [{ key: 'a', value: 'one' }],
  },
  {
    title: 'a table with decimal commas',
    fileName: 'input.csv',
    needsFileName: true,
    text: 'item;price\ntea;3,50\n',
    expected: [{ value: '{"item":"tea","price":3.50}' }],
  },
  {
    title: 'an XML document',
    fileName: 'input.xml',
    text: '<?xml version="1.0"?>\n<a>\n</a>\n',
    expected: [{ value: '<?xml version="1.0"?>\n<a>\n</a>\n' }],
  },
  {
    title: 'an export of kcat',
    text: `${JSON.stringify({ topic: 't', ...exportedPosition, tstype: 'create', ts: Date.now(), broker: 1, key: 'a', payload: 'one' })}\n`,
    expected: [{ key: 'a', value: 'one' }],
  },
];

const partitions: readonly PublishInput[] = [
  ...(['crc32', 'fnv1a', 'murmur2'] as const).map((partitioner) => ({
    title: `tombstones for the keys of ${partitioner}`,
    isCompacted: true,
    traffic: toTraffic(partitioner),
    ...asLines(...users.slice(0, 5).map((key) => ({ key, value: null }))),
    expected: users.slice(0, 5).map((key) => ({ key, value: null, partition: place(key, partitioner) })),
  })),
  ...[true, false].map((isCompacted) => ({
    title: `a key that is stored in another partition than its hash, ${isCompacted ? 'with' : 'without'} compaction`,
    isCompacted,
    traffic: [{ key: 'a', value: 'old', partition: otherPartition }],
    ...asLines({ key: 'a', value: null }),
    expected: [{ key: 'a', value: null, ...(isCompacted && { partition: otherPartition }) }],
  })),
  {
    title: 'a key that is stored in two partitions',
    isCompacted: true,
    traffic: [0, 1].map((step) => ({
      key: 'a',
      value: 'old',
      partition: (otherPartition + step) % partitionCount,
    })),
    ...asLines({ key: 'a', value: 'new' }),
    expected: [{ key: 'a', value: 'new' }],
  },
  {
    title: 'an export of another topic',
    isCompacted: true,
    traffic: [{ key: 'b', value: 'old', partition: otherPartition }],
    ...asLines({ ...exportedPosition, key: 'a', value: 'new' }),
    expected: [{ key: 'a', value: 'new' }],
  },
  {
    title: 'a tombstone that is made from a message of a compacted topic',
    isCompacted: true,
    traffic: [{ key: 'a', value: 'old', partition: otherPartition }],
    ...asLines({ ...exportedPosition, key: 'a', value: null }),
    expected: [{ key: 'a', value: null, partition: otherPartition }],
  },
];

const encodings: readonly PublishInput[] = [
  {
    title: 'JSON for an Avro subject',
    subjects: { value: 'Ticket' },
    ...asLines({ key: 'a', value: { price: 7 } }, { key: 'b', value: null }),
    expected: [
      { key: 'a', value: ticket },
      { key: 'b', value: null },
    ],
  },
  {
    title: 'a bare value for an Avro subject',
    subjects: { value: 'Ticket' },
    text: '{"price":7}\n',
    expected: [{ value: ticket }],
  },
  {
    title: 'a table for an Avro subject',
    subjects: { value: 'Ticket' },
    fileName: 'input.csv',
    text: 'key,value\na,"{""price"":7}"\n',
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'a key with a subject',
    subjects: { key: 'Name' },
    ...asLines({ key: 'a', value: 'one' }),
    expected: [{ key: hex('00 00000003 0261'), value: 'one' }],
  },
  {
    title: 'JSON for a JSON Schema',
    subjects: { value: 'Note' },
    ...asLines({ key: 'a', value: {} }),
    expected: [{ key: 'a', value: hex('00 00000005 7b7d') }],
  },
  {
    title: 'the Protobuf message of the recent messages',
    subjects: { value: 'Gate' },
    traffic: [{ key: 'b', value: closed }],
    ...asLines({ key: 'a', value: { n: 7 } }),
    expected: [{ key: 'a', value: closed }],
  },
  {
    title: 'the record subject of the recent messages',
    traffic: [{ key: 'b', value: ticket }],
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'JSON for a topic with several types',
    traffic: [ticket, closed].map((value) => ({ key: 'b', value })),
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: /several types: Closed, Ticket/,
  },
  {
    title: 'JSON for a topic whose applications ignore its subject',
    subjects: { value: 'Note' },
    traffic: users.map((key) => ({ key, value: '{}' })),
    ...asLines({ key: 'a', value: {} }),
    expected: [{ key: 'a', value: '{}' }],
  },
  {
    title: 'JSON for a topic whose applications send another type than its subject',
    subjects: { value: 'Seat' },
    traffic: [{ key: 'b', value: ticket }],
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: "JSON for a topic with several types, of which one is the subject's",
    subjects: { value: 'Ticket' },
    traffic: [ticket, closed].map((value) => ({ key: 'b', value })),
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'JSON for a topic with a subject and a few plain values',
    subjects: { value: 'Ticket' },
    traffic: [{ key: 'b', value: '{}' }],
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: /its recent values have no schema/,
  },
  {
    title: 'a tombstone for a topic whose values have a conflict',
    subjects: { value: 'Ticket' },
    traffic: [{ key: 'b', value: '{}' }],
    ...asLines({ key: 'a', value: null }),
    expected: [{ key: 'a', value: null }],
  },
  {
    title: 'a tombstone for a topic with a subject and a few plain keys',
    subjects: { key: 'Name' },
    traffic: [{ key: 'a', value: 'old' }],
    ...asLines({ key: 'a', value: null }),
    expected: /its recent keys have no schema/,
  },
  {
    title: 'a key for a topic whose keys have their schema ID in a header',
    subjects: { key: 'Name' },
    traffic: [{ key: hex('0261'), value: 'old', headers: [['__key_schema_id', '\0\0\0\0\x03']] }],
    ...asLines({ key: 'a', value: null }),
    expected: /a frame that Eddy cannot write/,
  },
  {
    title: 'a line that states its schema',
    ...asLines({ key: 'a', value: { price: 7 }, 'value-format': 'avro', 'value-schema': 'Ticket' }),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'a line that states the format string',
    subjects: { value: 'Ticket' },
    ...asLines({ key: 'a', value: { price: 7 }, 'value-format': 'string' }),
    expected: [{ key: 'a', value: '{"price":7}' }],
  },
  {
    title: 'a line that states a missing schema',
    ...asLines({ key: 'a', value: { price: 7 }, 'value-format': 'avro', 'value-schema': 'Bag' }),
    expected: /Bag.+ does not exist/,
  },
  {
    title: 'JSON that violates the schema',
    subjects: { value: 'Ticket' },
    ...asLines({ key: 'a', value: { price: 7, row: 7 } }),
    expected: /Ticket has no field/,
  },
  {
    title: 'the format of an entry',
    topicPrefix: 'long',
    ...asLines({ key: 7, value: 'one' }),
    expected: [{ key: hex('00000000 00000007'), value: 'one' }],
  },
  {
    title: 'the schema file of an entry',
    topicPrefix: 'file',
    ...asLines({ key: 'a', value: { price: 7 } }),
    expected: [{ key: 'a', value: hex('0e') }],
  },
];

const exports: readonly PublishInput[] = [
  {
    title: 'an export with the IDs of this registry',
    ...asLines(ownTicket),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'an export with the IDs of another registry',
    subjects: { value: 'Ticket' },
    ...asLines(foreignTicket),
    expected: [{ key: 'a', value: ticket }],
  },
  {
    title: 'an edited export',
    subjects: { value: 'Ticket' },
    ...asLines({ ...foreignTicket, value: { price: 8 } }),
    expected: [{ key: 'a', value: hex('00 00000002 10') }],
  },
  {
    title: 'an export whose schema is not registered',
    ...asLines(toExport(hex('00 00000001 0e'), '{"kg":7}', { kind: 'AVRO', name: 'Bag', id: 1 })),
    expected: /belongs to a different schema in this registry: Seat/,
  },
  {
    title: 'exported text and bytes for an Avro subject',
    subjects: { value: 'Ticket' },
    ...asLines(
      { ...exportedPosition, key: 'a', value: 'broken' },
      { ...exportedPosition, key: 'b', value: { base64: '/wE=' } },
    ),
    expected: [
      { key: 'a', value: 'broken' },
      { key: 'b', value: hex('ff01') },
    ],
  },
];

const overrides: readonly PublishInput[] = [
  {
    title: 'a selected partitioner',
    traffic: toTraffic('crc32'),
    ...asLines(...users.slice(0, 5).map((key) => ({ key, value: 'new' }))),
    options: { flags: ['--partitioner', 'murmur2'], mcp: { partitioner: 'murmur2' } },
    expected: users.slice(0, 5).map((key) => ({ key, value: 'new' })),
  },
  {
    title: 'invalid data on purpose',
    subjects: { key: 'Name', value: 'Ticket' },
    ...asLines({ key: 'a', value: { price: 7 } }),
    options: {
      flags: ['--key-format', 'string', '--value-format', 'string'],
      mcp: { keyFormat: 'string', valueFormat: 'string' },
      preview: ['Publish Without Encoding'],
    },
    expected: [{ key: 'a', value: '{"price":7}' }],
  },
  {
    title: 'foreign schema IDs on purpose',
    subjects: { value: 'Ticket' },
    ...asLines(foreignTicket),
    options: {
      flags: ['--no-map-schema-ids'],
      mcp: { mapSchemaIds: false },
      preview: ['Options…', 'Schema IDs', 'Keep the exported IDs'],
    },
    expected: [{ key: 'a', value: hex('00 00000001 0e') }],
  },
  {
    title: 'a whole JSON file on purpose',
    subjects: { value: 'Ticket' },
    text: '{"price":7}\n',
    options: { flags: ['--format', 'whole', '--value-format', 'string'] },
    expected: [{ value: '{"price":7}\n' }],
  },
  {
    title: 'the partition of a line without an offset',
    ...asLines({ partition: otherPartition, key: 'a', value: 'new' }),
    options: { flags: ['--keep-partition'] },
    expected: [{ key: 'a', value: 'new', partition: otherPartition }],
  },
  {
    title: 'a line of a compacted topic without its offset, with a selected partitioner',
    isCompacted: true,
    traffic: [{ key: 'a', value: 'old', partition: otherPartition }],
    text: `${JSON.stringify({ partition: otherPartition, key: 'a', value: 'new' })}\n`,
    options: { flags: ['--partitioner', 'murmur2'] },
    expected: [{ key: 'a', value: 'new' }],
  },
];

export const publishInputs: readonly PublishInput[] = [
  ...layouts,
  ...partitions,
  ...encodings,
  ...exports,
  ...overrides,
];
