/**
 * Tests recovery when any file on one or two nodes is corrupt, truncated, empty or missing, after a clean
 * stop and after a crash.
 */
// @slow

import assert from 'node:assert/strict';
import type { StoredFile, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { batchHeaderSize } from '../../../../../src/formats/protocol/recordBatch.ts';
import { selectCases } from '../../../../shortRun.ts';
import { assertError, type TestCluster } from '../testCluster.ts';
import { RecordedStorage } from './recordedStorage.ts';
import { deleteTopic, produce, readValues, recoverTestDisks, startOnDisks } from './storedNodes.ts';

type Files = Map<string, StoredFile>;

function flipBit(files: Files, path: string, position: number): void {
  const bytes = Buffer.from(files.get(path)?.bytes ?? []);
  if (bytes.length > 0) bytes.writeUInt8(bytes.readUInt8(position) ^ 1, position);
  files.set(path, { bytes, modified: 0 });
}

/** The ways to damage a single file. */
const damages: Readonly<Record<string, (files: Files, path: string) => void>> = {
  'has a flipped bit': (files, path) => flipBit(files, path, (files.get(path)?.bytes.length ?? 0) >> 1),
  'is truncated': (files, path) => {
    const bytes = files.get(path)?.bytes ?? Buffer.alloc(0);
    files.set(path, { bytes: bytes.subarray(0, bytes.length >> 1), modified: 0 });
  },
  'is empty': (files, path) => files.set(path, { bytes: Buffer.alloc(0), modified: 0 }),
  'is missing': (files, path) => files.delete(path),
};

const written = Array.from({ length: 9 }, (_, index) => `order-${index}`);

/** Corrupts a batch of the metadata log on every broker. By default, this is the last batch. */
function corruptMetadataBatch(files: StoredFiles, position?: number): StoredFiles {
  const remaining = new Map(files);
  const logs = [...files].filter(([path, { bytes }]) => /metadata-0.*\.log$/.test(path) && bytes.length > 0);
  const newest = new Map(
    logs.map(([path, { bytes }]) => [path.slice(0, 6), { path, last: bytes.length - 1 }]),
  );
  for (const { path, last } of newest.values()) flipBit(remaining, path, position ?? last);
  return remaining;
}

/** @param shutdown How the process ended. */
function filesAfter(shutdown: 'a clean stop' | 'a crash'): StoredFiles {
  const storage = new RecordedStorage();
  const test = startOnDisks(recoverTestDisks(storage, new Map()), 1);
  test.createTopic('orders', [[1, 2, 3]], { 'segment.ms': '1000' });
  test.createTopic('single', [[2]], { 'segment.ms': '1000' });
  for (const value of written) {
    for (const topic of ['orders', 'single']) {
      const leader = test.running[0]?.image.topicsByName.get(topic)?.partitions[0]?.leader ?? -1;
      assertError(test.produce(leader, topic, [value])?.errorCode, 'NONE');
    }
    test.advance(700);
  }
  if (shutdown === 'a clean stop') test.cluster.close();
  return storage.files();
}

function startOnFiles(files: StoredFiles, reports: string[] = []): TestCluster {
  return startOnDisks(recoverTestDisks(new RecordedStorage(files), files, reports), 2);
}

for (const shutdown of ['a clean stop', 'a crash'] as const) {
  describe(`recovery after ${shutdown}`, () => {
    const files = filesAfter(shutdown);
    const relativePaths = [...files.keys()]
      .filter((path) => path.startsWith('node-1/'))
      .map((path) => path.slice(7));

    for (const [index, [description, damage]] of Object.entries(damages).entries()) {
      it(`recovers all messages if a file on one or two brokers ${description}`, () => {
        assert.ok(relativePaths.length > 0);
        for (const relativePath of selectCases(relativePaths, index)) {
          for (const damaged of [['node-1'], ['node-1', 'node-3']]) {
            const remaining = new Map(files);
            for (const node of damaged)
              if (remaining.has(`${node}/${relativePath}`)) damage(remaining, `${node}/${relativePath}`);
            const test = startOnFiles(remaining);
            const values = [readValues(test, 'orders'), readValues(test, 'single')];
            assert.deepEqual(values, [written, written], `${relativePath} of ${damaged}`);
          }
        }
      });
    }

    it('assigns a directory with a corrupt topic ID to its topic, even if no other broker has a replica', () => {
      const remaining = new Map(files);
      for (const path of ['node-1/orders-0', 'node-2/single-0'])
        damages['has a flipped bit']?.(remaining, `${path}/partition.metadata`);
      const storage = new RecordedStorage(remaining);
      const test = startOnDisks(recoverTestDisks(storage, remaining), 2);
      assert.deepEqual([readValues(test, 'orders'), readValues(test, 'single')], [written, written]);
      assert.deepEqual(
        [...storage.files().keys()].filter((path) => path.includes('stray')),
        [],
      );
    });

    it('recovers all messages if two brokers have lost a whole directory', () => {
      for (const directory of ['__cluster_metadata-0', 'orders-0', '']) {
        const isLost = (path: string): boolean =>
          /^node-[13]\//.test(path) && path.slice(7).startsWith(directory);
        const test = startOnFiles(new Map([...files].filter(([path]) => !isLost(path))));
        assert.deepEqual(
          [readValues(test, 'orders'), readValues(test, 'single')],
          [written, written],
          directory,
        );
      }
    });

    it('restores topics from their directories if no broker has metadata', () => {
      const reports: string[] = [];
      const test = startOnFiles(
        new Map([...files].filter(([path]) => !path.includes('__cluster_metadata'))),
        reports,
      );
      assert.deepEqual([readValues(test, 'orders'), readValues(test, 'single')], [written, written]);
      assert.match(
        reports.join(),
        /topics restored from their directories: orders, single\. Their configs are lost, so their retention is unlimited/,
      );
    });

    it('restores such topics from the most complete replica', () => {
      for (const node of ['node-1', 'node-2', 'node-3']) {
        const remaining = new Map([...files].filter(([path]) => !path.includes('__cluster_metadata')));
        const logs = [...remaining.keys()].filter((path) => new RegExp(`${node}/orders-0/.*log$`).test(path));
        for (const path of logs.slice(1)) remaining.delete(path);
        assert.deepEqual(readValues(startOnFiles(remaining), 'orders'), written, node);
      }
    });

    it('restores a topic whose creation was the last metadata change and is corrupt on all brokers', () => {
      const reports: string[] = [];
      const test = startOnFiles(corruptMetadataBatch(files), reports);
      assert.deepEqual([readValues(test, 'orders'), readValues(test, 'single')], [written, written]);
      assert.match(reports.join(), /the metadata was damaged on all brokers: topics restored .*: single\./);
    });

    it('reports a segment that is lost on all brokers once, and keeps the other segments readable', () => {
      const segments = [...files.keys()].filter((path) => /node-2\/single-0\/.*\.log$/.test(path)).sort();
      assert.ok(segments.length > 3);
      for (const [index, lost] of segments.slice(0, -1).entries()) {
        const [from, to] = [lost, segments[index + 1] ?? ''].map((path) => Number(path.slice(-24, -4)));
        const storage = new RecordedStorage(new Map([...files].filter(([path]) => path !== lost)));
        for (const expectedReports of [1, 0]) {
          const reports: string[] = [];
          const disks = recoverTestDisks(storage, storage.files(), reports);
          const lines = reports.filter((line) => line.includes('damaged on all brokers'));
          assert.equal(lines.length, expectedReports, `${lost}: ${reports}`);
          if (expectedReports === 1) assert.match(lines.join(), new RegExp(`starting at offset ${from}\\.`));
          if (expectedReports === 0)
            assert.deepEqual(readValues(startOnDisks(disks, 2), 'single'), [
              ...written.slice(0, from),
              ...written.slice(to),
            ]);
        }
      }
    });

    it('loses only the corrupt message if no broker has an intact copy', () => {
      const remaining = new Map(files);
      const names = [...remaining.keys()].filter((path) => /(orders|single)-0\/0{20}\.log$/.test(path));
      assert.equal(names.length, 4);
      for (const path of names) flipBit(remaining, path, batchHeaderSize);
      const reports: string[] = [];
      const test = startOnFiles(remaining, reports);
      const values = readValues(test, 'orders');
      assert.equal(values.length, written.length - 1);
      assert.deepEqual(readValues(test, 'single'), values);
      assert.match(
        reports.join('\n'),
        /2: single-0: 1 message was damaged on all brokers, starting at offset \d+\./,
      );
    });
  });
}

it('reports the loss of the last metadata change if it is corrupt on every broker', () => {
  const storage = new RecordedStorage();
  const before = startOnDisks(recoverTestDisks(storage, new Map()), 1);
  before.createTopic('orders', [[1, 2, 3]]);
  before.createTopic('empty', [[1]]);
  deleteTopic(before, 'empty');
  for (const position of [undefined, batchHeaderSize]) {
    const reports: string[] = [];
    startOnFiles(corruptMetadataBatch(storage.files(), position), reports);
    assert.match(reports.join(), /the metadata was damaged on all brokers: /);
    assert.doesNotMatch(reports.join(), /All other messages are readable/);
  }
});

describe('recovery of the last message of a log', () => {
  for (const topic of ['orders', 'single']) {
    it(`keeps its offset and allows further appends after a bit flip in any header field before the CRC in ${topic}`, () => {
      const storage = new RecordedStorage();
      const before = startOnDisks(recoverTestDisks(storage, new Map()), 1);
      before.createTopic('orders', [[1, 2, 3]]);
      before.createTopic('single', [[2]]);
      for (const value of ['a', 'b', 'c']) produce(before, topic, value);
      before.advance(1_000);
      const path = `node-2/${topic}-0/00000000000000000000.log`;
      const intactBytes = storage.files().get(path)?.bytes ?? Buffer.alloc(0);
      // The offset (8 bytes), the length (4 bytes), the leader epoch (4 bytes) and the magic byte.
      for (const position of selectCases([...Array(17).keys()])) {
        const bytes = Buffer.from(intactBytes);
        const byteIndex = (bytes.length / 3) * 2 + position;
        bytes.writeUInt8(bytes.readUInt8(byteIndex) ^ 1, byteIndex);
        let files: StoredFiles = new Map([...storage.files(), [path, { bytes, modified: 0 }]]);
        const expected = ['a', 'b', 'c'];
        for (const value of ['d', 'e']) {
          const next = new RecordedStorage(files);
          const test = startOnDisks(recoverTestDisks(next, files), 2);
          produce(test, topic, value);
          assert.deepEqual(readValues(test, topic), [...expected, value], `byte ${position}`);
          expected.push(value);
          test.cluster.close();
          files = next.files();
        }
      }
    });
  }
});
