/**
 * The offsets of the messages that Eddy itself has published to one replica. Each line has a leader
 * epoch, a start offset and an end offset. Kafka and earlier releases ignore the file.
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
  readonly #ranges: EpochRange[] = [];
  #freeLines: number;

  /** @param stored the file's contents. Malformed lines are skipped. */
  constructor(stored?: Buffer) {
    const text = stored?.toString('latin1') ?? '';
    for (const [, leaderEpoch, start, end] of text.matchAll(/^(\d+) (\d+) (\d+)\n/gm))
      this.#merge({ leaderEpoch: Number(leaderEpoch), start: Number(start), end: Number(end) });
    // A crash can leave an incomplete last line, so the first write replaces an existing file.
    this.#freeLines = stored === undefined ? maxLines : 0;
  }

  /** The newest ranges, oldest first. The log may no longer contain them. */
  get ranges(): readonly EpochRange[] {
    return this.#ranges;
  }

  /** @param file undefined for a disk in memory */
  add(range: EpochRange, file: JournalFile | undefined): void {
    this.#merge(range);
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

  #merge(range: EpochRange): void {
    const last = this.#ranges.at(-1);
    if (last?.leaderEpoch === range.leaderEpoch && last.end === range.start)
      this.#ranges[this.#ranges.length - 1] = { ...last, end: range.end };
    else this.#ranges.push(range);
    if (this.#ranges.length > maxRangesPerPartition) this.#ranges.shift();
  }
}

function formatLine({ leaderEpoch, start, end }: EpochRange): string {
  return `${leaderEpoch} ${start} ${end}\n`;
}
