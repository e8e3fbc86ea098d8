/**
 * The keywords, properties and pragmas of the language, with their values. The parser, diagnostics,
 * completion and hover use these tables, and tests check the grammar and the manual against them. Each
 * `description` is translated.
 */

/** `outside` means above the first block, between blocks or after the last one. */
export type SyntaxLocation = 'producer' | 'consumer' | 'outside';

export interface LanguageTerm {
  readonly name: string;
  readonly locations: readonly SyntaxLocation[];
  /** A complete example line. */
  readonly example: string;
  readonly description: string;
  readonly choices?: readonly TermValue[];
}

export interface TermValue {
  readonly text: string;
  readonly description?: string;
  readonly onlyIn?: SyntaxLocation;
}

const inBlocks: readonly SyntaxLocation[] = ['producer', 'consumer'];
const anywhere: readonly SyntaxLocation[] = [...inBlocks, 'outside'];

export const formatValues: readonly TermValue[] = [
  { text: 'string', description: 'Text in UTF-8, or in the encoding in parentheses.' },
  { text: 'double', description: '8-byte floating-point number, big-endian.' },
  { text: 'float', description: '4-byte floating-point number, big-endian.' },
  { text: 'integer', description: '4-byte integer, big-endian.' },
  { text: 'long', description: '8-byte integer, big-endian.' },
  { text: 'short', description: '2-byte integer, big-endian.' },
  { text: 'uuid', description: '16-byte UUID. For a UUID that is stored as text, use string.' },
  { text: 'json', description: 'JSON text, which is validated and sent as it is written.' },
  { text: 'msgpack', description: 'MessagePack, written as JSON.' },
  { text: 'avro', description: 'Avro, written as JSON.' },
  { text: 'protobuf', description: 'Protobuf, written as JSON.' },
  { text: 'json-schema', description: 'JSON that matches a JSON Schema.' },
  { text: 'none', description: 'The consumer does not show it.', onlyIn: 'consumer' },
];

const startPositions: readonly TermValue[] = [
  { text: 'earliest', description: 'The oldest message that is still stored.' },
  { text: 'latest', description: 'Only new messages.' },
];

const acks: readonly TermValue[] = [
  { text: 'all', description: 'Waits for all in-sync replicas.' },
  { text: '1', description: 'Waits for the leader only.' },
  { text: '0', description: 'Does not wait for a response.' },
];

const rowSources: readonly TermValue[] = [
  { text: 'lines', description: 'One message for each line of the value.' },
  { text: 'array', description: 'One message for each item of a JSON array.' },
];

const steps: readonly TermValue[] = [
  { text: 'kill 2', description: 'Stops a broker as in a crash.' },
  { text: 'stop 2', description: 'Moves the partition leaders of a broker, then stops it.' },
  { text: 'start 2', description: 'Starts a broker again.' },
  { text: 'isolate 1', description: 'Disconnects a broker from the other brokers.' },
  { text: 'slow 3 200ms', description: 'Adds network latency to a broker.' },
  {
    text: 'fault Fetch disconnect 30%',
    description: 'Makes client requests fail. topic=, group= and client-id= limit the fault.',
  },
  {
    text: 'fault Produce duplicate topic=orders',
    description: 'Writes each new message twice, so that consumers receive it twice.',
  },
  { text: 'fault registry', description: 'Makes the schema registry respond with 503.' },
  { text: 'heal', description: 'Clears the faults of one broker, or all faults.' },
  { text: 'heal registry', description: 'Makes the schema registry available again.' },
  { text: 'wait 3s', description: 'Waits before the run continues.' },
];

function examples(...texts: readonly string[]): readonly TermValue[] {
  return texts.map((text) => ({ text }));
}

export const keywordTerms: readonly LanguageTerm[] = [
  {
    name: 'PRODUCER',
    locations: ['outside', 'consumer'],
    example: 'PRODUCER created',
    description:
      'Starts a block that publishes a message: its properties, then its value. A ### line ends it.',
  },
  {
    name: 'CONSUMER',
    locations: ['outside', 'consumer'],
    example: 'CONSUMER billing',
    description: 'Starts a block that reads a topic. The rest of the line is its consumer group.',
  },
];

/** The built-in templates for the current time. */
export const clockVariables = [
  { text: '$timestamp', description: 'The current time in epoch milliseconds.' },
  { text: '$date.now', description: 'The current time in epoch milliseconds.' },
  { text: '$date.iso', description: 'The current time in ISO 8601 format.' },
  { text: '$date.unix', description: 'The current time in epoch seconds.' },
] as const;

export const propertyTerms: readonly LanguageTerm[] = [
  {
    name: 'topic',
    locations: inBlocks,
    example: 'topic: shop.order.event.created.v1',
    description: 'The topic to publish to or read from. Required.',
  },
  {
    name: 'key',
    locations: ['producer'],
    example: 'key: order-{{string.uuid}}',
    description: 'The message key. Messages with the same key go to the same partition.',
  },
  {
    name: 'headers',
    locations: ['producer'],
    example: 'headers: source=web, attempt=1',
    description: 'Headers as name=value, separated by commas.',
  },
  {
    name: 'from',
    locations: ['consumer'],
    example: 'from: earliest',
    description:
      'Where reading starts if the group has no committed offset. A number reads from that offset without joining the group.',
    choices: [...startPositions, ...examples('0')],
  },
  {
    name: 'key-format',
    locations: inBlocks,
    example: 'key-format: long',
    description: 'How the key is encoded. By default, a producer follows its topic.',
    choices: formatValues,
  },
  {
    name: 'value-format',
    locations: inBlocks,
    example: 'value-format: string(base64)',
    description: 'How the value is encoded. By default, a producer follows its topic.',
    choices: formatValues,
  },
  {
    name: 'key-schema',
    locations: inBlocks,
    example: 'key-schema: order-key 3',
    description: 'The schema of the key: a file, a subject with an optional version, or inline JSON.',
  },
  {
    name: 'value-schema',
    locations: inBlocks,
    example: 'value-schema: order.avsc',
    description: 'The schema of the value: a file, a subject with an optional version, or inline JSON.',
  },
  {
    name: 'every',
    locations: ['producer'],
    example: 'every: 3s',
    description: 'Publishes at this interval until you stop it.',
    choices: examples('500ms', '3s', '5m', '1h'),
  },
  {
    name: 'partitions',
    locations: ['consumer'],
    example: 'partitions: 0,2-3',
    description: 'Reads only these partitions, without joining the group.',
    choices: examples('0', '0,1', '0-2', '0,2-3'),
  },
];

export const pragmaTerms: readonly LanguageTerm[] = [
  {
    name: 'cluster',
    locations: anywhere,
    example: '-- @cluster: staging',
    description:
      'The only cluster that the block runs on. At the top of the file, it applies to blocks without their own.',
  },
  {
    name: 'var',
    locations: anywhere,
    example: '-- @var region = eu',
    description:
      'Defines a variable for a block. At the top of the file, it applies to blocks without their own.',
  },
  {
    name: 'partition',
    locations: ['producer'],
    example: '-- @partition: 2',
    description: 'Publishes to this partition, regardless of the key.',
  },
  {
    name: 'timestamp',
    locations: ['producer'],
    example: '-- @timestamp: 2026-11-02T10:00:00Z',
    description: 'The message timestamp, as a date or in epoch milliseconds.',
  },
  {
    name: 'acks',
    locations: ['producer'],
    example: '-- @acks: 1',
    description: 'Which replicas must store the message before it is acknowledged. The default is all.',
    choices: acks,
  },
  {
    name: 'tombstone',
    locations: ['producer'],
    example: '-- @tombstone',
    description: 'Publishes a null value.',
  },
  {
    name: 'header',
    locations: ['producer'],
    example: '-- @header: ["name", "value"]',
    description:
      'One more header, as JSON. Names can repeat, the value can be null, and a third item is its format.',
  },
  {
    name: 'key',
    locations: ['producer'],
    example: '-- @key: ""',
    description: 'The key as a JSON string, if the block has no other key. It can be empty.',
  },
  {
    name: 'value',
    locations: ['producer'],
    example: '-- @value: ""',
    description: 'The value as a JSON string, if the block has no other value. It can be empty.',
  },
  {
    name: 'messages',
    locations: ['producer'],
    example: '-- @messages: orders.csv',
    description: 'Publishes one message for each line, array item, or row of a CSV or JSON Lines file.',
    choices: rowSources,
  },
  {
    name: 'allow-mismatch',
    locations: ['producer'],
    example: '-- @allow-mismatch',
    description: 'Sends a key or value without a format as typed, and turns off the warnings about it.',
  },
  {
    name: 'expect',
    locations: ['consumer'],
    example: '-- @expect: value.status == "PAID"',
    description: 'Expects a message that matches this filter.',
  },
  {
    name: 'expect-count',
    locations: ['consumer'],
    example: '-- @expect-count: 3',
    description: 'Expects exactly this number of matching messages.',
  },
  {
    name: 'expect-none',
    locations: ['consumer'],
    example: '-- @expect-none',
    description: 'Expects that no matching message arrives.',
  },
  {
    name: 'within',
    locations: ['consumer'],
    example: '-- @within: 5s',
    description: 'How long an expectation waits for messages.',
    choices: examples('500ms', '5s', '1m'),
  },
  {
    name: 'group',
    locations: ['consumer'],
    example: '-- @group: billing',
    description:
      'Starts at the committed offsets of this consumer group, and commits what the expectation has read.',
  },
  {
    name: 'do',
    locations: ['outside'],
    example: '-- @do: kill 2',
    description: 'A step between blocks when the file is run. Faults require an Eddy cluster.',
    choices: steps,
  },
];

export function termsAt(terms: readonly LanguageTerm[], location: SyntaxLocation): readonly LanguageTerm[] {
  return terms.filter(({ locations }) => locations.includes(location));
}

export const producerProperties = termsAt(propertyTerms, 'producer').map(({ name }) => name);
export const consumerProperties = termsAt(propertyTerms, 'consumer').map(({ name }) => name);
