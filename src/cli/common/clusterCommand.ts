/** Shared code for the commands that connect to a cluster: the connection options and error reporting. */

import { errorMessage, UsageError } from '../../base/errors.ts';
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import type { OptionTable } from '../../base/process/optionTable.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterService, ProduceOptions } from '../../client/clusterService.ts';
import { type KafkaError, localError, toKafkaError } from '../../client/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { type ConnectionFinding, probeConnection } from '../../client/probeConnection.ts';
import type { PackedMessages } from '../../client/produce/send/packedMessages.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import { type RegistryAdmin, RegistryError } from '../../client/schemas/registryService.ts';
import type { RecordToSend } from '../../formats/messages/message.ts';
import { findOwnRegistry } from '../../services/clusters/embedded/probe.ts';
import { createFolderGuard } from '../../services/clusters/folderGuard.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { registryVariable, serversVariable } from '../../services/project/clusterVariables.ts';
import { formatFinding } from '../../services/savedClusters/formatFinding.ts';
import { checkClusterOwner } from './checkClusterOwner.ts';
import { printError, printErrorLines } from './output.ts';
import { findReadOnlyReason } from './readOnlyOption.ts';
import {
  type ClusterSelection,
  getProcessContext,
  type ResolvedCluster,
  resolveCluster,
  resolveRegistry,
} from './resolveCluster.ts';

export interface ClusterArguments extends ClusterSelection {
  /** If true, the address is printed on standard error before the command runs. */
  readonly isChange?: boolean;
  /** If true, the command can delete data, so it checks which project owns the cluster. */
  readonly canDelete?: boolean;
  /** If true, a local Eddy cluster's own registry is the default, so that a topic's schema is not missed. */
  readonly usesSchemas?: boolean;
  /** If true, the command shows the address in its own confirmation, so the cluster need not be Eddy. */
  readonly confirmsAddress?: boolean;
  /** The path of the cluster file, if an option selects it. */
  readonly file?: string | undefined;
  /** True if the command has started its cluster without the cluster file. */
  readonly 'no-file'?: boolean | undefined;
  /** The ID and name of the cluster. They are compared with the `-- @cluster:` lines of a `.kafka` file. */
  readonly naming?: Pick<ClusterProfile, 'id' | 'name'>;
  /** The login for a cluster that the command has started. */
  readonly security?: ClusterProfile['security'] | undefined;
}

/** @throws {UsageError} */
export function parseClusterArguments<Options extends OptionTable>(
  args: readonly string[],
  options: Options,
) {
  // Kafka's own tools use the singular. The arguments after `--` are not options.
  const optionCount = args.includes('--') ? args.indexOf('--') : args.length;
  const renamed = args.map((argument, index) =>
    index < optionCount ? argument.replace(/^--bootstrap-server(?==|$)/, '--bootstrap-servers') : argument,
  );
  return parseOptions({ args: renamed, allowPositionals: true, options });
}

/** A client that prints its address before it sends the first message. */
class TerminalClient extends ClusterClient {
  #addressNote: string | undefined;

  constructor(profile: ClusterProfile, addressNote: string | undefined) {
    super({ profile, isSingleCommand: true });
    this.#addressNote = addressNote;
  }

  override produce(records: readonly RecordToSend[], options?: ProduceOptions) {
    this.#printAddressOnce();
    return super.produce(records, options);
  }

  override producePacked(topic: string, messages: PackedMessages, options?: ProduceOptions) {
    this.#printAddressOnce();
    return super.producePacked(topic, messages, options);
  }

  #printAddressOnce(): void {
    if (this.#addressNote !== undefined) printError(this.#addressNote);
    this.#addressNote = undefined;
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
  const resolved = await resolveCluster(cluster);
  const { isChange, security } = cluster;
  const profile = { ...resolved.profile, ...selectNaming(cluster, resolved), ...(security && { security }) };
  const note = formatAddressNote(resolved);
  if (isChange) printError(note);
  // A pipeline that publishes to the address in its own arguments stays silent.
  const isAddressKnown = isChange || resolved.source === '--bootstrap-servers';
  let check: Promise<void> | undefined;
  const beforeWrite = (): Promise<void> =>
    (check ??= checkIsEddy(service, resolved, cluster).catch((error: unknown) => {
      // A write that is retried after a network error needs a new check.
      check = undefined;
      throw error;
    }));
  const projectGuard = createFolderGuard({
    folder: process.cwd(),
    path: cluster.file,
    awaitsRecovery: true,
    isOwn: () => resolved.source === 'the editor window',
    getCluster: () => ({ service, registry }),
    describeApply: (l10n) => describeApplyCommand(cluster, l10n),
  });
  const service: TerminalClient = new TerminalClient(
    { ...profile, beforeWrite, projectGuard: cluster['no-file'] ? undefined : projectGuard },
    isAddressKnown ? undefined : note,
  );
  let registry: RegistryClient | undefined;
  try {
    const address =
      profile.schemaRegistry ?? (cluster.usesSchemas ? await findOwnRegistry(service) : undefined);
    registry = address && new RegistryClient(address, profile.readOnlyReason);
    if (cluster.canDelete) await checkClusterOwner(service, resolved, cluster.file);
    const code = await work(service, registry);
    if (code === 3) reportClosedPort(resolved, cluster.file);
    return code;
  } catch (error) {
    if (error instanceof UsageError) {
      printError(error.message);
      return 2;
    }
    const messages =
      error instanceof RegistryError ? [error.message] : await explainError(toKafkaError(error), profile);
    if (!isChange && resolved.source === serversVariable) printError(note);
    for (const message of messages) printError(message);
    reportClosedPort(resolved, cluster.file);
    return 3;
  } finally {
    registry?.close();
    await service.close();
  }
}

/** The command has the same options, so that it applies the same file to the same cluster and registry. */
export function describeApplyCommand(selection: ClusterArguments, l10n: Localizer): string {
  // The URL may contain a password.
  const values = {
    ...selection,
    'schema-registry': selection['schema-registry']?.replace(/^(\w+:\/\/)?.*@/, '$1'),
  };
  const options = (['bootstrap-servers', 'config', 'schema-registry', 'file'] as const).flatMap((name) => {
    const value = values[name];
    return value === undefined ? [] : [`--${name}`, quoteArgument(value)];
  });
  return l10n.t('To apply the file, run "{0}".', ['eddy apply', ...options].join(' '));
}

function reportClosedPort({ profile, source, closedServer }: ResolvedCluster, file: string = source): void {
  if (source !== clusterFilePath || closedServer !== profile.bootstrapServers[0]) return;
  printError(
    `nothing listens on ${closedServer}, the port in ${file}. Start this project's cluster, or select another one with --bootstrap-servers`,
  );
}

/**
 * Like `withCluster`, for a command that needs only the schema registry.
 * @throws {UsageError} if the connection options are invalid or specify no registry
 */
export async function withRegistry(
  cluster: ClusterArguments,
  work: (registry: RegistryAdmin) => Promise<number>,
): Promise<number> {
  const registry = await resolveRegistry(cluster);
  if (registry === undefined)
    throw new UsageError(
      'missing schema registry. Add --schema-registry URL, or --config with schema.registry.url',
    );
  if (cluster.isChange) printError(`using the registry at ${registry.url}`);
  try {
    if (cluster.isChange) await checkRegistryIsEddy(cluster, registry.url);
    return await work(new RegistryClient(registry, findReadOnlyReason(cluster)));
  } catch (error) {
    printErrorLines(errorMessage(error));
    return error instanceof UsageError ? 2 : 3;
  }
}

/**
 * A local port can be a tunnel to a shared cluster. The port in a cluster file is meant for Eddy, so another
 * Kafka there needs the user's consent.
 * @throws {KafkaError}
 */
async function checkIsEddy(
  service: ClusterService,
  { profile, source }: ResolvedCluster,
  { confirmsAddress }: ClusterArguments,
): Promise<void> {
  if (source === '--bootstrap-servers' || source === '--config' || source === 'the editor window') return;
  const requiresEddy = source === clusterFilePath && !confirmsAddress;
  const isOther = await isOtherKafka(service).catch((error: unknown) =>
    requiresEddy ? Promise.reject(error) : false,
  );
  if (!isOther) return;
  const servers = profile.bootstrapServers.join(',');
  if (requiresEddy)
    throw localError(
      'READ_ONLY',
      `nothing was changed, because ${servers}, the port in ${source}, is not an Eddy cluster. To change that cluster, add --bootstrap-servers ${servers}`,
    );
  printError(
    `warning: writing to ${servers}, which is not an Eddy cluster. To select it explicitly, add --bootstrap-servers. To reject changes, add --read-only or set EDDY_READ_ONLY=1`,
  );
}

/**
 * If another Kafka has the port of the cluster file, the file's registry port belongs to that cluster too.
 * @throws {KafkaError}
 */
async function checkRegistryIsEddy(cluster: ClusterArguments, url: string): Promise<void> {
  if (cluster['schema-registry'] || cluster.config || process.env[registryVariable]) return;
  // The problems of the file were printed when the registry was resolved.
  const { profile, source, closedServer } = await resolveCluster(cluster, {
    ...getProcessContext(),
    warn() {},
  });
  if (source !== clusterFilePath || closedServer !== undefined) return;
  const service = new ClusterClient({ profile, isSingleCommand: true });
  const isOther = await isOtherKafka(service).catch(() => false);
  await service.close();
  if (!isOther) return;
  throw localError(
    'READ_ONLY',
    `nothing was changed, because ${profile.bootstrapServers.join(',')}, the port in ${source}, is not an Eddy cluster. To change its registry, add --schema-registry ${url}`,
  );
}

async function isOtherKafka(service: ClusterService): Promise<boolean> {
  return (await service.eddy()) === undefined;
}

function formatAddressNote({ profile, source }: ResolvedCluster): string {
  const origin = source === 'default' ? '' : `, from ${source}`;
  return `using the cluster at ${profile.bootstrapServers.join(',')}${origin}`;
}

/** The variable can name a remote cluster, which must not run the blocks for `-- @cluster: embedded`. */
function selectNaming(
  { naming }: ClusterArguments,
  { profile, source }: ResolvedCluster,
): ClusterArguments['naming'] {
  const { bootstrapServers } = profile;
  const isLocal = bootstrapServers.every((server) => /^(127\.0\.0\.1|localhost|\[::1\]):/.test(server));
  if (source !== serversVariable || isLocal || naming?.name !== 'embedded') return naming;
  return { id: 'terminal', name: bootstrapServers.join(',') };
}

/**
 * Returns true if the error may be a connection problem that `probeConnection` can explain. `UNKNOWN` is
 * included because the certificate errors of Node.js have that name.
 */
export function isUnreachable({ name }: KafkaError): boolean {
  return ['NETWORK', 'AUTHENTICATION', 'UNKNOWN'].includes(name) || name.includes('SASL');
}

/** Returns false if the command's own error is more informative than the finding. */
function isExplanation(finding: ConnectionFinding): boolean {
  if ('cause' in finding) return isExplanation(finding.cause);
  return finding.kind !== 'connected' && finding.kind !== 'interrupted';
}

async function explainError(error: KafkaError, profile: ClusterProfile): Promise<readonly string[]> {
  const findings = isUnreachable(error) ? await probeConnection(profile) : [];
  const problems = findings.filter(isExplanation);
  return problems.length === 0
    ? [error.message]
    : problems.map((problem) => formatFinding(problem, englishLocalizer));
}
