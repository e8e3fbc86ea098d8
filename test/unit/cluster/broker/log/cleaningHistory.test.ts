import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { codecs } from '../../../../../src/formats/compression/codecs.ts';
import { crc32c } from '../../../../../src/formats/protocol/crc32c.ts';
import { crcStart, readCrc } from '../../../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../../../src/formats/protocol/records.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { allBatches, noon } from './batches.ts';
import { appendKeyed, clean, compactedLog, keyedBatch } from './compactionHelpers.ts';

const deleteRetentionMs = 1000;
const producers = [undefined, 1, 2] as const;

type Step =
  | { readonly kind: 'append'; readonly pairs: string; readonly producer: number; readonly gzip: boolean }
  | { readonly kind: 'commit' | 'truncate' | 'advance'; readonly where: number }
  | { readonly kind: 'clean'; readonly afterMs: number }
  | { readonly kind: 'reload' };

interface ModelRecord {
  readonly offset: number;
  readonly key: string;
  readonly value: string;
}

interface ModelBatch {
  readonly records: readonly ModelRecord[];
  readonly lastOffset: number;
  readonly producer: number | undefined;
  readonly lastSequence: number;
  /** The time when the batch was first cleaned. The retention of its tombstones starts then. */
  cleanedAt: number | undefined;
}

const pair = fc
  .tuple(fc.constantFrom('a', 'b', 'c', 'd'), fc.constantFrom('', '1', '2', '3'))
  .map((parts) => parts.join(':'));

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('append' as const),
      pairs: fc.array(pair, { minLength: 1, maxLength: 4 }).map((pairs) => pairs.join(' ')),
      producer: fc.nat(producers.length - 1),
      gzip: fc.boolean(),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({ kind: fc.constant('clean' as const), afterMs: fc.constantFrom(0, 1, 400, 1000) }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('commit' as const), where: fc.nat(1000) }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom('truncate' as const, 'advance' as const),
      where: fc.nat(1000),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('reload' as const) }) },
);

/** A compacted log, and a model of everything that was written to it. */
class History {
  log: Log;
  readonly #segmentBytes: number;
  #now = noon;
  #batches: ModelBatch[] = [];
  #start = 0;
  #end = 0;
  /** The committed offset. The log is never truncated below it. */
  #committed = 0;
  readonly #sequences = new Map<number, number>();

  constructor(segmentBytes: number) {
    this.#segmentBytes = segmentBytes;
    this.log = this.#createLog();
  }

  apply(change: Step): void {
    switch (change.kind) {
      case 'append':
        this.#append(change.pairs, producers[change.producer], change.gzip);
        return;
      case 'commit':
        this.#committed = this.#pickBatchBoundary(change.where);
        return;
      case 'truncate':
        this.#truncate(this.#pickBatchBoundary(change.where));
        return;
      case 'advance':
        this.#start = Math.max(this.#start, Math.floor((change.where / 1001) * this.#committed));
        this.log.advanceLogStartOffset(this.#start);
        return;
      case 'clean':
        this.#now += change.afterMs;
        this.#clean();
        return;
      case 'reload':
        this.#reload();
        return;
    }
  }

  check(): void {
    const { log } = this;
    assert.deepEqual([log.logStartOffset, log.logEndOffset], [this.#start, this.#end]);
    assert.equal(
      log.sizeBytes,
      log.segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    );
    const stored = new Map<number, string>();
    for (const batch of allBatches(log)) {
      assert.equal(readCrc(batch, 0), crc32c(batch, crcStart, batch.length));
      for (const { offset, key, value } of decodeRecords(batch, codecs)) {
        if (offset >= this.#start) stored.set(offset, `${key}:${value ?? ''}`);
      }
    }
    const written = this.#writtenRecords();
    const expected = new Map(written.map(({ offset, key, value }) => [offset, `${key}:${value}`]));
    for (const [offset, actual] of stored) assert.equal(actual, expected.get(offset), `at offset ${offset}`);
    this.#checkLatestPerKey(stored, written);
    this.#checkSequences();
  }

  /**
   * Checks the last sequence of each producer whose last batch is at or after the log start offset, even if
   * compaction has emptied that batch.
   */
  #checkSequences(): void {
    const known = new Map(
      this.log.producers.activeProducers().map(({ producerId, lastSequence }) => [producerId, lastSequence]),
    );
    for (const id of this.#sequences.keys()) {
      const last = this.#batches.findLast(({ producer }) => producer === id);
      if (last === undefined || last.lastOffset < this.#start) continue;
      assert.equal(known.get(id), last.lastSequence, `sequence of producer ${id}`);
    }
  }

  /**
   * Checks that the latest record of each key exists, unless it is an expired tombstone, and that the cleaned
   * range has no superseded records.
   */
  #checkLatestPerKey(stored: ReadonlyMap<number, string>, written: readonly ModelRecord[]): void {
    const last = new Map(written.map((record) => [record.key, record]));
    for (const { key, offset, value } of last.values()) {
      const cleanedAt = this.#findBatch(offset)?.cleanedAt;
      const mayBeDeleted =
        value === '' && cleanedAt !== undefined && this.#now >= cleanedAt + deleteRetentionMs;
      assert.ok(stored.has(offset) || mayBeDeleted, `${key} at ${offset} is missing`);
    }
    const cleaned = written.filter(({ offset }) => offset < this.log.firstDirtyOffset);
    const lastCleaned = new Map(cleaned.map(({ key, offset }) => [key, offset]));
    for (const { key, offset } of cleaned) {
      assert.ok(
        !stored.has(offset) || lastCleaned.get(key) === offset,
        `${key} at ${offset} is superseded but was not removed`,
      );
    }
  }

  #append(pairs: string, producer: number | undefined, gzip: boolean): void {
    const records = pairs.split(' ').map((text, index) => {
      const [key = '', value = ''] = text.split(':');
      return { offset: this.#end + index, key, value };
    });
    const baseSequence = (this.#sequences.get(producer ?? 0) ?? -1) + 1;
    const idempotent = producer === undefined ? {} : { producerId: producer, producerEpoch: 0, baseSequence };
    const compressed = gzip ? ({ codec: 1, compression: codecs } as const) : {};
    appendKeyed(this.log, keyedBatch(pairs, { ...idempotent, ...compressed }, this.#now));
    this.#end += records.length;
    const lastSequence = baseSequence + records.length - 1;
    if (producer !== undefined) this.#sequences.set(producer, lastSequence);
    const lastOffset = this.#end - 1;
    this.#batches.push({ records, lastOffset, producer, lastSequence, cleanedAt: undefined });
  }

  #clean(): void {
    const range = clean(this.log, this.#now, this.#committed);
    if (range === undefined) return;
    assert.ok(range.upperBound <= this.#committed);
    assert.equal(this.log.firstDirtyOffset, range.upperBound);
    for (const batch of this.#batches) {
      if (batch.lastOffset >= range.upperBound) continue;
      const { cleanedAt } = batch;
      batch.cleanedAt ??= this.#now;
      if (cleanedAt === undefined || this.#now < cleanedAt + deleteRetentionMs) continue;
      const remaining = new Set(this.#storedOffsets());
      for (const { offset, value } of batch.records) {
        assert.ok(
          value !== '' || !remaining.has(offset),
          `a tombstone at ${offset} has expired but was not removed`,
        );
      }
    }
  }

  #storedOffsets(): number[] {
    const { log } = this;
    return allBatches(log).flatMap((batch) =>
      Array.from(decodeRecords(batch, codecs), ({ offset }) => offset),
    );
  }

  #truncate(offset: number): void {
    this.log.truncateTo(offset);
    if (offset >= this.#end) return;
    this.#end = offset;
    this.#batches = this.#batches.filter(({ lastOffset }) => lastOffset < offset);
    for (const id of this.#sequences.keys()) {
      const last = this.#batches.findLast(({ producer }) => producer === id);
      this.#sequences.set(id, last?.lastSequence ?? -1);
    }
  }

  /**
   * Replaces the log with a new replica that has fetched all of it. The replica must pass the same checks.
   */
  #reload(): void {
    const follower = this.#createLog();
    follower.truncateFullyAndStartAt(this.#start);
    follower.appendAsFollower(allBatches(this.log));
    // If compaction removed the end of the log, keep the original so that the next record gets the right
    // offset.
    if (follower.logEndOffset < this.log.logEndOffset) return;
    this.log = follower;
  }

  #writtenRecords(): ModelRecord[] {
    return this.#batches.flatMap(({ records }) => records).filter(({ offset }) => offset >= this.#start);
  }

  #findBatch(offset: number): ModelBatch | undefined {
    return this.#batches.find(({ lastOffset }) => lastOffset >= offset);
  }

  /** Picks the end offset of a batch at or after the committed offset. */
  #pickBatchBoundary(where: number): number {
    const ends = this.#batches
      .map(({ lastOffset }) => lastOffset + 1)
      .filter((end) => end >= this.#committed);
    return ends[Math.floor((where / 1001) * ends.length)] ?? this.#end;
  }

  #createLog(): Log {
    return compactedLog({ segmentBytes: this.#segmentBytes, deleteRetentionMs }, codecs);
  }
}

describe('Log: random operations on a compacted log', () => {
  it('keeps the latest record of each key at its offset, and keeps tombstones until they expire', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(1, 250, 600),
        fc.array(step, { minLength: 5, maxLength: 60, size: 'max' }),
        (segmentBytes, steps) => {
          const history = new History(segmentBytes);
          for (const change of steps) {
            history.apply(change);
            history.check();
          }
        },
      ),
      { numRuns: scaleRuns(60) },
    );
  });
});
