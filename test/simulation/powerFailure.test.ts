/**
 * Simulates a power failure of the whole machine with `flush=os`, which syncs neither the messages nor the
 * metadata log. Each file loses its own part of the unsynced writes, and the names of new segments can survive
 * without their contents.
 */
import assert from 'node:assert/strict';
import type { Log } from '../../src/cluster/broker/log/log.ts';
import { metadataDirectory } from '../../src/cluster/broker/storage/nodeDirectory.ts';
import type { StoredFiles } from '../../src/cluster/broker/storage/storage.ts';
import { initProducerIdApi } from '../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { isControl, readLastOffset, readLeaderEpoch } from '../../src/formats/protocol/recordBatch.ts';
import { allBatches, formatRecords } from '../unit/cluster/broker/log/batches.ts';
import { RecordedStorage } from '../unit/cluster/broker/storage/recordedStorage.ts';
import {
  nodes,
  produce,
  readOffsets,
  readValues,
  recoverTestDisks,
  waitForLeader,
} from '../unit/cluster/broker/storage/storedNodes.ts';
import { createBatch, produceBody, TestCluster } from '../unit/cluster/broker/testCluster.ts';
import { seededRandom } from './seededRandom.ts';

const topics = { first: [1, 2, 3], second: [2, 3, 1], third: [3, 1, 2], single: [2] };
const topicNames = Object.keys(topics);
/** Two such messages fill a segment. */
const largeValue = 'x'.repeat(400_000);
const seedCount = Number(process.env.EDDY_SEQUENCES ?? 8);
/** A start needs a few hundred messages. A fetch loop without a backoff never lets the clock advance. */
const maxMessageCount = 50_000;
const noBytes = Buffer.alloc(0);

/** Returns the bytes of a changed file that reach the disk, or undefined if the file is missing. */
type LoseWrites = (path: string, synced: Buffer | undefined, written: Buffer) => Buffer | undefined;

describe('a power failure of all brokers', () => {
  let synced: StoredFiles;
  let written: StoredFiles;

  before(() => {
    const first = start(new Map());
    for (const [topic, replicas] of Object.entries(topics)) {
      first.test.createTopic(topic, [replicas], { 'segment.bytes': String(1024 * 1024) });
      produce(first.test, topic, 'old');
    }
    first.test.cluster.close();
    synced = first.storage.files();
    written = synced;
    // Each start raises the leader epochs.
    for (const values of [['new'], [largeValue, largeValue, largeValue]]) {
      const { test, storage } = start(written);
      for (const topic of topicNames) for (const value of values) produce(test, topic, value);
      written = storage.files();
    }
  });

  function cutPower(loseWrites: LoseWrites): StoredFiles {
    const files = new Map([...synced].filter(([path]) => written.has(path)));
    for (const [path, { bytes, modified }] of written) {
      const before = synced.get(path)?.bytes;
      const surviving = before?.equals(bytes) ? bytes : loseWrites(path, before, bytes);
      if (surviving !== undefined) files.set(path, { bytes: surviving, modified });
    }
    return files;
  }

  it('opens if the logs have higher epochs than the metadata, and end in a gap', () => {
    const files = cutPower((path, before, bytes) => {
      if (!path.endsWith('.log') || path.includes(metadataDirectory)) return before;
      return before === undefined ? noBytes : bytes.subarray(0, 2 * before.length);
    });
    const { test, reports } = checkRecovery(files);
    for (const topic of topicNames) assert.deepEqual(readOffsets(test, topic), [0, 1, 4]);
    assert.equal(reports.filter((line) => line.includes('the last 2 messages were lost')).length, 4);
  });

  it('does not drop the message of a new producer as a duplicate, if the metadata has lost a producer ID', () => {
    const produceAsNewProducer = (test: TestCluster, value: string): void => {
      const client = test.client(waitForLeader(test, 'single'));
      let producerId = -1;
      for (let attempt = 0; attempt < 10 && producerId < 0; attempt++) {
        ({ producerId } = client.request(
          initProducerIdApi,
          { transactionalId: null, transactionTimeoutMs: 1 },
          2,
        ));
        test.advance(100);
      }
      assert.ok(producerId >= 0);
      const batch = createBatch([value], test.now, { producerId, producerEpoch: 0, baseSequence: 0 });
      client.request(produceApi, produceBody('single', batch), 12);
    };
    const before = start(synced);
    const metadata = [...before.storage.files()].filter(([path]) => path.includes(metadataDirectory));
    produceAsNewProducer(before.test, 'before');
    const { test } = start(new Map([...before.storage.files(), ...metadata]));
    produceAsNewProducer(test, 'after');
    assert.deepEqual(readValues(test, 'single'), ['old', 'before', 'after']);
  });

  it('opens if the metadata log ends in a gap', () => {
    const files = new Map(synced);
    for (const nodeId of nodes) {
      const path = `node-${nodeId}/${metadataDirectory}/00000000000000001000.log`;
      files.set(path, { bytes: noBytes, modified: 0 });
    }
    assert.match(checkRecovery(files).reports.join(), /the latest metadata changes are lost/);
  });

  for (let seed = 1; seed <= seedCount; seed++) {
    it(`keeps the synced messages, whichever writes are lost (seed ${seed})`, () => {
      const random = seededRandom(seed);
      const losesMetadata = random() < 0.7;
      const files = cutPower((path, before, bytes) => {
        if (losesMetadata && path.includes(metadataDirectory)) return before;
        const isAppended = path.endsWith('.log');
        const kind = random();
        if (kind < 0.2) return bytes;
        if (kind < 0.4) return before;
        if (kind < 0.6 || !isAppended) return before ?? noBytes;
        const syncedSize = before?.length ?? 0;
        return bytes.subarray(0, syncedSize + Math.floor(random() * (bytes.length - syncedSize)));
      });
      checkRecovery(files);
    });
  }
});

/** Starts the cluster as the server does, and asserts that its replicas get in sync. */
function start(files: StoredFiles) {
  const storage = new RecordedStorage(files);
  const reports: string[] = [];
  const disks = recoverTestDisks(storage, files, reports);
  const test = new TestCluster({ openDisk: (nodeId) => disks.get(nodeId) ?? assert.fail() });
  let messageCount = 0;
  test.network.isCut = () => {
    assert.ok(++messageCount < maxMessageCount, 'the brokers send requests in an endless loop');
    return false;
  };
  const results: boolean[] = [];
  test.cluster.start();
  test.cluster.settle((isSettled) => results.push(isSettled));
  test.until('the start has finished', () => results.length > 0);
  assert.deepEqual(results, [true], 'all replicas are in sync');
  return { test, storage, reports };
}

/** Returns the reports of the first start, and the cluster after a new message and another start. */
function checkRecovery(files: StoredFiles) {
  const { test, storage, reports } = start(files);
  const expected = topicNames.map((topic) => {
    checkReplicas(test, topic);
    produce(test, topic, 'next');
    const values = readValues(test, topic);
    assert.deepEqual([values[0], values.at(-1)], ['old', 'next']);
    return readOffsets(test, topic);
  });
  test.cluster.close();
  const next = start(storage.files());
  for (const topic of topicNames) checkReplicas(next.test, topic);
  assert.deepEqual(
    topicNames.map((topic) => readOffsets(next.test, topic)),
    expected,
  );
  return { test: next.test, reports };
}

function checkReplicas(test: TestCluster, topic: string): void {
  const leader = test.replica(waitForLeader(test, topic), topic);
  const batches = allBatches(leader.log);
  const epochs = [...batches.map((batch) => readLeaderEpoch(batch, 0)), leader.leaderEpoch];
  // A consumer ignores metadata with a lower epoch than that of its last message.
  assert.deepEqual(
    epochs,
    epochs.toSorted((a, b) => a - b),
    `the epochs of ${topic} never decrease`,
  );
  const last = batches.at(-1) ?? assert.fail(`${topic} is empty`);
  assert.equal(readLastOffset(last, 0) + 1, leader.highWatermark, `a consumer reaches the end of ${topic}`);
  for (const nodeId of leader.replicas)
    assert.deepEqual(listOffsets(test.replica(nodeId, topic).log), listOffsets(leader.log), topic);
}

function listOffsets(log: Log): readonly number[] {
  const records = formatRecords(allBatches(log).filter((batch) => !isControl(batch, 0)));
  return records.map((text) => Number.parseInt(text, 10));
}
