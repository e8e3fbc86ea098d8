/**
 * Does every step of a snapshot's restore that can be rejected, while the cluster is still running. The
 * caller then closes the cluster and starts the next one.
 */
import type { RestoreRequest, ServerOptions } from '../control.ts';
import type { KafkaServer } from '../server.ts';
import { toLimitBytes } from '../startCluster.ts';
import { toBrokerConfigs } from '../toClusterOptions.ts';
import { findExpiringTopics, withUnlimitedRetention } from './expiringTopics.ts';
import { loadSnapshot } from './loadSnapshot.ts';
import type { InitialDisks } from './recoverSnapshot.ts';
import { type SnapshotTarget, streamSnapshot } from './snapshotFile.ts';
import type { SnapshotFileContents } from './snapshotFormat.ts';
import { stageRestore } from './stagedRestore.ts';

/** The arguments of the next start. */
interface PreparedRestore {
  readonly options: ServerOptions;
  /** Undefined for a stored cluster, which reads the snapshot's files from its directory. */
  readonly disks: InitialDisks | undefined;
}

/**
 * The cluster retains its ID, because connected clients and the marker of a seeded cluster refer to it.
 * @param startOptions the options with which `server` was started
 * @returns only the expiring topics, if there are any and the request is to report them
 * @throws RangeError or StorageError; the cluster is then unchanged
 */
export async function prepareRestore(
  { path, expiringMessages }: RestoreRequest,
  server: KafkaServer,
  startOptions: ServerOptions,
  log: SnapshotTarget['log'],
): Promise<PreparedRestore | { readonly expiringTopics: readonly string[] }> {
  const { clusterId, listening } = server;
  const nodeIds = listening.map(({ nodeId }) => nodeId);
  const limits = toLimitBytes(startOptions);
  // The initial topics are not created, so that the cluster has exactly the topics of the snapshot.
  const options = { ...withAssignedPorts(startOptions, server), topics: [] };
  const { storage } = options;
  const target =
    storage === undefined
      ? { nodeIds, limitBytes: limits.memoryLimitBytes + limits.diskLimitBytes, log: () => {} }
      : { nodeIds, limitBytes: limits.diskLimitBytes, log };
  const load = async (contents: SnapshotFileContents): Promise<PreparedRestore> => {
    if (storage === undefined)
      return { options, disks: { ...(await loadSnapshot(contents, nodeIds, limits, log)), clusterId } };
    await stageRestore(storage, contents.nodes, clusterId);
    return { options, disks: undefined };
  };
  return await streamSnapshot(path, target, async (contents, metadata) => {
    const expiringTopics = findExpiringTopics(contents, metadata, toBrokerConfigs(options));
    if (expiringTopics.length === 0) return await load(contents);
    if (expiringMessages === 'report') return { expiringTopics };
    if (expiringMessages === 'keep')
      return await load(withUnlimitedRetention(contents, metadata, expiringTopics));
    log(
      `retention deletes restored messages of these topics within minutes: ${expiringTopics.join(', ')}. To keep them, set retention.ms to -1`,
    );
    return await load(contents);
  });
}

/** Replaces port 0 with the ports that the system has assigned. */
function withAssignedPorts(options: ServerOptions, server: KafkaServer): ServerOptions {
  const registryUrl = server.schemaRegistry?.url;
  return {
    ...options,
    ports: server.listening.map(({ port }) => port),
    ...(options.schemaRegistryPort === 0 &&
      registryUrl !== undefined && { schemaRegistryPort: Number(new URL(registryUrl).port) }),
  };
}
