import assert from 'node:assert/strict';
import { RecoveryError, type StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { readStoredClusterId } from '../../../../../src/cluster/broker/storage/storedClusterId.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { assertError, type TestCluster } from '../testCluster.ts';
import { filesUnder, RecordedStorage } from './recordedStorage.ts';
import {
  clusterId,
  deleteTopic,
  nodes,
  produce,
  readValues,
  recoverTestDisks,
  startOnDisks,
} from './storedNodes.ts';

/**
 * Runs a workload. Returns each acknowledged value with the number of storage operations at the time of its
 * acknowledgement.
 */
function runWorkload(storage: RecordedStorage): { readonly value: string; readonly operations: number }[] {
  const test = startOnDisks(recoverTestDisks(storage, new Map()), 1);
  const acknowledged: { value: string; operations: number }[] = [];
  test.createTopic('orders', [[1, 2, 3]], { 'segment.bytes': '1048576' });
  test.createTopic('doomed', [[3, 1, 2]]);
  test.createTopic('recreated', [[1, 2, 3]]);
  produce(test, 'recreated', 'old');
  test.advance(6_000);
  for (let round = 0; round < 12; round++) {
    const value = `order-${round}`;
    const leader = test.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.leader ?? -1;
    const response = test.produce(leader, 'orders', [value]);
    assertError(response?.errorCode, 'NONE');
    acknowledged.push({ value, operations: storage.length });
    if (round === 4) {
      test.cluster.killNode(leader);
      test.until(
        'another broker leads',
        () => test.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.leader !== leader,
      );
      deleteTopic(test, 'recreated');
      test.createTopicOn(test.controllerId, 'recreated', [[1, 2, 3]]);
      test.cluster.startNode(leader);
      test.until('the broker is back', () => test.cluster.isReady);
    }
    if (round === 8) deleteTopic(test, 'doomed');
  }
  test.advance(6_000);
  return acknowledged;
}

describe('recovery of a cluster', () => {
  it('recovers every acknowledged record in order after a crash at any point', () => {
    const storage = new RecordedStorage();
    const acknowledged = runWorkload(storage);
    assert.ok([...storage.files().keys()].some((path) => path.endsWith('.checkpoint')));
    const random = seededRandom(7);
    for (let crash = 0; crash < 40; crash++) {
      const count = Math.floor(random() * (storage.length + 1));
      const files = storage.files(count, Math.floor(random() * storage.operationSize(count)));
      const reports: string[] = [];
      const test = startOnDisks(recoverTestDisks(new RecordedStorage(files), files, reports), 100 + crash);
      assert.doesNotMatch(reports.join(), /lost on all brokers/, `after ${count} operations`);
      const expected = acknowledged.filter(({ operations }) => operations <= count).map(({ value }) => value);
      const recovered = expected.length === 0 ? [] : readValues(test, 'orders');
      assert.deepEqual(recovered.slice(0, expected.length), expected, `after ${count} operations`);
    }
  });

  it('accepts records after a crash at every point of the first start', () => {
    const storage = new RecordedStorage();
    startOnDisks(recoverTestDisks(storage, new Map()), 1);
    for (let count = 0; count <= storage.length; count++) {
      const files = storage.files(count, Math.floor(storage.operationSize(count) / 2));
      const test = startOnDisks(recoverTestDisks(new RecordedStorage(files), files), count);
      test.createTopic('orders', [[1, 2, 3]]);
      assertError(test.produce(1, 'orders', ['a'])?.errorCode, 'NONE');
      assert.deepEqual(readValues(test, 'orders'), ['a'], `after ${count} operations`);
    }
  });

  it('continues from the previous process across repeated crashes', () => {
    let files: StoredFiles = new Map();
    const expected: string[] = [];
    for (let start = 0; start < 4; start++) {
      const storage = new RecordedStorage(files);
      const test = startOnDisks(recoverTestDisks(storage, files), start);
      if (start === 0) test.createTopic('orders', [[1, 2, 3]]);
      expected.push(`start-${start}`);
      const leader = test.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.leader ?? -1;
      assertError(test.produce(leader, 'orders', [`start-${start}`])?.errorCode, 'NONE');
      assert.deepEqual(readValues(test, 'orders'), expected);
      files = storage.files();
    }
  });

  it('removes the files of a deleted topic from a node that was down during the deletion', () => {
    const storage = new RecordedStorage();
    const test = startOnDisks(recoverTestDisks(storage, new Map()), 3);
    test.createTopic('doomed', [[1, 2, 3]]);
    test.cluster.killNode(3);
    test.until('there is a controller', () => test.controllerId !== -1);
    deleteTopic(test, 'doomed');
    const hasTopicFiles = (): boolean => [...storage.files().keys()].some((path) => path.includes('doomed'));
    assert.ok(hasTopicFiles());
    test.cluster.startNode(3);
    test.until('the broker is back', () => test.cluster.isReady);
    assert.deepEqual(
      [...storage.files().keys()].filter((path) => path.includes('doomed')),
      [],
    );
  });

  it('identifies a directory without a topic ID from the metadata, or else moves it aside', () => {
    let files: StoredFiles = new Map();
    const reports: string[] = [];
    for (const run of [1, 2]) {
      const storage = new RecordedStorage(files);
      const test = startOnDisks(recoverTestDisks(storage, files, reports), run);
      if (run === 1) test.createTopic('orders', [[1, 2, 3]]);
      const leader = test.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.leader ?? -1;
      assertError(test.produce(leader, 'orders', [`order-${run}`])?.errorCode, 'NONE');
      files = new Map([
        ...storage.files(),
        ['node-2/orders-0/partition.metadata', { bytes: Buffer.alloc(0), modified: 0 }],
      ]);
    }
    const storage = new RecordedStorage(files);
    const test = startOnDisks(recoverTestDisks(storage, files, reports), 3);
    assert.deepEqual(readValues(test, 'orders'), ['order-1', 'order-2']);
    test.until(
      'all replicas are in sync',
      () => test.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.isr.length === 3,
    );
    assert.equal(test.replica(2, 'orders').log.logEndOffset, 2);
    assert.equal(reports.length, 0);
    const lost = new Map(
      [...storage.files()].map(([path, file]) => [path.replace('node-2/orders-0', 'node-2/strange-0'), file]),
    );
    lost.delete('node-2/strange-0/partition.metadata');
    const nextStorage = new RecordedStorage(lost);
    startOnDisks(recoverTestDisks(nextStorage, lost, reports), 4);
    const strayReport = '2: strange-0 has no readable topic ID: moved aside to strange-0.1-stray';
    assert.ok(reports.includes(strayReport));
    assert.ok([...nextStorage.files().keys()].some((path) => path.startsWith('node-2/strange-0.1-stray/')));
  });

  it('starts a recreated topic at offset 0 after a crash before its directory was created', () => {
    const before = new RecordedStorage();
    const test = startOnDisks(recoverTestDisks(before, new Map()), 3);
    test.createTopic('orders', [[1]]);
    assertError(test.produce(1, 'orders', ['old'])?.errorCode, 'NONE');
    test.advance(6_000);
    deleteTopic(test, 'orders');
    test.createTopic('orders', [[1]]);
    const files = new Map([...before.files()].filter(([path]) => !path.includes('/orders-0/')));
    const next = startOnDisks(recoverTestDisks(new RecordedStorage(files), files), 4);
    assert.equal(next.replica(1, 'orders').log.logEndOffset, 0);
  });

  it('does not confuse a topic with a deleted topic of the same name that is still on a node', () => {
    const before = new RecordedStorage();
    const test = startOnDisks(recoverTestDisks(before, new Map()), 3);
    const leader = (cluster: TestCluster): number =>
      cluster.running[0]?.image.topicsByName.get('orders')?.partitions[0]?.leader ?? -1;
    test.createTopic('orders', [[1, 2, 3]]);
    assertError(test.produce(leader(test), 'orders', ['old'])?.errorCode, 'NONE');
    test.cluster.killNode(3);
    test.until('there is a controller', () => test.controllerId !== -1);
    deleteTopic(test, 'orders');
    test.createTopic('orders', [[1, 2, 3]]);
    test.until('a running broker leads', () => [1, 2].includes(leader(test)));
    assertError(test.produce(leader(test), 'orders', ['new-1'], 1)?.errorCode, 'NONE');
    const files = before.files();
    const storage = new RecordedStorage(files);
    const next = startOnDisks(recoverTestDisks(storage, files), 4);
    assert.deepEqual(readValues(next, 'orders'), ['new-1']);
    assertError(next.produce(leader(next), 'orders', ['new-2'])?.errorCode, 'NONE');
    next.until('all replicas have the records', () =>
      nodes.every((node) => next.replica(node, 'orders').log.logEndOffset === 2),
    );
    const third = filesUnder(storage.files(), 'node-3/');
    const node3Files = new Map([...third].map(([path, file]) => [`node-3/${path}`, file] as const));
    const last = startOnDisks(recoverTestDisks(new RecordedStorage(node3Files), node3Files), 5);
    assert.deepEqual(readValues(last, 'orders'), ['new-1', 'new-2']);
  });

  it('resets the high watermark if the log ends before it, because a leader may have had the log truncated', () => {
    const storage = new RecordedStorage();
    const test = startOnDisks(recoverTestDisks(storage, new Map()), 6);
    test.createTopic('orders', [[1, 2, 3]]);
    for (const value of ['a', 'b', 'c']) produce(test, 'orders', value);
    test.until('all replicas have the high watermark', () =>
      nodes.every((node) => test.replica(node, 'orders').highWatermark === 3),
    );
    test.cluster.close();
    const files = new Map(storage.files());
    const recoverHighWatermark = (): number | undefined => {
      const [disk] = recoverTestDisks(new RecordedStorage(), files, [], [2]).values();
      return [...(disk?.partitions ?? [])].find(({ topic }) => topic === 'orders')?.highWatermark;
    };
    assert.equal(recoverHighWatermark(), 3);
    const path = 'node-2/orders-0/00000000000000000000.log';
    const { bytes = Buffer.alloc(0) } = files.get(path) ?? {};
    files.set(path, { bytes: bytes.subarray(0, bytes.length - 1), modified: 0 });
    assert.equal(recoverHighWatermark(), 0);
  });

  it('removes the clean shutdown marker only if a log ends before its high watermark', () => {
    const storage = new RecordedStorage();
    const test = startOnDisks(recoverTestDisks(storage, new Map()), 6);
    test.createTopic('orders', [[1, 2, 3]]);
    produce(test, 'orders', 'a');
    test.until('broker 2 has the high watermark', () => test.replica(2, 'orders').highWatermark === 1);
    test.cluster.close();
    const files = new Map(storage.files());
    const isClean = (): boolean =>
      recoverTestDisks(new RecordedStorage(), files, [], [2]).get(2)?.cleanShutdownEpoch !== undefined;
    assert.equal(isClean(), true);
    files.delete('node-2/orders-0/00000000000000000000.log');
    assert.equal(isClean(), false);
  });

  it('reads the cluster ID, and rejects a directory of another node or without meta.properties', () => {
    const storage = new RecordedStorage();
    recoverTestDisks(storage, new Map());
    const files = filesUnder(storage.files(), 'node-2/');
    assert.equal(readStoredClusterId(2, nodes, files), clusterId);
    assert.equal(readStoredClusterId(2, nodes, new Map()), undefined);
    assert.throws(() => readStoredClusterId(1, nodes, files), RecoveryError);
    const withoutMetaProperties = new Map([...files].filter(([path]) => path !== 'meta.properties'));
    assert.throws(() => readStoredClusterId(2, nodes, withoutMetaProperties), RecoveryError);
  });
});
