/** Shared helpers for the log tests. They create logs and batches, and read the contents of a log. */
import assert from 'node:assert/strict';
import type { AppendResult } from '../../../../../src/cluster/broker/log/appendResult.ts';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig, type LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { encodeEndTransactionMarker } from '../../../../../src/formats/protocol/controlRecords.ts';
import { batchPositions, batchView } from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../../../../src/formats/protocol/records.ts';

export const noon = 1_700_000_000_000;

export function createLog(configs: Partial<LogConfig> = {}, startOffset = 0): Log {
  return new Log({ configs: { ...defaultLogConfig, ...configs }, startOffset });
}

/** Creates a batch of records with the given values, no keys and the timestamp `noon`. */
export function createBatch(...values: string[]): Buffer {
  return encodeBatch({
    records: values.map((value) => ({ key: null, value: Buffer.from(value), timestamp: noon })),
  });
}

export interface TestProducer {
  readonly id: number;
  readonly epoch?: number;
  readonly transactional?: boolean;
}

/** Creates an idempotent producer's batch of `count` records, starting at `sequence`. */
export function sequencedBatch(producer: TestProducer, sequence: number, count = 1): Buffer {
  const record = { key: Buffer.from('k'), value: Buffer.from(`s${sequence}`), timestamp: noon };
  return encodeBatch({
    records: Array.from({ length: count }, () => record),
    producerId: producer.id,
    producerEpoch: producer.epoch ?? 0,
    baseSequence: sequence,
    transactional: producer.transactional ?? false,
  });
}

/** Ends a producer's transaction in this log, as the transaction coordinator does. */
export function endTransaction(
  log: Log,
  producer: TestProducer,
  type: 'commit' | 'abort',
  coordinatorEpoch = 0,
): AppendResult {
  const marker = encodeEndTransactionMarker(
    { type, coordinatorEpoch },
    { id: producer.id, epoch: producer.epoch ?? 0 },
    noon,
  );
  return log.appendAsLeader(marker, 0, noon, 'coordinator');
}

/** Appends batches as a client, and asserts that each append succeeds. */
export function append(log: Log, ...batches: Buffer[]): void {
  for (const batch of batches) {
    const result = log.appendAsLeader(batch, 0, noon, 'client');
    assert.equal(result.error, 0, result.errorMessage);
  }
}

/** Returns all batches of the log, as a follower would fetch them. */
export function allBatches(log: Log): Buffer[] {
  const { records } = log.read(log.logStartOffset, Number.MAX_SAFE_INTEGER, log.logEndOffset, true);
  return records.flatMap((view) => Array.from(batchPositions(view), (position) => batchView(view, position)));
}

/** Formats each record as `offset:value`. */
export function formatRecords(records: readonly Buffer[]): string[] {
  return records.flatMap((view) =>
    Array.from(batchPositions(view)).flatMap((position) =>
      Array.from(decodeRecords(batchView(view, position)), ({ offset, value }) => `${offset}:${value}`),
    ),
  );
}

/** Returns the total size of the buffers that back the logs. A shared buffer is counted once. */
export function allocatedBytes(...logs: readonly Log[]): number {
  const buffers = new Set(logs.flatMap((log) => log.segments.flatMap((segment) => [...segment.buffers])));
  return [...buffers].reduce((sum, buffer) => sum + buffer.byteLength, 0);
}
