/** A cluster with a size limit, in memory or on simulated disks. It checks what each write deletes. */
import assert from 'node:assert/strict';
import { topicResource } from '../../src/cluster/broker/controller/metadataImage.ts';
import { offsetsTopicName } from '../../src/cluster/broker/group/coordinatorPartition.ts';
import type { MemoryUsage } from '../../src/cluster/broker/memoryUsage.ts';
import { deleteTopicsApi } from '../../src/formats/protocol/messages/deleteTopics.ts';
import { incrementalAlterConfigsApi } from '../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import {
  assertError,
  createBatch,
  produceBody,
  startTime,
  TestCluster,
} from '../unit/cluster/broker/testCluster.ts';
import { seededRandom } from './seededRandom.ts';
import { SimulatedDisks } from './simulatedDisks.ts';

export const mebibyte = 2 ** 20;

export class LimitedCluster {
  readonly test: TestCluster;
  readonly random: () => number;
  freeBytes: number | undefined;
  readonly #leaderIds = new Map<string, number>();
  #nextKey = 0;

  constructor(place: 'in memory' | 'on disk', seed: number, limitBytes: number) {
    const random = seededRandom(seed);
    const disks = new SimulatedDisks({ nodes: 3, now: () => startTime, random, reopened: () => {} });
    const onDisk = {
      memory: disks.memory,
      openDisk: (nodeId: number) => disks.open(nodeId),
      diskBudget: { limitBytes, readFreeBytes: () => this.freeBytes },
    };
    const storage = place === 'on disk' ? onDisk : { memoryLimitBytes: limitBytes };
    this.test = TestCluster.started({ seed, configs: { 'log.segment.bytes': String(mebibyte) }, ...storage });
    this.random = random;
  }

  get usage(): MemoryUsage {
    return this.test.cluster.memoryLimit.usage;
  }

  /** The topics that have lost messages, according to their logs. */
  get trimmed(): readonly string[] {
    return [...this.#leaderIds.keys()].filter((topic) => this.log(topic).logStartOffset > 0).sort();
  }

  log(topic: string) {
    const log = this.test.cluster.disk(this.#leaderIds.get(topic) ?? 0).log(this.test.topicId(topic), 0);
    assert.ok(log);
    return log;
  }

  create(
    topic: string,
    configs: Record<string, string> = {},
    replicas: [number, ...number[]] = [1, 2, 3],
    partitionCount = 1,
  ): void {
    this.test.createTopic(topic, Array(partitionCount).fill(replicas), configs);
    this.#leaderIds.set(topic, replicas[0]);
  }

  configure(topic: string, name: string, value: string): void {
    const configs = [{ name, value, configOperation: 0 }];
    const resources = [{ resourceType: topicResource, resourceName: topic, configs }];
    this.test.request(1, incrementalAlterConfigsApi, { resources, validateOnly: false }, 1);
    this.test.advance(1_000);
  }

  delete(topic: string): void {
    this.test.request(1, deleteTopicsApi, { topicNames: [topic], topics: [], timeoutMs: 5_000 }, 5);
    this.test.until('the deletion', () => this.test.topicId(topic) === '');
    this.#leaderIds.delete(topic);
  }

  kill(nodeId: number): void {
    this.test.cluster.killNode(nodeId);
    this.test.advance(3_000);
  }

  /** Writes batches of random sizes, and returns the reason of the first rejection. */
  write(topic: string, mebibytes: number, maxBatchBytes = 250_000): string | undefined {
    for (let leftBytes = mebibytes * mebibyte; leftBytes > 0;) {
      const value = 'x'.repeat(Math.floor(maxBatchBytes * (0.4 + 0.6 * this.random())));
      leftBytes -= value.length;
      const body = produceBody(topic, createBatch([value], this.test.now, {}, String(this.#nextKey++)));
      const { responses } = this.test.request(this.#leaderIds.get(topic) ?? 0, produceApi, body, 12);
      const { errorCode, errorMessage } = responses[0]?.partitionResponses[0] ?? {};
      const { trimmedTopics, rejectionReasons, heldBytes, limitBytes } = this.usage;
      assert.deepEqual(trimmedTopics?.map(({ name }) => name).sort(), this.trimmed);
      const hasGroups = this.test.topicId(offsetsTopicName) !== '';
      const maxBytes = hasGroups ? (limitBytes * 5) / 4 : limitBytes;
      assert.ok(heldBytes <= maxBytes + mebibyte, 'at most one buffer exceeds the limit');
      if (errorCode === 0) continue;
      assertError(errorCode, 'POLICY_VIOLATION');
      assert.ok(errorMessage && rejectionReasons?.includes(errorMessage), 'the rejection is reported');
      return errorMessage;
    }
    return undefined;
  }
}
