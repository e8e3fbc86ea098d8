/** Tests the scheduling of the log cleaner: the order of logs, incremental steps and the backoff. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../../src/cluster/broker/config/configs.ts';
import { ClusterLimit } from '../../../../../src/cluster/broker/limit/clusterLimit.ts';
import { StoredTopics } from '../../../../../src/cluster/broker/limit/storedTopics.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { LogMemory } from '../../../../../src/cluster/broker/log/logMemory.ts';
import { LogCleaner } from '../../../../../src/cluster/broker/replica/logCleaner.ts';
import { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { appendKeyed, compactedLog, keyedBatch, readKeyedRecords } from '../log/compactionHelpers.ts';
import { topic } from './testFollower.ts';

const backoffMs = 1000;

class CleaningNode {
  readonly timers = new Timers(0);
  readonly partitions: Partition[];
  readonly removedPartitions = new Set<Partition>();

  constructor(logs: readonly Log[], configs: Readonly<Record<string, string>> = {}) {
    this.partitions = logs.map((log, index) => {
      const host = {
        nodeId: 1,
        now: () => this.timers.now,
        activeMs: () => this.timers.activeMs,
        replicaLagTimeMaxMs: 1000,
        minInsyncReplicas: () => 1,
        admit: () => undefined,
        isEligible: () => true,
        getBrokerEpoch: () => 0,
        getLastFetchMs: () => 0,
        isAlive: () => true,
        onChange: () => {},
        onHighWatermarkChange: () => {},
        alterIsr: () => {},
      };
      return new Partition(host, topic, index, log, log.logEndOffset);
    });
    const cleaner = new LogCleaner({
      timers: this.timers,
      limit: new ClusterLimit(
        { memoryLimitBytes: Infinity },
        { memory: new LogMemory(), topics: new StoredTopics(() => []), nodeCount: 1, now: () => 0 },
      ),
      configs: new BrokerConfigs({ 'log.cleaner.backoff.ms': String(backoffMs), ...configs }),
      partitions: () => this.partitions.filter((partition) => !this.removedPartitions.has(partition)),
      hasPartition: (partition) => !this.removedPartitions.has(partition),
    });
    cleaner.start();
  }

  get firstDirtyOffsets(): readonly number[] {
    return this.partitions.map(({ log }) => log.firstDirtyOffset);
  }

  advance(ms: number): void {
    for (let elapsedMs = 0; elapsedMs < ms; elapsedMs++) this.timers.advanceTo(this.timers.now + 1);
  }
}

function createLog(...pairs: readonly string[]): Log {
  const log = compactedLog();
  appendKeyed(log, ...pairs.map((pair) => keyedBatch(pair)));
  return log;
}

describe('LogCleaner', () => {
  it('waits for log.cleaner.backoff.ms, then cleans the logs one at a time, dirtiest first', () => {
    const halfCleanLog = createLog('a:1', 'a:2', 'a:3', 'a:4');
    halfCleanLog.advanceFirstDirtyOffset(2);
    const node = new CleaningNode([halfCleanLog, createLog('a:1', 'a:2', 'b:1')]);
    node.advance(backoffMs - 1);
    assert.deepEqual(node.firstDirtyOffsets, [2, 0]);
    node.advance(1);
    assert.deepEqual(node.firstDirtyOffsets, [2, 2]);
    node.advance(10);
    assert.deepEqual(node.firstDirtyOffsets, [3, 2]);
    assert.deepEqual(
      node.partitions.map(({ log }) => readKeyedRecords(log).length),
      [2, 2],
    );
  });

  for (const configs of [{ 'log.cleaner.enable': 'false' }, { 'log.cleaner.threads': '0' }]) {
    it(`cleans nothing with ${JSON.stringify(configs)}`, () => {
      const node = new CleaningNode([createLog('a:1', 'a:2', 'b:1')], configs);
      node.advance(2 * backoffMs);
      assert.deepEqual(node.firstDirtyOffsets, [0]);
    });
  }

  it('checks again after each backoff, and cleans only below the high watermark', () => {
    const log = createLog('a:1', 'a:2', 'b:1');
    const node = new CleaningNode([log]);
    node.advance(backoffMs + 50);
    appendKeyed(log, keyedBatch('a:3'), keyedBatch('a:4'), keyedBatch('b:2'));
    node.advance(backoffMs + 50);
    assert.deepEqual(node.firstDirtyOffsets, [3]);
    node.partitions[0]?.appendFetched([], log.logEndOffset, 0);
    node.advance(backoffMs + 50);
    assert.deepEqual(node.firstDirtyOffsets, [5]);
    assert.deepEqual(readKeyedRecords(log), ['2 b:1', '4 a:4', '5 b:2']);
  });

  it('cleans a large log in steps, and stops if the partition is removed from the node', () => {
    const largeValue = 'v'.repeat(200_000);
    const createLargeLog = (): Log =>
      createLog(...Array.from({ length: 20 }, (_, index) => `a:${index}${largeValue}`));
    const log = createLargeLog();
    const node = new CleaningNode([log]);
    node.advance(backoffMs);
    assert.deepEqual([readKeyedRecords(log).length, node.firstDirtyOffsets], [20, [0]]);
    node.advance(500);
    assert.deepEqual([readKeyedRecords(log).length, node.firstDirtyOffsets], [2, [19]]);
    const removed = createLargeLog();
    const other = new CleaningNode([removed]);
    other.advance(backoffMs);
    other.removedPartitions.add(other.partitions[0] as Partition);
    other.advance(500);
    assert.equal(readKeyedRecords(removed).length, 20);
  });
});
