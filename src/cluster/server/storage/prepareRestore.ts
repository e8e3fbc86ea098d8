/**
 * Does every step of a snapshot's restore that can be rejected, while the cluster is still running. The
 * caller then closes the cluster and starts the next one.
 */
import type { ServerOptions } from '../control.ts';
import type { KafkaServer } from '../server.ts';
import { toLimitBytes } from '../startCluster.ts';
import { loadSnapshot } from './loadSnapshot.ts';
import type { InitialDisks } from './recoverMemoryFile.ts';
import { type SnapshotTarget, streamSnapshot } from './snapshotFile.ts';
import { stageRestore } from './stagedRestore.ts';

/** The arguments of the next start. */
export interface PreparedRestore {
  readonly options: ServerOptions;
  /** Undefined for a stored cluster, which reads the snapshot's files from its directory. */
  readonly disks: InitialDisks | undefined;
}

/**
 * The cluster retains its ID, because connected clients and the marker of a seeded cluster refer to it.
 * @param startOptions the options with which `server` was started
 * @throws RangeError or StorageError; the cluster is then unchanged
 */
export async function prepareRestore(
  path: string,
  server: KafkaServer,
  startOptions: ServerOptions,
  log: SnapshotTarget['log'],
): Promise<PreparedRestore> {
  const { clusterId, listening } = server;
  const nodeIds = listening.map(({ nodeId }) => nodeId);
  const limits = toLimitBytes(startOptions);
  // The initial topics are not created, so that the cluster has exactly the topics of the snapshot.
  const options = { ...withAssignedPorts(startOptions, server), topics: [] };
  const { storage } = options;
  if (storage === undefined) {
    const target = { nodeIds, limitBytes: limits.memoryLimitBytes + limits.diskLimitBytes, log: () => {} };
    const disks = await streamSnapshot(path, target, (contents) =>
      loadSnapshot(contents, nodeIds, limits, log),
    );
    return { options, disks: { ...disks, clusterId } };
  }
  const target = { nodeIds, limitBytes: limits.diskLimitBytes, log };
  await streamSnapshot(path, target, ({ nodes }) => stageRestore(storage, nodes, clusterId));
  return { options, disks: undefined };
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
