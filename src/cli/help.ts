/** What `--help` says: of the whole command line, or of one command. */
import { steeringHelp } from '../server/steering.ts';

interface Help {
  readonly usage: string;
  readonly text: string;
}

const connecting = `  --bootstrap-servers LIST  brokers to ask first, host:port separated by commas; 127.0.0.1:9092 unless told
  --config FILE             the client.properties of a Java client: where the cluster is, TLS and the login
`;

const withRegistry = `${connecting}  --schema-registry URL     the schema registry, with user:password@ if it has a login; else schema.registry.url of --config
`;

const commands: Readonly<Record<string, Help>> = {
  broker: {
    usage: 'broker [options]',
    text: `broker starts a Kafka cluster on 127.0.0.1 and prints "ready 127.0.0.1:9092,..." when clients can connect.

  --port 9092             port of the first broker; the others use the next ports; 0 uses free ports
  --brokers 3             number of brokers, 1 to 9
  --topic name:partitions create a topic; can be repeated
  --memory-limit 1024     maximum memory for the messages of all brokers, in MiB
  --data-dir DIR          store data in this directory and reuse it at the next start; default: in memory only
  --flush os|always       with --data-dir: os survives a process crash; always also survives a power failure
  --restore-strays        with --data-dir: takes in again the folders of topics that were put aside
  --tls CERT,KEY          enable TLS with this certificate and private key (PEM files)
  --tls-client-ca CA      with --tls: require client certificates signed by this CA
  --sasl MECHANISM        require authentication: plain, scram-sha-256, scram-sha-512 or oauthbearer; can be repeated
  --user name:password    with --sasl: a user who can log in with a password; can be repeated
  --max-reauth-ms 0       with --sasl: time until clients must authenticate again; 0: never
  --token-keys FILE       with --sasl oauthbearer: who signs tokens, as a JWKS, or a public key or certificate (PEM)
  --token-secret SECRET   with --sasl oauthbearer: tokens are signed with this secret; without keys and secrets, tokens
                          without a signature are accepted, and no others
  --token-issuer NAME     with --sasl oauthbearer: required issuer (iss)
  --token-audience NAME   with --sasl oauthbearer: required audience (aud); can be repeated, then one is enough
  --token-scope SCOPE     with --sasl oauthbearer: required scope; can be repeated, then all are required
  --token-principal-claim sub, --token-scope-claim scope
                          with --sasl oauthbearer: the claims that name the user and the scopes
  --authorizer            check ACLs: a user may only do what an ACL allows
  --super-user NAME       with --authorizer: a user who may do everything; can be repeated
  --allow-everyone-if-no-acl-found
                          with --authorizer: what no ACL names is open to everyone
  --enforce-naming        reject new topics whose names break the naming convention
  --schema-registry PORT  also run a schema registry, usually on 8081; 0 = any free port
  --schema SUBJECT=FILE   register this .avsc, .proto or .json file at the start; may be repeated
  --advertise HOST        host name that brokers advertise to clients; default: 127.0.0.1
  --stop-with-stdin       stop when standard input closes: the cluster ends with the program that started it

Commands on standard input:

${steeringHelp.trimEnd()}
`,
  },
  token: {
    usage: 'token --user NAME [options]',
    text: `token prints a JSON Web Token, for tests of clients that log in by OAUTHBEARER.

  --user NAME             who logs in (sub)
  --secret SECRET         sign with this secret (HS256)
  --key FILE              sign with this private key (PEM file); without a secret or key the token has no signature
  --key-id ID             name of the key in a JWKS (kid)
  --issuer NAME           who issues it (iss)
  --audience NAME         for whom it is (aud); can be repeated
  --scope SCOPE           what it allows; can be repeated
  --claim name=value      any other claim, as JSON or text; can be repeated
  --lifetime 3600         seconds until it expires; --lifetime=-60 makes one that has expired
`,
  },
  lint: {
    usage: 'lint [options] PATH...',
    text: `lint finds topic names in code, configuration and infrastructure files. It reports names that Kafka does not allow and
names that break the naming convention of the nearest .eddy/naming.json, or the default convention. .gitignore is applied.
Exit codes: 0: no problems of the --fail-on severity or higher; 1: such problems found; 2: invalid arguments; 3: internal
error, or a PATH that cannot be read.

  --format text           output format: text, json or sarif. On a terminal, text lists each name once with its places; in a
                          file or a pipe, it has a line for each place. asyncapi and mermaid print which services write
                          to and read each topic, as an AsyncAPI document or a diagram
  --all                   list all topic names, not only those with problems
  --fail-on warning       lowest severity that causes exit code 1: error, warning, info or hint
  --config FILE           configuration to use instead of the nearest .eddy/naming.json
  --no-cache              analyze all files again, and do not write the cache in EDDY_CACHE_DIR or your cache folder
`,
  },
  run: {
    usage: 'run [options] FILE...',
    text: `run runs the blocks and steps of .kafka files in order, and checks their expectations. A folder stands for its .kafka files.
Exit codes: 0: all expectations are met; 1: one is not; 2: invalid arguments, or a file with errors; 3: a block could not be run.

  --env NAME                the variables of this name in .eddy/environments.json, and the cluster's name for "@cluster:"
  --var name=value          sets a variable or secret, whatever the files say; can be repeated
  --junit FILE              also writes the results as JUnit XML
  --bootstrap-servers LIST  runs on this cluster: host:port, separated by commas
  --config FILE             runs on the cluster of this client.properties, with its TLS and login
  --schema-registry URL     the schema registry of that cluster

Without --bootstrap-servers and --config, it starts a cluster with a schema registry, for as long as it runs:

  --port PORT               port of the first broker, for the service under test; default: free ports
  --schema-registry-port PORT
                            port of the registry; default: a free port
  --brokers 3               number of brokers, 1 to 9
  --topic name:partitions   creates a topic first; can be repeated
  --schema SUBJECT=FILE     registers a schema first; can be repeated
`,
  },
  topics: {
    usage: 'topics [options]',
    text: `topics lists the topics of a cluster, but for Kafka's own, with the number of messages each can have: compaction and
transactions leave offsets without one.

  --format text             text or json, a line a topic
${connecting}`,
  },
  read: {
    usage: 'read [options] TOPIC',
    text: `read prints the messages of a topic that are there now. The oldest come first; within a partition they keep their order.

  --from earliest           where to begin: earliest, latest, an offset, a time, or -100 for the newest 100 messages
  --to latest               where to end: before this offset or time
  --partition 0,2-3         these partitions only
  --where EXPRESSION        what the expression is true for, such as 'value.amount > 100 && headers.source == "web"' (CEL)
  --search TEXT             what has this text in its key, value or headers
  --max N                   ends after so many messages
  --follow                  goes on with those that come, until Ctrl+C
  --format text             text, json or csv; publish takes the JSON back
  --value-schema SCHEMA     decodes with this .avsc, .proto or .json file, or this subject ('orders-value 3'); else with what
                            the nearest .eddy/schemas.json or each message names
  --value-message NAME      the Protobuf message; --key-schema and --key-message are the same for keys
  --raw                     decodes nothing
${withRegistry}
A time is 2026-11-22T14:05, 14:05 (today), 10m or -1.5h (ago; ms, s, m, h or d) or milliseconds since 1970.
`,
  },
  groups: {
    usage: 'groups [options] [GROUP]',
    text: `groups tells how far consumer groups are, a line a partition.

  --format text             text or json
${connecting}`,
  },
  publish: {
    usage: 'publish [options] TOPIC [FILE]',
    text: `publish sends a message for each line of FILE or of standard input. If the first line is a message as read --format json
writes it, all must be, and keys, values, headers and timestamps are sent as they are. Else each line is a value.

  --keep-partition          sends each message to the partition it names; else its key decides, as in Java's producer
  --format json|text        where the first line must not decide
  --value-schema SCHEMA     encodes JSON with this subject ('orders-value', 'orders-value 3'), or this .avsc, .proto or .json
                            file; with a registry, the file must be registered in TOPIC-value
  --value-message NAME      the Protobuf message; --key-schema and --key-message are the same for keys
  --no-schema-id            encodes with a file alone, although there is a registry
${withRegistry}`,
  },
};

const exitCodes = `topics, read, groups and publish exit with 0 when all is done, with 1 when a message was refused, with 2 when they were
called wrongly, and with 3 when the cluster did not do its part.
`;

const withExitCodes: ReadonlySet<string | undefined> = new Set([
  'topics',
  'read',
  'groups',
  'publish',
  undefined,
]);

/** Of one command, or of all. */
export function helpText(command: string | undefined): string {
  const name = Object.hasOwn(commands, command ?? '') ? command : undefined;
  const one = commands[name ?? ''];
  const shown = one === undefined ? Object.values(commands) : [one];
  const usages = shown.map(({ usage }, index) => `${index === 0 ? 'Usage:' : '      '} eddy ${usage}`);
  return [
    `${usages.join('\n')}\n`,
    ...shown.map(({ text }) => text),
    ...(withExitCodes.has(name) ? [exitCodes] : []),
    ...(name === undefined ? ['eddy --version prints the version.\n'] : []),
  ].join('\n');
}
