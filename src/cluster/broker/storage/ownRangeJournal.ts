/**
 * The offsets of the messages that Eddy itself has published to one partition. Each line has a leader
 * epoch, a start offset and an end offset. Kafka ignores the file. For Kafka's
 * `LogLoader`, the name must have neither an offset nor a suffix such as `.log` or `.swap`.
 */
import { maxRangesPerPartition } from '../../../formats/protocol/publishedRange.ts';

export const ownRangeJournalName = 'eddy-published-offsets';
/** A longer file is rewritten with only the retained ranges. */
const maxLines = 1_000;

export interface EpochRange {
  readonly leaderEpoch: number;
  readonly start: number;
  /** Exclusive. */
  readonly end: number;
}

interface JournalFile {
  appendOwnRanges(bytes: Buffer): void;
  replaceOwnRanges(bytes: Buffer): void;
}

export class OwnRangeJournal {
  #ranges: readonly EpochRange[];
  #freeLines: number;

  /** @param stored the file's contents. Malformed lines are skipped. */
  constructor(stored?: Buffer) {
    const text = stored?.toString('latin1') ?? '';
    const ranges: EpochRange[] = [];
    for (const [, leaderEpoch, start, end] of text.matchAll(/^(\d+) (\d+) (\d+)\n/gm))
      ranges.push({ leaderEpoch: Number(leaderEpoch), start: Number(start), end: Number(end) });
    this.#ranges = mergeEpochRanges(ranges);
    // A crash can leave an incomplete last line, so the first write replaces an existing file.
    this.#freeLines = stored === undefined ? maxLines : 0;
  }

  /** The newest ranges, oldest first. The log may no longer contain them. */
  get ranges(): readonly EpochRange[] {
    return this.#ranges;
  }

  /** @param file undefined for a disk in memory */
  add(range: EpochRange, file: JournalFile | undefined): void {
    if (this.#ranges.some((known) => contains(known, range))) return;
    this.#ranges = mergeEpochRanges([...this.#ranges, range]);
    if (file === undefined) return;
    if (this.#freeLines > 0) {
      file.appendOwnRanges(Buffer.from(formatLine(range)));
      this.#freeLines -= 1;
    } else {
      file.replaceOwnRanges(this.encode());
      this.#freeLines = maxLines - this.#ranges.length;
    }
  }

  encode(): Buffer {
    return Buffer.from(this.#ranges.map(formatLine).join(''));
  }
}

/** Joins the ranges of one epoch that touch or overlap. Returns the newest ones, oldest first. */
export function mergeEpochRanges(ranges: readonly EpochRange[]): readonly EpochRange[] {
  const merged: EpochRange[] = [];
  for (const range of ranges.toSorted((a, b) => a.leaderEpoch - b.leaderEpoch || a.start - b.start)) {
    const last = merged.at(-1);
    if (last?.leaderEpoch === range.leaderEpoch && last.end >= range.start)
      merged[merged.length - 1] = { ...last, end: Math.max(last.end, range.end) };
    else merged.push(range);
  }
  return merged.slice(-maxRangesPerPartition);
}

function contains(outer: EpochRange, inner: EpochRange): boolean {
  return outer.leaderEpoch === inner.leaderEpoch && outer.start <= inner.start && inner.end <= outer.end;
}

function formatLine({ leaderEpoch, start, end }: EpochRange): string {
  return `${leaderEpoch} ${start} ${end}\n`;
}
