/**
 * Restores the cluster after a test that stopped brokers, so that all brokers are running and all replicas
 * are in sync.
 */
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { aliveBrokers, bootstrapServers, startBrokers, waitForCrashedBrokers } from './cluster.ts';
import { connectRaw } from './raw/connection.ts';
import { eventually } from './support.ts';

/** The timeout for a hook that calls `restoreCluster`. */
export const restoreTimeoutMs = 240_000;

export async function restoreCluster(): Promise<void> {
  const alive = await aliveBrokers();
  const all = [...bootstrapServers().keys()].map((index) => index + 1);
  const missing = all.filter((nodeId) => !alive.includes(nodeId));
  if (missing.length > 0) await startBrokers(...missing);
  await waitForCrashedBrokers();
  await eventually('every replica in sync', allInSync, 60_000);
}

/**
 * An out-of-sync replica cannot take over when the next broker fails. A partition without a leader even
 * prevents KafkaJS from connecting, because it requests the metadata of all topics.
 */
async function allInSync(): Promise<true | undefined> {
  const clean: (() => Promise<unknown>)[] = [];
  const connection = await connectRaw({ defer: (action) => clean.push(action) });
  try {
    const { topics } = await connection.request(metadataApi, 1, { topics: null });
    const partitions = topics.flatMap((topic) => topic.partitions);
    const inSync = partitions.every(({ isrNodes, replicaNodes }) => isrNodes.length === replicaNodes.length);
    return inSync ? true : undefined;
  } finally {
    for (const action of clean) await action();
  }
}
