/** Defines the commands for topics, groups and schemas. */
import { choice, flag, list, single, text } from '../../base/process/optionTable.ts';
import {
  brokerOnlyOptions,
  type CommandDefinition,
  connectionOptions,
  formatOption,
  yesOption,
} from './commandDefinition.ts';

const listExitCodes = 'Exit codes: 0 success, 2 invalid arguments, 3 a cluster request failed.';
const exitCodes =
  'Exit codes: 0 success, 1 not confirmed, 2 invalid arguments or missing --yes, 3 a cluster request failed.';

export const topicsDefinition = {
  summary: 'list the topics of a cluster',
  usage: '[options]',
  description: `Lists the topics of a cluster, except Kafka's internal ones. On a remote cluster, the number of messages
is an upper bound, because compaction and transactions leave offsets without a message.`,
  options: { format: formatOption('json has one line per topic'), ...brokerOnlyOptions },
  notes: listExitCodes,
  examples: ['--bootstrap-servers 127.0.0.1:19092 --format json'],
} satisfies CommandDefinition;

export const topicDefinition = {
  summary: 'create, describe, alter, purge or delete a topic',
  usage: 'create|describe|alter|purge|delete NAME [options]',
  description: `Manages one topic. To list the topics, run "eddy topics". purge deletes all messages and keeps the topic.
Purging, deleting, adding partitions, and a config that can delete messages need confirmation after a preview.`,
  options: {
    partitions: text('N', 'create, alter: total number of partitions', { fallback: "the cluster's" }),
    'replication-factor': text('N', 'create: number of replicas per partition', {
      fallback: "the cluster's",
    }),
    set: list('NAME=VALUE', 'create, alter: set a topic config'),
    unset: list('NAME', 'alter: reset a topic config to its default'),
    all: flag('describe: also print the configs that are not set on the topic'),
    yes: yesOption,
    format: formatOption(),
    ...brokerOnlyOptions,
  },
  notes: exitCodes,
  examples: [
    'create orders --partitions 3 --set cleanup.policy=compact',
    'alter orders --partitions 6 --unset cleanup.policy',
    'purge orders',
    'delete orders --yes',
  ],
} satisfies CommandDefinition;

export const groupsDefinition = {
  summary: 'show the offsets and lag of consumer groups',
  usage: '[options] [GROUP]',
  description: `Prints the progress of consumer groups, with one line per partition. On a terminal, lag is the number of
messages that the group has yet to commit. In a pipe and in JSON, it is the end offset minus the committed offset.`,
  options: {
    format: formatOption('json adds waiting, approximate, position, status and note'),
    ...brokerOnlyOptions,
  },
  notes: listExitCodes,
  examples: ['billing'],
} satisfies CommandDefinition;

export const groupDefinition = {
  summary: 'describe or delete a consumer group, or reset its offsets',
  usage: 'describe|reset|delete NAME [options]',
  description: `Manages one consumer group. To list the groups, run "eddy groups". reset and delete need a group whose
consumers have stopped, and confirmation after a preview.`,
  options: {
    topic: single(
      'TOPIC',
      "reset: the topic whose offsets are reset; delete: delete only this topic's offsets",
    ),
    'all-topics': flag('reset: every topic in which the group has an offset, to earliest, latest or a time'),
    partition: list('LIST', 'reset: only these partitions, such as 0,2-3'),
    to: choice(['earliest', 'latest', 'TIME', 'OFFSET'], 'reset: the new position of the group'),
    shift: text('N', 'reset: move the committed offsets by N instead; a negative N moves back'),
    'assume-stopped': flag(
      'treat a silent or disconnected consumer as stopped, although it may still be running',
    ),
    yes: yesOption,
    format: formatOption(),
    ...brokerOnlyOptions,
  },
  notes: `A time is 2026-11-22T14:05, 14:05 (today), epoch milliseconds, or an age such as 10m or 1.5h (ms, s, m, h, d).
${exitCodes}`,
  examples: [
    'describe billing',
    'reset billing --topic orders --to earliest',
    'reset billing --all-topics --to 09:00',
    'reset billing --topic orders --partition 2 --shift 1',
  ],
} satisfies CommandDefinition;

export const schemaDefinition = {
  summary: 'list, print, register or check the schemas of a registry',
  usage: 'list|get|register|check [SUBJECT [FILE]] [options]',
  description: `Works with a schema registry, and needs no broker. FILE is an .avsc, .proto or .json file.

  list                      print the subjects with their latest versions
  get SUBJECT               print a schema
  register SUBJECT FILE     register the file, and the files that it references
  check SUBJECT FILE        check that the subject would accept the file; changes nothing`,
  options: {
    version: text('N', 'get: the version to print', { fallback: 'latest' }),
    format: formatOption(),
    ...connectionOptions,
    'bootstrap-servers': text(
      'LIST',
      "select another cluster, so that the project's registry is not the default",
    ),
    config: text('FILE', 'client.properties of a Java client, with schema.registry.url and its login'),
    // This command does not connect to the brokers, so it cannot query a cluster for its registry.
    'schema-registry': {
      ...connectionOptions['schema-registry'],
      fallback: 'from --config, EDDY_SCHEMA_REGISTRY_URL or the cluster file',
    },
    'apicurio-id': brokerOnlyOptions['apicurio-id'],
  },
  notes:
    'Exit codes: 0 success, 1 the schema is incompatible, 2 invalid arguments or file, 3 a registry request failed.',
  examples: [
    'list --schema-registry http://127.0.0.1:8081',
    'check orders-value order.avsc --config client.properties',
  ],
} satisfies CommandDefinition;
