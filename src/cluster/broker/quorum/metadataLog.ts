/**
 * The quorum's view of the metadata log. It provides offsets and epochs, divergence checks, committed
 * batches, and the snapshots that replace the deleted start of the log (KIP-630). It contains no election
 * logic.
 */
import { controlRecordType, encodeControlKey } from '../../../formats/protocol/controlRecords.ts';
import {
  batchPositions,
  batchView,
  isControl,
  readBaseOffset,
  readLastOffset,
  readLeaderEpoch,
  readMaxTimestamp,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type NewRecord } from '../../../formats/protocol/records.ts';
import { assert } from '../assert.ts';
import type { Log } from '../log/log.ts';
import type { OffsetAndEpoch } from './messages.ts';
import { type Snapshot, snapshotTimestamp } from './snapshot.ts';
import type { SnapshotStore } from './snapshotStore.ts';

/** A committed batch of metadata records. Control batches are excluded. */
export interface CommittedBatch {
  readonly baseOffset: number;
  readonly epoch: number;
  /** The time at which the leader appended the batch, in milliseconds. */
  readonly timestamp: number;
  readonly sizeInBytes: number;
  /** The record values. The keys are always null. */
  readonly records: readonly Buffer[];
}

/** The result of comparing the end of a follower's log with the leader's log. */
export type FetchValidation =
  | { readonly kind: 'valid' }
  /**
   * The logs have diverged. The result contains the offset at which the follower's last epoch ends in the
   * leader's log. If the leader does not have that epoch, the closest earlier epoch is used.
   */
  | ({ readonly kind: 'diverging' } & OffsetAndEpoch)
  /** The leader has deleted the records that the follower needs. Contains the ID of the snapshot to fetch. */
  | ({ readonly kind: 'snapshot' } & OffsetAndEpoch);

/** `metadata.max.retention.bytes` and `.ms`; -1 for no limit. */
export interface SnapshotRetention {
  readonly bytes: number;
  readonly ms: number;
}

/** The number of bytes decoded at a time when a restarted node replays its log. */
const replayChunkBytes = 1024 * 1024;

export class MetadataLog {
  readonly snapshots: SnapshotStore;
  readonly #log: Log;

  constructor(log: Log, snapshots: SnapshotStore) {
    this.#log = log;
    this.snapshots = snapshots;
    this.#recoverSnapshotInstall();
  }

  get startOffset(): number {
    return this.#log.logStartOffset;
  }

  get endOffset(): number {
    return this.#log.logEndOffset;
  }

  /**
   * The log end offset and the epoch of the last record, which may be in a snapshot. The epoch is 0 for an
   * empty log.
   */
  get end(): OffsetAndEpoch {
    const epoch = this.#log.epochs.latestEpoch ?? this.snapshots.latest?.epoch ?? 0;
    return { offset: this.#log.logEndOffset, epoch };
  }

  /** Appends one batch, which is committed atomically. Returns its last offset. */
  append(values: readonly Buffer[], epoch: number, now: number): number {
    const records = values.map((value): NewRecord => ({ key: null, value, timestamp: now }));
    return this.#append({ records }, epoch, now);
  }

  /**
   * Appends the control record that starts an epoch. It gives the new leader a record of its own epoch to
   * commit.
   */
  appendLeaderChange(epoch: number, now: number, value: Buffer): void {
    const key = encodeControlKey(controlRecordType.leaderChange);
    const record = { key, value, timestamp: now };
    this.#append({ records: [record], control: true }, epoch, now);
  }

  appendFetched(batches: readonly Buffer[]): void {
    this.#log.appendAsFollower(batches);
  }

  /**
   * Returns raw batches from `offset` on, including uncommitted ones. The first batch may exceed `maxBytes`.
   */
  read(offset: number, maxBytes: number): readonly Buffer[] {
    return this.#log.read(offset, maxBytes, this.endOffset, true).records;
  }

  /**
   * Compares the end of a follower's log with this one (KIP-595, KIP-630; Kafka's validateOffsetAndEpoch).
   */
  validate(follower: OffsetAndEpoch): FetchValidation {
    const { startOffset } = this;
    const { offset, epoch } = follower;
    if (startOffset === 0 && offset === 0) return { kind: 'valid' };
    const startSnapshot = this.#startSnapshot;
    const { latest } = this.snapshots;
    if (startSnapshot !== undefined && latest !== undefined) {
      const isBeforeLogStart =
        offset < startOffset ||
        (offset === startOffset && epoch !== startSnapshot.epoch) ||
        epoch < startSnapshot.epoch;
      if (isBeforeLogStart) return { kind: 'snapshot', offset: latest.offset, epoch: latest.epoch };
    }
    const local = this.#endOffsetFor(epoch);
    return local.epoch === epoch && local.offset >= offset
      ? { kind: 'valid' }
      : { kind: 'diverging', ...local };
  }

  /**
   * Truncates the log to the point where it diverges from the leader's log, using the epoch and end offset
   * that the leader returned. Returns the new end offset.
   */
  truncateTo(leader: OffsetAndEpoch): number {
    const local = this.#endOffsetFor(leader.epoch);
    const commonEnd = local.epoch === leader.epoch ? Math.min(local.offset, leader.offset) : local.offset;
    this.#log.truncateTo(Math.min(commonEnd, this.endOffset));
    return this.endOffset;
  }

  /**
   * Stores a snapshot that this node created, unless one with the same ID exists.
   * @param highWatermark the snapshot must not extend past this offset, because later records could still be
   * truncated
   */
  addSnapshot(snapshot: Snapshot, highWatermark: number): void {
    const { offset, epoch } = snapshot;
    assert(offset <= highWatermark, `a snapshot up to ${offset} with ${highWatermark} committed`);
    assert(this.#epochBefore(offset) === epoch, `offset ${offset} does not end a record of epoch ${epoch}`);
    this.snapshots.add(snapshot);
  }

  /** Replaces the log and all older snapshots with a snapshot from the leader. The log continues after it. */
  install(snapshot: Snapshot): void {
    this.snapshots.add(snapshot);
    this.#truncateToSnapshot(snapshot);
  }

  /**
   * Deletes the snapshots that exceed the size or age limit, and the records before the oldest remaining
   * snapshot. The latest snapshot is always retained. A follower that still needs the deleted records must
   * fetch a snapshot (KIP-630). Kafka checks once a minute. Eddy checks after a new snapshot, because that is
   * when records become unnecessary.
   * @param now the current time in milliseconds
   */
  clean(retention: SnapshotRetention, now: number): void {
    const { snapshots } = this;
    let bytes = this.#log.sizeBytes + snapshots.sizeBytes;
    for (const [index, snapshot] of snapshots.all.entries()) {
      const next = snapshots.all[index + 1];
      const exceedsSize = retention.bytes >= 0 && bytes > retention.bytes;
      const isOld = retention.ms >= 0 && now - snapshotTimestamp(snapshot) > retention.ms;
      if (next === undefined || !(exceedsSize || isOld)) return;
      bytes -= snapshot.bytes.length;
      this.#log.advanceLogStartOffset(next.offset);
      snapshots.removeBefore(next.offset);
    }
  }

  /**
   * Decodes the next chunk of batches in [from, to). The returned `nextOffset` is always greater than `from`.
   */
  readCommitted(from: number, to: number): { batches: readonly CommittedBatch[]; nextOffset: number } {
    const batches: CommittedBatch[] = [];
    let nextOffset = from;
    for (const buffer of this.#log.read(from, replayChunkBytes, to, true).records) {
      for (const position of batchPositions(buffer)) {
        assert(readBaseOffset(buffer, position) === nextOffset, `no batch begins at offset ${nextOffset}`);
        nextOffset = readLastOffset(buffer, position) + 1;
        if (!isControl(buffer, position)) batches.push(decodeBatch(batchView(buffer, position)));
      }
    }
    assert(nextOffset > from && nextOffset <= to, `offset ${to} is committed and not the end of a batch`);
    return { batches, nextOffset };
  }

  /** The snapshot that replaces the deleted prefix of the log, or undefined if nothing was deleted. */
  get #startSnapshot(): Snapshot | undefined {
    return this.startOffset === 0 ? undefined : this.snapshots.earliest;
  }

  #endOffsetFor(epoch: number): OffsetAndEpoch {
    const { epochs, logEndOffset } = this.#log;
    const epochEnd = epochs.endOffsetFor(epoch, logEndOffset);
    // The epoch is later than any in the log, so the whole log precedes it.
    if (epochEnd.epoch < 0) return this.end;
    const startSnapshot = this.#startSnapshot;
    if (epochEnd.epoch === epoch && epochEnd.endOffset === startSnapshot?.offset) {
      // The epoch ended before the log start, so use the end of the snapshot.
      return { offset: startSnapshot.offset, epoch: startSnapshot.epoch };
    }
    return { epoch: epochEnd.epoch, offset: epochEnd.endOffset };
  }

  /**
   * Returns the epoch of the record before `offset`. Returns undefined at the log start if no snapshot ends
   * there.
   */
  #epochBefore(offset: number): number | undefined {
    if (offset > this.startOffset) return this.#log.epochs.epochForOffset(offset - 1);
    return this.snapshots.all.find((snapshot) => snapshot.offset === offset)?.epoch;
  }

  /**
   * Completes the installation of a snapshot after a crash. The crash may have happened after the snapshot
   * was stored, but before the log was reset.
   */
  #recoverSnapshotInstall(): void {
    const { latest } = this.snapshots;
    const { latestEpoch = 0 } = this.#log.epochs;
    if (latest === undefined) return;
    if (latest.offset > this.endOffset || latest.epoch > latestEpoch) this.#truncateToSnapshot(latest);
  }

  #truncateToSnapshot({ offset }: Snapshot): void {
    this.#log.truncateFullyAndStartAt(offset);
    this.snapshots.removeBefore(offset);
  }

  #append(batch: Parameters<typeof encodeBatch>[0], epoch: number, now: number): number {
    const result = this.#log.appendAsLeader(encodeBatch(batch), epoch, now, 'raft');
    assert(result.error === 0, `the metadata log rejected a batch: error ${result.error}`);
    return this.endOffset - 1;
  }
}

function decodeBatch(batch: Buffer): CommittedBatch {
  const records: Buffer[] = [];
  for (const record of decodeRecords(batch)) {
    assert(record.value !== null, 'a metadata record has a value');
    records.push(record.value);
  }
  return {
    baseOffset: readBaseOffset(batch, 0),
    epoch: readLeaderEpoch(batch, 0),
    timestamp: readMaxTimestamp(batch, 0),
    sizeInBytes: batch.length,
    records,
  };
}
