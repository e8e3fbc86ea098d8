/** A cluster with one limit and the topic `table`. It remembers the last acknowledged value of each key. */
import assert from 'node:assert/strict';
import { topicResource } from '../../src/cluster/broker/controller/metadataImage.ts';
import type { Log } from '../../src/cluster/broker/log/log.ts';
import { incrementalAlterConfigsApi } from '../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { isControl } from '../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../src/formats/protocol/records.ts';
import { zeroUuid } from '../../src/formats/protocol/schema.ts';
import { mebibyte, startStoredCluster } from '../unit/cluster/broker/limit/limitedCluster.ts';
import { allBatches } from '../unit/cluster/broker/log/batches.ts';
import { assertError, TestCluster } from '../unit/cluster/broker/testCluster.ts';
import { seededRandom } from './seededRandom.ts';

export const limitKinds = ['the memory limit', 'the disk limit', 'low free space'] as const;
/** About this number of values fills the cluster. */
export const valueCapacity = 256;

export class CompactedTable {
  readonly test: TestCluster;
  readonly random = seededRandom(Number(process.env.EDDY_SEED ?? 1));
  readonly disk = { limitBytes: 4 * mebibyte, freeBytes: Number.POSITIVE_INFINITY };
  readonly valueBytes: number;
  readonly #partitionCount: number;
  readonly #versions = new Map<number, number>();
  #nextVersion = 0;

  constructor(
    kind: (typeof limitKinds)[number],
    partitionCount: number,
    configs: Record<string, string> = {},
  ) {
    const { disk } = this;
    const isSpaceLow = kind === 'low free space';
    this.valueBytes = disk.limitBytes / valueCapacity;
    this.#partitionCount = partitionCount;
    if (isSpaceLow) Object.assign(disk, { limitBytes: 1024 * mebibyte, freeBytes: 3 * disk.limitBytes });
    const brokerConfigs = {
      'log.cleaner.backoff.ms': '1000',
      // Rare heartbeats make the simulated waits cheap.
      'broker.heartbeat.interval.ms': '500',
      'broker.session.timeout.ms': '2000',
      'controller.quorum.fetch.timeout.ms': '2000',
      'replica.lag.time.max.ms': '10000',
      'log.segment.bytes': String(mebibyte),
    };
    this.test =
      kind === 'the memory limit'
        ? TestCluster.started({ configs: brokerConfigs, limits: { memoryLimitBytes: disk.limitBytes } })
        : startStoredCluster(Object.assign(disk, { readFreeBytes: () => disk.freeBytes }), brokerConfigs);
    const assignments = Array.from({ length: partitionCount }, () => this.test.cluster.nodeIds);
    // With this ratio, the regular compaction never starts.
    this.test.createTopic('table', assignments, {
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '1',
      ...configs,
    });
  }

  get keys(): readonly number[] {
    return [...this.#versions.keys()];
  }

  listLogs(nodeId = 1): readonly Log[] {
    return Array.from(
      { length: this.#partitionCount },
      (_, index) => this.test.replica(nodeId, 'table', index).log,
    );
  }

  /** Returns the reason of a rejection. */
  put(key: number, valueBytes = this.valueBytes): string | undefined {
    const value = Buffer.alloc(valueBytes);
    const version = this.#nextVersion++;
    value.writeInt32BE(version);
    const reason = this.send(key, [value]);
    if (reason === undefined) this.#versions.set(key, version);
    return reason;
  }

  remove(key: number): string | undefined {
    const reason = this.send(key, [null]);
    if (reason === undefined) this.#versions.delete(key);
    return reason;
  }

  /** Writes without a pause until a write is rejected, and returns the reason. */
  fill(pickKey = (step: number): number => step, valueBytes = this.valueBytes): string {
    for (let step = 0; step < 2 * valueCapacity; step++) {
      const reason = this.put(pickKey(step), valueBytes);
      if (reason !== undefined) return reason;
    }
    return assert.fail('No write was rejected');
  }

  /** Sends one batch, and does not remember its values. */
  send(key: number, values: readonly (Buffer | null)[], keyBytes = 0): string | undefined {
    const { test } = this;
    const index = key % this.#partitionCount;
    const paddedKey = Buffer.from(String(key).padEnd(keyBytes));
    const records = encodeBatch({
      records: values.map((value) => ({ key: paddedKey, value, timestamp: test.now })),
    });
    const topicData = [{ name: 'table', topicId: zeroUuid, partitionData: [{ index, records }] }];
    const { leader } = test.replica(1, 'table', index);
    const { responses } = test.request(leader, produceApi, { acks: -1, timeoutMs: 1_000, topicData }, 12);
    const { errorCode, errorMessage } = responses[0]?.partitionResponses[0] ?? {};
    if (errorCode === 0) return undefined;
    assertError(errorCode, 'POLICY_VIOLATION');
    return errorMessage ?? '';
  }

  configure(name: string, value: string): void {
    const configs = [{ name, value, configOperation: 0 }];
    const resources = [{ resourceType: topicResource, resourceName: 'table', configs }];
    this.test.request(1, incrementalAlterConfigsApi, { resources, validateOnly: false }, 1);
  }

  restart(): void {
    const { cluster } = this.test;
    for (const nodeId of cluster.nodeIds) cluster.killNode(nodeId);
    for (const nodeId of cluster.nodeIds) cluster.startNode(nodeId);
    this.test.advance(5_000);
  }

  /** Checks that every replica has exactly the last value of each key. */
  checkValues(): void {
    for (const nodeId of this.test.cluster.nodeIds) {
      const versions = new Map<number, number>();
      for (const batch of this.listLogs(nodeId).flatMap((log) => allBatches(log))) {
        if (isControl(batch, 0)) continue;
        for (const { key, value } of decodeRecords(batch)) {
          if (value === null) versions.delete(Number(key));
          else versions.set(Number(key), value.readInt32BE());
        }
      }
      assert.deepEqual(versions, this.#versions);
    }
  }
}
