/**
 * Settings made safe: a settings file may hold anything, the server gets only what it can do. Pure.
 */
import type { FlushPolicy, ServerOptions } from '../../server/control.ts';

export interface ClusterSettings {
  readonly brokers: number;
  /** The first broker's port; the others follow. */
  readonly port: number;
  /** 0 for no registry. */
  readonly schemaRegistryPort: number;
  readonly autoCreateTopics: boolean;
  readonly defaultPartitions: number;
  readonly defaultReplicationFactor: number;
  /** Mebibytes. */
  readonly memoryLimit: number;
  /** `workspace` keeps the cluster in files; anything else in memory. */
  readonly persistence: 'memory' | 'workspace';
  readonly flush: FlushPolicy;
}

const maxBrokers = 9;
const maxPartitions = 1_000;
const maxPort = 65_535;
const minMemoryMebibytes = 16;
const maxMemoryMebibytes = 1_048_576;

/** @param dataDirectory where files may be kept */
export function toServerOptions(settings: ClusterSettings, dataDirectory: string): ServerOptions {
  const brokers = clamp(settings.brokers, 1, maxBrokers);
  const firstPort = clamp(settings.port, 0, maxPort - brokers + 1);
  const schemaRegistryPort = clamp(settings.schemaRegistryPort, 0, maxPort);
  const flush = settings.flush === 'always' ? 'always' : 'os';
  const storage = { directory: dataDirectory, flush } as const;
  return {
    ports: Array.from({ length: brokers }, (_, index) => (firstPort === 0 ? 0 : firstPort + index)),
    ...(schemaRegistryPort === 0 ? {} : { schemaRegistryPort }),
    autoCreateTopics: settings.autoCreateTopics === true,
    defaultPartitions: clamp(settings.defaultPartitions, 1, maxPartitions),
    defaultReplicationFactor: clamp(settings.defaultReplicationFactor, 1, brokers),
    memoryLimitMebibytes: clamp(settings.memoryLimit, minMemoryMebibytes, maxMemoryMebibytes),
    topics: [],
    ...(settings.persistence === 'workspace' ? { storage } : {}),
  };
}

/** The same cluster elsewhere, in the order to try: ports people know from Kafka, then whatever is free. */
export function withFallbackPorts(options: ServerOptions): readonly ServerOptions[] {
  const portLists = fallbackFirstPorts.map((firstPort) => options.ports.map((_, index) => firstPort + index));
  return [...portLists, options.ports.map(() => 0)].map((ports) => ({ ...options, ports }));
}

const fallbackFirstPorts = [19_092, 29_092, 39_092];

function clamp(value: number, min: number, max: number): number {
  const integer = Number.isFinite(value) ? Math.trunc(value) : min;
  return Math.min(max, Math.max(min, integer));
}
