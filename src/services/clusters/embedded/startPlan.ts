/**
 * Combines the settings and the project's cluster file into the options and credentials of one start.
 * Settings that the user has set override the file.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ClusterSecurity } from '../../../client/model.ts';
import type { ServerOptions } from '../../../cluster/server/control.ts';
import { addFileListeners } from '../../project/addFileListeners.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import { addInternalUser } from '../../project/internalUser.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { getRegistryPort, mergeServerOptions } from '../../project/mergeServerOptions.ts';
import { usesSasl, usesTls } from '../../savedClusters/savedCluster.ts';
import { type EmbeddedSecurity, mechanismsByStrength } from './embeddedSecurity.ts';
import { type ClusterSettings, toServerOptions } from './serverOptions.ts';

export interface StartSources {
  readonly file: LoadedClusterFile | undefined;
  readonly settings: ClusterSettings;
  /** The settings that the user has set. The others have their default values. */
  readonly explicitSettings: ReadonlySet<keyof ClusterSettings>;
  /** The security configuration from the settings. */
  readonly security: EmbeddedSecurity;
  readonly dataDirectory: string;
}

export type SettingSources = Pick<StartSources, 'settings' | 'explicitSettings'>;

export interface StartPlan {
  readonly options: ServerOptions;
  /** Includes the file's users, except in `listener`, which describes only the settings. */
  readonly security: EmbeddedSecurity;
  /** The credentials for a cluster that another window or process has started from the same sources. */
  readonly attachClient: ClusterSecurity;
}

/**
 * @param previous the options of the run whose data the cluster continues with. Its brokers and ports do
 * not change.
 * @throws {RangeError} if the last broker's port would be too high
 */
export function planStart(sources: StartSources, previous?: ServerOptions): StartPlan {
  const { file, security } = sources;
  let options = resolveOptions(sources, previous);
  if (sources.settings.processLookup === false) options = { ...options, processLookup: false };
  if (file === undefined || Object.keys(file.content.users ?? {}).length === 0)
    return { options, security, attachClient: security.internalClient };
  const access = addInternalUser(options);
  const { sasl } = access.security;
  const internalClient = { ...security.internalClient, ...(sasl && { sasl }) };
  return {
    options: access.options,
    security: { ...addFileUsers(security, file.content, options), internalClient },
    // The internal user's password is random, so only the window that starts the cluster has it.
    attachClient: usesSasl(security.settings)
      ? security.internalClient
      : { ...security.internalClient, sasl: selectFileLogin(file.content) },
  };
}

export function countBrokers(sources: StartSources): number {
  return resolveOptions(sources).ports.length;
}

/** Overrides the number of brokers of the settings and the file, unless `brokers` is undefined. */
export function withBrokerCount(sources: StartSources, brokers: number | undefined): StartSources {
  if (brokers === undefined) return sources;
  const explicitSettings = new Set(sources.explicitSettings).add('brokers');
  return { ...sources, settings: { ...sources.settings, brokers }, explicitSettings };
}

/** Returns whether a cluster that starts with this content has a schema registry. */
export function startsRegistry(
  content: ClusterFile,
  { settings, explicitSettings }: SettingSources,
): boolean {
  if (!usesRegistrySetting(content, explicitSettings)) return getRegistryPort(content) !== undefined;
  return toServerOptions(settings, '').schemaRegistryPort !== undefined;
}

/** A file with only `disabledRules` describes no cluster, so it leaves the registry to the settings. */
function usesRegistrySetting(
  content: ClusterFile,
  explicitSettings: StartSources['explicitSettings'],
): boolean {
  return explicitSettings.has('schemaRegistryPort') || hasOnlyDisabledRules(content);
}

/** The stored copy of a file can have empty `topics` that the file lacks. */
function isEmptyFile({ disabledRules: _rules, topics = {}, ...others }: ClusterFile): boolean {
  return Object.keys({ ...topics, ...others }).length === 0;
}

export function hasOnlyDisabledRules(content: ClusterFile): boolean {
  return isDeepStrictEqual(Object.keys(content), ['disabledRules']);
}

/** Returns true if neither the user nor the file has set the registry's port. */
export function usesDefaultRegistryPort({ file, explicitSettings }: StartSources): boolean {
  const registry = file?.content.schemaRegistry;
  const filePort = typeof registry === 'object' ? registry.port : undefined;
  return filePort === undefined && !explicitSettings.has('schemaRegistryPort');
}

/**
 * Returns the default ports that clients learn from the metadata, and that can therefore change. Applications
 * have the first port in their settings, and a file's listeners and containers refer to all ports.
 */
export function listMovableBrokerPorts(
  { file, explicitSettings }: StartSources,
  { ports }: ServerOptions,
): readonly number[] {
  const { port, listeners, containers } = file?.content ?? {};
  const isChosen = explicitSettings.has('port') || (port ?? listeners ?? containers) !== undefined;
  return isChosen ? [] : ports.slice(1);
}

/** The kinds of change that need a restart. The data of a cluster does not fit another number of brokers. */
export type RestartReason = 'brokers' | 'ports' | 'options';

/** Returns why a cluster that was started from `sources` must restart to match `file`, if it must. */
export function findRestartReason(
  sources: StartSources,
  file: LoadedClusterFile | undefined,
): RestartReason | undefined {
  const [before, after] = [resolveOptions(sources), resolveOptions({ ...sources, file })];
  if (before.ports.length !== after.ports.length) return 'brokers';
  if (before.ports[0] !== after.ports[0]) return 'ports';
  // A rule that is turned off needs no restart, because the editor and `doctor` hide its findings.
  if (before.disabledRules?.some((rule) => !after.disabledRules?.includes(rule))) return 'options';
  // The first rule in an empty file also adds the registry, which can wait for the next start.
  if (sources.file && isEmptyFile(sources.file.content) && file && hasOnlyDisabledRules(file.content))
    return undefined;
  // A running registry that the file does not mention does no harm.
  const ignoresRegistry = after.schemaRegistryPort === undefined && file?.content.schemaRegistry !== false;
  const select = ({
    configs,
    security = {},
    listeners = [],
    containers,
    schemaRegistryPort,
  }: ServerOptions) => [configs, security, listeners, containers, ignoresRegistry || schemaRegistryPort];
  return isDeepStrictEqual(select(before), select(after)) ? undefined : 'options';
}

function resolveOptions(sources: StartSources, previous?: ServerOptions): ServerOptions {
  const { file, settings, explicitSettings, security, dataDirectory } = sources;
  const configured = toServerOptions(settings, dataDirectory);
  const { schemaRegistryPort, fastRejoin, storage, memoryLimitMebibytes, diskLimitMebibytes } = configured;
  // The previous run may have had a cluster file, or another kind of storage.
  const {
    configs: _configs,
    listeners: _listeners,
    containers: _containers,
    disabledRules: _rules,
    processLookup: _processLookup,
    clusterFile: _clusterFile,
    hasSeedFiles: _hasSeedFiles,
    storage: _storage,
    ...retained
  } = previous ?? configured;
  // A higher limit is a remedy for a full cluster, so a restart applies it.
  const base: ServerOptions = {
    ...retained,
    startedBy: 'editor',
    memoryLimitMebibytes,
    diskLimitMebibytes,
    ...(storage && { storage }),
  };
  if (file === undefined) return { ...base, topics: [], schemaRegistryPort, security: security.listener };
  const ifSet = <Value>(name: keyof ClusterSettings, value: Value): Value | undefined =>
    explicitSettings.has(name) ? value : undefined;
  // These values must not be limited by the settings' number of brokers, which the file may replace.
  const firstPort = toServerOptions({ ...settings, brokers: 1 }, dataDirectory).ports[0];
  const brokers = previous?.ports.length ?? ifSet('brokers', configured.ports.length);
  const { defaultReplicationFactor } = toServerOptions(
    { ...settings, brokers: brokers ?? file.content.brokers ?? settings.brokers },
    dataDirectory,
  );
  const merged = mergeServerOptions(file.content, {
    brokers,
    port: ifSet('port', firstPort),
    schemaRegistry: startsRegistry(file.content, sources),
    schemaRegistryPort: usesRegistrySetting(file.content, explicitSettings) ? schemaRegistryPort : undefined,
    autoCreateTopics: ifSet('autoCreateTopics', configured.autoCreateTopics),
    fastRejoin: ifSet('fastRejoin', fastRejoin),
    defaultPartitions: ifSet('defaultPartitions', configured.defaultPartitions),
    defaultReplicationFactor: ifSet('defaultReplicationFactor', defaultReplicationFactor),
    memoryLimitMebibytes,
    diskLimitMebibytes,
    startedBy: 'editor',
    security: security.listener,
    ...(base.storage && { storage: base.storage }),
  });
  const ports = previous?.ports ?? merged.ports;
  const hasSeedFiles = Boolean(file.content.seed?.length);
  return addFileListeners({ ...merged, fastRejoin, ports, clusterFile: file.path, hasSeedFiles }, file);
}

/** Adds the file's users to what the side bar and Show Client Configuration display. */
function addFileUsers(
  { settings, keys, ...rest }: EmbeddedSecurity,
  { users = {}, superUsers = [] }: ClusterFile,
  { security }: ServerOptions,
): EmbeddedSecurity {
  return {
    ...rest,
    settings: {
      ...settings,
      protocol: usesTls(settings) ? 'SASL_SSL' : 'SASL_PLAINTEXT',
      mechanisms: mechanismsByStrength.filter((name) => security?.sasl?.mechanisms.includes(name)),
      users: [...new Set([...Object.keys(users), ...(usesSasl(settings) ? settings.users : [])])],
      authorizer: security?.authorizer !== undefined,
      superUsers: [...new Set([...superUsers, ...settings.superUsers])],
    },
    keys: { ...keys, passwords: new Map([...Object.entries(users), ...keys.passwords]) },
  };
}

/** Prefers a super user, because ACLs would limit the views. */
function selectFileLogin({ users = {}, superUsers = [] }: ClusterFile) {
  const logins = Object.entries(users);
  const [username = '', password = ''] =
    logins.find(([name]) => superUsers.includes(name)) ?? logins[0] ?? [];
  return { mechanism: 'SCRAM-SHA-512', username, password } as const;
}
