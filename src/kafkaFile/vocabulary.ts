/**
 * The properties and pragmas of the language, with their values. Parser, diagnostics, completion and hover
 * read this table, and tests hold the grammar and the manual to it. Each `meaning` is translated.
 */

/** `outside` is above the first block, between blocks, or below the last. */
export type Place = 'producer' | 'consumer' | 'outside';

export interface Word {
  readonly name: string;
  readonly places: readonly Place[];
  /** A whole line. */
  readonly example: string;
  readonly meaning: string;
  readonly choices?: readonly Choice[];
}

export interface Choice {
  readonly text: string;
  readonly meaning?: string;
  readonly only?: Place;
}

const blocks: readonly Place[] = ['producer', 'consumer'];
const anywhere: readonly Place[] = [...blocks, 'outside'];

export const formats: readonly Choice[] = [
  { text: 'string', meaning: 'Text in UTF-8, or in the encoding in parentheses.' },
  { text: 'double', meaning: '8-byte floating-point number, big-endian.' },
  { text: 'float', meaning: '4-byte floating-point number, big-endian.' },
  { text: 'integer', meaning: '4-byte integer, big-endian.' },
  { text: 'long', meaning: '8-byte integer, big-endian.' },
  { text: 'short', meaning: '2-byte integer, big-endian.' },
  { text: 'avro', meaning: 'Avro, written as JSON.' },
  { text: 'protobuf', meaning: 'Protobuf, written as JSON.' },
  { text: 'json-schema', meaning: 'JSON that matches a JSON Schema.' },
  { text: 'none', meaning: 'The consumer does not show it.', only: 'consumer' },
];

const starts: readonly Choice[] = [
  { text: 'earliest', meaning: 'The oldest message that is still stored.' },
  { text: 'latest', meaning: 'Only new messages.' },
];

const acks: readonly Choice[] = [
  { text: 'all', meaning: 'Waits for all in-sync replicas.' },
  { text: '1', meaning: 'Waits for the leader only.' },
  { text: '0', meaning: 'Does not wait for a response.' },
];

const rows: readonly Choice[] = [
  { text: 'lines', meaning: 'One message for each line of the value.' },
  { text: 'array', meaning: 'One message for each item of a JSON array.' },
];

const steps: readonly Choice[] = [
  { text: 'kill 2', meaning: 'Stops a broker as in a crash.' },
  { text: 'stop 2', meaning: 'Moves the partition leaders of a broker, then stops it.' },
  { text: 'start 2', meaning: 'Starts a broker again.' },
  { text: 'isolate 1', meaning: 'Disconnects a broker from the other brokers.' },
  { text: 'slow 3 200ms', meaning: 'Adds network latency to a broker.' },
  { text: 'heal', meaning: 'Ends isolation and network latency.' },
  { text: 'wait 3s', meaning: 'Waits before the run continues.' },
];

function examples(...texts: readonly string[]): readonly Choice[] {
  return texts.map((text) => ({ text }));
}

export const keywords: readonly Word[] = [
  {
    name: 'PRODUCER',
    places: ['outside', 'consumer'],
    example: 'PRODUCER created',
    meaning: 'Starts a block that publishes a message: its properties, then its value. A ### line ends it.',
  },
  {
    name: 'CONSUMER',
    places: ['outside', 'consumer'],
    example: 'CONSUMER billing',
    meaning: 'Starts a block that reads a topic. The rest of the line is its consumer group.',
  },
];

/** Templates of the current time. */
export const clocks = [
  { text: '$timestamp', meaning: 'The current time in epoch milliseconds.' },
  { text: '$date.now', meaning: 'The current time in epoch milliseconds.' },
  { text: '$date.iso', meaning: 'The current time in ISO 8601 format.' },
  { text: '$date.unix', meaning: 'The current time in epoch seconds.' },
] as const;

export const properties: readonly Word[] = [
  {
    name: 'topic',
    places: blocks,
    example: 'topic: shop.order.event.created.v1',
    meaning: 'The topic to publish to or read from. Required.',
  },
  {
    name: 'key',
    places: ['producer'],
    example: 'key: order-{{string.uuid}}',
    meaning: 'The message key. Messages with the same key go to the same partition.',
  },
  {
    name: 'headers',
    places: ['producer'],
    example: 'headers: source=web, attempt=1',
    meaning: 'Headers as name=value, separated by commas.',
  },
  {
    name: 'from',
    places: ['consumer'],
    example: 'from: earliest',
    meaning:
      'Where reading starts if the group has no committed offset. A number reads from that offset without joining the group.',
    choices: [...starts, ...examples('0')],
  },
  {
    name: 'key-format',
    places: blocks,
    example: 'key-format: long',
    meaning: 'How the key is encoded. The default is string.',
    choices: formats,
  },
  {
    name: 'value-format',
    places: blocks,
    example: 'value-format: string(base64)',
    meaning: 'How the value is encoded. The default is string.',
    choices: formats,
  },
  {
    name: 'key-schema',
    places: blocks,
    example: 'key-schema: order-key 3',
    meaning: 'The schema of the key: a file, or a subject with an optional version.',
  },
  {
    name: 'value-schema',
    places: blocks,
    example: 'value-schema: order.avsc',
    meaning: 'The schema of the value: a file, or a subject with an optional version.',
  },
  {
    name: 'every',
    places: ['producer'],
    example: 'every: 3s',
    meaning: 'Publishes at this interval until you stop it.',
    choices: examples('500ms', '3s', '5m', '1h'),
  },
  {
    name: 'partitions',
    places: ['consumer'],
    example: 'partitions: 0,2-3',
    meaning: 'Reads only these partitions, without joining the group.',
    choices: examples('0', '0,1', '0-2', '0,2-3'),
  },
];

export const pragmas: readonly Word[] = [
  {
    name: 'cluster',
    places: anywhere,
    example: '-- @cluster: staging',
    meaning: 'The only cluster that the block runs on. At the top of the file, it applies to all blocks.',
  },
  {
    name: 'var',
    places: anywhere,
    example: '-- @var region = eu',
    meaning: 'Defines a variable for a block. At the top of the file, it applies to all blocks.',
  },
  {
    name: 'partition',
    places: ['producer'],
    example: '-- @partition: 2',
    meaning: 'Publishes to this partition, regardless of the key.',
  },
  {
    name: 'timestamp',
    places: ['producer'],
    example: '-- @timestamp: 2026-11-02T10:00:00Z',
    meaning: 'The message timestamp, as a date or in epoch milliseconds.',
  },
  {
    name: 'acks',
    places: ['producer'],
    example: '-- @acks: 1',
    meaning: 'Which replicas must store the message before it is acknowledged. The default is all.',
    choices: acks,
  },
  { name: 'tombstone', places: ['producer'], example: '-- @tombstone', meaning: 'Publishes a null value.' },
  {
    name: 'header',
    places: ['producer'],
    example: '-- @header: ["name", "value"]',
    meaning:
      'One more header, as JSON. Names can repeat, the value can be null, and a third item is its format.',
  },
  {
    name: 'key',
    places: ['producer'],
    example: '-- @key: ""',
    meaning: 'The key as a JSON string, if the block has no other key. It can be empty.',
  },
  {
    name: 'value',
    places: ['producer'],
    example: '-- @value: ""',
    meaning: 'The value as a JSON string, if the block has no other value. It can be empty.',
  },
  {
    name: 'messages',
    places: ['producer'],
    example: '-- @messages: orders.csv',
    meaning: 'Publishes one message for each line, array item, or row of a CSV or JSON Lines file.',
    choices: rows,
  },
  {
    name: 'expect',
    places: ['consumer'],
    example: '-- @expect: value.status == "PAID"',
    meaning: 'Expects a message that matches this filter.',
  },
  {
    name: 'expect-count',
    places: ['consumer'],
    example: '-- @expect-count: 3',
    meaning: 'Expects exactly this number of matching messages.',
  },
  {
    name: 'expect-none',
    places: ['consumer'],
    example: '-- @expect-none',
    meaning: 'Expects that no matching message arrives.',
  },
  {
    name: 'within',
    places: ['consumer'],
    example: '-- @within: 5s',
    meaning: 'How long an expectation waits for messages.',
    choices: examples('500ms', '5s', '1m'),
  },
  {
    name: 'group',
    places: ['consumer'],
    example: '-- @group: billing',
    meaning:
      'Starts at the committed offsets of this consumer group, and commits what the expectation has read.',
  },
  {
    name: 'do',
    places: ['outside'],
    example: '-- @do: kill 2',
    meaning: 'A step between blocks when the file is run. Faults require the embedded cluster.',
    choices: steps,
  },
];

export function wordsAt(words: readonly Word[], place: Place): readonly Word[] {
  return words.filter(({ places }) => places.includes(place));
}

export const producerProperties = wordsAt(properties, 'producer').map(({ name }) => name);
export const consumerProperties = wordsAt(properties, 'consumer').map(({ name }) => name);
