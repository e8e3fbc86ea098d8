/** Starts the cluster of `broker`, `run` and `exec` from the cluster file and the command's options. */
import { errorMessage, UsageError } from '../../base/errors.ts';
import type { ClusterSecurity } from '../../client/model.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import { PortUnavailableError } from '../../cluster/server/network/portUnavailableError.ts';
import type { KafkaServer } from '../../cluster/server/server.ts';
import { startCluster } from '../../cluster/server/startCluster.ts';
import { validateBrokerConfig, validateTopicConfig } from '../../cluster/server/validateConfigs.ts';
import { checkFileConfigs } from '../../services/project/checkFileConfigs.ts';
import { type DeletionPolicy, guardStoredCluster } from '../../services/project/guardStoredCluster.ts';
import { addInternalUser } from '../../services/project/internalUser.ts';
import {
  ClusterFileError,
  findClusterFile,
  type LoadedClusterFile,
  loadClusterFile,
} from '../../services/project/loadClusterFile.ts';
import { type ExplicitOptions, mergeServerOptions } from '../../services/project/mergeServerOptions.ts';
import { withStartupMarker } from '../../services/project/startupMarker.ts';
import { limitYoungGeneration } from '../common/limitYoungGeneration.ts';
import { printError } from '../common/output.ts';
import type { InitialSchema } from './initialSchemas.ts';
import type { FileArguments } from './startArguments.ts';

type Host = Parameters<typeof startCluster>[1];

/** A cluster can be idle all day, so it checks its heap less often than a short command. */
const heapCheckIntervalMs = 250;

export interface LaunchPlan {
  readonly file: LoadedClusterFile | undefined;
  readonly options: ServerOptions;
  /** Registered after the file's schemas. */
  readonly schemas: readonly InitialSchema[];
  /** Whether to apply the changes of the file that can delete the messages of a stored cluster. */
  readonly allowsDeletion?: boolean;
  /** Receives the warnings about the cluster file and its seed files. Defaults to the host's log. */
  readonly onWarning?: (text: string) => void;
}

export interface LaunchedCluster {
  readonly server: KafkaServer;
  readonly bootstrapServers: readonly string[];
  readonly registryUrl: string | undefined;
  /** The login of the internal super user. Empty without a cluster file. */
  readonly security: ClusterSecurity;
}

/**
 * Loads the file of `--file`, or else the nearest cluster file, and prints its path.
 * @throws {UsageError} if the file is invalid
 */
export async function selectClusterFile(values: FileArguments): Promise<LoadedClusterFile | undefined> {
  if (values['no-file'] === true) {
    if (values.file !== undefined) throw new UsageError('--file cannot be combined with --no-file');
    return undefined;
  }
  const path = values.file ?? (await findClusterFile(process.cwd()));
  if (path === undefined) return undefined;
  try {
    const file = await loadClusterFile(path);
    await checkFileConfigs(file, { broker: validateBrokerConfig, topic: validateTopicConfig });
    printError(`using ${file.path}`);
    return file;
  } catch (error) {
    throw toUsageError(error);
  }
}

/** @throws {UsageError} if the options contradict the file */
export function mergeArguments(
  file: LoadedClusterFile | undefined,
  explicit: ExplicitOptions,
): ServerOptions {
  try {
    return mergeServerOptions(file?.content ?? {}, { ...explicit, startedBy: 'cli' });
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
}

/** Resolves when the topics, schemas, ACLs and seed messages are there. On failure, nothing stays open. */
export function launchCluster(plan: LaunchPlan, host: Host): Promise<LaunchedCluster> {
  // Compaction decodes whole logs. The cluster's worker in the other front ends has a similar limit.
  if (plan.options.storage !== undefined) limitYoungGeneration(heapCheckIntervalMs);
  return withStartupMarker({ ...plan, log: (message) => host.log(message) }, () =>
    startAndPrepare(plan, host),
  );
}

async function startAndPrepare(plan: LaunchPlan, host: Host): Promise<LaunchedCluster> {
  const { file, schemas, allowsDeletion = false } = plan;
  const log = (message: string): void => host.log(message);
  const policy: DeletionPolicy = {
    allowsDeletion,
    onSkipped: (change) =>
      log(
        `skipped a change that can delete messages: ${change}. To apply it, start once with --allow-deletion`,
      ),
  };
  const { options, recordStart } = await guardStoredCluster(file?.content ?? {}, plan.options, policy, log);
  const access = file === undefined ? { options, security: {} } : addInternalUser(options);
  const serverOptions = {
    ...access.options,
    clusterFile: file?.path,
    hasSeedFiles: Boolean(file?.content.seed?.length),
  };
  let isPrepared = false;
  const server = await startCluster(serverOptions, {
    ...host,
    // A schema that is rejected during the preparation is reported together with its file.
    logRegistryRejection: (message) => {
      if (isPrepared) host.log(message);
    },
  });
  const { url: registryUrl, takenPort, denial } = server.schemaRegistry ?? {};
  const bootstrapServers = server.listening.map(({ host: name, port }) => `${name}:${port}`);
  try {
    await recordStart();
    if (takenPort !== undefined) throw new PortUnavailableError(takenPort, denial);
    // The client is loaded only if it is needed, to keep the startup fast.
    if (file !== undefined) {
      const { prepareCluster } = await import('../../services/project/prepareCluster.ts');
      await prepareCluster(
        file,
        { ...access, bootstrapServers, registryUrl, log: plan.onWarning ?? log },
        policy,
      );
    }
    if (registryUrl !== undefined && schemas.length > 0)
      await (await import('./initialSchemas.ts')).registerSchemas(registryUrl, schemas);
    isPrepared = true;
    return { server, bootstrapServers, registryUrl, security: access.security };
  } catch (error) {
    await server.close();
    throw toUsageError(error);
  }
}

function toUsageError(error: unknown): unknown {
  return error instanceof ClusterFileError ? new UsageError(error.message) : error;
}
