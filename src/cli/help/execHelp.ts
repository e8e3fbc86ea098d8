/** The help of the `exec` command, and the options for a temporary cluster, which `run` also has. */
import type { CommandHelp } from './commandHelp.ts';

export const temporaryClusterOptions = `  --file FILE               cluster file; default: the nearest .eddy/cluster.json; options override it
  --no-file                 ignore the nearest cluster file
  --port PORT               port of the first broker, for the service under test; default: free ports
  --schema-registry-port PORT
                            port of the registry; default: a free port
  --brokers 3               number of brokers, 1 to 9
  --fast-rejoin             a restarted consumer does not wait for its old session to expire
  --no-process-lookup       do not look up the process, program and folder of each client
  --topic name:partitions   create a topic first; can be repeated
  --schema SUBJECT=FILE     register a schema first; can be repeated
  --set NAME=VALUE          set a broker config; can be repeated`;

export const execHelp: CommandHelp = {
  summary: 'run a command, such as your tests, with a temporary cluster',
  usage: '[options] [--] COMMAND...',
  text: `Starts a temporary cluster with a schema registry, runs the command, and then stops the cluster. The command
gets the addresses in KAFKA_BOOTSTRAP_SERVERS and SCHEMA_REGISTRY_URL, and in the variables that Spring Boot,
Quarkus, Micronaut and Eddy's own commands read. Afterwards, standard error lists the findings of the whole run,
or reports that no client connected.

The command starts after --, or at the first argument that is neither an option nor its value. All later
arguments belong to the command.

  --fail-on-findings        exit with 1 if the command succeeds, but there were findings
${temporaryClusterOptions}

Exit codes: that of the command, or 1 the cluster did not start, 2 invalid arguments or file, 126 the command
cannot be run, 127 the command was not found.`,
  examples: ['-- mvn test', '--brokers 1 --topic orders:3 -- go test ./...'],
};
