/**
 * Finds the topics in which Kafka Connect and Debezium store their state, so that a reset can retain them.
 * It samples the disks of all nodes, so it needs no running worker, no leader and no earlier observation.
 */

import { isControl, readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import type { DecodedRecord } from '../../../formats/protocol/records.ts';
import type { Cluster } from '../../broker/cluster.ts';
import { isInternalTopic } from '../../broker/internalTopics.ts';
import type { Log } from '../../broker/log/log.ts';
import type { ConnectTopicRole } from '../../diagnosis/connect/connectState.ts';
import { findRoleByRecord, provesWorker } from '../../diagnosis/connect/topicRole.ts';
import { decodeFrom } from '../monitor/logCursor.ts';

/** Tombstones do not count, because deleted connectors can leave many of them. */
const maxValuesPerSample = 10;
const maxBytesPerSample = 64 * 1024;

/** Returns the sorted names. An empty topic is omitted, because it has nothing to lose. */
export function findConnectTopics(cluster: Cluster): readonly string[] {
  const topics = new Set<string>();
  // An application's composite key can have the shape of a source offset.
  const unprovenTopics = new Set<string>();
  let hasWorkerTopic = false;
  const sampledLogs = new Set<string>();
  for (const nodeId of cluster.nodeIds) {
    for (const { topic, topicId, partition, log } of cluster.disk(nodeId).partitions) {
      // Replicas that are in sync have the same records.
      const logKey = `${topicId} ${partition} ${log.logEndOffset}`;
      if (isInternalTopic(topic) || topics.has(topic) || sampledLogs.has(logKey)) continue;
      sampledLogs.add(logKey);
      const role = findRole(log);
      if (role === undefined) continue;
      topics.add(topic);
      hasWorkerTopic ||= provesWorker(role);
      if (role === 'offsets' && !log.configs.cleanupPolicy.includes('compact')) unprovenTopics.add(topic);
    }
  }
  return [...topics].filter((topic) => hasWorkerTopic || !unprovenTopics.has(topic)).sort();
}

/** Samples both ends, because either can consist of records that prove nothing, such as restart requests. */
function findRole(log: Log): ConnectTopicRole | undefined {
  const role = findRoleAt(log, log.logStartOffset);
  if (role !== undefined) return role;
  const tailOffset = log.logEndOffset - maxValuesPerSample;
  return tailOffset > log.logStartOffset ? findRoleAt(log, tailOffset) : undefined;
}

function findRoleAt(log: Log, offset: number): ConnectTopicRole | undefined {
  let valueCount = 0;
  for (const record of readSample(log, offset)) {
    if (record.value === null) continue;
    const role = findRoleByRecord(record);
    if (role !== undefined) return role;
    valueCount++;
    if (valueCount === maxValuesPerSample) break;
  }
  return undefined;
}

function* readSample(log: Log, offset: number): Generator<DecodedRecord> {
  let nextOffset = offset;
  let sizeBytes = 0;
  while (sizeBytes < maxBytesPerSample) {
    const [batch] = log.read(nextOffset, 1, log.logEndOffset, true).records;
    if (batch === undefined) return;
    sizeBytes += batch.length;
    nextOffset = readLastOffset(batch, 0) + 1;
    if (!isControl(batch, 0)) yield* decodeFrom(batch, offset);
  }
}
