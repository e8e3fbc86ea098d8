/** The text of `--help`: the list of commands, and the options and examples of each command. */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { controlCommandHelp } from '../../cluster/server/requests/controlCommands.ts';
import { groupHelp, schemaHelp, topicHelp } from './adminHelp.ts';
import { applyHelp } from './applyHelp.ts';
import {
  apicurioIdHelp,
  brokerOnlyOptions,
  type CommandHelp,
  connectionOptions,
  readOnlyHelp,
} from './commandHelp.ts';
import { completionHelp } from './completionHelp.ts';
import { faultHelp, resetHelp, statusHelp } from './controlHelp.ts';
import { doctorHelp } from './doctorHelp.ts';
import { execHelp, temporaryClusterOptions } from './execHelp.ts';
import { initHelp } from './initHelp.ts';
import { mcpHelp } from './mcpHelp.ts';
import { renameHelp } from './renameHelp.ts';
import { sampleHelp } from './sampleHelp.ts';
import { brokerUiOptions, uiHelp } from './uiHelp.ts';
import { waitHelp } from './waitHelp.ts';

const sendOptions = `  --partitioner auto|murmur2|crc32|fnv1a|kafkajs-legacy|murmur2-unsigned
                            the hash of keys; Java uses murmur2, librdkafka crc32, and Sarama fnv1a;
                            default: auto, which follows the topic's messages, or else uses murmur2
  --compression none|auto|gzip|snappy|lz4|zstd
                            auto uses gzip only for a message that is otherwise too large; default: none`;

const schemaOptions = `  --value-message NAME      Protobuf message type; --key-schema and --key-message do the same for keys
  --schema-registry URL     schema registry, optionally with user:password@; default: from --config,
                            EDDY_SCHEMA_REGISTRY_URL or the nearest .eddy/cluster.json
${apicurioIdHelp}`;

const formatList = `FORMAT is string, string(hex), string(base64), short, integer, long, float, double, uuid, msgpack, avro,
protobuf or json-schema.`;

const listExitCodes = 'Exit codes: 0 success, 2 invalid arguments, 3 a cluster request failed.';

/** A new command has its help in a file of `help/`, and one line here. */
const commands: Readonly<Record<string, CommandHelp>> = {
  broker: {
    summary: 'start a Kafka cluster on 127.0.0.1',
    usage: '[options]',
    text: `Starts a Kafka cluster on 127.0.0.1, and prints "ready 127.0.0.1:9092,..." when clients can connect.

  --file FILE             cluster file; default: the nearest .eddy/cluster.json; options override it
  --no-file               ignore the nearest cluster file
  --port 9092             port of the first broker; the others use the next ports; 0 uses free ports
  --brokers 3             number of brokers, 1 to 9
  --topic name:partitions create a topic; can be repeated
  --set NAME=VALUE        set a broker config, such as num.partitions=1; can be repeated
  --dev                   as in the editor: --fast-rejoin, and a client in a debugger does not time out
  --fast-rejoin           a restarted consumer does not wait for its old session to expire
  --hold-paused-clients   for debugging: connected but silent clients never time out; hides slow handlers
  --no-process-lookup     do not look up the process, program and folder of each client
  --memory-limit 1024     memory for messages, in MiB; what does not fit goes to files
  --data-dir DIR          store data in this directory and reuse it at the next start; default: in memory
  --disk-limit 10240      limit for messages in files, in MiB; 0 uses no files, without --data-dir
                          each replica is a further copy on the disk
  --flush os|always       with --data-dir: os survives a process crash; always also survives a power failure
  --restore-strays        with --data-dir: recreate the topics of directories that were marked as stray
  --allow-deletion        with --data-dir: apply the cluster file's changes that can delete stored messages
  --enforce-naming        reject new topics whose names break the naming convention
  --schema-registry PORT  also run a schema registry, usually on 8081; 0 uses a free port
  --schema SUBJECT=FILE   register this .avsc, .proto or .json file at startup; can be repeated
  --advertise HOST        host name that brokers advertise to clients; default: 127.0.0.1
  --stop-with-stdin       stop when standard input closes, so that the cluster ends with its parent process
${brokerUiOptions}

Security:
  --tls CERT,KEY          enable TLS with this certificate and private key (PEM files)
  --tls-client-ca CA      with --tls: require client certificates signed by this CA
  --sasl MECHANISM        require a login: plain, scram-sha-256, scram-sha-512 or oauthbearer; can be repeated
  --user name:password    with --sasl: a user who can log in with a password; can be repeated
  --max-reauth-ms 0       with --sasl: time until clients must authenticate again; 0 means never
  --authorizer            enforce ACLs: deny everything that no ACL allows
  --super-user NAME       with --authorizer: a user with all permissions; can be repeated
  --allow-everyone-if-no-acl-found
                          with --authorizer: allow all users to access resources without ACLs

Tokens, with --sasl oauthbearer. Without keys or a secret, only unsigned tokens are accepted.
  --token-keys FILE       keys that verify signatures: a JWKS, or a public key or certificate (PEM)
  --token-secret SECRET   shared secret that verifies signatures
  --token-issuer NAME     required issuer (iss)
  --token-audience NAME   required audience (aud); if repeated, one of them is enough
  --token-scope SCOPE     required scope; if repeated, all of them are required
  --token-principal-claim sub, --token-scope-claim scope
                          claims that contain the user and the scopes

Commands on standard input:
${controlCommandHelp.trimEnd()}`,
    examples: ['--topic orders:3', '--brokers 1 --data-dir .kafka-data --schema-registry 8081'],
  },
  ui: uiHelp,
  topics: {
    summary: 'list the topics of a cluster',
    usage: '[options]',
    text: `Lists the topics of a cluster, except Kafka's internal ones. On a remote cluster, the number of messages
is an upper bound, because compaction and transactions leave offsets without a message.

  --format text             text, or json with one line per topic
${brokerOnlyOptions}

${listExitCodes}`,
    examples: ['--bootstrap-servers 127.0.0.1:19092 --format json'],
  },
  read: {
    summary: 'print the messages of one or more topics',
    usage: '[options] TOPIC...',
    text: `Prints the messages of a topic, oldest first. The order within each partition is preserved.
Several topics, or a pattern such as 'orders*', are merged by time, and each message then names its topic.

  --from earliest           start position: earliest, latest, an offset, a time, or -100 for the newest 100
  --to latest               stop before this offset or time
  --partition 0,2-3         read only these partitions
  --key KEY                 print only messages with this key; its likely partitions are read and printed first
  --where EXPRESSION        print only messages that match this CEL expression; can be repeated
  --search TEXT             print only messages with this text in the key, value or headers; can be repeated
  --max N                   stop after N messages
  --follow                  also print new messages, until Ctrl+C, including those of new partitions and topics
  --uncommitted             also print the messages of open and aborted transactions; JSON and CSV mark them
  --deliveries              add the publisher, and whether each group has received, committed or skipped the message
  --latest-per-key          print the last message of each key and partition, unless it is a tombstone
  --format text             text, json or csv; eddy publish accepts the JSON and the CSV as input
  --key-format FORMAT       decode keys in this format; --value-format does the same for values
  --header-format NAME=FORMAT
                            decode this header in this format; can be repeated
  --raw                     do not decode messages
  --value-schema SCHEMA     decode with this .avsc, .proto or .json file, or this subject ('orders-value 3');
                            default: the schema ID in each message, or the nearest .eddy/schemas.json
${schemaOptions}
${connectionOptions}

${formatList}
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
      `orders --from 1h --where 'value.amount > 100' --format json`,
      `orders '*-orders' --follow`,
    ],
  },
  trace: {
    summary: 'follow a key, header or field value through all topics',
    usage: '[options] VALUE',
    text: `Prints the messages that contain VALUE as a whole key, header or field, with the time between them.
A traceparent or B3 header matches by its trace ID. Standard error lists what was not searched.

  --key                     VALUE is a key: match keys, id fields and correlation headers, but not other fields
  --header NAME             VALUE is from this header: match only the same identifier
  --field PATH              VALUE is from this field, such as customer.id: match only the same identifier
  --origin-topic TOPIC      the topic of that message; with orders, a key also matches orderId in all topics
  --topic NAME              search this topic or pattern; can be repeated; default: all except internal topics
  --deliveries              add the publisher, and whether each group has received, committed or skipped the message
  --max-scan N              search only the newest N messages, shared equally by the topics; default: all
  --format text             text, or json with one line per message
  --schema-registry URL     schema registry, optionally with user:password@; default: from --config,
                            EDDY_SCHEMA_REGISTRY_URL or the nearest .eddy/cluster.json
${apicurioIdHelp}
${connectionOptions}

A value that looks unique, such as a UUID, always matches any key, header or field.
Exit codes: 0 success, also without a match, 2 invalid arguments, 3 a cluster request failed, 130 Ctrl+C.`,
    examples: ['13 --key', `7 --field customerId --topic '*orders'`, '4bf92f3577b34da6a3ce929d0e0e4736'],
  },
  publish: {
    summary: 'publish messages from a file or standard input',
    usage: '[options] TOPIC [FILE]',
    text: `Publishes the messages in FILE: JSON Lines, a JSON array, one formatted JSON value, CSV with a header line,
or plain lines. If any message in the file is invalid or too large, nothing is sent. On standard input, each line
is a value, unless the input is formatted JSON, XML, binary data, or messages in JSON or CSV, such as an export.

  --format json|csv|csv-messages|text|values|whole|kcat|rpk|kaf|kafkactl|kafbat|akhq|redpanda-console|confluent
                            input format; text sends each line unchanged as a value, values sends each
                            object or row as a value, whole sends all bytes as one value, and csv-messages
                            drops the columns that a message does not have; default: detected
  --encoding NAME           convert the input from this encoding, such as CP949 or GB18030; default: UTF-8
  --separator CHARACTER     the separator between the cells of a table; '\\t' is a tab; default: detected
  --pad-rows                give the short rows of a table of data empty last cells; default: stop
  --key TEXT                use this key for each message
  --key-field PATH          take the key from this JSON field or CSV column, such as customer.id
  --key-separator TEXT      split each line into key and value, as Kafka's console tools do; '\\t' is a tab
  --parse-headers           each line starts with name:value,name:value and a tab
  --null-marker TEXT        the text in a line that means null; the console consumer prints null
  --header NAME=VALUE       set this header in each message; can be repeated
  --workspace DIR           the code whose message type gives CSV columns their types, if the topic has no
                            schema; default: the current folder, if it has .git, .eddy or a build file
  --partition N             send each message to this partition
  --wait                    print what became of the messages in each consumer group; the exit code is 1 unless
                            a group is running, and each running group commits them without a known failure
  --group GROUP             with --wait, count only this group, which must be running; can be repeated
  --timeout 30s             the limit of --wait
  --reset-retries           remove the retry and error headers of all dead letters, and list the other headers
  --timestamp now|keep      use the current time, or each message's own; default: now with --reset-retries,
                            otherwise keep
  --keep-partition          use the partition of each message; default: by key
${sendOptions}
  --key-format FORMAT       encode keys in this format; --value-format does the same for values; string sends
                            the text unchanged; default: the topic's schema, or its format in .eddy/schemas.json
  --no-map-schema-ids       keep the schema IDs of an export; default: use those of this cluster's registry
  --map-schema-ids          replace the IDs even if that drops unknown Protobuf fields
  --schema-id               add the schema ID, even if the recent messages are binary data without one
  --no-schema-id            encode with the schema file alone, even if there is a registry
  --value-schema SCHEMA     encode JSON with this subject ('orders-value 3'), or this .avsc, .proto or .json
                            file; with a registry, the file must be registered in the subject TOPIC-value
${schemaOptions}
${connectionOptions}

${formatList}
Exit codes: 0 success, 1 a message was rejected, 2 invalid arguments, 3 a cluster request failed, 130 Ctrl+C.`,
    examples: [
      'orders orders.jsonl',
      'orders order.json --wait',
      'orders orders.csv --key-format long',
      'orders order.bin --format whole --key 7',
      'orders rows.csv --key-field id --header source=test',
      'orders orders.jsonl --value-schema order.avsc',
    ],
  },
  groups: {
    summary: 'show the offsets and lag of consumer groups',
    usage: '[options] [GROUP]',
    text: `Prints the progress of consumer groups, with one line per partition. On a terminal, lag is the number of
messages that the group has yet to commit. In a pipe and in JSON, it is the end offset minus the committed offset.

  --format text             text, or json, which adds waiting, approximate, position, status and note
${brokerOnlyOptions}

${listExitCodes}`,
    examples: ['billing'],
  },
  sample: sampleHelp,
  wait: waitHelp,
  doctor: doctorHelp,
  mcp: mcpHelp,
  topic: topicHelp,
  group: groupHelp,
  schema: schemaHelp,
  run: {
    summary: 'run .kafka files and check their expectations',
    usage: '[options] FILE...',
    text: `Runs the blocks and steps of .kafka files in order, and checks their expectations. For a folder, it runs all
.kafka files in it.

  --env NAME                environment in .eddy/environments.json; also the cluster's name for "@cluster:"
  --var name=value          override a variable or secret; can be repeated
  --junit FILE              also write the results as JUnit XML
  --yes                     let "@group:" commit past the waiting messages of an existing group
${sendOptions}
  --bootstrap-servers LIST  run on this cluster, given as host:port,host:port
  --config FILE             run on the cluster in this client.properties, with its TLS settings and login
  --schema-registry URL     schema registry of that cluster
${apicurioIdHelp}
${readOnlyHelp}

Without --bootstrap-servers or --config, it uses EDDY_BOOTSTRAP_SERVERS. Without that variable, or with one of
these options, it starts a temporary cluster with a schema registry:
${temporaryClusterOptions}

Exit codes: 0 success, 1 an expectation failed, 2 invalid arguments or file, 3 a block could not be run.`,
    examples: ['checkout.kafka --junit results.xml', 'tests/ --config client.properties --env staging'],
  },
  exec: execHelp,
  reset: resetHelp,
  fault: faultHelp,
  status: statusHelp,
  init: initHelp,
  apply: applyHelp,
  lint: {
    summary: 'check the topic names in source code and configuration',
    usage: '[options] [PATH...]',
    text: `Finds topic names in code, configuration and infrastructure files, except those in .gitignore. It reports names
that Kafka does not allow, and names that break the convention in the nearest .eddy/naming.json or the default one.

  --format text           text, json or sarif; asyncapi and mermaid print which services use each topic
  --all                   list all topic names, not only those with problems
  --fail-on warning       lowest severity that causes exit code 1: error, warning, info or hint
  --config FILE           configuration to use instead of the nearest .eddy/naming.json
  --service WORD          service in suggested names, such as ecommerce
  --suggest-convention    print the template that most names follow; --write-baseline also saves it
  --write-baseline        accept the existing names in .eddy/naming.json, and remove unused entries
  --no-cache              do not read or write the cache in EDDY_CACHE_DIR or your cache folder

The default PATH is the current folder.
On a terminal, the text is grouped by name. In a file or a pipe, it has one line per location.
Exit codes: 0 success, 1 problems found, 2 invalid arguments, 3 an internal error or an unreadable PATH.`,
    examples: [
      '.',
      '--suggest-convention --write-baseline .',
      '--format sarif --fail-on error services > topics.sarif',
    ],
  },
  rename: renameHelp,
  token: {
    summary: 'create a JSON Web Token for OAUTHBEARER tests',
    usage: '--user NAME [options]',
    text: `Prints a JSON Web Token, for testing clients that log in with OAUTHBEARER.

  --user NAME             subject of the token (sub)
  --secret SECRET         sign with this secret (HS256)
  --key FILE              sign with this private key (PEM); without a secret or key, the token is unsigned
  --key-id ID             ID of the key in a JWKS (kid)
  --issuer NAME           issuer (iss)
  --audience NAME         audience (aud); can be repeated
  --scope SCOPE           scope; can be repeated
  --claim name=value      any other claim, as JSON or text; can be repeated
  --lifetime 3600         seconds until the token expires; --lifetime=-60 creates an expired token`,
    examples: ['--user anna --secret test --audience kafka'],
  },
  completion: completionHelp,
};

export const commandNames = Object.keys(commands);
export const commandHelps = Object.entries(commands);

/** The names that other Kafka tools, or the standard input of `broker`, use for these commands. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['consume', 'read'],
  ['produce', 'publish'],
  ['start', 'broker'],
  ['kill', 'fault'],
  ['heal', 'fault'],
  ['advance', 'fault'],
]);

/** Returns the help of a command, or the list of commands if there is no such command. */
export function helpText(name = ''): string {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) return overview();
  const examples = command.examples.map((example) => `  eddy ${name} ${example}\n`).join('');
  const heading = command.examples.length === 1 ? 'Example' : 'Examples';
  return `Usage: eddy ${name} ${command.usage}\n\n${command.text}\n\n${heading}:\n${examples}`;
}

/** Returns the command that the user probably meant by an unknown one. */
export function suggestCommand(input: string): string | undefined {
  return (
    synonyms.get(input) ??
    findSimilarName(input, commandNames)?.name ??
    commandNames.find((name) => input.startsWith(name.slice(0, 2)))
  );
}

function overview(): string {
  const rows = Object.entries(commands).map(([name, { summary }]) => `  ${name.padEnd(10)} ${summary}\n`);
  return `Usage: eddy COMMAND [options]
${rows.join('')}
Run "eddy COMMAND --help" for options and examples, or "eddy --version".
`;
}
