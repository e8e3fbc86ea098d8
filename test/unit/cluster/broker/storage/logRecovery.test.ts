import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { decodeEpochCheckpoint } from '../../../../../src/cluster/broker/storage/checkpointFile.ts';
import { LogCopies } from '../../../../../src/cluster/broker/storage/logCopies.ts';
import { type LogRecoveryResult, recoverLog } from '../../../../../src/cluster/broker/storage/logRecovery.ts';
import {
  epochCheckpointName,
  PartitionDirectory,
} from '../../../../../src/cluster/broker/storage/partitionDirectory.ts';
import type { StoredFile, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { batchPositions, readBaseOffset } from '../../../../../src/formats/protocol/recordBatch.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { allBatches, createBatch, noon, sequencedBatch } from '../log/batches.ts';
import { filesUnder, RecordedStorage } from './recordedStorage.ts';

const configs = { ...defaultLogConfig, segmentBytes: 400 };

const startName = 't-0/start';

/** One operation in a random sequence. */
type Step =
  | { readonly kind: 'append'; readonly sizes: readonly number[] }
  | { readonly kind: 'newEpoch' | 'truncate' | 'advance' | 'restart'; readonly where: number }
  | { readonly kind: 'retain'; readonly bytes: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('append' as const),
      sizes: fc.array(fc.nat(200), { minLength: 1, maxLength: 3 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constantFrom('newEpoch' as const, 'truncate' as const, 'advance' as const),
      where: fc.nat(1000),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('restart' as const), where: fc.nat(1000) }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('retain' as const), bytes: fc.nat(1000) }) },
);

/** The state of a log that recovery must preserve. */
interface LogContents {
  readonly batches: readonly string[];
  readonly end: number;
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
}

/** A log with a partition directory that records its state after each step. */
class History {
  readonly storage = new RecordedStorage();
  readonly log: Log;
  /** The number of storage operations and the log contents after each step. */
  readonly checkpoints: { readonly operations: number; readonly contents: LogContents }[] = [];
  #epoch = 0;
  #sequence = 0;

  constructor() {
    const storage = this.storage.withPrefix('');
    // Simulates the node's checkpoint of log start offsets that fall inside a segment.
    const files = new PartitionDirectory(storage, 't-0', undefined, (offset, [first]) => {
      const isInside = first !== undefined && first.baseOffset < offset;
      storage.replace(startName, Buffer.from(String(isInside ? offset : 0)));
    });
    this.log = new Log({ configs, files });
    this.#recordCheckpoint();
  }

  run(steps: readonly Step[]): void {
    for (const operation of steps) {
      this.#apply(operation);
      this.#recordCheckpoint();
    }
  }

  #apply(operation: Step): void {
    const { log } = this;
    const span = log.logEndOffset - log.logStartOffset;
    switch (operation.kind) {
      case 'append':
        for (const size of operation.sizes) {
          const batch =
            size % 2 === 0 ? sequencedBatch({ id: 7 }, this.#sequence++) : createBatch('v'.repeat(size), 'w');
          assert.equal(log.appendAsLeader(batch, this.#epoch, noon, 'client').error, 0);
        }
        break;
      case 'newEpoch':
        this.#epoch += 1 + (operation.where % 2);
        log.epochs.assign(this.#epoch, log.logEndOffset);
        break;
      case 'truncate': {
        // A follower can truncate at any batch boundary.
        const retained = allBatches(log).map((batch) => readBaseOffset(batch, 0));
        log.truncateTo(retained[operation.where % (retained.length + 1)] ?? log.logEndOffset);
        this.#epoch += 1;
        this.#sequence = log.producers.activeProducers().reduce((_, { lastSequence }) => lastSequence + 1, 0);
        break;
      }
      case 'advance':
        log.advanceLogStartOffset(log.logStartOffset + (operation.where % (span + 3)));
        break;
      case 'restart':
        log.truncateFullyAndStartAt(operation.where);
        this.#sequence = 0;
        break;
      case 'retain':
        log.updateConfigs({ ...configs, retentionBytes: operation.bytes });
        log.enforceRetention(noon, log.logEndOffset);
        log.updateConfigs(configs);
    }
  }

  #recordCheckpoint(): void {
    this.checkpoints.push({ operations: this.storage.length, contents: readContents(this.log) });
  }
}

function readContents(log: Log): LogContents {
  return {
    batches: log.segments.flatMap((segment) => {
      const batches: string[] = [];
      for (let cursor = segment.first(); !segment.isEnd(cursor); cursor = segment.next(cursor))
        batches.push(segment.batch(cursor).toString('hex'));
      return batches;
    }),
    end: log.logEndOffset,
    epochs: log.epochs.entries.filter(({ startOffset }) => startOffset < log.logEndOffset),
  };
}

function recover(files: StoredFiles, repairs: RecordedStorage, copies?: LogCopies): LogRecoveryResult {
  const checkpointedStart = Number(files.get(startName)?.bytes ?? 0);
  const options = { checkpointedStart, ...(copies && { copies }) };
  return recoverLog('t-0', filesUnder(files, 't-0/'), repairs.withPrefix(''), options);
}

function open(recovered: LogRecoveryResult): Log {
  return new Log({ configs, recovered, startOffset: recovered.logStartOffset });
}

function isContiguousSlice(part: readonly string[], whole: readonly string[]): boolean {
  const first = part.length === 0 ? 0 : whole.indexOf(part[0] as string);
  return first >= 0 && part.every((batch, index) => whole[first + index] === batch);
}

describe('recoverLog', () => {
  it('recovers the state before, during or after the interrupted step, for a crash at any point', async () => {
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 12 }), fc.nat(), (steps, seed) => {
        const history = new History();
        history.run(steps);
        for (let count = 0; count <= history.storage.length; count++) {
          const tornBytes = seed % Math.max(1, history.storage.operationSize(count));
          checkCrash(history, count, tornBytes);
        }
      }),
      { numRuns: scaleRuns(150) },
    );
  });

  describe('with damaged files', () => {
    const history = new History();
    for (let round = 0; round < 3; round++) history.run([{ kind: 'append', sizes: [101, 101, 101] }]);
    const whole = readContents(history.log);
    const names = [...history.storage.files().keys()].filter((name) => name.endsWith('.log')).sort();
    const [first = '', second = ''] = names;

    /**
     * Recovers the log after applying `damage` to its files. Each item of `copies` is the damage to one copy
     * on another node.
     */
    const recovered = (damage: Damage, ...copies: readonly Damage[]) => {
      const files = applyDamage(history.storage.files(), damage);
      const others = copies.map((copyDamage) =>
        filesUnder(applyDamage(history.storage.files(), copyDamage), 't-0/'),
      );
      const repairs = new RecordedStorage(files);
      const log = recover(files, repairs, new LogCopies(others));
      const contents = readContents(open(log));
      const checkCrashSafety = (): void => checkRepairs(repairs, contents, new LogCopies(others));
      return { ...log, contents, checkCrashSafety };
    };

    it('loses only the corrupt batch, and keeps the batches after it', () => {
      const { contents, repairs, checkCrashSafety } = recovered(flipBit(second, 70));
      checkCrashSafety();
      const lost = whole.batches.filter((batch) => !contents.batches.includes(batch));
      assert.equal(lost.length, 1);
      assert.deepEqual({ ...contents, batches: [] }, { ...whole, batches: [] });
      const from = Number(second.slice(4, 24));
      assert.deepEqual(repairs, { repairedCount: 0, lostRanges: [[from, from + 2]] });
    });

    it('loses at most one batch, whichever byte is corrupt', () => {
      const size = history.storage.files().get(second)?.bytes.length ?? 0;
      for (let position = 0; position < size; position++) {
        const damage = flipBit(second, position, 1 << (position % 8));
        const { contents } = recovered(damage);
        const remaining = contents.batches.filter((batch) => whole.batches.includes(batch));
        assert.ok(
          remaining.length >= whole.batches.length - 1,
          `byte ${position}: ${remaining.length} are left`,
        );
        assert.equal(contents.end, whole.end);
        assert.deepEqual(recovered(damage, noDamage).contents, whole);
      }
    });

    it('loses nothing after a bit flip in the header fields before the CRC', () => {
      for (const name of names.slice(0, -1)) {
        const { bytes = Buffer.alloc(0) } = history.storage.files().get(name) ?? {};
        for (const batch of batchPositions(bytes)) {
          // All bytes before the CRC.
          for (let position = 0; position < 17; position++) {
            const { contents, repairs } = recovered(flipBit(name, batch + position, 1 << (position % 8)));
            assert.deepEqual(contents, whole, `byte ${position} of the batch at ${batch} of ${name}`);
            assert.deepEqual(repairs.lostRanges, []);
          }
        }
      }
    });

    it('restores missing batches from any copy that has them', () => {
      const damages = [
        flipBit(first, 100),
        truncateTo(second, 100),
        truncateTo(second, 0),
        remove(second),
        remove(first),
      ];
      for (const damage of damages) {
        const { contents, checkCrashSafety } = recovered(damage, flipBit(second, 10), noDamage);
        assert.deepEqual(contents, whole);
        checkCrashSafety();
      }
      // Each copy is damaged in a different segment.
      const [firstDamage, secondDamage] = [flipBit(first, 100), flipBit(second, 100)];
      assert.deepEqual(recovered(firstDamage, secondDamage).contents, whole);
      assert.deepEqual(recovered(secondDamage, firstDamage).contents, whole);
    });

    it('trusts the batches over a conflicting epoch checkpoint', () => {
      for (const text of ['', '0\n1\n7 0\n', '0\n1\n0 5\n', '0\n2\n0 0\n1 2\n'])
        assert.deepEqual(
          recovered(write(`t-0/${epochCheckpointName}`, text)).contents.batches,
          whole.batches,
        );
    });
  });

  it('detects a torn write at any position, even if the file shares memory with an intact copy', () => {
    const history = new History();
    history.run([{ kind: 'append', sizes: [50, 50] }]);
    const [name = ''] = [...history.storage.files().keys()].filter((path) => path.endsWith('.log'));
    const files = history.storage.files();
    recover(files, new RecordedStorage());
    const size = files.get(name)?.bytes.length ?? 0;
    for (let tornBytes = size / 2; tornBytes < size; tornBytes++) {
      const { logEndOffset } = recover(
        applyDamage(files, truncateTo(name, tornBytes)),
        new RecordedStorage(),
      );
      assert.equal(logEndOffset, history.log.logEndOffset / 2);
    }
  });

  it('starts empty at the checkpointed start offset if all segments are missing', () => {
    const storage = new RecordedStorage().withPrefix('');
    const actual = recoverLog('t-0', new Map(), storage, { checkpointedStart: 150 });
    assert.deepEqual([actual.logStartOffset, actual.logEndOffset], [150, 150]);
  });

  it('ignores a checkpointed start offset beyond the log end, because other replicas may have the missing records', () => {
    const history = new History();
    history.run([{ kind: 'append', sizes: [51] }]);
    const files = filesUnder(history.storage.files(), 't-0/');
    const actual = recoverLog('t-0', files, new RecordedStorage().withPrefix(''), { checkpointedStart: 150 });
    assert.deepEqual([actual.logStartOffset, actual.logEndOffset], [0, 2]);
  });

  it('detects a corrupt batch epoch from the previous segment', () => {
    const history = new History();
    history.run([
      { kind: 'newEpoch', where: 1 },
      { kind: 'append', sizes: [301, 301, 301] },
    ]);
    const names = [...history.storage.files().keys()].filter((name) => name.endsWith('.log')).sort();
    assert.equal(names.length, 3);
    // The last byte of the epoch: 2 becomes 0.
    const files = applyDamage(history.storage.files(), flipBit(names[1] ?? '', 15, 2));
    assert.deepEqual(readContents(open(recover(files, new RecordedStorage()))), readContents(history.log));
  });

  it('recovers the corrupt epoch of the batch that contains the log start offset', () => {
    const history = new History();
    history.run([
      { kind: 'newEpoch', where: 0 },
      { kind: 'append', sizes: [51] },
    ]);
    history.log.advanceLogStartOffset(1);
    const [name = ''] = [...history.storage.files().keys()].filter((path) => path.endsWith('.log'));
    // The first byte of the epoch: 1 becomes 16777217.
    const files = applyDamage(history.storage.files(), flipBit(name, 12, 1));
    assert.deepEqual(recover(files, new RecordedStorage()).epochs, [{ epoch: 1, startOffset: 1 }]);
  });

  it('restores the batch that contains the log start offset from a copy', () => {
    const history = new History();
    history.run([{ kind: 'append', sizes: [51, 251, 251] }]);
    history.log.advanceLogStartOffset(1);
    const whole = history.storage.files();
    const [first = ''] = [...whole.keys()].filter((path) => path.endsWith('.log')).sort();
    const files = new Map(whole);
    files.delete(first);
    const actual = open(recover(files, new RecordedStorage(), new LogCopies([filesUnder(whole, 't-0/')])));
    assert.deepEqual(readContents(actual).batches, readContents(history.log).batches);
    assert.equal(actual.logStartOffset, 1);
  });

  it('keeps the first batch of an epoch if the next batch has the same, corrupt offset', () => {
    const history = new History();
    history.run([
      { kind: 'append', sizes: [50, 50] },
      { kind: 'newEpoch', where: 0 },
      { kind: 'append', sizes: [50, 50, 50] },
    ]);
    const [name = ''] = [...history.storage.files().keys()].filter((path) => path.endsWith('.log'));
    const bytes = history.storage.files().get(name)?.bytes ?? Buffer.alloc(0);
    const fourth = [...batchPositions(bytes)][3] ?? 0;
    assert.equal(readBaseOffset(bytes, fourth), 3);
    // The last byte of the offset: 3 becomes 2.
    const files = applyDamage(history.storage.files(), flipBit(name, fourth + 7, 1));
    assert.deepEqual(readContents(open(recover(files, new RecordedStorage()))), readContents(history.log));
  });

  it('preserves a log start offset inside the first batch that a follower received', () => {
    const leader = new History();
    leader.run([{ kind: 'append', sizes: [51] }]);
    const { log, storage } = new History();
    log.truncateFullyAndStartAt(1);
    log.appendAsFollower(allBatches(leader.log));
    assert.equal(log.logStartOffset, 1);
    assert.equal(recover(storage.files(), new RecordedStorage()).logStartOffset, 1);
  });

  it('does not hide messages because of a start offset that conflicts with the epoch checkpoint', () => {
    const history = new History();
    history.run([{ kind: 'append', sizes: [51, 51] }]);
    history.log.advanceLogStartOffset(1);
    const files = filesUnder(history.storage.files(), 't-0/');
    const recoverStartOffset = (checkpointedStart: number, actual: StoredFiles): number =>
      recoverLog('t-0', actual, new RecordedStorage().withPrefix(''), { checkpointedStart }).logStartOffset;
    assert.equal(recoverStartOffset(1, files), 1);
    assert.equal(recoverStartOffset(3, files), 1);
    const withoutEpochs = new Map([...files].filter(([name]) => name !== epochCheckpointName));
    assert.equal(recoverStartOffset(1, withoutEpochs), 1);
  });

  it('removes an epoch from the checkpoint if its records were torn off, because records of an older epoch may replace them', () => {
    const history = new History();
    history.run([
      { kind: 'append', sizes: [50] },
      { kind: 'newEpoch', where: 0 },
      { kind: 'append', sizes: [50] },
    ]);
    const [name = ''] = [...history.storage.files().keys()].filter((path) => path.endsWith('.log'));
    const files = new Map(history.storage.files());
    const { bytes = Buffer.alloc(0), modified = 0 } = files.get(name) ?? {};
    files.set(name, { bytes: bytes.subarray(0, bytes.length - 1), modified });
    const readEpochs = (from: StoredFiles) =>
      decodeEpochCheckpoint(from.get(`t-0/${epochCheckpointName}`)?.bytes);
    assert.equal(readEpochs(files)?.length, 2);
    const repairs = new RecordedStorage(files);
    const recovered = recover(files, repairs);
    assert.equal(recovered.epochs.length, 1);
    assert.deepEqual(readEpochs(repairs.files()), recovered.epochs);
  });
});

/** A change to the files of a node while it is stopped. */
type Damage = (files: Map<string, StoredFile>) => void;

const noDamage: Damage = () => {};
const remove =
  (path: string): Damage =>
  (files) =>
    files.delete(path);
const write =
  (path: string, text: string): Damage =>
  (files) =>
    files.set(path, { bytes: Buffer.from(text), modified: 0 });

function flipBit(path: string, position: number, bit = 1): Damage {
  return (files) => {
    const bytes = Buffer.from(files.get(path)?.bytes ?? []);
    bytes.writeUInt8(bytes.readUInt8(position) ^ bit, position);
    files.set(path, { bytes, modified: 0 });
  };
}

function truncateTo(path: string, size: number): Damage {
  return (files) =>
    files.set(path, { bytes: files.get(path)?.bytes.subarray(0, size) ?? Buffer.alloc(0), modified: 0 });
}

function applyDamage(files: StoredFiles, damage: Damage): StoredFiles {
  const changed = new Map(files);
  damage(changed);
  return changed;
}

/** Checks recovery from a crash after `count` operations and `tornBytes` bytes of the next operation. */
function checkCrash(history: History, count: number, tornBytes: number): void {
  const files = history.storage.files(count, tornBytes);
  const repairs = new RecordedStorage(files);
  const recovered = recover(files, repairs);
  assert.deepEqual(
    [recovered.repairs.lostRanges, recovered.formerEndOffset],
    [[], 0],
    'a crash alone damages nothing',
  );
  const actual = readContents(open(recovered));
  const next = history.checkpoints.findIndex(({ operations }) => operations > count);
  const before = (history.checkpoints.at(next === -1 ? -1 : next - 1) as History['checkpoints'][number])
    .contents;
  const after = next === -1 ? before : (history.checkpoints[next] as History['checkpoints'][number]).contents;
  const isBetweenSteps =
    tornBytes === 0 && history.checkpoints.some(({ operations }) => operations === count);
  if (isBetweenSteps) {
    assert.deepEqual(actual, before);
  } else {
    assert.ok(
      isContiguousSlice(actual.batches, before.batches) || isContiguousSlice(actual.batches, after.batches),
    );
    const retained = before.batches.filter((batch) => after.batches.includes(batch));
    for (const batch of retained)
      assert.ok(actual.batches.includes(batch), 'a batch that was never removed is missing');
  }
  checkRepairs(repairs, actual);
}

/** Checks that a second crash at any point during the repair leads to the same contents. */
function checkRepairs(repairs: RecordedStorage, actual: LogContents, copies?: LogCopies): void {
  for (let count = 0; count <= repairs.length; count++) {
    const again = recover(repairs.files(count), new RecordedStorage(), copies);
    assert.deepEqual(readContents(open(again)), actual);
    if (count === repairs.length) assert.equal(again.tornBytes, 0);
  }
}
