/** Tests that trimming takes the oldest messages from all partitions, and frees their memory or files. */
// @slow

import assert from 'node:assert/strict';
import type { Log } from '../../src/cluster/broker/log/log.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../src/formats/protocol/records.ts';
import { startTime, TestCluster } from '../unit/cluster/broker/testCluster.ts';
import { mebibyte } from './limitedCluster.ts';
import { seededRandom } from './seededRandom.ts';
import { SimulatedDisks } from './simulatedDisks.ts';

const seed = Number(process.env.EDDY_SEED ?? 1);
const limitBytes = 16 * mebibyte;
const messageBytes = 20_000;
const messagesAtLimit = Math.floor(limitBytes / messageBytes);
const value = Buffer.alloc(messageBytes, 'x');
const limits = ['memory limit', 'disk limit', 'low free space'] as const;
type Limit = (typeof limits)[number];

/** One topic. Its `segment.bytes` is higher than the limit. */
class Load {
  readonly #random = seededRandom(seed);
  readonly #disks: SimulatedDisks;
  readonly #pendingWrites: (() => void)[] = [];
  /** The position of each message in the whole load, by partition and offset. */
  readonly #positions: number[][];
  readonly #isSkewed: boolean;
  readonly #nodeIds: readonly number[];
  #test: TestCluster;
  #writtenCount = 0;

  constructor(limit: Limit, partitionCount: number, isSkewed: boolean, maxBytes = limitBytes) {
    // Replicating many partitions would take most of the test's time.
    this.#nodeIds = partitionCount > 24 ? [1] : [1, 2];
    const schedule = (_delayMs: number, run: () => void): void => void this.#pendingWrites.push(run);
    const reads = { cacheBytes: 4 * mebibyte, random: () => 0.5, schedule, pause: () => {} };
    this.#disks = new SimulatedDisks({
      nodes: this.#nodeIds.length,
      now: () => startTime,
      random: this.#random,
      reopened: () => {},
      reads: limit === 'memory limit' ? undefined : reads,
    });
    this.#isSkewed = isSkewed;
    this.#positions = Array.from({ length: partitionCount }, () => []);
    this.#test = this.#start(limit, maxBytes);
    this.#test.createTopic(
      'load',
      this.#positions.map(() => this.#nodeIds),
      { 'retention.bytes': String(2 ** 40) },
    );
  }

  get heldBytes(): number {
    return this.#test.cluster.memoryLimit.usage.heldBytes;
  }

  get trimmedPartitionCount(): number {
    return this.#listLogs().filter(({ logStartOffset }) => logStartOffset > 0).length;
  }

  makeUnreadable(index: number): void {
    assert.ok(this.#disks.reads);
    this.#disks.reads.unreadableDirectory = `load-${index}`;
  }

  writeOne(): void {
    this.#produce(new Set([0]));
  }

  restart(limit: Limit, maxBytes = limitBytes): void {
    for (const nodeId of this.#nodeIds) this.#test.cluster.killNode(nodeId);
    this.#finishWrites();
    this.#test = this.#start(limit, maxBytes);
    this.#test.advance(3_000);
  }

  /** Writes messages, and checks after each request that the newest `retainedCount` ones remain. */
  write(count: number, retainedCount: number): void {
    const logs = this.#listLogs();
    for (const end = this.#writtenCount + count; this.#writtenCount < end;) {
      this.#produce(new Set(Array.from({ length: 20 }, () => this.#pickPartition())));
      this.#finishWrites();
      for (const [index, log] of logs.entries()) {
        const age = this.#writtenCount - (this.#positions[index]?.[log.logStartOffset - 1] ?? -Infinity);
        assert.ok(
          age > retainedCount,
          `partition ${index} has lost a message that only ${age} others follow`,
        );
      }
    }
  }

  /** Recovers the logs from their files, so that it counts any bytes that were only hidden. */
  checkFiles(): void {
    const topicId = this.#test.topicId('load');
    const summarize = (log: Log | undefined): unknown => [
      log?.logStartOffset,
      log?.logEndOffset,
      log?.sizeBytes,
    ];
    const logs = this.#listLogs();
    const expected = logs.map(summarize);
    const storedBytes = logs.reduce((sum, log) => sum + log.sizeBytes, 0);
    assert.ok(storedBytes <= limitBytes + mebibyte, `${storedBytes} bytes are stored`);
    assert.ok(this.#disks.memory.heldBytes <= limitBytes + mebibyte);
    for (const nodeId of this.#nodeIds) {
      const disk = this.#disks.open(nodeId);
      assert.deepEqual(
        logs.map((_, index) => summarize(disk.log(topicId, index))),
        expected,
      );
    }
  }

  #start(limit: Limit, maxBytes: number): TestCluster {
    const options = {
      'memory limit': { memoryLimitBytes: maxBytes },
      'disk limit': { diskBudget: { limitBytes: maxBytes, readFreeBytes: () => undefined } },
      // A topic is large at an eighth of the free space, and can grow by another eighth.
      'low free space': { diskBudget: { limitBytes: 2 ** 40, readFreeBytes: () => 4 * maxBytes } },
    }[limit];
    return TestCluster.started({
      ...options,
      seed,
      nodes: this.#nodeIds.length,
      memory: this.#disks.memory,
      openDisk: (nodeId) => this.#disks.open(nodeId),
    });
  }

  #pickPartition(): number {
    return Math.floor(this.#random() ** (this.#isSkewed ? 5 : 1) * this.#positions.length);
  }

  #produce(indexes: ReadonlySet<number>): void {
    const getLeaderId = (index: number): number =>
      this.#test.replica(1, 'load', index).role === 'leader' ? 1 : 2;
    for (const leaderId of this.#nodeIds) {
      const ledIndexes = [...indexes].filter((index) => getLeaderId(index) === leaderId);
      if (ledIndexes.length === 0) continue;
      const partitionData = ledIndexes.map((index) => {
        this.#positions[index]?.push(this.#writtenCount++);
        // The timestamps contradict the order of arrival.
        const timestamp = startTime - (index % 3) * 3_600_000 - this.#writtenCount;
        return { index, records: encodeBatch({ records: [{ key: null, value, timestamp }] }) };
      });
      const body = { acks: -1, timeoutMs: 5_000, topicData: [{ name: 'load', topicId: '', partitionData }] };
      const { responses } = this.#test.request(leaderId, produceApi, body, 12);
      assert.deepEqual(
        responses[0]?.partitionResponses.filter(({ errorCode }) => errorCode !== 0),
        [],
      );
    }
    this.#test.advance(1);
  }

  #finishWrites(): void {
    for (const run of this.#pendingWrites.splice(0)) run();
  }

  #listLogs(): readonly Log[] {
    return this.#positions.map((_, index) => this.#test.replica(1, 'load', index).log);
  }
}

for (const limit of limits) {
  describe(`trimming at the ${limit}, seed ${seed}`, () => {
    const retainedCount = messagesAtLimit * (limit === 'low free space' ? 0.3 : 0.55);

    for (const [partitionCount, keys] of [
      [1, 'even'],
      [24, 'even'],
      [24, 'skewed'],
      [200, 'even'],
      [200, 'skewed'],
    ] as const) {
      it(`keeps the newest messages of ${partitionCount} partitions with ${keys} keys`, () => {
        const load = new Load(limit, partitionCount, keys === 'skewed');
        load.write(1.3 * messagesAtLimit, retainedCount);
        load.checkFiles();
      });
    }

    // Low free space never shrinks a topic.
    if (limit === 'low free space') return;

    it('frees the older part of large segments from an earlier run', () => {
      const load = new Load(limit, 24, false, 2 ** 40);
      load.write(1.5 * messagesAtLimit, 2 * messagesAtLimit);
      load.restart(limit);
      load.write(0.75 * messagesAtLimit, messagesAtLimit / 4);
      load.checkFiles();
    });
  });
}

describe(`trimming that rewrites many segments, seed ${seed}`, () => {
  it('cuts few files for one write, but keeps up with a fast producer', () => {
    const load = new Load('disk limit', 100, false, 2 ** 40);
    load.write(messagesAtLimit, 2 * messagesAtLimit);
    load.restart('disk limit');
    load.writeOne();
    assert.equal(load.trimmedPartitionCount, 3);
    load.write(messagesAtLimit, messagesAtLimit / 4);
    assert.ok(load.heldBytes <= 1.25 * limitBytes, `${load.heldBytes} bytes are stored`);
  });

  it('deletes an unreadable segment as a whole when its turn comes', () => {
    const load = new Load('disk limit', 4, false, 2 ** 40);
    load.write(messagesAtLimit, 2 * messagesAtLimit);
    load.restart('disk limit');
    load.makeUnreadable(0);
    load.write(messagesAtLimit / 4, messagesAtLimit / 4);
    assert.equal(load.trimmedPartitionCount, 3);
    load.write(messagesAtLimit, messagesAtLimit / 4);
    assert.equal(load.trimmedPartitionCount, 4);
  });

  it('takes several steps, and rejects no write between them', () => {
    const load = new Load('disk limit', 24, false, 2 ** 40);
    load.write(3 * messagesAtLimit, 4 * messagesAtLimit);
    load.restart('disk limit', 2 * limitBytes);
    load.write(1, messagesAtLimit);
    assert.ok(load.heldBytes > 2 * limitBytes);
    load.write(messagesAtLimit / 2, messagesAtLimit);
    assert.ok(load.heldBytes <= 2 * limitBytes);
  });
});
