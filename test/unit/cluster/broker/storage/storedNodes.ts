/**
 * Helpers that run clusters on recorded storage, so that each run starts from the files of the previous one.
 */
import type { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { recoverDisks } from '../../../../../src/cluster/broker/storage/diskRecovery.ts';
import type { StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { isControl } from '../../../../../src/formats/protocol/recordBatch.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { allBatches, formatRecords } from '../log/batches.ts';
import { assertError, TestCluster } from '../testCluster.ts';
import { filesUnder, type RecordedStorage } from './recordedStorage.ts';

export const nodes = [1, 2, 3];
export const clusterId = 'Mk3OEYBSD34fcwNTJENDM2Qk';

/** Recovers the disks of the starting nodes. They share one storage, like the nodes of one process. */
export function recoverTestDisks(
  storage: RecordedStorage,
  files: StoredFiles,
  reports: string[] = [],
  startingNodes: readonly number[] = nodes,
): ReadonlyMap<number, Disk> {
  return recoverDisks(
    startingNodes.map((nodeId) => ({
      nodeId,
      clusterId,
      directoryId: `directory-${nodeId}`,
      voters: nodes,
      path: `/data/node-${nodeId}`,
      files: filesUnder(files, `node-${nodeId}/`),
      storage: storage.withPrefix(`node-${nodeId}/`),
      options: {},
      report: (message) => reports.push(`${nodeId}: ${message}`),
    })),
  );
}

/** Starts a cluster with all nodes on the given disks. */
export function startOnDisks(disks: ReadonlyMap<number, Disk>, seed: number): TestCluster {
  const configs = { 'metadata.log.max.record.bytes.between.snapshots': '1000' };
  return TestCluster.started({ seed, configs, openDisk: (nodeId) => disks.get(nodeId) as Disk });
}

export function waitForLeader(test: TestCluster, topic: string): number {
  const leader = (): number => test.running[0]?.image.topicsByName.get(topic)?.partitions[0]?.leader ?? -1;
  test.until('there is a leader', () => leader() > 0 && test.replica(leader(), topic).role === 'leader');
  return leader();
}

/** Waits until all of the leader's records are committed, and returns them as `offset:value`. */
function readCommittedRecords(test: TestCluster, topic: string): readonly string[] {
  const leader = waitForLeader(test, topic);
  const { log } = test.replica(leader, topic);
  test.until(
    'all records are committed',
    () => test.replica(leader, topic).highWatermark === log.logEndOffset,
  );
  return formatRecords(allBatches(log).filter((batch) => !isControl(batch, 0)));
}

export function readValues(test: TestCluster, topic: string): string[] {
  return readCommittedRecords(test, topic).map((text) => text.slice(text.indexOf(':') + 1));
}

export function readOffsets(test: TestCluster, topic: string): number[] {
  return readCommittedRecords(test, topic).map((text) => Number.parseInt(text, 10));
}

/** Produces a message with acks=all, and asserts that it succeeds. */
export function produce(test: TestCluster, topic: string, value: string): void {
  assertError(test.produce(waitForLeader(test, topic), topic, [value])?.errorCode, 'NONE');
}

export function deleteTopic(test: TestCluster, name: string): void {
  const body = { topics: [{ name, topicId: zeroUuid }], topicNames: [], timeoutMs: 5_000 };
  const response = test.request(test.running[0]?.nodeId ?? 1, deleteTopicsApi, body);
  assertError(response.responses[0]?.errorCode, 'NONE');
}
