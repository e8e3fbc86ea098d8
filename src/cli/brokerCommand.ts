/** The `broker` command: runs a cluster in the foreground and reads control commands from standard input. */

import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { errorMessage, errorStack } from '../base/errors.ts';
import { defaultConvention } from '../naming/convention.ts';
import type { FlushPolicy, ListenerSecurity, StorageLoss, StorageOptions } from '../server/control.ts';
import { runControlCommand } from '../server/controlCommands.ts';
import { NamingGuard } from '../server/namingGuard.ts';
import { startCluster } from '../server/startCluster.ts';
import { StorageError } from '../server/storageError.ts';
import { UsageError } from '../server/usageError.ts';
import type { InitialSchema } from './initialSchemas.ts';
import { parseSecurity, type SecurityArguments } from './securityArguments.ts';
import {
  maxPort,
  parseIntegerOption,
  parsePorts,
  parseSchema,
  parseTopic,
  prepareRegistry,
} from './startArguments.ts';
import { tokenOptions } from './tokenArguments.ts';

const minMemoryMebibytes = 16;
const maxMemoryMebibytes = 1_048_576;

interface BrokerArguments {
  readonly ports: readonly number[];
  readonly schemaRegistryPort: number | undefined;
  readonly schemas: readonly InitialSchema[];
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  readonly memoryLimitMebibytes: number;
  readonly storage: StorageOptions | undefined;
  readonly security: ListenerSecurity | undefined;
  readonly advertisedHost: string | undefined;
  readonly enforceNaming: boolean;
  readonly stopsWithInput: boolean;
}

/** Starts the cluster and returns. The cluster runs until it receives a signal or `quit`. */
export async function brokerCommand(args: readonly string[]): Promise<void> {
  const { storage, security, advertisedHost, enforceNaming, stopsWithInput, schemas, ...parsed } =
    parseBrokerArguments(args);
  const options = {
    ...parsed,
    ...(storage === undefined ? {} : { storage }),
    ...(security === undefined ? {} : { security }),
    ...(advertisedHost === undefined ? {} : { advertisedHost }),
    autoCreateTopics: true,
    defaultPartitions: 3,
    defaultReplicationFactor: 3,
  };
  let hasStrayDirectories = false;
  const log = (message: string, loss?: StorageLoss): void => {
    process.stderr.write(`eddy: ${message}\n`);
    hasStrayDirectories ||= loss === 'movedAside';
  };
  const namingGuard = new NamingGuard(log);
  if (enforceNaming) namingGuard.enforce({ convention: defaultConvention });
  const server = await startCluster(options, {
    createTopicPolicy: (name) => namingGuard.validate(name),
    onFailure: (error) => {
      process.stderr.write(`eddy: the cluster failed: ${formatFailure(error)}\n`);
      process.exit(1);
    },
    log,
    memoryChanged: () => {},
  });
  const registryUrl = await prepareRegistry(server, schemas);
  const addresses = server.listening.map(({ host, port }) => `${host}:${port}`);
  process.stdout.write(`ready ${addresses.join(',')}\n`);
  if (registryUrl !== undefined) process.stdout.write(`registry ${registryUrl}\n`);
  if (hasStrayDirectories)
    log('to restore the directories that were moved aside, start once with --restore-strays');
  const stop = (): void => {
    server.close().then(
      () => process.exit(0),
      (error: unknown) => {
        process.stderr.write(`eddy: ${formatFailure(error)}\n`);
        process.exit(1);
      },
    );
  };
  process.once('SIGINT', stop);
  process.once('SIGTERM', stop);
  const lines = createInterface({ input: process.stdin });
  if (stopsWithInput) lines.once('close', stop);
  lines.on('line', (line) => {
    if (line.trim() === 'quit') {
      stop();
      return;
    }
    runControlCommand(server, line).then(
      (response) => process.stdout.write(response),
      (error: unknown) => process.stderr.write(`eddy: ${errorMessage(error)}\n`),
    );
  });
}

/** Returns only the message for a storage error. Other errors are bugs, so their stack is included. */
function formatFailure(error: unknown): string | undefined {
  if (error instanceof StorageError) return error.message;
  return errorStack(error);
}

function parseBrokerArguments(args: readonly string[]): BrokerArguments {
  const values = parseOptions(args);
  const { port, brokers, topic, 'memory-limit': memoryLimit, 'data-dir': directory, flush } = values;
  const restoresStrays = values['restore-strays'];
  for (const [option, isGiven] of [
    ['--flush', flush !== undefined],
    ['--restore-strays', restoresStrays],
  ])
    if (isGiven === true && directory === undefined) throw new UsageError(`${option} requires --data-dir`);
  const ports = parsePorts(port, brokers);
  const registryPort = values['schema-registry'];
  if (registryPort === undefined && values.schema.length > 0)
    throw new UsageError('--schema requires --schema-registry');
  return {
    ports,
    schemaRegistryPort:
      registryPort === undefined
        ? undefined
        : parseIntegerOption(registryPort, '--schema-registry', 0, maxPort),
    schemas: values.schema.map(parseSchema),
    topics: topic.map(parseTopic),
    memoryLimitMebibytes: parseIntegerOption(
      memoryLimit,
      '--memory-limit',
      minMemoryMebibytes,
      maxMemoryMebibytes,
    ),
    storage:
      directory === undefined ? undefined : { directory, flush: parseFlush(flush ?? 'os'), restoresStrays },
    security: parseSecurity(values),
    advertisedHost: values.advertise,
    enforceNaming: values['enforce-naming'],
    stopsWithInput: values['stop-with-stdin'],
  };
}

interface BrokerOptionValues extends SecurityArguments {
  readonly port: string;
  readonly brokers: string;
  readonly topic: readonly string[];
  readonly 'schema-registry'?: string | undefined;
  readonly schema: readonly string[];
  readonly 'memory-limit': string;
  readonly 'data-dir'?: string | undefined;
  readonly flush?: string | undefined;
  readonly advertise?: string | undefined;
  readonly 'enforce-naming': boolean;
  readonly 'restore-strays': boolean;
  readonly 'stop-with-stdin': boolean;
}

function parseOptions(args: readonly string[]): BrokerOptionValues {
  try {
    const parsed = parseArgs({
      args: [...args],
      options: {
        port: { type: 'string', default: '9092' },
        brokers: { type: 'string', default: '3' },
        topic: { type: 'string', multiple: true, default: [] },
        'schema-registry': { type: 'string' },
        schema: { type: 'string', multiple: true, default: [] },
        'memory-limit': { type: 'string', default: '1024' },
        'data-dir': { type: 'string' },
        flush: { type: 'string' },
        'restore-strays': { type: 'boolean', default: false },
        tls: { type: 'string' },
        'tls-client-ca': { type: 'string' },
        sasl: { type: 'string', multiple: true },
        user: { type: 'string', multiple: true },
        'max-reauth-ms': { type: 'string' },
        ...tokenOptions,
        authorizer: { type: 'boolean' },
        'super-user': { type: 'string', multiple: true },
        'allow-everyone-if-no-acl-found': { type: 'boolean' },
        advertise: { type: 'string' },
        'enforce-naming': { type: 'boolean', default: false },
        'stop-with-stdin': { type: 'boolean', default: false },
      },
    });
    return parsed.values;
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
}

function parseFlush(text: string): FlushPolicy {
  if (text === 'os' || text === 'always') return text;
  throw new UsageError(`--flush ${text}: expected os or always`);
}
