/**
 * Converts the user's settings to server options. Values are clamped to the supported ranges, because a
 * settings file can contain anything. Pure.
 */
import type { FlushPolicy, ServerOptions } from '../../../cluster/server/control.ts';

export interface ClusterSettings {
  readonly brokers: number;
  /** The first broker's port. The other brokers use the following ports. */
  readonly port: number;
  /** 0 disables the registry. */
  readonly schemaRegistryPort: number;
  readonly autoCreateTopics: boolean;
  readonly fastRejoin: boolean;
  readonly processLookup?: boolean;
  readonly defaultPartitions: number;
  readonly defaultReplicationFactor: number;
  /** The limits are in MiB, and undefined unless the user has set them. */
  readonly memoryLimit?: number | null | undefined;
  readonly diskLimit?: number | undefined;
  /** `none` gives a temporary cluster. Any other value stores the cluster on disk. */
  readonly persistence: 'workspace' | 'none';
  readonly flush: FlushPolicy;
}

const maxBrokers = 9;
const maxPartitions = 1_000;
const maxPort = 65_535;
/** The default memory limits. A stored cluster needs only a cache. */
const temporaryMemoryMebibytes = 1024;
const storedMemoryMebibytes = 256;
const minLimitMebibytes = 16;
const maxLimitMebibytes = 1_048_576;

/** @param dataDirectory the directory to use if the cluster is persistent */
export function toServerOptions(settings: ClusterSettings, dataDirectory: string): ServerOptions {
  const brokers = clamp(settings.brokers, 1, maxBrokers);
  const firstPort = clamp(settings.port, 0, maxPort - brokers + 1);
  const schemaRegistryPort = clamp(settings.schemaRegistryPort, 0, maxPort);
  const flush = settings.flush === 'always' ? 'always' : 'os';
  const memoryLimit = clampLimit(settings.memoryLimit ?? undefined);
  const isTemporary = settings.persistence === 'none';
  const storage = { directory: dataDirectory, flush } as const;
  return {
    ports: Array.from({ length: brokers }, (_, index) => (firstPort === 0 ? 0 : firstPort + index)),
    ...(schemaRegistryPort === 0 ? {} : { schemaRegistryPort }),
    autoCreateTopics: settings.autoCreateTopics === true,
    fastRejoin: settings.fastRejoin === true,
    defaultPartitions: clamp(settings.defaultPartitions, 1, maxPartitions),
    defaultReplicationFactor: clamp(settings.defaultReplicationFactor, 1, brokers),
    memoryLimitMebibytes: memoryLimit ?? (isTemporary ? temporaryMemoryMebibytes : storedMemoryMebibytes),
    diskLimitMebibytes: clampLimit(settings.diskLimit),
    startedBy: 'editor',
    topics: [],
    ...(isTemporary ? {} : { storage }),
  };
}

/**
 * Returns copies of the options with alternative ports, in the order in which to try them. Conventional Kafka
 * ports come first, unless another listener needs them. The last copy uses any free ports.
 */
export function withFallbackPorts(options: ServerOptions): readonly ServerOptions[] {
  const portLists = fallbackFirstPorts
    .map((firstPort) => options.ports.map((_, index) => firstPort + index))
    .filter((ports) => !ports.some((port) => isFixedPort(options, port)));
  return [...portLists, options.ports.map(() => 0)].map((ports) => ({ ...options, ports }));
}

/** Moves the registry to a fallback port if its port is denied. The last fallback is any free port. */
export function avoidDeniedRegistryPort(
  options: ServerOptions,
  deniedPorts: ReadonlySet<number>,
): ServerOptions {
  let port = options.schemaRegistryPort;
  if (port === undefined || !deniedPorts.has(port)) return options;
  while (deniedPorts.has(port) || options.ports.includes(port) || isFixedPort(options, port))
    port += fallbackPortDistance;
  return { ...options, schemaRegistryPort: port > maxPort ? 0 : port };
}

/** Returns true if the cluster file needs this port for a listener. No other port can replace it. */
export function isFixedPort(options: ServerOptions, port: number): boolean {
  const addresses = options.listeners?.flatMap(({ brokers }) => brokers) ?? [];
  return addresses.some(({ loopbackPort }) => loopbackPort === port) || isContainerPort(options, port);
}

/** Returns true if the Compose override forwards to this port. */
export function isContainerPort({ containers }: ServerOptions, port: number): boolean {
  const { listeners = [], schemaRegistry = [] } = containers ?? {};
  const addresses = [...listeners.flatMap(({ brokers }) => brokers), ...schemaRegistry];
  return addresses.some(({ loopbackPort }) => loopbackPort === port);
}

/** The broker config `auto.create.topics.enable` overrides the option. */
export function readAutoCreateTopics(options: ServerOptions | undefined): boolean | undefined {
  const config = options?.configs?.['auto.create.topics.enable'];
  if (config === undefined) return options?.autoCreateTopics;
  return config.trim().toLowerCase() === 'true';
}

/** Fallback ports are far apart, because Hyper-V reserves adjacent ranges of 100 ports. */
export const fallbackPortDistance = 10_000;
export const fallbackFirstPorts = [1, 2, 3].map((step) => 9_092 + step * fallbackPortDistance);

function clampLimit(mebibytes: number | undefined): number | undefined {
  return mebibytes === undefined ? undefined : clamp(mebibytes, minLimitMebibytes, maxLimitMebibytes);
}

function clamp(value: number, min: number, max: number): number {
  const integer = Number.isFinite(value) ? Math.trunc(value) : min;
  return Math.min(max, Math.max(min, integer));
}
