/** Defines `read`, `trace` and `sample`. */
import { choice, flag, list, single, text } from '../../base/process/optionTable.ts';
import { type CommandDefinition, connectionOptions, formatOption } from './commandDefinition.ts';

export const formatList = `FORMAT is string, string(hex), string(base64), short, integer, long, float, double, uuid, msgpack, avro,
protobuf or json-schema.`;

/** These options of `read` and `publish` override `.eddy/schemas.json`, like `--value-schema`. */
export const schemaOptions = {
  'value-message': text('NAME', 'Protobuf message type of the values'),
  'key-schema': text('SCHEMA', 'like --value-schema, for keys'),
  'key-message': text('NAME', 'Protobuf message type of the keys'),
};

const deliveries = flag(
  'add the publisher, and whether each group has received, committed or skipped the message',
);

export const readDefinition = {
  summary: 'print the messages of one or more topics',
  usage: '[options] TOPIC...',
  description: `Prints the messages of a topic, oldest first. The order within each partition is preserved.
Several topics, or a pattern such as 'orders*', are merged by time, and each message then names its topic.`,
  options: {
    from: text('POSITION', 'earliest, latest, an offset, a time, or -100 for the newest 100', {
      default: 'earliest',
    }),
    to: text('POSITION', 'stop before this offset or time', { default: 'latest' }),
    partition: list('LIST', 'read only these partitions, such as 0,2-3'),
    key: single('KEY', 'print only messages with this key; its likely partitions are read and printed first'),
    where: list('EXPRESSION', 'print only messages that match this CEL expression'),
    search: list('TEXT', 'print only messages with this text in the key, value or headers'),
    max: text('N', 'stop after N messages'),
    follow: flag('also print new messages, until Ctrl+C, including those of new partitions and topics'),
    uncommitted: flag('also print the messages of open and aborted transactions; JSON and CSV mark them'),
    deliveries,
    'latest-per-key': flag('print the last message of each key and partition, unless it is a tombstone'),
    format: choice(['text', 'json', 'csv'], 'eddy publish accepts the JSON and the CSV', { default: 'text' }),
    'key-format': text('FORMAT', 'decode keys in this format'),
    'value-format': text('FORMAT', 'decode values in this format'),
    'header-format': list('NAME=FORMAT', 'decode this header in this format'),
    raw: flag('do not decode messages'),
    'value-schema': text(
      'SCHEMA',
      "decode with this .avsc, .proto or .json file, or subject ('orders-value 3')",
      { fallback: 'the schema ID in each message, or the nearest .eddy/schemas.json' },
    ),
    ...schemaOptions,
    ...connectionOptions,
  },
  notes: `${formatList}
For reading, also: auto (detect from a sample), bytes (do not decode), protobuf-raw (field numbers),
windowed, session-windowed, windowed-changelog (each also with a format, as in windowed(long)),
consumer-offsets, transaction-state, json (objects instead of strings in --format json),
connect-json (json with the decimals and dates of Kafka Connect and Debezium), gzip (unpack up to 16 MiB).
Filters and text on a terminal use auto by default. Other output uses only the formats from options or
.eddy/schemas.json.

A time is 2026-11-22T14:05, 14:05 (today), epoch milliseconds, or an age such as 10m or -1.5h (ms, s, m, h, d).
Exit codes: 0 success, also without a match, 2 invalid arguments, 3 a request failed or the result is incomplete.`,
  examples: [
    'orders --from -20',
    "orders --from 1h --where 'value.amount > 100' --format json",
    "orders '*-orders' --follow",
  ],
} satisfies CommandDefinition;

export const traceDefinition = {
  summary: 'follow a key, header or field value through all topics',
  usage: '[options] VALUE',
  description: `Prints the messages that contain VALUE as a whole key, header or field, with the time between them.
A traceparent or B3 header matches by its trace ID. Standard error lists what was not searched.`,
  options: {
    key: flag('VALUE is a key: match keys, id fields and correlation headers, but not other fields'),
    header: text('NAME', 'VALUE is from this header: match only the same identifier'),
    field: text('PATH', 'VALUE is from this field, such as customer.id: match only the same identifier'),
    'origin-topic': text(
      'TOPIC',
      'the topic of that message; with orders, a key also matches orderId in all topics',
    ),
    topic: list('NAME', 'search this topic or pattern, instead of all except internal topics'),
    deliveries,
    'max-scan': text('N', 'search only the newest N messages, shared equally by the topics'),
    format: formatOption('json has one line per message'),
    ...connectionOptions,
  },
  notes: `A value that looks unique, such as a UUID, always matches any key, header or field.
Exit codes: 0 success, also without a match, 2 invalid arguments, 3 a cluster request failed, 130 Ctrl+C.`,
  examples: ['13 --key', "7 --field customerId --topic '*orders'", '4bf92f3577b34da6a3ce929d0e0e4736'],
} satisfies CommandDefinition;

export const sampleDefinition = {
  summary: "print a test message that fits a topic's listeners",
  usage: '[options] TOPIC',
  description: `Prints one message as a line of JSON for "eddy publish". It comes from the block kept-TOPIC in
test-messages.kafka, its schema file in .eddy/schemas.json, or the type of a listener or a publisher.
The message has the key and the headers that the listeners require. Its source goes to standard error.`,
  options: {
    list: flag("print the names of the topic's message types, one per line"),
    type: text('NAME', 'use this message type, test message or PRODUCER block'),
    'from-cluster': flag("also use the topic's recent messages; without it, no cluster is needed"),
    workspace: text('DIR', 'read the code and the schemas of this folder', { default: '.' }),
    ...connectionOptions,
  },
  notes: 'If the type is unknown, the value is {}.',
  examples: ['orders', 'orders --list', 'orders | eddy publish orders'],
} satisfies CommandDefinition;
