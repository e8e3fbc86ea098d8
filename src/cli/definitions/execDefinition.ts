/** Defines `exec`, and the options for starting a cluster. Every start of Eddy loads this file. */
import { flag, list, text } from '../../base/process/optionTable.ts';
import type { CommandDefinition } from './commandDefinition.ts';

/** The parser sets no defaults, because only the options that the user has set override the cluster file. */
export const startOptions = {
  file: text('FILE', 'cluster file, which options override', { fallback: 'the nearest .eddy/cluster.json' }),
  'no-file': flag('ignore the nearest cluster file'),
  port: text('PORT', 'port of the first broker, for the service under test', { fallback: 'free ports' }),
  brokers: text('N', 'number of brokers, 1 to 9', { fallback: '3' }),
  topic: list('name:partitions', 'create a topic at startup'),
  schema: list('SUBJECT=FILE', 'register this .avsc, .proto or .json file at startup'),
  set: list('NAME=VALUE', 'set a broker config, such as num.partitions=1'),
  'memory-limit': text('MIB', 'memory for messages; what does not fit goes to files', { fallback: '1024' }),
  'disk-limit': text('MIB', 'limit for messages in files; 0 uses no files', { fallback: '10240' }),
  'fast-rejoin': flag('a restarted consumer does not wait for its old session to expire'),
  'no-process-lookup': flag('do not look up the process, program and folder of each client'),
};

export const temporaryClusterOptions = {
  ...startOptions,
  'schema-registry-port': text('PORT', 'port of the registry', { fallback: 'a free port' }),
};

export const execDefinition = {
  summary: 'run a command, such as your tests, with a temporary cluster',
  usage: '[options] [--] COMMAND...',
  description: `Starts a temporary cluster with a schema registry, runs the command, and then stops the cluster. The command
gets the addresses in KAFKA_BOOTSTRAP_SERVERS and SCHEMA_REGISTRY_URL, and in the variables that Spring Boot,
Quarkus, Micronaut and Eddy's own commands read. Afterwards, standard error lists the findings of the whole run,
or reports that no client connected.

The command starts after --, or at the first argument that is neither an option nor its value. All later
arguments belong to the command.`,
  options: {
    ...temporaryClusterOptions,
    'fail-on-findings': flag('exit with 1 if the command succeeds, but there were findings'),
  },
  notes: `Exit codes: that of the command, or 1 the cluster did not start, 2 invalid arguments or file, 126 the command
cannot be run, 127 the command was not found.`,
  examples: ['-- mvn test', '--brokers 1 --topic orders:3 -- go test ./...'],
} satisfies CommandDefinition;
