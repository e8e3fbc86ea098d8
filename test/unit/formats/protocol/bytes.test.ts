import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { isExactInt64, ProtocolError, Reader, Writer } from '../../../../src/formats/protocol/bytes.ts';

const readerFromHex = (hex: string): Reader => new Reader(Buffer.from(hex.replaceAll(' ', ''), 'hex'));
const writeToHex = (write: (writer: Writer) => void): string => {
  const writer = new Writer();
  write(writer);
  return Buffer.concat(writer.finish()).toString('hex');
};
const assertProtocolError = (act: () => unknown): void => assert.throws(act, ProtocolError);

describe('Reader', () => {
  it('rejects 64-bit integers that are not safe integers', () => {
    assert.equal(readerFromHex('001fffffffffffff').int64(), Number.MAX_SAFE_INTEGER);
    assert.equal(readerFromHex('ffe0000000000001').int64(), Number.MIN_SAFE_INTEGER);
    assert.equal(readerFromHex('ffffffffffffffff').int64(), -1);
    assertProtocolError(() => readerFromHex('0020000000000000').int64());
    assertProtocolError(() => readerFromHex('ffe0000000000000').int64());
    assert.throws(() => readerFromHex('7ffffffffffffffe').int64(), /9223372036854775806 is not a safe/);
  });

  it('reads Long.MAX_VALUE and Long.MIN_VALUE as infinities', () => {
    assert.equal(readerFromHex('7fffffffffffffff').int64(), Number.POSITIVE_INFINITY);
    assert.equal(readerFromHex('8000000000000000').int64(), Number.NEGATIVE_INFINITY);
    assertProtocolError(() => readerFromHex('7fffffffffffff').int64());
  });

  it('reads every 64-bit integer of a request, and writes it back exactly or not at all', async () => {
    const nearLimit = fc
      .tuple(fc.constantFrom(-(2n ** 53n), 2n ** 53n), fc.bigInt(-2n, 2n))
      .map(([limit, distance]) => limit + distance);
    await fc.assert(
      fc.property(fc.oneof(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), nearLimit), (sent) => {
        const bytes = Buffer.alloc(8);
        bytes.writeBigInt64BE(sent);
        const value = Reader.forRequest(bytes).int64();
        const write = (): string => writeToHex((writer) => writer.int64(value));
        assert.equal(value > 0, sent > 0n);
        if (isExactInt64(value)) assert.equal(write(), bytes.toString('hex'));
        else assertProtocolError(write);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('rejects varints longer than 32 bits', () => {
    assert.equal(readerFromHex('ffffffff0f').unsignedVarint(), 0xffffffff);
    assert.equal(readerFromHex('8000').unsignedVarint(), 0);
    assertProtocolError(() => readerFromHex('ffffffff1f').unsignedVarint());
    assertProtocolError(() => readerFromHex('808080808001').unsignedVarint());
    assertProtocolError(() => readerFromHex('ffff').unsignedVarint());
  });

  it('returns views instead of copies', () => {
    const bytes = Buffer.from('abcdef');
    const reader = new Reader(bytes);
    reader.skip(2);
    const view = reader.view(3);
    assert.equal(view.toString(), 'cde');
    assert.equal(view.buffer, bytes.buffer);
  });

  it('rejects reads past the end and negative lengths', () => {
    assertProtocolError(() => readerFromHex('00').int16());
    assertProtocolError(() => readerFromHex('0000').view(3));
    assertProtocolError(() => readerFromHex('0000').view(-1));
    assertProtocolError(() => readerFromHex('0000').skip(3));
    assertProtocolError(() => readerFromHex('00').string(2));
  });

  it('rejects a count that exceeds the remaining bytes', () => {
    assert.equal(readerFromHex('0000').count(2), 2);
    assertProtocolError(() => readerFromHex('0000').count(3));
    assertProtocolError(() => readerFromHex('').count(0x7fffffff));
  });

  it('rejects strings longer than Kafka allows', () => {
    const long = new Reader(Buffer.alloc(40_000, 'a'));
    assert.equal(long.string(0x7fff).length, 0x7fff);
    assertProtocolError(() => new Reader(Buffer.alloc(40_000, 'a')).string(0x8000));
  });
});

describe('Writer', () => {
  it('rejects out-of-range values', () => {
    for (const value of [128, -129, 0.5, Number.NaN]) assertProtocolError(() => new Writer().int8(value));
    for (const value of [0x8000, -0x8001, 1.5]) assertProtocolError(() => new Writer().int16(value));
    for (const value of [-1, 0x10000]) assertProtocolError(() => new Writer().uint16(value));
    for (const value of [2 ** 31, -(2 ** 31) - 1, Number.NaN])
      assertProtocolError(() => new Writer().int32(value));
    for (const value of [2 ** 53, 2 ** 63, 0.5, Number.NaN])
      assertProtocolError(() => new Writer().int64(value));
    for (const value of [-1, 2 ** 32]) assertProtocolError(() => new Writer().unsignedVarint(value));
    for (const value of ['', 'AAAA', 'A'.repeat(23), '!'.repeat(22)])
      assertProtocolError(() => new Writer().uuid(value));
    assertProtocolError(() => new Writer().string('a'.repeat(0x8000), 0x8000));
  });

  it('writes integers as Kafka does', () => {
    assert.equal(
      writeToHex((writer) => writer.int64(-2)),
      'fffffffffffffffe',
    );
    assert.equal(
      writeToHex((writer) => writer.int64(2 ** 40 + 1)),
      '0000010000000001',
    );
    assert.equal(
      writeToHex((writer) => writer.int64(Number.POSITIVE_INFINITY)),
      '7fffffffffffffff',
    );
    assert.equal(
      writeToHex((writer) => writer.int64(Number.NEGATIVE_INFINITY)),
      '8000000000000000',
    );
    assert.equal(
      writeToHex((writer) => writer.unsignedVarint(300)),
      'ac02',
    );
    assert.equal(
      writeToHex((writer) => writer.unsignedVarint(0xffffffff)),
      'ffffffff0f',
    );
  });

  it('passes large buffers through and copies small ones', () => {
    const writer = new Writer();
    const large = Buffer.alloc(10_000);
    writer.int8(1);
    writer.bytes(large);
    writer.bytes(Buffer.from([2, 3]));
    assert.equal(writer.length, 10_003);
    const parts = writer.finish();
    assert.equal(parts.length, 3);
    assert.equal(parts[1], large);
    assert.deepEqual([...(parts[2] ?? [])], [2, 3]);
  });

  it('preserves order and length for any sequence of writes', async () => {
    const pieces = fc.array(fc.uint8Array({ maxLength: 1_500 }).map((array) => Buffer.from(array)));
    await fc.assert(
      fc.property(pieces, fc.integer(), (buffers, number) => {
        const writer = new Writer();
        for (const buffer of buffers) {
          writer.int32(number);
          writer.bytes(buffer);
        }
        const length = writer.length;
        const expected = buffers.flatMap((buffer) => {
          const head = Buffer.alloc(4);
          head.writeInt32BE(number);
          return [head, buffer];
        });
        const result = Buffer.concat(writer.finish());
        assert.deepEqual(result, Buffer.concat(expected));
        assert.equal(length, result.length);
      }),
    );
  });
});
