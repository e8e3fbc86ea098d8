/** Shared code for the commands that connect to a cluster: the connection options and error reporting. */

import { type ParseArgsConfig, parseArgs } from 'node:util';
import { errorMessage, UsageError } from '../base/errors.ts';
import { englishLocalizer } from '../base/localizer.ts';
import { ClusterClient } from '../client/clusterClient.ts';
import type { ClusterService } from '../client/clusterService.ts';
import { diagnose } from '../client/doctor.ts';
import { type KafkaError, toKafkaError } from '../client/errors.ts';
import type { ClusterProfile, RegistryProfile } from '../client/model.ts';
import { RegistryClient } from '../client/schemas/registryClient.ts';
import { type RegistryAdmin, RegistryError } from '../client/schemas/registryService.ts';
import { formatFinding } from '../connection/formatFinding.ts';
import { parseServers } from '../connection/savedCluster.ts';
import { parseRegistryUrl } from '../connection/savedRegistry.ts';
import { readClientConfig } from './clientConfig.ts';
import { printError } from './output.ts';

const defaultServers = ['127.0.0.1:9092'];

/**
 * The connection options. Every command that connects to a cluster accepts them in addition to its own
 * options.
 */
const clusterOptions = {
  'bootstrap-servers': { type: 'string' },
  config: { type: 'string' },
  'schema-registry': { type: 'string' },
} as const;

export interface ClusterArguments {
  readonly 'bootstrap-servers'?: string | undefined;
  readonly 'schema-registry'?: string | undefined;
  readonly config?: string | undefined;
  /** The ID and name of the cluster. They are compared with the `-- @cluster:` lines of a `.kafka` file. */
  readonly naming?: Pick<ClusterProfile, 'id' | 'name'>;
  /** The login for a cluster that the command has started. */
  readonly security?: ClusterProfile['security'] | undefined;
}

/** @throws {UsageError} */
export function parseClusterArguments<Options extends NonNullable<ParseArgsConfig['options']>>(
  args: readonly string[],
  options: Options,
) {
  try {
    const allOptions = { ...clusterOptions, ...options };
    return parseArgs({ args: [...args], allowPositionals: true, options: allOptions });
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
}

/**
 * Connects, runs `work` and returns its exit code. After a failure, it prints the reason and returns 2 for a
 * usage error or 3 for a cluster error.
 * @throws {UsageError} if the connection options are invalid
 */
export async function withCluster(
  cluster: ClusterArguments,
  work: (service: ClusterService, registry: RegistryClient | undefined) => Promise<number>,
): Promise<number> {
  const profile = { ...(await loadProfile(cluster)), ...cluster.naming };
  const registry = resolveRegistry(cluster['schema-registry'], profile.schemaRegistry);
  const service = new ClusterClient({ profile });
  try {
    return await work(service, registry && new RegistryClient(registry));
  } catch (error) {
    if (error instanceof UsageError) {
      printError(error.message);
      return 2;
    }
    const messages =
      error instanceof RegistryError ? [error.message] : await explainError(toKafkaError(error), profile);
    for (const message of messages) printError(message);
    return 3;
  } finally {
    await service.close();
  }
}

/**
 * Like `withCluster`, for a command that needs only the schema registry.
 * @throws {UsageError} if the connection options are invalid or specify no registry
 */
export async function withRegistry(
  { config, 'schema-registry': url }: ClusterArguments,
  work: (registry: RegistryAdmin) => Promise<number>,
): Promise<number> {
  // With the default servers, the file does not need bootstrap.servers.
  const profile =
    config === undefined ? undefined : await readClientConfig(config, defaultServers, printError);
  const registry = resolveRegistry(url, profile?.schemaRegistry);
  if (registry === undefined)
    throw new UsageError(
      'missing schema registry. Add --schema-registry URL, or --config with schema.registry.url',
    );
  try {
    return await work(new RegistryClient(registry));
  } catch (error) {
    printError(errorMessage(error));
    return error instanceof UsageError ? 2 : 3;
  }
}

async function loadProfile({
  'bootstrap-servers': option,
  config,
  security,
}: ClusterArguments): Promise<ClusterProfile> {
  const servers = option === undefined ? undefined : parseServers(option);
  if (option !== undefined && servers === undefined)
    throw new UsageError(`--bootstrap-servers ${option}: expected host:port, separated by commas`);
  if (config !== undefined) return await readClientConfig(config, servers, printError);
  return {
    id: 'terminal',
    name: '',
    bootstrapServers: servers ?? defaultServers,
    ...(security && { security }),
  };
}

/** Chooses the registry. Credentials from the config file are sent only to the URL in that file. */
function resolveRegistry(
  option: string | undefined,
  fromConfig: RegistryProfile | undefined,
): RegistryProfile | undefined {
  if (option === undefined) return fromConfig;
  const address = parseRegistryUrl(option);
  if (address === undefined)
    throw new UsageError('--schema-registry: expected a URL such as http://127.0.0.1:8081');
  return fromConfig?.url === address.url ? { ...fromConfig, ...address } : address;
}

/**
 * Returns true if the error may be a connection problem that `diagnose` can explain. `UNKNOWN` is included
 * because the certificate errors of Node.js have that name.
 */
export function isUnreachable({ name }: KafkaError): boolean {
  return ['NETWORK', 'AUTHENTICATION', 'UNKNOWN'].includes(name) || name.includes('SASL');
}

async function explainError(error: KafkaError, profile: ClusterProfile): Promise<readonly string[]> {
  const findings = isUnreachable(error) ? await diagnose(profile) : [];
  const problems = findings.filter(({ kind }) => kind !== 'connected');
  return problems.length === 0
    ? [error.message]
    : problems.map((problem) => formatFinding(problem, englishLocalizer));
}
