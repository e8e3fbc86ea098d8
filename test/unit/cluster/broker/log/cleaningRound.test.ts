/** Tests each compaction rule against the behaviour of Kafka's LogCleaner. */
import assert from 'node:assert/strict';
import { findCleanableRange } from '../../../../../src/cluster/broker/log/cleanableRange.ts';
import { CleaningRound } from '../../../../../src/cluster/broker/log/cleaningRound.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { encodeEndTransactionMarker } from '../../../../../src/formats/protocol/controlRecords.ts';
import { crc32c } from '../../../../../src/formats/protocol/crc32c.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import * as header from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../../../src/formats/protocol/records.ts';
import { allBatches, allocatedBytes, createBatch, endTransaction, noon } from './batches.ts';
import {
  appendKeyed,
  appendKeyedInEpoch,
  clean,
  compactedLog,
  keyedBatch,
  readKeyedRecords,
} from './compactionHelpers.ts';

const hourMs = 3_600_000;

/** Returns the offset range and the remaining record count of each batch, as `first-last count`. */
function batchRanges(log: Log): string[] {
  return allBatches(log).map(
    (batch) =>
      `${header.readBaseOffset(batch, 0)}-${header.readLastOffset(batch, 0)} ${header.readRecordCount(batch, 0)}`,
  );
}

describe('compaction', () => {
  it('keeps the latest record of each key at its offset, and preserves the offset range of its batch', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1 b:1 c:1'), keyedBatch('a:2'), keyedBatch('c:2 c:3'), keyedBatch('x:1'));
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['1 b:1', '3 a:2', '5 c:3', '6 x:1']);
    assert.deepEqual(batchRanges(log), ['0-2 1', '3-3 1', '4-5 1', '6-6 1']);
    assert.deepEqual([log.logStartOffset, log.logEndOffset, log.firstDirtyOffset], [0, 7, 6]);
    for (const batch of allBatches(log)) {
      assert.equal(header.readCrc(batch, 0), computeCrc(batch));
    }
  });

  it('never cleans the active segment or beyond the last stable offset', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1'), keyedBatch('a:2'), keyedBatch('a:3'), keyedBatch('a:4'));
    assert.equal(clean(log, noon, 0), undefined);
    clean(log, noon, 2);
    assert.deepEqual(readKeyedRecords(log), ['1 a:2', '2 a:3', '3 a:4']);
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['2 a:3', '3 a:4']);
  });

  it('builds the offset map from the dirty range only, and applies it to the cleaned range too', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1 b:1'), keyedBatch('x:1'));
    clean(log);
    appendKeyed(log, keyedBatch('b:2'), keyedBatch('x:2'));
    assert.equal(clean(log)?.firstDirtyOffset, 2);
    assert.deepEqual(readKeyedRecords(log), ['0 a:1', '2 x:1', '3 b:2', '4 x:2']);
  });

  it('keeps an empty batch at the start of a leader epoch, so that followers learn its start offset', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1'), keyedBatch('b:1'));
    appendKeyedInEpoch(3, log, keyedBatch('a:2'), keyedBatch('a:3'), keyedBatch('x:1'));
    clean(log);
    assert.deepEqual(batchRanges(log), ['1-1 1', '2-2 0', '3-3 1', '4-4 1']);
    const follower = compactedLog();
    follower.appendAsFollower(allBatches(log));
    assert.deepEqual(follower.epochs.endOffsetFor(0, follower.logEndOffset), { epoch: 0, endOffset: 2 });
  });

  it('removes records without a key that were written before the topic was compacted', () => {
    const log = compactedLog({ cleanupPolicy: ['delete'] });
    appendKeyed(log, keyedBatch('a:1'));
    appendKeyed(log, createBatch('keyless'), keyedBatch('b:1'));
    log.updateConfigs({ ...log.configs, cleanupPolicy: ['compact'] });
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['0 a:1', '2 b:1']);
  });

  it('continues in the next round when the offset map is full', () => {
    const log = compactedLog();
    appendKeyed(
      log,
      keyedBatch('a:1'),
      keyedBatch('b:1'),
      keyedBatch('a:2'),
      keyedBatch('b:2 a:3'),
      keyedBatch('x:1'),
    );
    const round = new CleaningRound(log, { firstDirtyOffset: 0, upperBound: 5, dirtyRatio: 1 }, noon, {
      maxKeys: 1,
    });
    while (round.step());
    assert.equal(log.firstDirtyOffset, 1);
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['3 b:2', '4 a:3', '5 x:1']);
  });

  it('finishes below the dirty ratio, even if one batch has more keys than the offset map', () => {
    const log = compactedLog({ minCleanableDirtyRatio: 0.9 });
    appendKeyed(log, keyedBatch('a:1 b:1 c:1'), keyedBatch('a:2 b:2 c:2'), keyedBatch('x:1'));
    for (let count = 0; count < 3; count++) {
      const range = findCleanableRange(log, log.logEndOffset, noon) ?? assert.fail();
      const round = new CleaningRound(log, range, noon, { maxKeys: 2 });
      while (round.step());
    }
    assert.deepEqual(readKeyedRecords(log), ['3 a:2', '4 b:2', '5 c:2', '6 x:1']);
    appendKeyed(log, keyedBatch('x:2'));
    assert.equal(clean(log), undefined);
  });

  it('keeps an empty batch at the end of the cleaned range, so that consumers reach that offset', () => {
    const log = compactedLog();
    const producer = { producerId: 7, producerEpoch: 0 };
    const aborted = keyedBatch('a:2', { ...producer, baseSequence: 0, transactional: true });
    const marker = encodeEndTransactionMarker(
      { type: 'abort', coordinatorEpoch: 0 },
      { id: 7, epoch: 0 },
      noon,
    );
    appendKeyed(log, keyedBatch('a:1'), aborted, marker);
    log.updateConfigs({ ...log.configs, segmentBytes: 1000 });
    log.appendAsLeader(keyedBatch('b:1', { ...producer, baseSequence: 1 }), 0, noon, 'client');
    assert.equal(clean(log)?.upperBound, 2);
    assert.deepEqual(batchRanges(log), ['0-0 1', '1-1 0', '2-2 1', '3-3 1']);
    log.updateConfigs({ ...log.configs, segmentBytes: 1 });
    appendKeyed(log, keyedBatch('x:1'));
    clean(log);
    assert.deepEqual(batchRanges(log), ['0-0 1', '2-2 1', '3-3 1', '4-4 1']);
  });
});

describe('tombstones', () => {
  const retention = { deleteRetentionMs: hourMs };

  it('keeps a tombstone for delete.retention.ms after its first cleaning, using the delete horizon (KIP-534)', () => {
    const log = compactedLog(retention);
    appendKeyed(log, keyedBatch('a:1 b:1'), keyedBatch('a: c:1'), keyedBatch('x:1'));
    clean(log, noon);
    assert.deepEqual(readKeyedRecords(log), ['1 b:1', '2 a:', '3 c:1', '4 x:1']);
    const [, second] = allBatches(log);
    assert.equal(second && header.readDeleteHorizon(second, 0), noon + hourMs);
    assert.deepEqual(
      [...decodeRecords(second ?? Buffer.alloc(0))].map(({ timestamp }) => timestamp),
      [noon, noon],
    );
    appendKeyed(log, keyedBatch('x:2'));
    clean(log, noon + hourMs - 1);
    assert.ok(readKeyedRecords(log).includes('2 a:'));
    appendKeyed(log, keyedBatch('x:3'));
    clean(log, noon + hourMs);
    assert.deepEqual(readKeyedRecords(log), ['1 b:1', '3 c:1', '5 x:2', '6 x:3']);
  });

  it('keeps the original delete horizon when delete.retention.ms changes', () => {
    const log = compactedLog(retention);
    appendKeyed(log, keyedBatch('a:'), keyedBatch('x:1'));
    clean(log, noon);
    log.updateConfigs({ ...log.configs, deleteRetentionMs: 10 * hourMs });
    appendKeyed(log, keyedBatch('x:2'));
    clean(log, noon + 1);
    assert.equal(header.readDeleteHorizon(allBatches(log)[0] ?? Buffer.alloc(0), 0), noon + hourMs);
  });

  it('keeps a tombstone forever if delete.retention.ms is the maximum', () => {
    const log = compactedLog({ deleteRetentionMs: 2 ** 63 });
    appendKeyed(log, keyedBatch('a: b:1'), keyedBatch('x:1'), keyedBatch('x:2'));
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['0 a:', '1 b:1', '2 x:1', '3 x:2']);
    const [first] = allBatches(log);
    const times = [...decodeRecords(first ?? Buffer.alloc(0))].map(({ timestamp }) => timestamp);
    assert.deepEqual(times, [noon, noon]);
  });
});

describe('compaction and producers', () => {
  const producer = (baseSequence: number) => ({ producerId: 7, producerEpoch: 1, baseSequence });

  it('keeps the last batch of a producer for its sequence, even if all its records are removed', () => {
    const log = compactedLog();
    appendKeyed(
      log,
      keyedBatch('a:1', producer(0)),
      keyedBatch('a:2', producer(1)),
      keyedBatch('a:3'),
      keyedBatch('a:4'),
    );
    clean(log);
    assert.deepEqual(batchRanges(log), ['1-1 0', '2-2 1', '3-3 1']);
    const [empty] = allBatches(log);
    assert.ok(empty !== undefined);
    assert.equal(header.readCrc(empty, 0), computeCrc(empty));
    assert.equal(header.readMaxTimestamp(empty, 0), noon);
    // A replica that has only the empty batch knows the next sequence.
    const follower = compactedLog({ segmentBytes: 1000 });
    follower.appendAsFollower(allBatches(log));
    const next = follower.appendAsLeader(keyedBatch('b:1', producer(3)), 1, noon, 'client');
    assert.equal(next.error, errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    assert.equal(follower.appendAsLeader(keyedBatch('b:1', producer(2)), 1, noon, 'client').error, 0);
    // A newer batch now holds the sequence, so the empty batch can be removed.
    appendKeyed(log, keyedBatch('b:1', producer(2)), keyedBatch('x:1'));
    clean(log);
    assert.deepEqual(batchRanges(log), ['3-3 1', '4-4 1', '5-5 1']);
  });

  it('preserves the sequence range of a batch whose last record is removed', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1 b:1', producer(0)), keyedBatch('b:2'), keyedBatch('x:1'));
    clean(log);
    const [first] = allBatches(log);
    assert.ok(first !== undefined);
    assert.deepEqual([header.readBaseSequence(first, 0), header.readLastSequence(first, 0)], [0, 1]);
    assert.deepEqual([header.readProducerId(first, 0), header.readProducerEpoch(first, 0)], [7, 1]);
  });
});

describe('compaction and transactions', () => {
  const sender = { id: 7, epoch: 0, transactional: true };
  const transactional = (baseSequence: number) => ({
    producerId: 7,
    producerEpoch: 0,
    baseSequence,
    transactional: true,
  });
  const writeMarker = (log: Log, type: 'commit' | 'abort'): void => {
    const { segmentBytes } = log.configs;
    log.updateConfigs({ ...log.configs, segmentBytes: 100_000 });
    assert.equal(endTransaction(log, sender, type).error, 0);
    log.updateConfigs({ ...log.configs, segmentBytes });
  };

  it('removes aborted records immediately, and never lets them supersede other records', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1'), keyedBatch('a:2', transactional(0)));
    writeMarker(log, 'abort');
    appendKeyed(
      log,
      keyedBatch('c:1', { producerId: 8, producerEpoch: 0, baseSequence: 0 }),
      keyedBatch('x:1'),
    );
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['0 a:1', '3 c:1', '4 x:1']);
  });

  it('keeps a marker until delete.retention.ms after the last batch of its transaction is removed', () => {
    const log = compactedLog({ deleteRetentionMs: hourMs });
    appendKeyed(log, keyedBatch('a:1', transactional(0)));
    writeMarker(log, 'abort');
    // The producer needs a later batch. Otherwise the aborted batch would be retained for its sequence.
    appendKeyed(log, keyedBatch('a:2', transactional(1)));
    writeMarker(log, 'commit');
    appendKeyed(log, keyedBatch('x:1'), keyedBatch('y:1'));
    assert.equal(log.producers.abortedTransactions(0, 100).length, 1);
    clean(log, noon);
    assert.deepEqual(batchRanges(log), ['1-1 1', '2-2 1', '3-3 1', '4-4 1', '5-5 1']);
    assert.equal(log.producers.abortedTransactions(0, 100).length, 1);
    appendKeyed(log, keyedBatch('y:2'));
    clean(log, noon);
    // Without its records, the aborted transaction is no longer reported, because a consumer might not find
    // its marker.
    assert.equal(log.producers.abortedTransactions(0, 100).length, 0);
    assert.equal(batchRanges(log)[0], '1-1 1');
    appendKeyed(log, keyedBatch('y:3'));
    clean(log, noon + hourMs);
    assert.equal(batchRanges(log)[0], '2-2 1');
    assert.ok(batchRanges(log).includes('3-3 1'), 'the commit marker stays with its record');
  });

  it('stops at the first open transaction', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1'), keyedBatch('a:2'), keyedBatch('b:1', transactional(0)));
    appendKeyed(log, keyedBatch('a:3'), keyedBatch('a:4'));
    assert.equal(clean(log, noon, log.lastStableOffset(log.logEndOffset))?.upperBound, 2);
    assert.deepEqual(readKeyedRecords(log), ['1 a:2', '2 b:1', '3 a:3', '4 a:4']);
  });
});

describe('compaction and compression', () => {
  for (const codec of [1, 2, 3, 4] as const) {
    it(`recompresses a batch with codec ${codec}`, () => {
      const log = compactedLog({}, codecs);
      appendKeyed(
        log,
        keyedBatch('a:1 b:1', { codec, compression: codecs }),
        keyedBatch('a:2'),
        keyedBatch('x:1'),
      );
      clean(log);
      assert.deepEqual(readKeyedRecords(log), ['1 b:1', '2 a:2', '3 x:1']);
      assert.equal(header.readCompressionCodec(allBatches(log)[0] ?? Buffer.alloc(0), 0), codec);
    });
  }

  it('keeps a batch that it cannot decompress, and does not let it supersede other records', () => {
    const log = compactedLog();
    const compressed = keyedBatch('a:2 b:1', { codec: 1, compression: codecs });
    appendKeyed(log, keyedBatch('a:1'), compressed, keyedBatch('x:1'));
    clean(log);
    assert.deepEqual(batchRanges(log), ['0-0 1', '1-2 2', '3-3 1']);
  });
});

describe('cleaned segments', () => {
  it('merges segments as long as they fit in segment.bytes', () => {
    const size = keyedBatch('a:1').length;
    const log = compactedLog({ segmentBytes: size * 2 });
    appendKeyed(log, ...['a:1', 'b:1', 'a:2', 'b:2', 'c:1', 'd:1', 'x:1'].map((pair) => keyedBatch(pair)));
    assert.equal(log.segments.length, 4);
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['2 a:2', '3 b:2', '4 c:1', '5 d:1', '6 x:1']);
    appendKeyed(log, keyedBatch('e:1'), keyedBatch('f:1'));
    clean(log);
    assert.deepEqual(
      log.segments.map(({ baseOffset, sizeBytes }) => [baseOffset, sizeBytes / size]),
      [
        [0, 2],
        [4, 2],
        [6, 2],
        [8, 1],
      ],
    );
  });

  it('supports reads, searches and truncation across offset gaps', () => {
    const log = compactedLog();
    appendKeyed(log, ...['a:1', 'b:1', 'a:2', 'a:3', 'a:4', 'b:2', 'x:1'].map((pair) => keyedBatch(pair)));
    clean(log);
    assert.deepEqual(readKeyedRecords(log), ['4 a:4', '5 b:2', '6 x:1']);
    for (const from of [0, 1, 3, 4]) {
      const { records, nextOffset } = log.read(from, 1, 7, true);
      assert.equal(header.readBaseOffset(records[0] ?? Buffer.alloc(0), 0), 4);
      assert.equal(nextOffset, 5);
    }
    assert.deepEqual(log.read(0, 1000, 4, true), { records: [], bytes: 0, nextOffset: 0 });
    assert.equal(log.offsetForTimestamp(noon, 7)?.offset, 4);
    assert.equal(log.maxTimestampOffset(7)?.offset, 4);
    log.truncateTo(3);
    assert.deepEqual([log.logEndOffset, log.firstDirtyOffset, log.sizeBytes], [3, 3, 0]);
    assert.equal(log.read(1, 1000, 3, true).nextOffset, 3);
    appendKeyed(log, keyedBatch('c:1'), keyedBatch('c:2'));
    assert.deepEqual(readKeyedRecords(log), ['3 c:1', '4 c:2']);
  });

  it('leaves the leader epoch cache unchanged', () => {
    const log = compactedLog({ segmentBytes: 1000 });
    for (const epoch of [1, 2, 3]) log.appendAsLeader(keyedBatch('a:1'), epoch, noon, 'client');
    log.appendAsLeader(keyedBatch('x:1'), 3, noon, 'client');
    const entries = [...log.epochs.entries];
    log.updateConfigs({ ...log.configs, segmentBytes: 1 });
    clean(log);
    assert.equal(entries.length, 3);
    assert.deepEqual(log.epochs.entries, entries);
  });

  it('applies retention with compact,delete, including to empty segments', () => {
    const log = compactedLog({ cleanupPolicy: ['compact', 'delete'], retentionMs: hourMs, segmentBytes: 1 });
    appendKeyed(log, ...['a:1', 'a:2', 'a:3', 'b:1'].map((pair) => keyedBatch(pair)));
    clean(log);
    assert.equal(log.segments[0]?.sizeBytes, 0);
    log.enforceRetention(noon + hourMs, 4);
    assert.equal(log.logStartOffset, 0);
    log.enforceRetention(noon + hourMs + 1, 4);
    assert.deepEqual([log.logStartOffset, log.sizeBytes], [4, 0]);
  });

  it('does not rewrite unchanged segments, so that replicas keep sharing their buffers', () => {
    const log = compactedLog();
    appendKeyed(log, keyedBatch('a:1'), keyedBatch('b:1'), keyedBatch('x:1'));
    const before = [...log.segments];
    clean(log);
    assert.ok(before.every((segment, index) => segment === log.segments[index]));
  });
});

describe('CleaningRound', () => {
  const createLargeLog = (count = 40): Log => {
    const log = compactedLog({ segmentBytes: 2 ** 20 });
    for (let index = 0; index < count; index++) {
      appendKeyed(log, keyedBatch(`k${index % 2}:${'v'.repeat(50_000)}`));
    }
    return log;
  };

  it('runs in small steps, and allows reads and appends between them', () => {
    const log = createLargeLog();
    const view = log.read(0, 1000, 100, true).records[0];
    const originalBytes = Buffer.from(view ?? []);
    const round = new CleaningRound(log, { firstDirtyOffset: 0, upperBound: 20, dirtyRatio: 1 }, noon);
    let steps = 1;
    while (round.step()) {
      steps += 1;
      appendKeyed(log, keyedBatch('x:1'));
      assert.ok(log.read(0, 2 ** 30, log.logEndOffset, true).bytes > 0);
    }
    assert.ok(steps > 5, `${steps} steps`);
    assert.ok(view?.equals(originalBytes));
    assert.equal(
      log.sizeBytes,
      log.segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    );
  });

  it('stops when the log is truncated, emptied or no longer compacted', () => {
    const changes: ((log: Log) => void)[] = [
      (log) => log.truncateTo(5),
      (log) => log.truncateFullyAndStartAt(100),
      (log) => log.updateConfigs({ ...log.configs, cleanupPolicy: ['delete'] }),
    ];
    for (const change of changes) {
      const log = createLargeLog();
      const round = new CleaningRound(log, { firstDirtyOffset: 0, upperBound: 20, dirtyRatio: 1 }, noon);
      assert.ok(round.step());
      change(log);
      const remaining = readKeyedRecords(log);
      assert.equal(round.step(), false);
      assert.deepEqual(readKeyedRecords(log), remaining);
    }
  });

  it('stops when DeleteRecords has removed the segments that it was about to replace', () => {
    const log = createLargeLog();
    const round = new CleaningRound(log, { firstDirtyOffset: 0, upperBound: 20, dirtyRatio: 1 }, noon);
    assert.ok(round.step());
    log.advanceLogStartOffset(39);
    while (round.step());
    assert.deepEqual([log.logStartOffset, log.firstDirtyOffset], [39, 39]);
    assert.equal(readKeyedRecords(log).length, 1);
  });

  it('releases the memory of replaced segments once it is no longer referenced', () => {
    const log = createLargeLog(90);
    const before = allocatedBytes(log);
    assert.ok(before > 4_500_000, `${before} bytes`);
    clean(log);
    // Two batches remain of four segments. The active segment may share a chunk with the previous one.
    const after = allocatedBytes(log);
    assert.ok(after < 1_600_000, `${after} of ${before} bytes`);
    log.updateConfigs({ ...log.configs, cleanupPolicy: ['delete'], retentionMs: 1 });
    log.enforceRetention(noon + hourMs, log.logEndOffset);
    assert.equal(allocatedBytes(log), 0);
  });
});

function computeCrc(batch: Buffer): number {
  return crc32c(batch, header.crcStart, batch.length);
}
