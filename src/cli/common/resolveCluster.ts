/**
 * Finds the cluster and the registry of a command, in this order: the options, Eddy's environment variables,
 * the editor window of the terminal, the nearest cluster file, and the default port. The registry of one
 * cluster is never used with the brokers of another.
 */

import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { isPortClosed } from '../../base/process/isPortClosed.ts';
import type { ClusterProfile, RegistryProfile } from '../../client/model.ts';
import { type ClusterFile, clusterFilePath } from '../../services/project/clusterFile.ts';
import {
  registryVariable,
  serversVariable,
  windowVariable,
} from '../../services/project/clusterVariables.ts';
import { ClusterFileError, findClusterFile } from '../../services/project/loadClusterFile.ts';
import {
  defaultBrokerCount,
  defaultPort,
  mergeServerOptions,
} from '../../services/project/mergeServerOptions.ts';
import { parseClusterFile } from '../../services/project/parseClusterFile.ts';
import { recoverPorts } from '../../services/project/recoverPorts.ts';
import { readTextFile } from '../../services/run/textFile.ts';
import { parseServers } from '../../services/savedClusters/savedCluster.ts';
import { parseRegistryUrl } from '../../services/savedClusters/savedRegistry.ts';
import { readClientConfig } from './clientConfig.ts';
import { isEddyBroker } from './isEddyBroker.ts';
import { printErrorLines } from './output.ts';
import { findReadOnlyReason, type ReadOnlyArguments } from './readOnlyOption.ts';
import { withApicurioId } from './withApicurioId.ts';

export interface ClusterSelection extends ReadOnlyArguments {
  readonly 'bootstrap-servers'?: string | undefined;
  readonly 'schema-registry'?: string | undefined;
  readonly 'apicurio-id'?: string | undefined;
  readonly config?: string | undefined;
  /** A cluster file that the command has read. Its registry port is used even if it is closed. */
  readonly project?: ClusterFile | undefined;
}

export interface ResolverContext {
  readonly folder: string;
  readonly environment: NodeJS.ProcessEnv;
  isPortClosed(address: string): Promise<boolean>;
  isEddyBroker(address: string, brokerId: number): Promise<boolean>;
  warn(message: string): void;
}

export interface ResolvedCluster {
  readonly profile: ClusterProfile;
  /** The source of the brokers' addresses. */
  readonly source:
    | '--bootstrap-servers'
    | '--config'
    | typeof serversVariable
    | 'the editor window'
    | typeof clusterFilePath
    | 'default';
  /** The address of the first broker, if it is closed. The profile has another broker if one runs. */
  readonly closedServer?: string | undefined;
}

const host = '127.0.0.1';
const defaultServer = `${host}:${defaultPort}`;

export function getProcessContext(): ResolverContext {
  return {
    folder: process.cwd(),
    environment: process.env,
    isPortClosed,
    isEddyBroker,
    warn: printErrorLines,
  };
}

/** @throws {UsageError} if an option, a variable or the cluster file is invalid */
export async function resolveCluster(
  selection: ClusterSelection,
  context = getProcessContext(),
): Promise<ResolvedCluster> {
  const readOnlyReason = findReadOnlyReason(selection, context.environment);
  const access = readOnlyReason === undefined ? {} : { readOnly: true, readOnlyReason };
  const { profile, ...origin } = await findBrokers(selection, context);
  const schemaRegistry = withApicurioId(
    selectRegistry(selection, profile.schemaRegistry, context),
    selection['apicurio-id'],
  );
  return { ...origin, profile: { ...profile, ...access, ...(schemaRegistry && { schemaRegistry }) } };
}

/**
 * Finds only the registry. No broker has to run.
 * @throws {UsageError} if an option, a variable or the cluster file is invalid
 */
export async function resolveRegistry(
  selection: ClusterSelection,
  context = getProcessContext(),
): Promise<RegistryProfile | undefined> {
  const { config, 'bootstrap-servers': servers } = selection;
  // With the default server, the file does not need bootstrap.servers.
  const profile =
    config === undefined ? undefined : await readClientConfig(config, [defaultServer], context.warn);
  const registry = selectRegistry(selection, profile?.schemaRegistry, context);
  if (registry !== undefined || config || servers || context.environment[serversVariable]) return registry;
  const windowProfile = await findWindowProfile(selection, context);
  if (windowProfile !== undefined) return windowProfile.schemaRegistry;
  const port = getRegistryPort(await readNearestPorts(context));
  return port === undefined ? undefined : { url: `http://${host}:${port}` };
}

async function findBrokers(selection: ClusterSelection, context: ResolverContext): Promise<ResolvedCluster> {
  const { 'bootstrap-servers': option, config, project } = selection;
  const servers = option === undefined ? undefined : requireServers(option, '--bootstrap-servers');
  if (config !== undefined) {
    const source = servers === undefined ? '--config' : '--bootstrap-servers';
    return { source, profile: await readClientConfig(config, servers, context.warn) };
  }
  if (servers !== undefined) return { source: '--bootstrap-servers', profile: toProfile(servers) };
  const variable = context.environment[serversVariable];
  if (variable)
    return { source: serversVariable, profile: toProfile(requireServers(variable, serversVariable)) };
  const windowProfile = await findWindowProfile(selection, context);
  if (windowProfile !== undefined) return { source: 'the editor window', profile: windowProfile };
  return await findInFile(project ?? (await readNearestPorts(context)), project !== undefined, context);
}

/** The window's ports can differ from those of its cluster file, because of a setting or a port conflict. */
async function findWindowProfile(
  { project }: ClusterSelection,
  { environment, folder }: ResolverContext,
): Promise<ClusterProfile | undefined> {
  const windowId = environment[windowVariable];
  if (!windowId) return undefined;
  const { findWindowCluster } = await import('../../services/project/editorCluster.ts');
  const path = await findClusterFile(folder, () => {});
  const cluster = await findWindowCluster(windowId, path);
  if (cluster === undefined) return undefined;
  // An option can select another file than the nearest one.
  if (
    project !== undefined &&
    !isDeepStrictEqual(project, await readClusterFile(path).catch(() => undefined))
  )
    return undefined;
  const { bootstrapServers, security, registryUrl } = cluster;
  const profile = { ...toProfile(bootstrapServers), security };
  return registryUrl === undefined ? profile : { ...profile, schemaRegistry: { url: registryUrl } };
}

async function findInFile(
  file: ClusterFile,
  isRequired: boolean,
  context: ResolverContext,
): Promise<ResolvedCluster> {
  const firstPort = file.port ?? defaultPort;
  const first = `${host}:${firstPort}`;
  const listening = await findListeningBroker(firstPort, file.brokers ?? defaultBrokerCount, context);
  const server = listening ?? first;
  const closedServer = listening === first ? undefined : first;
  const source = file.port === undefined ? 'default' : clusterFilePath;
  const profile = toProfile([server]);
  const port = getRegistryPort(file);
  // The brokers may run without the file's registry, and most commands do not need it.
  const setsPort = typeof file.schemaRegistry === 'object' && file.schemaRegistry.port !== undefined;
  const requiresRegistry = isRequired && setsPort;
  if (port === undefined || (!requiresRegistry && (await context.isPortClosed(`${host}:${port}`))))
    return { source, closedServer, profile };
  return { source, closedServer, profile: { ...profile, schemaRegistry: { url: `http://${host}:${port}` } } };
}

/**
 * Tries each broker, because a fault may have stopped the first one. Another Kafka can use the following
 * ports, so such a broker must have the ID of its port.
 */
async function findListeningBroker(
  firstPort: number,
  count: number,
  context: ResolverContext,
): Promise<string | undefined> {
  for (let index = 0; index < count; index++) {
    const address = `${host}:${firstPort + index}`;
    if (await context.isPortClosed(address)) continue;
    if (index === 0 || (await context.isEddyBroker(address, index + 1))) return address;
  }
  return undefined;
}

export async function readNearestFile(folder: string): Promise<ClusterFile> {
  return await readClusterFile(await findClusterFile(folder));
}

/** Like `readNearestFile`, but an invalid file causes only a warning if its port is clear. */
export async function readNearestPorts({ folder, warn }: ResolverContext): Promise<ClusterFile> {
  return await readClusterFile(await findClusterFile(folder, warn), warn);
}

/**
 * An unclear port is always an error, because the default port could belong to another cluster.
 * @param warn if set, only the ports of the file are needed
 */
async function readClusterFile(
  path: string | undefined,
  warn?: ResolverContext['warn'],
): Promise<ClusterFile> {
  if (path === undefined) return {};
  const file = await readTextFile(path, undefined, englishLocalizer);
  const advice = 'Fix the file, or select the cluster with --bootstrap-servers and --schema-registry';
  if ('failure' in file) throw new UsageError(`${file.failure}\n${advice}`);
  // The schema and seed files are not checked, because they do not affect the addresses.
  const { content, problems } = parseClusterFile(file.text);
  if (content !== undefined) return content;
  const { message } = new ClusterFileError(path, problems);
  const ports = recoverPorts(file.text);
  if (warn === undefined || ports === undefined) throw new UsageError(`${message}\n${advice}`);
  const registry = ports.schemaRegistry ? '' : ', and without a schema registry from this file';
  warn(`warning: ${message}\nContinuing with port ${ports.port ?? defaultPort}${registry}`);
  return ports;
}

function getRegistryPort(file: ClusterFile): number | undefined {
  return mergeServerOptions(file, {}).schemaRegistryPort || undefined;
}

/** The credentials of a config file are sent only to the URL in that file. */
function selectRegistry(
  { 'schema-registry': option, 'bootstrap-servers': servers, config }: ClusterSelection,
  ownRegistry: RegistryProfile | undefined,
  { environment }: ResolverContext,
): RegistryProfile | undefined {
  if (option !== undefined) {
    const address = requireRegistry(option, '--schema-registry');
    return ownRegistry?.url === address.url ? { ...ownRegistry, ...address } : address;
  }
  const variable = environment[registryVariable];
  const isOtherCluster =
    config !== undefined || (servers !== undefined && servers !== environment[serversVariable]);
  return variable && !isOtherCluster ? requireRegistry(variable, registryVariable) : ownRegistry;
}

function requireServers(text: string, source: string): readonly string[] {
  const servers = parseServers(text);
  if (servers === undefined)
    throw new UsageError(`${source} ${text}: expected host:port, separated by commas`);
  return servers;
}

/** The error omits the text, because it may contain a password. */
function requireRegistry(text: string, source: string): RegistryProfile {
  const address = parseRegistryUrl(text);
  if (address === undefined) throw new UsageError(`${source}: expected a URL such as http://127.0.0.1:8081`);
  return address;
}

function toProfile(bootstrapServers: readonly string[]): ClusterProfile {
  return { id: 'terminal', name: '', bootstrapServers };
}
