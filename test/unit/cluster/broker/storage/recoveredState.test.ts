/** Tests the results of recovery that only a later start or a later write depends on. */
import assert from 'node:assert/strict';
import { exportDisk } from '../../../../../src/cluster/broker/storage/exportDisk.ts';
import { writePartitionMetadata } from '../../../../../src/cluster/broker/storage/nodeFiles.ts';
import type { StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { noon } from '../log/batches.ts';
import { RecordedStorage } from './recordedStorage.ts';
import {
  clusterId,
  nodes,
  produce,
  readValues,
  recoverTestDisks,
  startOnDisks,
  waitForLeader,
} from './storedNodes.ts';

/** Appends a message to `orders` in a new leader epoch, and returns the files after a crash. */
function runCluster(files: StoredFiles, value: string): StoredFiles {
  const storage = new RecordedStorage(files);
  const test = startOnDisks(recoverTestDisks(storage, files), 1);
  if (files.size === 0) test.createTopic('orders', [nodes]);
  const leader = waitForLeader(test, 'orders');
  test.cluster.killNode(leader);
  test.advance(15_000);
  test.cluster.startNode(leader);
  test.advance(5_000);
  produce(test, 'orders', value);
  return storage.files();
}

function recover(files: StoredFiles): ReturnType<typeof recoverTestDisks> {
  return recoverTestDisks(new RecordedStorage(files), files);
}

function omitFiles(files: StoredFiles, pattern: RegExp): StoredFiles {
  return new Map([...files].filter(([path]) => !pattern.test(path)));
}

function createBatchAt(baseOffset: number, value: Buffer): Buffer {
  return encodeBatch({ records: [{ key: null, value, timestamp: noon }], baseOffset, leaderEpoch: 1 });
}

describe('the state after recovery', () => {
  let firstRun: StoredFiles;
  let secondRun: StoredFiles;

  before(() => {
    firstRun = runCluster(new Map(), 'a');
    secondRun = runCluster(firstRun, 'b');
  });

  it('repairs the file of a damaged metadata snapshot, and reports it', () => {
    const [path, file] =
      [...secondRun].findLast(([name]) => /^node-1\/__cluster.*\.checkpoint$/.test(name)) ?? assert.fail();
    const files = new Map(secondRun).set(path, { ...file, bytes: file.bytes.subarray(0, -1) });
    const storage = new RecordedStorage(files);
    const reports: string[] = [];
    recoverTestDisks(storage, files, reports);
    assert.deepEqual(storage.files().get(path)?.bytes, file.bytes);
    assert.match(reports.join(), /checkpoint was damaged: repaired/);
  });

  it('completes the metadata log of every broker before the first election', () => {
    const readEndOffsets = (files: StoredFiles): number[] =>
      [...recover(files).values()].map(({ metadataLog }) => metadataLog.logEndOffset);
    const endOffset = Math.max(...readEndOffsets(secondRun));
    assert.deepEqual(readEndOffsets(omitFiles(secondRun, /^node-[13]\/__cluster_metadata/)), [
      endOffset,
      endOffset,
      endOffset,
    ]);
  });

  it('retains the start offset of the metadata log for the next start', () => {
    const storage = new RecordedStorage(secondRun);
    const { metadataLog, metadataSnapshots } = recoverTestDisks(storage, secondRun).get(1) ?? assert.fail();
    const { offset } = metadataSnapshots.latest ?? assert.fail();
    metadataLog.advanceLogStartOffset(offset);
    for (let start = 1; start <= 2; start++)
      assert.equal(recoverTestDisks(storage, storage.files()).get(1)?.metadataLog.logStartOffset, offset);
  });

  it('continues the leader epochs of a topic that is restored from its directories', () => {
    const disks = recover(omitFiles(secondRun, /__cluster_metadata/));
    const [stored] = disks.get(1)?.partitions ?? [];
    const storedEpoch = stored?.log.epochs.latestEpoch ?? 0;
    assert.ok(storedEpoch > 1);
    const test = startOnDisks(disks, 2);
    assert.ok(test.replica(waitForLeader(test, 'orders'), 'orders').leaderEpoch > storedEpoch);
    produce(test, 'orders', 'c');
    assert.deepEqual(readValues(test, 'orders'), ['a', 'b', 'c']);
  });

  it('does not serve a batch that is only part of the value of a damaged message', () => {
    const value = Buffer.concat([createBatchAt(1, Buffer.from('inner')), Buffer.from('padding')]);
    const damaged = createBatchAt(1, value).fill(0, 0, 30);
    const files = new Map(firstRun);
    for (const [path, file] of firstRun) {
      if (!/orders-0\/\d+\.log$/.test(path)) continue;
      files.set(path, {
        ...file,
        bytes: Buffer.concat([file.bytes, damaged, createBatchAt(2, Buffer.from('c'))]),
      });
    }
    assert.deepEqual(readValues(startOnDisks(recover(files), 2), 'orders'), ['a', 'c']);
  });

  it('does not assign a directory with a different topic ID to the topic of the same name', () => {
    const path = 'node-3/orders-0/partition.metadata';
    const bytes = writePartitionMetadata('KhO9arq8kuLj1Hsp48vkng');
    const files = new Map(firstRun).set(path, { bytes, modified: 0 });
    const storage = new RecordedStorage(files);
    recoverTestDisks(storage, files);
    assert.deepEqual(storage.files().get('node-3/orders-0.1-stray/partition.metadata')?.bytes, bytes);
    assert.deepEqual(storage.files().get(path), firstRun.get(path));
  });

  it('includes the vote of the quorum in an exported disk', () => {
    const disk = recover(secondRun).get(1) ?? assert.fail();
    const { smallFiles } = exportDisk(disk, { nodeId: 1, clusterId, directoryId: 'directory-1' }, nodes);
    const path = '__cluster_metadata-0/quorum-state';
    assert.deepEqual(smallFiles.get(path), secondRun.get(`node-1/${path}`)?.bytes ?? assert.fail());
  });
});
