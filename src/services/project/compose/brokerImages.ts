/**
 * The conventions with which the start script of each broker image turns variables and files into configs.
 */
import { parseArgs } from 'node:util';
import type { ComposeService } from './composeService.ts';
import type { Command } from './listCommands.ts';
import { unknownText } from './variables.ts';

type Configs = Readonly<Record<string, string | undefined>>;

export interface BrokerImage {
  /** Matches the name of the image without its version. A mirror can add a prefix. */
  readonly pattern: RegExp;
  /** The prefixes of the variables that become configs. A later prefix takes precedence. */
  readonly prefixes: readonly string[];
  /** Config names by variable, for variables that do not follow a prefix. They take precedence. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** True if `__` in a variable means `_`, and `___` means `-`. Otherwise each `_` means a dot. */
  readonly hasEscapes?: boolean;
  /** The paths in the container at which the image reads a `server.properties`. */
  readonly propertiesPaths?: readonly string[];
  /** True if a file at one of these paths turns the variables off. */
  readonly ignoresVariablesWithFile?: boolean;
  /** The variable with topics in the format `NAME:PARTITIONS:REPLICAS:CLEANUP_POLICY`. */
  readonly topicsVariable?: string;
  /** True if the container also runs a schema registry, Kafka Connect and a REST proxy. */
  readonly isAllInOne?: boolean;
  /** Returns the values for configs that are not set. Kafka's own default listener is on port 9092. */
  defaults?(configs: ReadonlyMap<string, string>, service: ComposeService): Configs;
  /** Returns the command that the image's entry point runs for the `command` of a service. */
  expandCommand?(command: Command): Command;
}

/** The key in `configs` for the addresses of a registry that is built into the broker's container. */
export const registryListeners = 'schema.registry.listeners';

export function toConfigName(variable: string, hasEscapes = true): string {
  const underscores = hasEscapes ? /_{1,3}/g : /_/g;
  return variable.toLowerCase().replace(underscores, (run) => '._-'.charAt(run.length - 1));
}

const listenOnAdvertisedPorts = (configs: ReadonlyMap<string, string>): Configs => ({
  listeners: configs.get('advertised.listeners')?.replace(/:\/\/[^:,]*:/g, '://0.0.0.0:'),
});

/** The configs for which some version of Bitnami's image also accepts `KAFKA_NAME` for `KAFKA_CFG_NAME`. */
const bitnamiShortNames = `
  ADVERTISED_LISTENERS AUTO_CREATE_TOPICS_ENABLE BROKER_ID CONTROLLER_QUORUM_BOOTSTRAP_SERVERS
  CONTROLLER_QUORUM_VOTERS DEFAULT_REPLICATION_FACTOR DELETE_TOPIC_ENABLE INTER_BROKER_LISTENER_NAME LISTENERS
  LISTENER_SECURITY_PROTOCOL_MAP LOG_RETENTION_BYTES LOG_RETENTION_HOURS LOG_SEGMENT_BYTES MESSAGE_MAX_BYTES
  NODE_ID NUM_PARTITIONS OFFSETS_TOPIC_REPLICATION_FACTOR PROCESS_ROLES SOCKET_REQUEST_MAX_BYTES
  TRANSACTION_STATE_LOG_MIN_ISR TRANSACTION_STATE_LOG_REPLICATION_FACTOR ZOOKEEPER_CONNECT`;

const confluent = {
  prefixes: ['KAFKA_'],
  aliases: { CLUSTER_ID: 'cluster.id' },
  hasEscapes: true,
  defaults: listenOnAdvertisedPorts,
};

export const redpandaImage: BrokerImage = {
  pattern: /(?:^|\/)redpanda$/,
  prefixes: [],
  // The entry point passes its arguments to rpk without quotes, so one list item can hold several words.
  expandCommand: (command) => ['rpk', ...command.flatMap((item) => item.match(/\S+/g) ?? [])],
};

const brokerImages: readonly BrokerImage[] = [
  {
    ...confluent,
    pattern: /\bapache\/kafka(?:-native)?$/,
    propertiesPaths: ['/mnt/shared/config/server.properties'],
  },
  { ...confluent, pattern: /\bcp-(?:(?:enterprise-)?kafka|server)$/ },
  {
    ...confluent,
    pattern: /\bconfluent-local$/,
    defaults: () => ({
      listeners: 'PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092',
      'advertised.listeners': 'PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092',
      'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT',
      'group.initial.rebalance.delay.ms': '0',
    }),
  },
  {
    pattern: /\bbitnami\w*\/kafka$/,
    prefixes: ['KAFKA_CFG_'],
    aliases: {
      ...Object.fromEntries(
        (bitnamiShortNames.match(/\w+/g) ?? []).map((name) => [`KAFKA_${name}`, toConfigName(name)]),
      ),
      KAFKA_SEGMENT_BYTES: 'log.segment.bytes',
      KAFKA_MAX_MESSAGE_BYTES: 'message.max.bytes',
      KAFKA_PORT_NUMBER: 'port',
      KAFKA_KRAFT_CLUSTER_ID: 'cluster.id',
    },
    propertiesPaths: ['/bitnami/kafka/config/server.properties'],
    ignoresVariablesWithFile: true,
  },
  {
    pattern: /\bwurstmeister\/kafka$/,
    prefixes: ['KAFKA_'],
    propertiesPaths: ['/opt/kafka/config/server.properties'],
    topicsVariable: 'KAFKA_CREATE_TOPICS',
    defaults(configs, { environment, mounts, ports }) {
      const port = Number(configs.get('port') ?? 9092);
      const published = ports.find(({ target }) => target === port)?.published;
      const queriesEngine = mounts.has('/var/run/docker.sock') && !configs.has('listeners');
      return {
        'advertised.host.name': environment.has('HOSTNAME_COMMAND') ? unknownText : undefined,
        'advertised.port': queriesEngine ? published?.toString() : undefined,
      };
    },
  },
  {
    pattern: /\bdebezium\/kafka$/,
    prefixes: ['KAFKA_'],
    aliases: {
      ADVERTISED_HOST_NAME: 'advertised.host.name',
      ADVERTISED_PORT: 'advertised.port',
      BROKER_ID: 'node.id',
      CLUSTER_ID: 'cluster.id',
      HOST_NAME: 'host.name',
      NODE_ID: 'node.id',
      NODE_ROLE: 'process.roles',
      PORT: 'port',
      ZOOKEEPER_CONNECT: 'zookeeper.connect',
    },
    propertiesPaths: ['/kafka/config/server.properties'],
    topicsVariable: 'CREATE_TOPICS',
    expandCommand: expandDebeziumCommand,
  },
  {
    pattern: /\b(?:lensesio|landoop)\/(?:fast-data-dev|box)$/,
    prefixes: ['KAFKA_'],
    aliases: { ADV_HOST: 'advertised.host.name', BROKER_PORT: 'port' },
    isAllInOne: true,
    defaults: (_, { environment }) => ({
      [registryListeners]: `http://0.0.0.0:${environment.get('REGISTRY_PORT') ?? 8081}`,
    }),
  },
  // Strimzi's image has no start script for Compose. The service's command starts Kafka.
  { pattern: /\bstrimzi\/kafka$/, prefixes: [] },
  redpandaImage,
];

/** An unknown image is usually a fork of one of the others, so all common conventions apply. */
export const unknownImage: BrokerImage = {
  pattern: /(?:^|\/)kafka(?:-native|-kraft)?$/,
  prefixes: ['KAFKA_', 'KAFKA_CFG_'],
  hasEscapes: true,
  topicsVariable: 'KAFKA_CREATE_TOPICS',
};

/** Removes the tag and the digest from the name of an image. */
export const removeVersion = (image: string) => image.replace(/@.*/s, '').replace(/:[^/:]*$/, '');

export function findBrokerImage(image = ''): BrokerImage {
  const name = removeVersion(image);
  return brokerImages.find(({ pattern }) => pattern.test(name)) ?? unknownImage;
}

function expandDebeziumCommand(command: Command): Command {
  if (command[0] !== 'create-topic') return command;
  const options = { p: { type: 'string' }, r: { type: 'string' }, c: { type: 'string' } } as const;
  // `parseArgs` overflows the stack on huge input. The command has at most 7 arguments, all of them short.
  const args = command.slice(1, 8).map((word) => word.slice(0, 300));
  const { values, positionals } = parseArgs({ args, options, strict: false });
  return [
    'kafka-topics',
    '--create',
    `--topic=${positionals[0] ?? ''}`,
    `--partitions=${values.p ?? 1}`,
    `--replication-factor=${values.r ?? 1}`,
    `--config=cleanup.policy=${values.c ?? 'delete'}`,
  ];
}
