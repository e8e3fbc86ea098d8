/**
 * The entry point of the npm package, which starts a Kafka cluster for tests. `index.d.cts` declares its API.
 */
import { fileURLToPath } from 'node:url';
import { checkNodeVersion } from '../base/process/checkNodeVersion.ts';
import type { ServerOptions } from '../cluster/server/control.ts';
import type { DeletionPolicy } from '../services/project/guardStoredCluster.ts';
import { createClusterWorker } from '../services/threads/controlChannel.ts';
import type { ClusterOptions, startCluster as StartCluster } from './index.d.cts';
import { RunningCluster } from './runningCluster.ts';
import { parseClusterOptions } from './serverOptions.ts';

export const startCluster: typeof StartCluster = async (options = {}) => {
  const versionError = checkNodeVersion();
  if (versionError !== undefined) throw new Error(`Eddy cannot start. ${versionError}`);
  if (options.file === undefined) return await openCluster(parseClusterOptions(options), options);
  if (typeof options.file !== 'string')
    throw new RangeError('file must be a path, such as ".eddy/cluster.json".');
  const { addInternalUser, guardStoredCluster, loadCheckedFile, prepareCluster, resetCluster } = await import(
    './clientBundle.ts'
  );
  const file = await loadCheckedFile(options.file);
  const log = (message: string): void => options.log?.(message);
  const policy = createDeletionPolicy(options);
  const guarded = await guardStoredCluster(
    file.content,
    parseClusterOptions(options, file.content),
    policy,
    log,
  );
  const access = addInternalUser(guarded.options);
  const cluster = await openCluster({ ...access.options, clusterFile: file.path }, options);
  try {
    await guarded.recordStart();
    const registryUrl =
      access.options.schemaRegistryPort === undefined ? undefined : cluster.schemaRegistryUrl;
    const started = { ...access, bootstrapServers: cluster.brokers, registryUrl, log };
    await prepareCluster(file, started, policy);
    cluster.seedAfterReset((removeMessages) => resetCluster(file, started, removeMessages));
    return cluster;
  } catch (error) {
    await cluster.stop();
    throw error;
  }
};

function createDeletionPolicy({ allowDeletion }: ClusterOptions): DeletionPolicy {
  return {
    allowsDeletion: allowDeletion === true,
    // The log is off by default.
    onSkipped: (change) =>
      process.emitWarning(
        `Eddy skipped a change that can delete messages: ${change}. To apply it, set allowDeletion.`,
      ),
  };
}

async function openCluster(serverOptions: ServerOptions, options: ClusterOptions): Promise<RunningCluster> {
  const { log = () => {}, startTimeoutMs } = options;
  const worker = createClusterWorker(fileURLToPath(new URL('../worker.cjs', import.meta.url)));
  const cluster = new RunningCluster(worker, log);
  await cluster.open(serverOptions, startTimeoutMs);
  return cluster;
}
