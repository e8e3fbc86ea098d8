import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import type { LogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { LogHost } from '../../../../../src/cluster/broker/log/logHost.ts';
import type { AppendOrigin } from '../../../../../src/cluster/broker/log/validateRecords.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { encodeEndTransactionMarker } from '../../../../../src/formats/protocol/controlRecords.ts';
import { crc32c } from '../../../../../src/formats/protocol/crc32c.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import * as header from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { createBatch, createLog, noon, sequencedBatch } from './batches.ts';

const marker = encodeEndTransactionMarker({ type: 'abort', coordinatorEpoch: 0 }, { id: 1, epoch: 0 }, noon);
const batchAt = (...timestamps: number[]): Buffer =>
  encodeBatch({ records: timestamps.map((timestamp) => ({ key: null, value: null, timestamp })) });
const withCrc = (batch: Buffer): Buffer => {
  header.writeCrc(batch, 0, crc32c(batch, header.crcStart));
  return batch;
};
const modifiedBatch = (change: (batch: Buffer) => void): Buffer => {
  const batch = createBatch('a', 'b');
  change(batch);
  return withCrc(batch);
};
const twoHoursMs = 2 * 3600 * 1000;

interface ValidationCase {
  readonly description: string;
  readonly batch: Buffer;
  readonly error: keyof typeof errorCodes;
  readonly configs?: Partial<LogConfig>;
  readonly origin?: AppendOrigin;
}

/**
 * The expected errors are those of Kafka 4.4 (ProduceRequest.validateRecords, UnifiedLog and LogValidator).
 */
const cases: readonly ValidationCase[] = [
  { description: 'empty input', batch: Buffer.alloc(0), error: 'INVALID_RECORD' },
  { description: 'part of a batch', batch: createBatch('a').subarray(0, 65), error: 'INVALID_RECORD' },
  {
    description: 'two batches',
    batch: Buffer.concat([createBatch('a'), createBatch('b')]),
    error: 'INVALID_RECORD',
  },
  {
    description: 'two batches from a coordinator',
    batch: Buffer.concat([createBatch('a'), createBatch('b')]),
    error: 'NONE',
    origin: 'coordinator',
  },
  {
    description: 'an old message format',
    batch: modifiedBatch((batch) => batch.writeInt8(1, 16)),
    error: 'INVALID_RECORD',
  },
  {
    description: 'a future message format',
    batch: modifiedBatch((batch) => batch.writeInt8(3, 16)),
    error: 'CORRUPT_MESSAGE',
  },
  {
    description: 'a length smaller than the header',
    batch: modifiedBatch((batch) => header.writeBatchSize(batch, 0, 50)),
    error: 'CORRUPT_MESSAGE',
  },
  {
    description: 'a base offset that is not 0',
    batch: modifiedBatch((batch) => header.writeBaseOffset(batch, 0, 1)),
    error: 'INVALID_RECORD',
  },
  {
    description: 'a base offset from the Raft leader',
    batch: modifiedBatch((batch) => header.writeBaseOffset(batch, 0, 1)),
    error: 'NONE',
    origin: 'raft',
  },
  {
    description: 'a batch over max.message.bytes',
    batch: createBatch('x'.repeat(1000)),
    error: 'MESSAGE_TOO_LARGE',
    configs: { maxMessageBytes: 1000 },
  },
  {
    description: 'a batch over max.message.bytes from the Raft leader',
    batch: createBatch('x'.repeat(1000)),
    error: 'NONE',
    configs: { maxMessageBytes: 1000 },
    origin: 'raft',
  },
  {
    description: 'a batch over segment.bytes',
    batch: createBatch('x'.repeat(1000)),
    error: 'RECORD_LIST_TOO_LARGE',
    configs: { segmentBytes: 1000 },
  },
  {
    description: 'fewer records than offsets',
    batch: modifiedBatch((batch) => header.writeCounts(batch, 0, 2, 2)),
    error: 'INVALID_RECORD',
  },
  {
    description: 'no records',
    batch: modifiedBatch((batch) => header.writeCounts(batch, 0, -1, 0)),
    error: 'INVALID_RECORD',
  },
  {
    description: 'a negative number of records',
    batch: modifiedBatch((batch) => header.writeCounts(batch, 0, -5, -4)),
    error: 'INVALID_RECORD',
  },
  { description: 'a control batch from a client', batch: marker, error: 'INVALID_RECORD' },
  { description: 'a control batch from a coordinator', batch: marker, error: 'NONE', origin: 'coordinator' },
  {
    description: 'a producer id without a sequence',
    batch: sequencedBatch({ id: 5 }, -1),
    error: 'INVALID_RECORD',
  },
  {
    description: 'a producer id of 2^62',
    batch: modifiedBatch((batch) => batch.writeInt32BE(0x40000000, 43)),
    error: 'INVALID_RECORD',
  },
  {
    description: 'a codec that does not exist',
    batch: modifiedBatch((batch) => header.writeAttributes(batch, 0, 6)),
    error: 'UNSUPPORTED_COMPRESSION_TYPE',
  },
  {
    description: 'a timestamp too far in the future',
    batch: batchAt(noon, noon + twoHoursMs),
    error: 'INVALID_TIMESTAMP',
  },
  {
    description: 'the latest allowed timestamp',
    batch: batchAt(noon + twoHoursMs),
    error: 'NONE',
    configs: { messageTimestampAfterMaxMs: twoHoursMs },
  },
  {
    description: 'a timestamp too far in the past',
    batch: batchAt(noon - twoHoursMs, noon),
    error: 'INVALID_TIMESTAMP',
    configs: { messageTimestampBeforeMaxMs: twoHoursMs - 1 },
  },
  { description: 'a very old timestamp by default', batch: batchAt(0), error: 'NONE' },
  {
    description: 'no timestamp',
    batch: batchAt(-1),
    error: 'NONE',
    configs: { messageTimestampBeforeMaxMs: 1 },
  },
  {
    description: 'any timestamp with LogAppendTime',
    batch: batchAt(noon + twoHoursMs),
    error: 'NONE',
    configs: { messageTimestampType: 'LogAppendTime' },
  },
  {
    description: 'LogAppendTime set by the producer',
    batch: encodeBatch({ records: [{ key: null, value: null }], logAppendTime: noon }),
    error: 'INVALID_TIMESTAMP',
    configs: { messageTimestampType: 'LogAppendTime' },
  },
];

describe('record validation', () => {
  for (const { description, batch, error, configs = {}, origin = 'client' } of cases) {
    it(`returns ${error} for ${description}`, () => {
      const log = createLog(configs);
      const result = log.appendAsLeader(batch, 0, noon, origin);
      assert.equal(result.error, errorCodes[error], result.errorMessage);
      assert.equal(log.logEndOffset > 0, error === 'NONE');
      assert.equal(result.errorMessage === undefined, error === 'NONE');
    });
  }

  it('detects every flipped bit that the CRC covers', () => {
    const batch = createBatch('some value');
    for (let bit = header.crcStart * 8; bit < batch.length * 8; bit++) {
      const damaged = Buffer.from(batch);
      damaged[bit >> 3] = (damaged[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      assert.equal(
        createLog().appendAsLeader(damaged, 0, noon, 'client').error,
        errorCodes.CORRUPT_MESSAGE,
        `bit ${bit}`,
      );
    }
  });

  it('never throws on corrupt client input', async () => {
    const batch = sequencedBatch({ id: 5, transactional: true }, 3, 2);
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(batch.length - 1), fc.nat(255)), { maxLength: 6 }),
        fc.boolean(),
        (changes, fixCrc) => {
          const mutated = Buffer.from(batch);
          for (const [position, byte] of changes) mutated[position] = byte;
          const log = createLog({ cleanupPolicy: ['compact'] });
          const { error } = log.appendAsLeader(fixCrc ? withCrc(mutated) : mutated, 0, noon, 'client');
          assert.equal(log.sizeBytes, error === 0 ? mutated.length : 0);
        },
      ),
      { numRuns: scaleRuns(3000) },
    );
  });

  it("resets a producer's LogAppendTime flag if the topic uses CreateTime", () => {
    const log = createLog();
    const batch = encodeBatch({ records: [{ key: null, value: null }], logAppendTime: noon });
    assert.equal(log.appendAsLeader(batch, 0, noon, 'client').error, 0);
    const [stored] = log.read(0, 1000, 1, true).records;
    assert.ok(stored !== undefined && !header.isLogAppendTime(stored, 0));
    assert.equal(header.readCrc(stored, 0), crc32c(stored, header.crcStart));
  });
});

describe('validation on compacted topics', () => {
  const records = [
    { key: Buffer.from('k'), value: null },
    { key: null, value: Buffer.from('v') },
  ];
  for (const codec of [undefined, 1, 2, 3, 4] as const) {
    it(`rejects records without a key, ${codec === undefined ? 'uncompressed' : `with codec ${codec}`}`, () => {
      const { configs } = createLog({ cleanupPolicy: ['compact'] });
      const log = new Log({ configs, host: new LogHost({ compression: codecs }) });
      const options = codec === undefined ? {} : { codec, compression: codecs };
      const result = log.appendAsLeader(encodeBatch({ records, ...options }), 0, noon, 'client');
      assert.equal(result.error, errorCodes.INVALID_RECORD);
      assert.deepEqual(
        result.recordErrors?.map(({ batchIndex }) => batchIndex),
        [1],
      );
      assert.equal(
        log.appendAsLeader(encodeBatch({ records: records.slice(0, 1), ...options }), 0, noon, 'client')
          .error,
        0,
      );
    });
  }

  it('accepts transaction markers', () => {
    assert.equal(
      createLog({ cleanupPolicy: ['compact', 'delete'] }).appendAsLeader(marker, 0, noon, 'coordinator')
        .error,
      0,
    );
  });
});
