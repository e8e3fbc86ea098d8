/** Defines `publish` and `run`, which send messages. */
import { choice, flag, list, text } from '../../base/process/optionTable.ts';
import { compressionChoices } from '../../client/produce/send/batchCompression.ts';
import { partitionerChoices } from '../../client/produce/send/sendSettings.ts';
import { inputFormats } from '../../formats/messages/input/inputFormat.ts';
import { type CommandDefinition, connectionOptions } from './commandDefinition.ts';
import { temporaryClusterOptions } from './execDefinition.ts';
import { formatList, schemaOptions } from './readDefinitions.ts';

export const sendOptions = {
  partitioner: choice(
    partitionerChoices,
    'the hash of keys; Java uses murmur2, librdkafka crc32, and Sarama fnv1a',
    { fallback: "auto, which follows the topic's messages, or else uses murmur2" },
  ),
  compression: choice(compressionChoices, 'auto uses gzip only for a message that is otherwise too large', {
    fallback: 'none',
  }),
};

export const publishDefinition = {
  summary: 'publish messages from a file or standard input',
  usage: '[options] TOPIC [FILE]',
  description: `Publishes the messages in FILE: JSON Lines, a JSON array, one formatted JSON value, CSV with a header line,
or plain lines. If any message in the file is invalid or too large, nothing is sent. On standard input, each line
is a value, unless the input is formatted JSON, XML, binary data, or messages in JSON or CSV, such as an export.`,
  options: {
    format: choice(
      inputFormats,
      'input format; text sends each line unchanged as a value, values sends each object or row as a value, ' +
        'whole sends all bytes as one value, and csv-messages drops the columns that a message does not have',
      { fallback: 'detected' },
    ),
    encoding: text('NAME', 'encoding of the input, such as CP949 or GB18030', { fallback: 'UTF-8' }),
    separator: text('CHARACTER', "separator of a table's cells; '\\t' is a tab", { fallback: 'detected' }),
    'pad-rows': flag('give the short rows of a table of data empty last cells, instead of stopping'),
    key: text('TEXT', 'use this key for each message'),
    'key-field': text('PATH', 'take the key from this JSON field or CSV column, such as customer.id'),
    'key-separator': text('TEXT', "split each line into key and value, as Kafka's tools do; '\\t' is a tab"),
    'parse-headers': flag('each line starts with name:value,name:value and a tab'),
    'null-marker': text('TEXT', 'the text in a line that means null; the console consumer prints null'),
    header: list('NAME=VALUE', 'set this header in each message'),
    workspace: text(
      'DIR',
      'the code whose message type gives CSV columns their types, if the topic has no schema',
      { fallback: 'the current folder, if it has .git, .eddy or a build file' },
    ),
    partition: text('N', 'send each message to this partition'),
    wait: flag(
      'print what became of the messages in each consumer group; the exit code is 1 unless a group is ' +
        'running, and each running group commits them without a known failure',
    ),
    group: list('GROUP', 'with --wait: count only this group, which must be running'),
    'failure-topic': list('TOPIC', 'with --wait: a new message in this topic means a failure'),
    timeout: text('TIME', 'the limit of --wait', { fallback: '30s' }),
    'reset-retries': flag(
      'remove the retry and error headers of all dead letters, and list the other headers',
    ),
    timestamp: choice(['now', 'keep'], "use the current time, or each message's own", {
      fallback: 'now with --reset-retries, otherwise keep',
    }),
    'keep-partition': flag('use the partition of each message, instead of the hash of its key'),
    ...sendOptions,
    'no-map-schema-ids': flag(
      "keep the schema IDs of an export, instead of those of this cluster's registry",
    ),
    'map-schema-ids': flag('replace the IDs even if that drops unknown Protobuf fields'),
    'schema-id': flag('add the schema ID, even if the recent messages are binary data without one'),
    'no-schema-id': flag('encode with the schema file alone, even if there is a registry'),
    'value-schema': text(
      'SCHEMA',
      "encode JSON with this subject ('orders-value 3'), or this .avsc, .proto or .json file; " +
        'with a registry, the file must be registered in the subject TOPIC-value',
    ),
    ...schemaOptions,
    'key-format': text('FORMAT', 'like --value-format, for keys'),
    'value-format': text('FORMAT', 'encode values in this format; string sends the text unchanged', {
      fallback: "the topic's schema, or its format in .eddy/schemas.json",
    }),
    ...connectionOptions,
  },
  notes: `${formatList}
Exit codes: 0 success, 1 a message was rejected, 2 invalid arguments, 3 a cluster request failed, 130 Ctrl+C.`,
  examples: [
    'orders orders.jsonl',
    'orders order.json --wait',
    'orders orders.csv --key-format long',
    'orders order.bin --format whole --key 7',
    'orders rows.csv --key-field id --header source=test',
    'orders orders.jsonl --value-schema order.avsc',
  ],
} satisfies CommandDefinition;

export const runDefinition = {
  summary: 'run .kafka files and check their expectations',
  usage: '[options] FILE...',
  description: `Runs the blocks and steps of .kafka files in order, and checks their expectations. For a folder, it runs all
.kafka files in it.`,
  options: {
    env: text('NAME', `environment in .eddy/environments.json; also the cluster's name for "@cluster:"`),
    var: list('name=value', 'override a variable or secret'),
    junit: text('FILE', 'also write the results as JUnit XML'),
    yes: flag('let "@group:" commit past the waiting messages of an existing group'),
    ...sendOptions,
    ...connectionOptions,
    'bootstrap-servers': text('LIST', 'run on this cluster, given as host:port,host:port'),
    'schema-registry': text('URL', 'schema registry of that cluster'),
    ...temporaryClusterOptions,
    file: {
      ...temporaryClusterOptions.file,
      heading: `Without --bootstrap-servers or --config, it uses EDDY_BOOTSTRAP_SERVERS. Without that variable, or with one of
these options, it starts a temporary cluster with a schema registry:`,
    },
  },
  notes:
    'Exit codes: 0 success, 1 an expectation failed, 2 invalid arguments or file, 3 a block could not be run.',
  examples: ['checkout.kafka --junit results.xml', 'tests/ --config client.properties --env staging'],
} satisfies CommandDefinition;
