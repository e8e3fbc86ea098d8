import assert from 'node:assert/strict';
import { crc32c } from '../../../../../src/formats/protocol/crc32c.ts';
import * as header from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import {
  allBatches,
  allocatedBytes,
  append,
  createBatch,
  createLog,
  formatRecords,
  noon,
} from './batches.ts';

const unlimitedBytes = Number.MAX_SAFE_INTEGER;

describe('Log: append as leader', () => {
  it('assigns offsets and the leader epoch, and leaves all other bytes unchanged', () => {
    const log = createLog({}, 100);
    append(log, createBatch('a', 'b'));
    const sent = createBatch('c', 'd', 'e');
    const original = Buffer.from(sent);
    const result = log.appendAsLeader(sent, 7, noon, 'client');
    assert.deepEqual(result, {
      error: 0,
      firstOffset: 102,
      lastOffset: 104,
      logAppendTime: -1,
      duplicate: false,
    });
    assert.ok(sent.equals(original), 'the bytes of the caller changed');
    const stored = allBatches(log)[1];
    assert.ok(stored !== undefined);
    assert.equal(header.readBaseOffset(stored, 0), 102);
    assert.equal(header.readLeaderEpoch(stored, 0), 7);
    assert.ok(stored.subarray(16).equals(sent.subarray(16)));
    assert.deepEqual([log.logStartOffset, log.logEndOffset], [100, 105]);
  });

  it('copies the batch, so that the socket can reuse its buffer immediately', () => {
    const log = createLog();
    const sent = createBatch('precious');
    append(log, sent);
    sent.fill(0);
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 1, true).records), ['0:precious']);
  });

  it('sets the timestamp and updates the CRC with LogAppendTime', () => {
    const log = createLog({ messageTimestampType: 'LogAppendTime' });
    const result = log.appendAsLeader(createBatch('a', 'b'), 0, noon + 5, 'client');
    assert.equal(result.logAppendTime, noon + 5);
    const [stored] = allBatches(log);
    assert.ok(stored !== undefined);
    assert.ok(header.isLogAppendTime(stored, 0));
    assert.equal(header.readCrc(stored, 0), crc32c(stored, header.crcStart));
    assert.deepEqual(
      Array.from(decodeRecords(stored), (record) => record.timestamp),
      [noon + 5, noon + 5],
    );
  });

  it('accepts multiple batches from a coordinator or the Raft leader', () => {
    const log = createLog();
    const result = log.appendAsLeader(
      Buffer.concat([createBatch('a'), createBatch('b', 'c')]),
      2,
      noon,
      'raft',
    );
    assert.deepEqual([result.error, result.firstOffset, result.lastOffset], [0, 0, 2]);
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 3, true).records), ['0:a', '1:b', '2:c']);
  });

  it('appends nothing if any batch is rejected', () => {
    const log = createLog();
    const bad = createBatch('b');
    bad[bad.length - 1] = 0xff;
    const result = log.appendAsLeader(Buffer.concat([createBatch('a'), bad]), 0, noon, 'coordinator');
    assert.deepEqual([result.error, result.firstOffset], [2, -1]);
    assert.deepEqual([log.logEndOffset, log.sizeBytes], [0, 0]);
  });

  it('ignores a trailing partial batch, as Kafka does', () => {
    const log = createLog();
    append(log, Buffer.concat([createBatch('a'), createBatch('b').subarray(0, 30)]));
    assert.equal(log.logEndOffset, 1);
  });

  it('records the start offset of each leader epoch', () => {
    const log = createLog();
    for (const [value, epoch] of [
      ['a', 1],
      ['b', 1],
      ['c', 4],
    ] as const) {
      log.appendAsLeader(createBatch(value), epoch, noon, 'client');
    }
    assert.deepEqual(log.epochs.entries, [
      { epoch: 1, startOffset: 0 },
      { epoch: 4, startOffset: 2 },
    ]);
    log.truncateTo(2);
    assert.equal(log.epochs.latestEpoch, 1);
  });
});

describe('Log: read', () => {
  const log = createLog();
  const batches = [createBatch('a'), createBatch('b', 'c', 'd'), createBatch('e'), createBatch('f', 'g')];
  append(log, ...batches);
  const sizes = batches.map((batch) => batch.length);
  const [first = 0, second = 0] = sizes;

  it('returns the whole batch that contains the offset', () => {
    const read = log.read(2, second, 7, false);
    assert.deepEqual(formatRecords(read.records), ['1:b', '2:c', '3:d']);
    assert.deepEqual([read.bytes, read.nextOffset], [second, 4]);
  });

  it('returns adjacent batches as one view', () => {
    assert.equal(log.read(0, unlimitedBytes, 7, false).records.length, 1);
  });

  it('returns a batch larger than maxBytes only with minOneBatch (KIP-74)', () => {
    assert.deepEqual(formatRecords(log.read(1, 10, 7, true).records), ['1:b', '2:c', '3:d']);
    assert.deepEqual(log.read(1, 10, 7, false), { records: [], bytes: 0, nextOffset: 1 });
    assert.deepEqual(formatRecords(log.read(0, first + 10, 7, true).records), ['0:a']);
  });

  it('returns only whole batches below the upper bound', () => {
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 5, true).records), [
      '0:a',
      '1:b',
      '2:c',
      '3:d',
      '4:e',
    ]);
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 3, true).records), ['0:a']);
    assert.deepEqual(log.read(1, unlimitedBytes, 1, true), { records: [], bytes: 0, nextOffset: 1 });
  });

  it('returns nothing for an offset outside the log', () => {
    for (const offset of [-1, 7, 8]) {
      assert.deepEqual(log.read(offset, unlimitedBytes, 7, true), {
        records: [],
        bytes: 0,
        nextOffset: offset,
      });
    }
  });
});

describe('Log: memory', () => {
  const kilobyte = 'x'.repeat(1000);

  it('shares buffers between three replicas', () => {
    const leader = createLog();
    const followers = [createLog(), createLog()];
    for (let index = 0; index < 4000; index++) {
      append(leader, createBatch(kilobyte));
      // One follower fetches after every batch, the other only occasionally.
      if (index % 7 === 0)
        followers[1]?.appendAsFollower(leader.read(followers[1].logEndOffset, 5000, 4000, true).records);
      followers[0]?.appendAsFollower(leader.read(index, unlimitedBytes, index + 1, true).records);
    }
    while (followers[1] !== undefined && followers[1].logEndOffset < leader.logEndOffset) {
      followers[1].appendAsFollower(leader.read(followers[1].logEndOffset, 100_000, 4000, true).records);
    }
    for (const follower of followers) {
      assert.deepEqual([follower.logEndOffset, follower.sizeBytes], [4000, leader.sizeBytes]);
      assert.ok(Buffer.concat(allBatches(follower)).equals(Buffer.concat(allBatches(leader))));
    }
    const leaderBytes = allocatedBytes(leader);
    assert.equal(allocatedBytes(leader, ...followers), leaderBytes);
    assert.ok(leaderBytes < leader.sizeBytes * 1.3, `${leaderBytes} bytes behind ${leader.sizeBytes}`);
  });

  it('uses more than 90% of the allocated memory for any batch size', () => {
    for (const size of [200, 5000, 63_000, 66_000, 300_000, 900_000]) {
      const log = createLog();
      const batch = createBatch('y'.repeat(size));
      while (log.sizeBytes < 24_000_000) append(log, batch);
      // The unused part of the last chunk is not waste, because future batches will fill it.
      const used = log.sizeBytes / (allocatedBytes(log) - 1024 * 1024);
      assert.ok(used > 0.9, `batches of ${size} bytes use ${used.toFixed(2)}`);
    }
  });

  it('allocates nothing for an empty log, and little for a small one', () => {
    const log = createLog();
    assert.equal(allocatedBytes(log), 0);
    append(log, createBatch('small'));
    assert.ok(allocatedBytes(log) <= 1024);
  });

  it('uses few index bytes per batch, but has an index entry for every 4 KB', () => {
    for (const [size, limit] of [
      [1000, 12],
      [1, 1],
    ] as const) {
      const log = createLog({ segmentBytes: 500_000 });
      const batch = createBatch('z'.repeat(size));
      for (let index = 0; index < 20_000; index++) append(log, batch);
      const indexBytes = log.segments.reduce((sum, segment) => sum + segment.indexBytes, 0);
      assert.ok(indexBytes / 20_000 < limit, `${indexBytes / 20_000} bytes per batch of ${size}`);
      assert.ok(indexBytes / 24 > log.sizeBytes / 5000, `${indexBytes / 24} entries`);
    }
  });

  it('never overwrites bytes, so that a response that is still being sent stays valid', () => {
    const log = createLog();
    append(log, createBatch('a'), createBatch('b'), createBatch('c'));
    const { records } = log.read(0, unlimitedBytes, 3, true);
    const before = Buffer.from(Buffer.concat(records));
    log.truncateTo(1);
    append(log, createBatch('B'), createBatch('C'));
    log.truncateFullyAndStartAt(0);
    append(log, createBatch('A'));
    assert.ok(Buffer.concat(records).equals(before));
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 1, true).records), ['0:A']);
  });

  it('releases memory when segments are deleted', () => {
    const log = createLog({ segmentBytes: 100_000, retentionBytes: 300_000 });
    const batch = createBatch(kilobyte);
    for (let index = 0; index < 3000; index++) append(log, batch);
    const before = allocatedBytes(log);
    assert.ok(log.enforceRetention(noon, log.logEndOffset) > 2_000_000);
    assert.ok(allocatedBytes(log) < before - 1_000_000);
  });

  it('starts with a small chunk again after retention has emptied the log', () => {
    const log = createLog({ retentionMs: 1000 });
    for (let index = 0; index < 100; index++) append(log, createBatch(kilobyte));
    log.enforceRetention(noon + 2000, 100);
    assert.equal(log.sizeBytes, 0);
    append(log, createBatch('small'));
    assert.ok(allocatedBytes(log) <= 1024);
  });
});

describe('Log: follower', () => {
  it('does not merge batches that are not adjacent in memory', () => {
    const leader = createLog();
    append(leader, createBatch('a'), createBatch('b'), createBatch('c'));
    const [a, , c] = allBatches(leader);
    assert.ok(a !== undefined && c !== undefined);
    const follower = createLog();
    follower.appendAsFollower([a, c]);
    assert.deepEqual(formatRecords(follower.read(0, unlimitedBytes, 3, true).records), ['0:a', '2:c']);
  });

  it('lets an empty follower start inside a batch after DeleteRecords has moved the log start offset of the leader', () => {
    const leader = createLog();
    append(leader, createBatch('a', 'b', 'c'), createBatch('d'));
    leader.advanceLogStartOffset(2);
    const follower = createLog();
    follower.truncateFullyAndStartAt(2);
    follower.appendAsFollower(leader.read(2, unlimitedBytes, 4, true).records);
    assert.deepEqual([follower.logStartOffset, follower.logEndOffset], [2, 4]);
    assert.deepEqual(follower.epochs.entries, leader.epochs.entries);
    const [read, expected] = [follower, leader].map((log) =>
      formatRecords(log.read(2, unlimitedBytes, 4, true).records),
    );
    assert.deepEqual(read, expected);
    const late = createLog();
    late.truncateFullyAndStartAt(3);
    assert.throws(() => late.appendAsFollower([createBatch('a', 'b', 'c')]), { name: 'InvariantError' });
  });

  it('accepts batches with offset gaps, but rejects a batch below the log end offset', () => {
    const follower = createLog();
    const batchAt = (baseOffset: number): Buffer =>
      encodeBatch({ records: [{ key: null, value: Buffer.from('v') }], baseOffset, leaderEpoch: 3 });
    follower.appendAsFollower([Buffer.concat([batchAt(0), batchAt(5)])]);
    assert.deepEqual(formatRecords(follower.read(1, unlimitedBytes, 6, true).records), ['5:v']);
    assert.equal(follower.logEndOffset, 6);
    assert.throws(() => follower.appendAsFollower([batchAt(5)]), { name: 'InvariantError' });
  });
});

describe('Log: start and truncation', () => {
  it('truncates fully and starts at the given offset', () => {
    const log = createLog();
    append(log, createBatch('a'), createBatch('b'));
    log.truncateFullyAndStartAt(40);
    assert.deepEqual([log.logStartOffset, log.logEndOffset, log.sizeBytes], [40, 40, 0]);
    assert.deepEqual([log.epochs.latestEpoch, log.read(40, 100, 40, true).bytes], [undefined, 0]);
    append(log, createBatch('c'));
    assert.deepEqual(formatRecords(log.read(40, unlimitedBytes, 41, true).records), ['40:c']);
  });

  it('removes an empty epoch at the log end offset, even if no record is truncated', () => {
    const log = createLog();
    log.appendAsLeader(createBatch('a'), 1, noon, 'client');
    log.epochs.assign(2, log.logEndOffset);
    log.truncateTo(log.logEndOffset);
    assert.equal(log.epochs.latestEpoch, 1);
  });

  it('can be truncated repeatedly inside its first batch', () => {
    const log = createLog();
    append(log, createBatch('a', 'b', 'c', 'd'));
    for (const offset of [3, 2, 1]) {
      log.truncateTo(offset);
      assert.deepEqual([log.logEndOffset, log.sizeBytes, log.segments.length], [offset, 0, 0]);
    }
    append(log, createBatch('e'));
    assert.deepEqual(formatRecords(log.read(0, unlimitedBytes, 2, true).records), ['1:e']);
  });

  it('only advances the log start offset, which may fall inside a batch', () => {
    const log = createLog();
    append(log, createBatch('a', 'b', 'c'));
    log.advanceLogStartOffset(2);
    log.advanceLogStartOffset(1);
    assert.equal(log.logStartOffset, 2);
    assert.equal(log.read(1, unlimitedBytes, 3, true).bytes, 0);
    assert.deepEqual(formatRecords(log.read(2, unlimitedBytes, 3, true).records), ['0:a', '1:b', '2:c']);
    log.advanceLogStartOffset(3);
    assert.deepEqual([log.logStartOffset, log.logEndOffset, log.sizeBytes], [3, 3, 0]);
    log.advanceLogStartOffset(10);
    assert.deepEqual([log.logStartOffset, log.logEndOffset], [10, 10]);
  });
});
