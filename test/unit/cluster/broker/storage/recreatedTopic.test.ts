/**
 * Crashes the process after every file operation while a topic is deleted and created again. The checkpoints
 * have no topic IDs, so the new topic must never find an entry of the old one.
 */
import assert from 'node:assert/strict';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import type { StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { alterPartitionReassignmentsApi } from '../../../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { deleteRecordsApi } from '../../../../../src/formats/protocol/messages/deleteRecords.ts';
import type { TestCluster } from '../testCluster.ts';
import { RecordedStorage } from './recordedStorage.ts';
import { deleteTopic, nodes, produce, recoverTestDisks, startOnDisks, waitForLeader } from './storedNodes.ts';

const checkpointNames = ['replication-offset-checkpoint', 'log-start-offset-checkpoint'];

describe('a crash while a topic is recreated', () => {
  let storage: RecordedStorage;
  let test: TestCluster;
  let oldTopicId: string;

  beforeEach('store a topic that has an entry in both checkpoints', () => {
    storage = new RecordedStorage();
    test = startOnDisks(recoverTestDisks(storage, new Map()), 1);
    test.createTopic('orders', [nodes]);
    oldTopicId = test.topicId('orders');
    for (const value of ['a', 'b', 'c']) produce(test, 'orders', value);
    const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 2 }] }];
    test.request(waitForLeader(test, 'orders'), deleteRecordsApi, { topics, timeoutMs: 5_000 });
    test.advance(6_000);
    for (const name of checkpointNames)
      assert.match(String(storage.files().get(`node-3/${name}`)?.bytes), /orders 0 [23]/);
  });

  function recreate(): void {
    deleteTopic(test, 'orders');
    test.createTopic('orders', [nodes]);
  }

  function killBroker(): void {
    test.cluster.killNode(3);
    test.advance(2_000);
  }

  function restartProcess(files: StoredFiles): void {
    storage = new RecordedStorage(files);
    test = startOnDisks(recoverTestDisks(storage, files), 2);
    test.advance(6_000);
  }

  function assertEmptyAfterEachCrash(firstCount: number): void {
    for (let count = firstCount; count <= storage.length; count++) {
      const reports: string[] = [];
      const disks = recoverTestDisks(new RecordedStorage(), storage.files(count), reports);
      const inheritedOffsets = [...disks.values()]
        .flatMap((disk) => [...disk.partitions])
        .filter(({ topicId, log }) => topicId !== oldTopicId && log.logEndOffset > 0)
        .map(({ log }) => log.logEndOffset);
      const losses = reports.filter((line) => line.includes('lost'));
      assert.deepEqual([...inheritedOffsets, ...losses], [], `after ${count} operations`);
    }
  }

  const faults: Readonly<Record<string, () => void>> = {
    'all brokers run': recreate,
    'a broker was down, and restarts': () => {
      killBroker();
      recreate();
      test.cluster.startNode(3);
    },
    'a broker was isolated, and reconnects': () => {
      test.network.isCut = (from, to) => from === 3 || to === 3;
      test.advance(2_000);
      deleteTopic(test, 'orders');
      test.createTopicOn(1, 'orders', [nodes], []);
      test.network.isCut = () => false;
    },
    'a replica was reassigned just before': () => {
      const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, replicas: [1, 2] }] }];
      test.request(1, alterPartitionReassignmentsApi, { topics });
      test.until('broker 3 has no log', () => !storage.files().has('node-3/orders-0/partition.metadata'));
      killBroker();
      recreate();
    },
  };
  for (const [situation, runFault] of Object.entries(faults)) {
    it(`starts the topic at offset 0 if ${situation}`, () => {
      const firstCount = storage.length;
      runFault();
      test.advance(6_000);
      assertEmptyAfterEachCrash(firstCount);
    });
  }

  it('starts the topic at offset 0 if the next process moves the old directory aside', () => {
    killBroker();
    recreate();
    restartProcess(storage.files());
    assert.ok(storage.files().has('node-3/orders-0.1-stray/partition.metadata'));
    assertEmptyAfterEachCrash(0);
  });

  it('ignores and removes the entries that an earlier release left without a directory', () => {
    killBroker();
    recreate();
    restartProcess(withoutThirdReplica(storage.files()));
    assertEmptyAfterEachCrash(0);
  });

  it('retains the entries of other topics, also before the first periodic checkpoint', () => {
    test.createTopic('payments', [nodes]);
    produce(test, 'payments', 'a');
    test.advance(6_000);
    const files = storage.files();
    storage = new RecordedStorage(files);
    recoverTestDisks(storage, files).get(3)?.deleteLog(oldTopicId, 0);
    assert.equal(String(storage.files().get(`node-3/${checkpointNames[0]}`)?.bytes), '0\n1\npayments 0 1\n');
  });

  it('writes each checkpoint once for the deletion of many partitions', () => {
    const files = storage.files();
    storage = new RecordedStorage(files);
    const disk = recoverTestDisks(storage, files).get(3) ?? assert.fail();
    for (const partition of [1, 2, 3]) {
      disk.openLog({ id: oldTopicId, name: 'orders' }, partition, defaultLogConfig);
      disk.saveHighWatermark(oldTopicId, partition, 1);
    }
    disk.writeHighWatermarks();
    const firstCount = storage.length;
    disk.prepareDeletion(new Set([oldTopicId]));
    for (const partition of [0, 1, 2, 3]) disk.deleteLog(oldTopicId, partition);
    // Each directory is renamed and removed.
    assert.equal(storage.length - firstCount, checkpointNames.length + 4 * 2);
  });

  it('still reports a loss if the broker without a directory was the only one in sync', () => {
    killBroker();
    deleteTopic(test, 'orders');
    test.cluster.startNode(3);
    test.until('the broker is back', () => test.cluster.isReady);
    test.createTopic('orders', [[3, 1]]);
    test.cluster.killNode(1);
    test.advance(2_000);
    produce(test, 'orders', 'new');
    test.advance(6_000);
    const reports: string[] = [];
    recoverTestDisks(new RecordedStorage(), withoutThirdReplica(storage.files()), reports);
    assert.deepEqual(reports, ['3: orders-0: the last 1 message was lost on all brokers']);
  });
});

function withoutThirdReplica(files: StoredFiles): StoredFiles {
  return new Map([...files].filter(([path]) => !path.startsWith('node-3/orders-0/')));
}
