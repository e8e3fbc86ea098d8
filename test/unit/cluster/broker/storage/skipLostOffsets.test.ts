/**
 * Tests recovery when the end of a log is lost on all brokers. The loss is reported and the offsets are not
 * reused, because a group that has consumed them would skip the new messages.
 */
import assert from 'node:assert/strict';
import type { StoredFile, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { deleteRecordsApi } from '../../../../../src/formats/protocol/messages/deleteRecords.ts';
import type { TestCluster } from '../testCluster.ts';
import { RecordedStorage } from './recordedStorage.ts';
import { nodes, produce, readOffsets, recoverTestDisks, startOnDisks, waitForLeader } from './storedNodes.ts';

/**
 * Produces three messages of equal size to each topic, then runs `finalAction`. By default, it waits until
 * the high watermarks are checkpointed.
 */
function createFiles(finalAction: (test: TestCluster) => void = (test) => test.advance(6_000)): StoredFiles {
  const storage = new RecordedStorage();
  const test = startOnDisks(recoverTestDisks(storage, new Map()), 1);
  test.createTopic('orders', [nodes]);
  test.createTopic('single', [[2]]);
  for (const topic of ['orders', 'single']) for (const value of ['a', 'b', 'c']) produce(test, topic, value);
  finalAction(test);
  return storage.files();
}

/** Applies a change to the logs of the user topics on every broker. */
function modifyLogs(files: StoredFiles, change: (bytes: Buffer) => Buffer): StoredFiles {
  const changed = ([path, file]: [string, StoredFile]): [string, StoredFile] =>
    /(orders|single)-0\/\d+\.log$/.test(path) ? [path, { ...file, bytes: change(file.bytes) }] : [path, file];
  return new Map([...files].map(changed));
}

function dropLastMessage(bytes: Buffer): Buffer {
  return bytes.subarray(0, (bytes.length / 3) * 2);
}

describe('a log end that is lost on all brokers', () => {
  const losses: Readonly<Record<string, (bytes: Buffer) => Buffer>> = {
    'is damaged': (bytes) => {
      const copy = Buffer.from(bytes);
      copy.writeUInt8(copy.readUInt8(copy.length - 1) ^ 1, copy.length - 1);
      return copy;
    },
    'was truncated by a power failure': dropLastMessage,
    'was truncated inside a message': (bytes) => bytes.subarray(0, bytes.length - 1),
  };
  for (const [loss, damage] of Object.entries(losses)) {
    it(`reports the loss, skips the lost offsets and keeps earlier messages if the end ${loss}`, () => {
      const reports: string[] = [];
      let files = modifyLogs(createFiles(), damage);
      const expected = [0, 1];
      for (const next of [3, 4]) {
        const storage = new RecordedStorage(files);
        const test = startOnDisks(recoverTestDisks(storage, files, reports), next);
        for (const topic of ['orders', 'single']) {
          produce(test, topic, 'next');
          assert.deepEqual(readOffsets(test, topic), [...expected, next]);
        }
        expected.push(next);
        files = storage.files();
      }
      const lossReports = reports.filter((line) => line.includes('lost on all brokers'));
      assert.deepEqual(lossReports, [
        '1: orders-0: the last 1 message was lost on all brokers',
        '2: single-0: the last 1 message was lost on all brokers',
      ]);
    });
  }

  it('skips the lost offsets if the whole log is missing', () => {
    const files = new Map([...createFiles()].filter(([path]) => !/(orders|single)-0\//.test(path)));
    const reports: string[] = [];
    const test = startOnDisks(recoverTestDisks(new RecordedStorage(files), files, reports), 2);
    for (const topic of ['orders', 'single']) {
      produce(test, topic, 'next');
      assert.deepEqual(readOffsets(test, topic), [3]);
    }
    assert.match(reports.join(), /orders-0: the last 3 messages were lost .*single-0: the last 3 messages/);
  });

  it('skips the offsets without a report if messages were deleted just before a power failure', () => {
    const files = createFiles((test) => {
      for (const topic of ['orders', 'single']) {
        for (const value of ['d', 'e']) produce(test, topic, value);
        const partitions = [{ partitionIndex: 0, offset: 4 }];
        const body = { topics: [{ name: topic, partitions }], timeoutMs: 5_000 };
        const [response] = test.request(waitForLeader(test, topic), deleteRecordsApi, body).topics;
        assert.equal(response?.partitions[0]?.lowWatermark, 4);
      }
    });
    const remaining = modifyLogs(files, (bytes) => bytes.subarray(0, (bytes.length / 5) * 3));
    const reports: string[] = [];
    const test = startOnDisks(recoverTestDisks(new RecordedStorage(remaining), remaining, reports), 2);
    for (const topic of ['orders', 'single']) {
      produce(test, topic, 'next');
      assert.deepEqual(readOffsets(test, topic), [0, 1, 2, 4]);
    }
    assert.deepEqual(reports, []);
  });

  it('reports a corrupt last message even if the high watermark was not checkpointed', () => {
    const files = modifyLogs(
      createFiles(() => {}),
      losses['is damaged'] ?? dropLastMessage,
    );
    const reports: string[] = [];
    const test = startOnDisks(recoverTestDisks(new RecordedStorage(files), files, reports), 2);
    produce(test, 'single', 'next');
    assert.deepEqual(readOffsets(test, 'single'), [0, 1, 3]);
    assert.match(
      reports.join(),
      /orders-0: the last 1 message was lost .*single-0: the last 1 message was lost/,
    );
  });

  it('ignores the checkpoint of a deleted topic with the same name', () => {
    assertNoOffsetsSkipped(withCheckpoint(createFiles(), 9, 'before the topics were created'));
  });

  it('ignores an implausible offset in a corrupt checkpoint', () => {
    assertNoOffsetsSkipped(withCheckpoint(createFiles(), 9_000_000_000, 'later'));
  });

  it('skips a gap only if its offsets fit into the active segment', () => {
    const baseOffset = 3_000_000_000;
    const withoutLogs = new Map([...createFiles()].filter(([path]) => !/(orders|single)-0\//.test(path)));
    const checkpointed = withCheckpoint(withoutLogs, baseOffset, 'later');
    const storage = new RecordedStorage(checkpointed);
    produce(startOnDisks(recoverTestDisks(storage, checkpointed), 2), 'single', 'a');
    const recoverEndOffset = (offset: number): number | undefined => {
      const files = withCheckpoint(storage.files(), offset, 'later');
      const partitions = recoverTestDisks(new RecordedStorage(files), files).get(2)?.partitions ?? [];
      return [...partitions].find(({ topic }) => topic === 'single')?.log.logEndOffset;
    };
    const maxOffset = baseOffset + 2 ** 31 - 1;
    assert.equal(recoverEndOffset(maxOffset), maxOffset);
    assert.equal(recoverEndOffset(maxOffset + 1), baseOffset + 1);
  });

  it('appends no marker to a log that ends at its checkpoint', () => {
    const files = createFiles();
    const storage = new RecordedStorage(files);
    recoverTestDisks(storage, files);
    for (const [path, file] of storage.files())
      if (path.endsWith('.log')) assert.deepEqual(file, files.get(path), path);
  });

  it('ignores an offset that is in the checkpoint of only one of several brokers', () => {
    const files = new Map(createFiles());
    const path = 'node-1/replication-offset-checkpoint';
    const text = files.get(path)?.bytes.toString() ?? '';
    const bytes = Buffer.from(text.replace('orders 0 3', 'orders 0 7'));
    assert.notEqual(bytes.toString(), text);
    assertNoOffsetsSkipped(files.set(path, { bytes, modified: 0 }));
  });
});

/** Writes a high watermark checkpoint for both topics on every broker. */
function withCheckpoint(
  original: StoredFiles,
  offset: number,
  written: 'before the topics were created' | 'later',
): StoredFiles {
  const bytes = Buffer.from(`0\n2\norders 0 ${offset}\nsingle 0 ${offset}\n`);
  const files = new Map([...original].map(([path, file]) => [path, { ...file, modified: 2 }]));
  for (const node of nodes)
    files.set(`node-${node}/replication-offset-checkpoint`, { bytes, modified: written === 'later' ? 3 : 1 });
  return files;
}

function assertNoOffsetsSkipped(files: StoredFiles): void {
  const reports: string[] = [];
  const test = startOnDisks(recoverTestDisks(new RecordedStorage(files), files, reports), 2);
  for (const topic of ['orders', 'single']) {
    produce(test, topic, 'next');
    assert.deepEqual(readOffsets(test, topic), [0, 1, 2, 3]);
  }
  assert.deepEqual(reports, []);
}
