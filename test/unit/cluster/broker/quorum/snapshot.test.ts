/** Tests that snapshots use Kafka's checkpoint format, and that decoding validates them. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  decodeSnapshot,
  encodeSnapshot,
  snapshotTimestamp,
} from '../../../../../src/cluster/broker/quorum/snapshot.ts';
import { SnapshotStore } from '../../../../../src/cluster/broker/quorum/snapshotStore.ts';
import {
  batchPositions,
  isControl,
  RecordError,
  readBaseOffset,
  readLeaderEpoch,
  readRecordCount,
} from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../../../src/formats/protocol/records.ts';

const id = { offset: 123, epoch: 4 };

function createSnapshot(count: number) {
  const records = Array.from({ length: count }, (_, index) => Buffer.from(`record ${index}`));
  return encodeSnapshot(id, { lastContainedLogTimestamp: 5_000, records });
}

describe('snapshot encoding', () => {
  it('writes a header, batches of at most 1024 records and a footer, with offsets from 0 and the snapshot epoch', () => {
    const { bytes } = createSnapshot(2500);
    const batches = [...batchPositions(bytes)].map((position) => [
      isControl(bytes, position),
      readBaseOffset(bytes, position),
      readRecordCount(bytes, position),
      readLeaderEpoch(bytes, position),
    ]);
    assert.deepEqual(batches, [
      [true, 0, 1, 4],
      [false, 1, 1024, 4],
      [false, 1025, 1024, 4],
      [false, 2049, 452, 4],
      [true, 2501, 1, 4],
    ]);
  });

  it("encodes the header and footer exactly like Kafka's control records", () => {
    const { bytes } = createSnapshot(0);
    const records = [...batchPositions(bytes)].flatMap((position) => [
      ...decodeRecords(bytes.subarray(position)),
    ]);
    const hex = records.map(({ key, value }) => [key?.toString('hex'), value?.toString('hex')]);
    // The keys have version 0 and types 3 and 4. The header has version 0, timestamp 5000 and no tagged
    // fields.
    assert.deepEqual(hex, [
      ['00000003', '00000000000000001388' + '00'],
      ['00000004', '000000'],
    ]);
  });

  it('round-trips the timestamp and the records', () => {
    const snapshot = createSnapshot(1500);
    const { lastContainedLogTimestamp, records } = decodeSnapshot(snapshot);
    assert.equal(lastContainedLogTimestamp, 5_000);
    assert.equal(snapshotTimestamp(snapshot), 5_000);
    assert.equal(records.length, 1500);
    assert.equal(String(records[1499]), 'record 1499');
  });

  it('is deterministic', () => {
    assert.ok(createSnapshot(10).bytes.equals(createSnapshot(10).bytes));
  });

  it('rejects a flipped bit, a truncated snapshot and trailing bytes', async () => {
    const { bytes } = createSnapshot(20);
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.nat(7), (byteIndex, bit) => {
        const damaged = Buffer.from(bytes);
        damaged.writeUInt8(bytes.readUInt8(byteIndex) ^ (1 << bit), byteIndex);
        // The base offset is not covered by the checksum, and it is not used.
        if ([...batchPositions(bytes)].some((position) => byteIndex >= position && byteIndex < position + 8))
          return;
        assert.throws(() => decodeSnapshot({ ...id, bytes: damaged }), RecordError);
      }),
    );
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), (length) => {
        assert.throws(() => decodeSnapshot({ ...id, bytes: bytes.subarray(0, length) }), RecordError);
      }),
    );
    assert.throws(() => decodeSnapshot({ ...id, bytes: Buffer.concat([bytes, bytes]) }), RecordError);
  });

  it('rejects a snapshot with a mismatched epoch', () => {
    assert.throws(() => decodeSnapshot({ ...createSnapshot(1), epoch: 5 }), RecordError);
  });
});

describe('SnapshotStore', () => {
  const snapshotAt = (offset: number) =>
    encodeSnapshot({ offset, epoch: 1 }, { lastContainedLogTimestamp: 0, records: [] });

  it('sorts and deduplicates snapshots, finds them by offset and epoch, and removes the oldest first', () => {
    const store = new SnapshotStore();
    const ten = snapshotAt(10);
    for (const snapshot of [snapshotAt(20), ten, snapshotAt(10), snapshotAt(30)]) store.add(snapshot);
    assert.deepEqual(
      store.all.map(({ offset }) => offset),
      [10, 20, 30],
    );
    assert.equal(store.find({ offset: 10, epoch: 1 }), ten);
    assert.equal(store.find({ offset: 10, epoch: 2 }), undefined);
    assert.equal(store.sizeBytes, 3 * ten.bytes.length);
    store.removeBefore(20);
    assert.deepEqual([store.earliest?.offset, store.latest?.offset], [20, 30]);
  });
});
