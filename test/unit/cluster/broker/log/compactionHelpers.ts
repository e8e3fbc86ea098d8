/**
 * Shared helpers for the compaction tests. They create keyed batches, run a cleaning round and read the
 * remaining records.
 */
import assert from 'node:assert/strict';
import {
  type CleanableRange,
  findCleanableRange,
} from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig, type LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogHost } from '../../../../../src/cluster/broker/log/logHost.ts';
import type { Compression } from '../../../../../src/formats/protocol/compression.ts';
import {
  batchPositions,
  batchView,
  isControl,
  readMaxTimestamp,
} from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type NewBatch } from '../../../../../src/formats/protocol/records.ts';
import { allBatches, noon } from './batches.ts';

/** Creates a compacted log that has one segment per batch and is cleanable as soon as anything is dirty. */
export function compactedLog(
  configs: Partial<LogConfig> = {},
  compression?: Compression,
  random?: () => number,
): Log {
  const compacted = {
    ...defaultLogConfig,
    cleanupPolicy: ['compact'] as const,
    segmentBytes: 1,
    minCleanableDirtyRatio: 0,
  };
  return new Log({
    configs: { ...compacted, ...configs },
    host: new LogHost({ compression, random }),
  });
}

/** Creates a batch from space-separated `key:value` pairs. `key:` is a tombstone. */
export function keyedBatch(pairs: string, batch: Omit<NewBatch, 'records'> = {}, timestamp = noon): Buffer {
  const records = pairs.split(' ').map((pair) => {
    const [key = '', value = ''] = pair.split(':');
    return { key: Buffer.from(key), value: value === '' ? null : Buffer.from(value), timestamp };
  });
  return encodeBatch({ records, ...batch });
}

/** Appends as the leader. With the default configs, each batch gets its own segment. */
export function appendKeyed(log: Log, ...batches: readonly Buffer[]): void {
  appendKeyedInEpoch(0, log, ...batches);
}

/** Appends as the leader in the given epoch. */
export function appendKeyedInEpoch(epoch: number, log: Log, ...batches: readonly Buffer[]): void {
  for (const batch of batches) {
    const segmentBytes = log.configs.segmentBytes;
    // A batch larger than segment.bytes would be rejected. The raised limit still rolls the previous segment.
    log.updateConfigs({ ...log.configs, segmentBytes: Math.max(segmentBytes, batch.length) });
    const { error, errorMessage } = log.appendAsLeader(
      batch,
      epoch,
      Math.max(noon, readMaxTimestamp(batch, 0)),
      'coordinator',
    );
    if (error !== 0) throw new Error(errorMessage);
    log.updateConfigs({ ...log.configs, segmentBytes });
  }
}

/** Runs a complete cleaning round if there is anything to clean, and returns the cleaned range. */
export function clean(log: Log, now = noon, lastStableOffset = log.logEndOffset): CleanableRange | undefined {
  assert.ok(log.source === undefined, 'A round on disk waits for its writes. Use cleanOnDisk.');
  const range = findCleanableRange(log, lastStableOffset, now);
  if (range === undefined) return undefined;
  const round = new CleaningRound(log, range, now);
  while (round.step());
  return range;
}

/** Returns the data records as `offset key:value`. */
export function readKeyedRecords(log: Log): string[] {
  return allBatches(log).flatMap((bytes) =>
    Array.from(batchPositions(bytes)).flatMap((position) =>
      isControl(bytes, position)
        ? []
        : Array.from(
            decodeRecords(batchView(bytes, position), log.host.compression),
            ({ offset, key, value }) => {
              return `${offset} ${key}:${value ?? ''}`;
            },
          ),
    ),
  );
}
