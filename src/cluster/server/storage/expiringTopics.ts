/** Finds the topics of a snapshot whose retention would delete restored messages, and can keep them. */

import { readMaxTimestamp } from '../../../formats/protocol/recordBatch.ts';
import { type BrokerConfigs, dynamicConfigs } from '../../broker/config/configs.ts';
import { type MetadataImage, topicResource } from '../../broker/controller/metadataImage.ts';
import { topicLogConfig } from '../../broker/log/topicLogConfig.ts';
import { validBatchPositions } from '../../broker/storage/batchScanning.ts';
import { segmentPath } from '../../broker/storage/exportDisk.ts';
import { syncMetadataLogs } from '../../broker/storage/metadataRecovery.ts';
import { metadataDirectory } from '../../broker/storage/nodeDirectory.ts';
import { installImage } from '../../broker/storage/orphanedTopics.ts';
import { fileSize, type StoredFile, type StoredFiles } from '../../broker/storage/storage.ts';
import type { InitialDisks } from './recoverSnapshot.ts';
import { exportCluster } from './snapshotFile.ts';
import type { SnapshotFileContents } from './snapshotFormat.ts';

/** Kafka's default interval. A message that expires within this time is deleted by the first check too. */
const firstRetentionCheckMs = 5 * 60_000;

/** @param metadata the recovered metadata logs of the snapshot */
export function findExpiringTopics(
  { nodes }: SnapshotFileContents,
  metadata: InitialDisks,
  staticConfigs: BrokerConfigs,
): readonly string[] {
  const image = readImage(metadata, [...nodes.keys()]);
  const expiring = new Set<string>();
  for (const [nodeId, files] of nodes) {
    const configs = staticConfigs.withDynamicConfigs(dynamicConfigs(image, nodeId));
    for (const { topic, file } of listOldestSegments(files)) {
      if (expiring.has(topic) || !image.topicsByName.has(topic)) continue;
      const { cleanupPolicy, retentionMs } = topicLogConfig(configs, image.getConfigs(topicResource, topic));
      if (!cleanupPolicy.includes('delete') || retentionMs < 0) continue;
      if (isOlderThan(file, Date.now() + firstRetentionCheckMs - retentionMs)) expiring.add(topic);
    }
  }
  return [...expiring].sort();
}

/** Changes the snapshot's metadata. A request after the start could lose the race with a retention check. */
export function withUnlimitedRetention(
  contents: SnapshotFileContents,
  metadata: InitialDisks,
  topics: readonly string[],
): SnapshotFileContents {
  const nodeIds = [...contents.nodes.keys()];
  const image = readImage(metadata, nodeIds);
  const offset = image.offset + 1;
  for (const resourceName of topics) {
    const value = { resourceType: topicResource, resourceName, name: 'retention.ms', value: '-1' };
    image.replay({ type: 'Config', value }, offset);
  }
  installImage(nodeIds.map(metadata.disk), image, offset);
  const isMetadata = ([path]: readonly [string, unknown]) => path.startsWith(`${metadataDirectory}/`);
  const nodes = new Map<number, StoredFiles>();
  for (const [nodeId, { smallFiles, logs }] of exportCluster({ ...metadata, nodeIds })) {
    const files = new Map([...(contents.nodes.get(nodeId) ?? [])].filter((entry) => !isMetadata(entry)));
    const modified = Date.now();
    for (const [path, bytes] of [...smallFiles].filter(isMetadata)) files.set(path, { bytes, modified });
    // The only log is the metadata log, which is empty now. Its segment preserves the end offset.
    for (const exported of logs)
      files.set(segmentPath(exported, exported.log.logEndOffset), { bytes: Buffer.alloc(0), modified });
    nodes.set(nodeId, files);
  }
  return { ...contents, nodes };
}

function readImage(metadata: InitialDisks, nodeIds: readonly number[]): MetadataImage {
  return syncMetadataLogs(nodeIds.map(metadata.disk), 0).image;
}

/** Retention deletes whole segments, and only from the start of a log. */
function listOldestSegments(files: StoredFiles): Iterable<{ topic: string; file: StoredFile }> {
  const oldest = new Map<string, { topic: string; file: StoredFile }>();
  for (const [path, file] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const [, directory = '', topic] = /^((.+)-\d+)\/\d+\.log$/.exec(path) ?? [];
    if (topic !== undefined && fileSize(file) > 0 && !oldest.has(directory))
      oldest.set(directory, { topic, file });
  }
  return oldest.values();
}

/** Like retention, this uses the time of the last append for a segment without timestamps. */
function isOlderThan({ bytes, modified }: StoredFile, timeMs: number): boolean {
  let largest = -1;
  for (const position of validBatchPositions(bytes)) {
    largest = Math.max(largest, readMaxTimestamp(bytes, position));
    if (largest >= timeMs) return false;
  }
  return largest >= 0 || modified < timeMs;
}
