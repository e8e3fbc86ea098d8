/** A cluster with limits. It remembers every acknowledged message, and can compare its logs with them. */
import assert from 'node:assert/strict';
import type { LimitUsage } from '../../../../../src/base/kafka/limitStatus.ts';
import { topicResource } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import type { DiskLimit } from '../../../../../src/cluster/broker/limit/diskUsage.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { incrementalAlterConfigsApi } from '../../../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { decodeRecords, encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { SimulatedDisks } from '../../../../simulation/simulatedDisks.ts';
import { SimulatedOverflow } from '../../../../simulation/simulatedOverflow.ts';
import { allBatches } from '../log/batches.ts';
import { assertError, startTime, TestCluster } from '../testCluster.ts';

export const mebibyte = 2 ** 20;
export const valueBytes = 100_000;
/** Each kind is full at `limitBytes`. The overflowing one has half of that in memory. */
export const clusterKinds = ['without files', 'overflowing', 'stored'] as const;

export class LimitedCluster {
  readonly test: TestCluster;
  readonly files: SimulatedOverflow;
  readonly disk: { limitBytes: number; freeBytes: number | undefined; readFreeBytes(): number | undefined };
  /** The first byte of each acknowledged value, by partition and offset. */
  readonly #acknowledged = new Map<string, Map<number, number>>();
  #writeCount = 0;

  constructor(
    kind: (typeof clusterKinds)[number],
    limitBytes = 4 * mebibyte,
    diskLimitBytes = limitBytes / 2,
  ) {
    const readFreeBytes = (): number | undefined => this.disk.freeBytes;
    const disk = {
      limitBytes: kind === 'stored' ? limitBytes : diskLimitBytes,
      freeBytes: undefined,
      readFreeBytes,
    };
    this.disk = disk;
    this.files = new SimulatedOverflow({ memoryLimitBytes: limitBytes / 2, cacheBytes: mebibyte / 2, disk });
    const configs = { 'log.segment.bytes': String(mebibyte) };
    const temporary =
      kind === 'overflowing' ? this.files.clusterOptions : { limits: { memoryLimitBytes: limitBytes } };
    this.test =
      kind === 'stored' ? startStoredCluster(disk, configs) : TestCluster.started({ configs, ...temporary });
  }

  get usage(): LimitUsage {
    return this.test.cluster.limit.usage;
  }

  log(topic: string, nodeId = 1, index = 0): Log {
    return this.test.cluster.disk(nodeId).log(this.test.topicId(topic), index) ?? assert.fail('No log');
  }

  create(topic: string, configs: Record<string, string> = {}, partitionCount = 1): void {
    this.test.createTopic(topic, Array(partitionCount).fill([1, 2, 3]), configs);
  }

  configure(topic: string, name: string, value: string): void {
    const resources = [
      { resourceType: topicResource, resourceName: topic, configs: [{ name, value, configOperation: 0 }] },
    ];
    this.test.request(1, incrementalAlterConfigsApi, { resources, validateOnly: false }, 1);
  }

  delete(topic: string): void {
    this.test.request(1, deleteTopicsApi, { topicNames: [topic], topics: [], timeoutMs: 5_000 }, 5);
  }

  /** Writes without a pause, and returns the reason of the first rejection. */
  write(
    topic: string,
    mebibytes: number,
    { partitionCount = 1, keyCount = Infinity, sizeBytes = valueBytes } = {},
  ): string | undefined {
    for (let writtenBytes = 0; writtenBytes < mebibytes * mebibyte; writtenBytes += sizeBytes) {
      const number = this.#writeCount++;
      const index = number % partitionCount;
      const record = {
        key: Buffer.from(String(number % keyCount)),
        value: Buffer.alloc(sizeBytes, number),
        timestamp: this.test.now,
      };
      const partitionData = [{ index, records: encodeBatch({ records: [record] }) }];
      const body = {
        acks: -1,
        timeoutMs: 1_000,
        topicData: [{ name: topic, topicId: zeroUuid, partitionData }],
      };
      const [response] = this.test.request(1, produceApi, body, 12).responses[0]?.partitionResponses ?? [];
      this.files.writePending();
      assert.ok(response);
      if (response.errorCode !== 0) {
        assertError(response.errorCode, 'POLICY_VIOLATION');
        return response.errorMessage ?? '';
      }
      const offsets = this.#acknowledged.get(`${topic}-${index}`) ?? new Map();
      this.#acknowledged.set(`${topic}-${index}`, offsets.set(response.baseOffset, number % 256));
    }
    return undefined;
  }

  /** Checks that every replica of the first partition has exactly the acknowledged messages. */
  assertComplete(topic: string): void {
    for (const nodeId of this.test.cluster.nodeIds) {
      const records = allBatches(this.log(topic, nodeId)).flatMap((batch) => [...decodeRecords(batch)]);
      const stored = new Map(records.map(({ offset, value }) => [offset, value?.at(-1)]));
      assert.deepEqual(stored, this.#acknowledged.get(`${topic}-0`));
    }
  }
}

/** Starts a cluster on simulated disks, whose writes finish after the request that has caused them. */
export function startStoredCluster(disk: DiskLimit, configs: Record<string, string>): TestCluster {
  // A random number near 1 injects no read fault.
  const reads = {
    cacheBytes: mebibyte,
    random: () => 0.99,
    schedule: (_delayMs: number, write: () => void) => test.network.deliver(1, 1, write),
    pause: () => {},
  };
  const disks = new SimulatedDisks({
    nodes: 3,
    now: () => startTime,
    random: seededRandom(1),
    reopened: () => {},
    reads,
  });
  const test: TestCluster = new TestCluster({
    configs,
    memory: disks.memory,
    openDisk: (nodeId) => disks.open(nodeId),
    limits: { memoryLimitBytes: undefined, disk },
  });
  test.cluster.start();
  test.until('the start', () => test.cluster.isReady);
  return test;
}
