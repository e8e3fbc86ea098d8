/** Tracks how far a log is compacted. */

export interface CleanerProgress {
  /** The first offset that has not been compacted. */
  readonly firstDirtyOffset: number;
  /** The end of the range whose compaction has started. It can take several rounds to reach it. */
  readonly targetOffset: number;
}

/** The outcome of a complete round. It is not persisted. */
interface RoundResult {
  readonly startMs: number;
  readonly freedBytes: number;
  /** The time from which all retained tombstones can be removed. Undefined if there are none. */
  readonly deleteHorizonMs: number | undefined;
}

export class CleanerState implements CleanerProgress {
  firstDirtyOffset: number;
  targetOffset: number;
  /** Increases with every truncation, cut and repair, which outdate the offset map of a running round. */
  rewindCount = 0;
  lastRound: RoundResult | undefined;

  constructor(logStartOffset: number, stored: CleanerProgress | undefined) {
    this.firstDirtyOffset = Math.max(logStartOffset, stored?.firstDirtyOffset ?? 0);
    this.targetOffset = stored?.targetOffset ?? 0;
  }

  get isUnfinished(): boolean {
    return this.firstDirtyOffset < this.targetOffset;
  }

  /** An unfinished compaction retains its target, so that it also ends in a log that keeps growing. */
  advance(offset: number, targetOffset = offset): void {
    if (!this.isUnfinished) this.targetOffset = targetOffset;
    this.firstDirtyOffset = Math.max(this.firstDirtyOffset, offset);
  }

  /** Marks the records from `offset` on as dirty. */
  rewind(offset: number, log: { readonly logStartOffset: number; readonly logEndOffset: number }): void {
    this.firstDirtyOffset = Math.max(log.logStartOffset, Math.min(this.firstDirtyOffset, offset));
    this.targetOffset = Math.min(this.targetOffset, log.logEndOffset);
    this.rewindCount += 1;
  }
}
