/** Tests which records are read from fetched batches, and how the position advances. */
import assert from 'node:assert/strict';
import { readFetchedRecords } from '../../../../src/client/consume/recordReader.ts';
import { codecs } from '../../../../src/formats/compression/codecs.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { controlRecordType, encodeControlKey } from '../../../../src/formats/protocol/controlRecords.ts';
import { encodeBatch, type NewBatch } from '../../../../src/formats/protocol/records.ts';

const allDeltas = [0, 1, 2, 3, 4];

/** Creates a batch that spans offsets 10 to 14 and has records only at the given deltas. */
function batch(change: Partial<NewBatch>, deltas: readonly number[]): Buffer {
  return encodeBatch({
    baseOffset: 10,
    lastOffsetDelta: 4,
    records: deltas.map((offsetDelta) => ({
      offsetDelta,
      timestamp: 1000 + offsetDelta,
      key: null,
      value: Buffer.from(`v${offsetDelta}`),
    })),
    ...change,
  });
}

function read(
  position: { offset: number; until?: number },
  batches: readonly Buffer[],
  transactions: Parameters<typeof readFetchedRecords>[2] = {},
): { records: readonly StoredRecord[]; offsets: readonly number[]; next: number } {
  const cursor = { topic: 't', partition: 0, ...position };
  const iterator = readFetchedRecords(cursor, Buffer.concat(batches), transactions);
  const records = [...{ [Symbol.iterator]: () => iterator }].filter((record) => record !== undefined);
  return { records, offsets: records.map(({ offset }) => offset), next: cursor.offset };
}

describe('readFetchedRecords', () => {
  it('skips the records before the requested offset in the first batch', () => {
    assert.deepEqual(read({ offset: 12 }, [batch({}, allDeltas)]).offsets, [12, 13, 14]);
  });

  it('advances past offsets that compaction removed', () => {
    const { records, next } = read({ offset: 10 }, [batch({}, [0, 2])]);
    assert.deepEqual(
      records.map(({ offset, timestamp }) => [offset, timestamp]),
      [
        [10, 1000],
        [12, 1002],
      ],
    );
    assert.equal(next, 15);
  });

  it('skips control records and advances past them', () => {
    const { offsets, next } = read({ offset: 10 }, [batch({ control: true }, [0])]);
    assert.deepEqual([offsets, next], [[], 15]);
  });

  it('uses the log append time if the batch has one', () => {
    const [record] = read({ offset: 14 }, [batch({ logAppendTime: 2000 }, [4])]).records;
    assert.equal(record?.timestamp, 2000);
  });

  it('never moves the position backwards', () => {
    assert.equal(read({ offset: 99 }, [batch({}, [0])]).next, 99);
  });

  it('ignores a truncated batch at the end of a response', () => {
    const truncated = batch({ baseOffset: 15 }, allDeltas).subarray(0, 80);
    const { offsets, next } = read({ offset: 10 }, [batch({}, allDeltas), truncated]);
    assert.deepEqual([offsets, next], [[10, 11, 12, 13, 14], 15]);
  });

  it('stops before the `until` offset and advances past the batch', () => {
    const { offsets, next } = read({ offset: 11, until: 13 }, [batch({}, allDeltas)]);
    assert.deepEqual([offsets, next], [[11, 12], 15]);
  });

  it('advances past a batch that cannot be decompressed', () => {
    const position = { topic: 't', partition: 0, offset: 10 };
    const broken = batch({ codec: 1, compression: codecs }, allDeltas);
    broken.fill(0xff, 70);
    assert.throws(() => readFetchedRecords(position, broken).next(), /cannot be decompressed/);
    assert.equal(position.offset, 15);
  });
});

describe('readFetchedRecords with transactions', () => {
  const singleRecordBatch = (baseOffset: number, change: Partial<NewBatch> = {}): Buffer =>
    batch({ baseOffset, lastOffsetDelta: 0, producerId: 7, transactional: true, ...change }, [0]);
  const marker = (baseOffset: number, type: 'abort' | 'commit', producerId = 7): Buffer => {
    const record = { key: encodeControlKey(controlRecordType[type]), value: Buffer.alloc(6) };
    return singleRecordBatch(baseOffset, { producerId, control: true, records: [record] });
  };
  const batches = [
    singleRecordBatch(10),
    singleRecordBatch(11),
    singleRecordBatch(12, { producerId: 8 }),
    singleRecordBatch(13, { transactional: false }),
    marker(14, 'abort'),
    singleRecordBatch(15),
  ];
  const aborted = [{ producerId: 7, firstOffset: 11 }];
  const outcomes = (records: readonly StoredRecord[]) =>
    records.map(({ offset, transaction }) => [offset, transaction?.outcome]);

  it('skips the records of an aborted producer up to its marker', () => {
    assert.deepEqual(read({ offset: 10 }, batches, { aborted }).offsets, [10, 12, 13, 15]);
    assert.deepEqual(read({ offset: 10 }, batches).offsets, [10, 11, 12, 13, 15]);
  });

  it('marks aborted records instead of skipping them if transactions are tracked', () => {
    const { records } = read({ offset: 10 }, batches, {
      aborted,
      isolation: 'read_committed',
      open: new Map(),
    });
    assert.deepEqual(outcomes(records), [
      [10, undefined],
      [11, 'aborted'],
      [12, undefined],
      [13, undefined],
      [15, undefined],
    ]);
  });

  it('marks records as open until their transaction ends, even in a later response', () => {
    const open = new Map();
    const first = read({ offset: 10 }, [singleRecordBatch(10), singleRecordBatch(11, { producerId: 8 })], {
      open,
    }).records;
    assert.deepEqual(outcomes(first), [
      [10, 'open'],
      [11, 'open'],
    ]);
    const later = [
      singleRecordBatch(12),
      marker(13, 'commit'),
      marker(14, 'abort', 8),
      singleRecordBatch(15),
    ];
    const second = read({ offset: 12 }, later, { open }).records;
    assert.deepEqual(outcomes([...first, ...second]), [
      [10, 'committed'],
      [11, 'aborted'],
      [12, 'committed'],
      [15, 'open'],
    ]);
    assert.equal(open.size, 1);
  });
});

describe('StoredRecord', () => {
  it('has storage details, with one batch object shared by the records of a batch', () => {
    const record = { key: Buffer.from('key'), value: Buffer.from('v'), headers: [{ key: 'h', value: null }] };
    const stored = batch(
      { records: [record, record], codec: 4, compression: codecs, leaderEpoch: 3, producerId: 9 },
      [],
    );
    const [first, second] = read({ offset: 10 }, [stored]).records;
    assert.deepEqual(first?.batch, {
      baseOffset: 10,
      lastOffset: 14,
      records: 2,
      bytes: stored.length,
      compression: 'zstd',
      leaderEpoch: 3,
      timestampType: 'CreateTime',
      producerId: 9,
      transactional: false,
    });
    assert.equal(second?.batch, first?.batch);
    // `size` counts the key, the value and the header key. `storedSize` adds lengths, deltas and counts.
    assert.deepEqual([first?.size, first?.storedSize], [5, 14]);
    assert.deepEqual(first?.headers, [{ key: 'h', value: null }]);
  });
});
