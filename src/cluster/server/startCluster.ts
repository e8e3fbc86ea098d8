/**
 * Starts a cluster from `ServerOptions`: builds the broker configs, starts the server and creates the initial
 * topics. Used by the worker and the command line.
 */

import { getMachineName, readMachineId } from '../../base/process/machineIdentity.ts';
import type { ServerOptions } from './control.ts';
import { loopbackHost } from './network/loopback.ts';
import { checkListenerPorts } from './network/nodeRoutes.ts';
import type { RegistryServer } from './registryServer.ts';
import { KafkaServer } from './server.ts';
import type { ServerHost } from './serverHost.ts';
import { hasParentFolder } from './storage/overflowFolder.ts';
import type { LimitBytes } from './storage/overflowWriter.ts';
import { checkBrokerConfigs } from './validateConfigs.ts';

/**
 * Overrides of Kafka's defaults for development. Timeouts are shorter, because all brokers run in one
 * process. Size limits are lower, because logs are held in memory.
 */
export const developmentConfigs: Readonly<Record<string, string>> = {
  'broker.heartbeat.interval.ms': '100',
  'broker.session.timeout.ms': '450',
  'controller.quorum.election.timeout.ms': '300',
  'controller.quorum.fetch.timeout.ms': '600',
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.assignment.interval.ms': '0',
  'group.streams.assignment.interval.ms': '0',
  'group.streams.initial.rebalance.delay.ms': '0',
  'leader.imbalance.check.interval.seconds': '5',
  'log.cleaner.backoff.ms': '1000',
  'metadata.log.max.record.bytes.between.snapshots': String(1024 * 1024),
  'metadata.log.segment.bytes': String(512 * 1024),
  'metadata.max.retention.bytes': String(2 * 1024 * 1024),
};

const mebibyte = 1024 * 1024;
const defaultDiskLimitMebibytes = 10 * 1024;
const standardAuthorizer = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';

interface StartClusterHost extends Omit<ServerHost, 'configs' | keyof LimitBytes> {
  /** Replaces `log` for the requests that the schema registry rejects. */
  readonly logRegistryRejection?: (message: string) => void;
}

/**
 * Starts a cluster and creates its initial topics. A persistent cluster has written them to disk when this
 * resolves.
 * @throws PortUnavailableError, StorageError, or RangeError if a config, port or topic is rejected; nothing
 * is left running
 */
export async function startCluster(options: ServerOptions, host: StartClusterHost): Promise<KafkaServer> {
  checkBrokerConfigs(options.configs ?? {}, (message) => host.log(message));
  checkListenerPorts(options);
  if (options.storage !== undefined && options.diskLimitMebibytes === 0)
    throw new RangeError(
      'A stored cluster needs a disk limit above 0. Raise it, or start a temporary cluster.',
    );
  // A failure during startup rejects this call instead of being reported to the host.
  let rejectStart: ((error: unknown) => void) | undefined;
  const failure = new Promise<never>((_, reject) => {
    rejectStart = reject;
  });
  const onFailure = (error: unknown): void => {
    if (rejectStart === undefined) host.onFailure(error);
    else rejectStart(error);
  };
  const registry = await openRegistry(options, host);
  try {
    const server = await Promise.race([startServer(options, { ...host, onFailure, registry }), failure]);
    rejectStart = undefined;
    return server;
  } catch (error) {
    registry?.close();
    throw error;
  }
}

export function toLimitBytes(options: ServerOptions): LimitBytes {
  const { memoryLimitMebibytes, diskLimitMebibytes = defaultDiskLimitMebibytes } = options;
  const hasFolder = options.storage !== undefined || hasParentFolder();
  const diskLimitBytes = hasFolder ? diskLimitMebibytes * mebibyte : 0;
  return { memoryLimitBytes: memoryLimitMebibytes * mebibyte, diskLimitBytes };
}

async function openRegistry(
  options: ServerOptions,
  host: StartClusterHost,
): Promise<RegistryServer | undefined> {
  if (options.schemaRegistryPort === undefined) return undefined;
  // Imported lazily, so that a cluster without a registry does not load Node's HTTP module.
  const { RegistryServer } = await import('./registryServer.ts');
  const { advertisedHost = loopbackHost, listeners = [] } = options;
  const registry = new RegistryServer(
    [advertisedHost, ...listeners.flatMap(({ brokers }) => brokers.map((broker) => broker.host))],
    (message) => host.log(message),
    host.logRegistryRejection,
    host.onClientAccess,
  );
  await registry.listen(options.schemaRegistryPort);
  return registry;
}

async function startServer(options: ServerOptions, host: StartClusterHost): Promise<KafkaServer> {
  const brokerCount = options.ports.length;
  const registryUrl = host.registry?.status?.url;
  const machineId = readMachineId();
  const serverHost: ServerHost = {
    ...toLimitBytes(options),
    configs: {
      ...developmentConfigs,
      'eddy.machine': getMachineName(),
      ...(machineId !== undefined && { 'eddy.machine.id': machineId }),
      ...(registryUrl !== undefined && { 'eddy.schema.registry.url': registryUrl }),
      ...(options.fastRejoin === true && { 'eddy.fast.rejoin': 'true' }),
      'log.segment.bytes': String(segmentBytes(options)),
      'auto.create.topics.enable': String(options.autoCreateTopics),
      'num.partitions': String(options.defaultPartitions),
      'default.replication.factor': String(Math.min(options.defaultReplicationFactor, brokerCount)),
      'offsets.topic.replication.factor': String(Math.min(3, brokerCount)),
      'authorizer.class.name': options.security?.authorizer === undefined ? '' : standardAuthorizer,
      'connections.max.reauth.ms': String(options.security?.sasl?.maxReauthMs ?? 0),
      ...options.configs,
    },
    ...(options.storage === undefined ? {} : { storage: options.storage }),
    ...(options.security === undefined ? {} : { security: options.security }),
    ...(options.advertisedHost === undefined ? {} : { advertisedHost: options.advertisedHost }),
    listeners: options.listeners,
    containers: options.containers,
    disabledRules: options.disabledRules,
    processLookup: options.processLookup ?? true,
    hasSeedFiles: options.hasSeedFiles,
    startedBy: options.startedBy,
    origin: { isTemporary: options.storage === undefined, clusterFile: options.clusterFile },
    ...host,
  };
  return await KafkaServer.start(options.ports, serverHost, options.topics);
}

/**
 * Returns the segment size. Space is freed one segment at a time, so a low limit needs segments
 * smaller than the usual 16 MiB.
 */
function segmentBytes(options: ServerOptions): number {
  const { memoryLimitBytes, diskLimitBytes } = toLimitBytes(options);
  const limitBytes = options.storage === undefined ? memoryLimitBytes : diskLimitBytes;
  return Math.min(16, Math.max(1, Math.floor(limitBytes / mebibyte / 64))) * mebibyte;
}
