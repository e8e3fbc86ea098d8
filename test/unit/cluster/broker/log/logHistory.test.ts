import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import * as header from '../../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { createLog, noon } from './batches.ts';

const unlimitedBytes = Number.MAX_SAFE_INTEGER;

/** One operation in a random sequence. */
type Step =
  | { readonly kind: 'append'; readonly sizes: readonly number[] }
  | { readonly kind: 'sync' | 'truncate' | 'advance'; readonly where: number }
  | { readonly kind: 'retain'; readonly bytes: number }
  | { readonly kind: 'fail' };

interface ModelBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly bytes: Buffer;
}

/** A naive reference implementation of a log. */
class ModelLog {
  batches: ModelBatch[] = [];
  start = 0;
  end = 0;

  read(offset: number, maxBytes: number, upperBound: number, minOneBatch: boolean): Buffer {
    const taken: Buffer[] = [];
    if (offset < this.start) return Buffer.alloc(0);
    let bytes = 0;
    for (const batch of this.batches) {
      if (batch.lastOffset < offset) continue;
      const fits = bytes + batch.bytes.length <= maxBytes || (minOneBatch && taken.length === 0);
      if (batch.lastOffset >= upperBound || !fits) break;
      taken.push(batch.bytes);
      bytes += batch.bytes.length;
    }
    return Buffer.concat(taken);
  }

  truncate(offset: number): void {
    if (offset >= this.end) return;
    this.batches = this.batches.filter((batch) => batch.lastOffset < offset && offset > this.start);
    if (offset <= this.start) this.start = offset;
    this.end = offset;
  }
}

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('append' as const),
      sizes: fc.array(fc.oneof({ weight: 9, arbitrary: fc.nat(3000) }, fc.constantFrom(20_000, 70_000)), {
        minLength: 1,
        maxLength: 4,
      }),
    }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('sync' as const), where: fc.nat(1000) }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom('truncate' as const, 'advance' as const),
      where: fc.nat(1000),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('retain' as const), bytes: fc.nat(100_000) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('fail' as const) }) },
);

/** A leader and a follower with their models. They swap roles when the leader fails. */
class History {
  readonly logs = [createLog({ segmentBytes: 300_000 }), createLog({ segmentBytes: 500_000 })] as const;
  readonly models = [new ModelLog(), new ModelLog()] as const;
  leader: 0 | 1 = 0;
  epoch = 0;
  /** The views that reads returned, each with a copy of its bytes at that time. */
  readonly views: { readonly view: Buffer; readonly originalBytes: Buffer }[] = [];

  apply(change: Step): void {
    const log = this.logs[this.leader];
    const model = this.models[this.leader];
    switch (change.kind) {
      case 'append':
        this.#append(log, model, change.sizes);
        return;
      case 'sync':
        this.#sync(change.where * 100);
        return;
      case 'truncate': {
        const follower = this.leader === 0 ? 1 : 0;
        const offset = scaleToRange(change.where, 0, this.models[follower].end + 1);
        this.logs[follower].truncateTo(offset);
        this.models[follower].truncate(offset);
        return;
      }
      case 'advance':
        this.#advance(log, model, scaleToRange(change.where, model.start, model.end));
        return;
      case 'retain':
        log.updateConfigs({ ...log.configs, retentionBytes: change.bytes });
        log.enforceRetention(noon, log.logEndOffset);
        // The model has no segments, so it adopts the start offset of the log.
        this.#advance(log, model, log.logStartOffset);
        assert.ok(log.sizeBytes < change.bytes + log.configs.segmentBytes + 300_000);
        return;
      case 'fail':
        this.#changeLeader();
        return;
    }
  }

  /** Reads from each log and compares the result with its model. */
  compare(offset: number, maxBytes: number, upperBound: number, minOneBatch: boolean): void {
    this.logs.forEach((log, index) => {
      const model = this.models[index];
      assert.ok(model !== undefined);
      assert.deepEqual([log.logStartOffset, log.logEndOffset], [model.start, model.end]);
      const from = model.start + (offset % (model.end - model.start + 1));
      const read = log.read(from, maxBytes, Math.min(upperBound, model.end), minOneBatch);
      const bytes = Buffer.concat(read.records);
      assert.ok(bytes.equals(model.read(from, maxBytes, Math.min(upperBound, model.end), minOneBatch)));
      assert.equal(read.bytes, bytes.length);
      const last = [...header.batchPositions(bytes)].at(-1);
      // Truncation inside a batch removes the whole batch, which leaves a gap before the log end offset.
      const isAfterLastBatch = model.batches.every(({ lastOffset }) => lastOffset < from);
      if (last === undefined) assert.equal(read.nextOffset, isAfterLastBatch ? model.end : from);
      else assert.ok(read.nextOffset > header.readLastOffset(bytes, last) && read.nextOffset <= model.end);
      for (const view of read.records) this.views.push({ view, originalBytes: Buffer.from(view) });
    });
  }

  #append(log: Log, model: ModelLog, sizes: readonly number[]): void {
    const values = sizes.map((size) => Buffer.alloc(size, size % 251));
    const batch = encodeBatch({ records: values.map((value) => ({ key: null, value, timestamp: noon })) });
    assert.equal(log.appendAsLeader(batch, this.epoch, noon, 'client').error, 0);
    header.writeBaseOffset(batch, 0, model.end);
    header.writeLeaderEpoch(batch, 0, this.epoch);
    model.batches.push({ baseOffset: model.end, lastOffset: model.end + sizes.length - 1, bytes: batch });
    model.end += sizes.length;
  }

  /** Truncates the follower to where its log diverges from the leader's, then fetches once. */
  #sync(maxBytes: number): void {
    const from = this.logs[this.leader];
    const to = this.leader === 0 ? 1 : 0;
    const fromModel = this.models[this.leader];
    const toModel = this.models[to];
    const commonBatches = toModel.batches.filter((batch) =>
      fromModel.batches.some((other) => other.bytes.equals(batch.bytes)),
    );
    const commonEnd = Math.max(commonBatches.at(-1)?.lastOffset ?? -1, toModel.start - 1) + 1;
    this.logs[to].truncateTo(Math.min(commonEnd, fromModel.end));
    toModel.truncate(Math.min(commonEnd, fromModel.end));
    if (toModel.end < fromModel.start) {
      this.logs[to].truncateFullyAndStartAt(fromModel.start);
      toModel.truncate(0);
      toModel.start = fromModel.start;
      toModel.end = fromModel.start;
    }
    const { records } = from.read(toModel.end, maxBytes, fromModel.end, true);
    this.logs[to].appendAsFollower(records);
    for (const view of records) {
      for (const position of header.batchPositions(view)) {
        const bytes = Buffer.from(header.batchView(view, position));
        const [baseOffset, lastOffset] = [header.readBaseOffset(bytes, 0), header.readLastOffset(bytes, 0)];
        toModel.batches.push({ baseOffset, lastOffset, bytes });
        toModel.end = lastOffset + 1;
      }
    }
  }

  #advance(log: Log, model: ModelLog, offset: number): void {
    log.advanceLogStartOffset(offset);
    if (offset <= model.start) return;
    model.start = offset;
    model.batches = model.batches.filter((batch) => batch.lastOffset >= offset);
  }

  #changeLeader(): void {
    this.leader = this.leader === 0 ? 1 : 0;
    this.epoch++;
  }
}

function scaleToRange(where: number, from: number, to: number): number {
  return from + Math.floor((where / 1001) * (to - from + 1));
}

describe('Log: random operations', () => {
  it('matches a naive model on the leader and on a follower that shares its buffers', async () => {
    const readArguments = fc.tuple(
      fc.nat(10_000),
      fc.constantFrom(0, 100, 5000, 150_000, unlimitedBytes),
      fc.nat(300),
      fc.boolean(),
    );
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(step, readArguments), { minLength: 5, maxLength: 80, size: 'max' }),
        (steps) => {
          const history = new History();
          for (const [change, [offset, maxBytes, upperBound, minOneBatch]] of steps) {
            history.apply(change);
            history.compare(offset, maxBytes, unlimitedBytes, minOneBatch);
            history.compare(offset, maxBytes, upperBound, minOneBatch);
          }
          for (const { view, originalBytes } of history.views)
            assert.ok(view.equals(originalBytes), 'bytes were overwritten');
        },
      ),
      { numRuns: scaleRuns(100) },
    );
  });
});
