/**
 * Tracks the timestamps of messages that a prefilter rejects in one partition. In a `TimeMerge`, a message
 * delays all later messages of its partition, so the order of the matches depends on the rejected ones too.
 */
import {
  isLogAppendTime,
  readBaseOffset,
  readBaseTimestamp,
  readLastOffset,
  readMaxTimestamp,
} from '../../formats/protocol/recordBatch.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';
import { VarintReader } from '../../formats/protocol/recordVarints.ts';

interface TimestampMark {
  readonly offset: number;
  readonly timestamp: number;
}

export class SkippedTimestamps {
  readonly #startOffset: number;
  /** Sorted by offset. The marks before index `#next` have been taken. */
  #marks: TimestampMark[] = [];
  #next = 0;

  constructor(startOffset: number) {
    this.#startOffset = startOffset;
  }

  /** Wraps the filter of a batch. If the whole batch is rejected, the timestamp in its header is enough. */
  observe(batch: Buffer, filter: RecordFilter): RecordFilter {
    return (records) => {
      const test = filter(records);
      const timestamp = readMaxTimestamp(batch, 0);
      const isWhole = readBaseOffset(batch, 0) >= this.#startOffset;
      // Some producers leave the timestamp in the header unset.
      const isHeaderEnough = test === undefined && isWhole && timestamp >= 0;
      if (isHeaderEnough) this.#marks.push({ offset: readLastOffset(batch, 0), timestamp });
      else this.#markRecords(batch, records);
      return test;
    };
  }

  /** Removes the timestamps before the offset, and returns the highest one. */
  takeBefore(offset: number): number | undefined {
    let highest: number | undefined;
    for (; this.#next < this.#marks.length; this.#next++) {
      const mark = this.#marks[this.#next] as TimestampMark;
      if (mark.offset >= offset) break;
      highest = Math.max(highest ?? mark.timestamp, mark.timestamp);
    }
    if (this.#next * 2 > this.#marks.length) {
      this.#marks = this.#marks.slice(this.#next);
      this.#next = 0;
    }
    return highest;
  }

  #markRecords(batch: Buffer, records: Buffer): void {
    const baseOffset = readBaseOffset(batch, 0);
    const baseTimestamp = readBaseTimestamp(batch, 0);
    const appendTime = isLogAppendTime(batch, 0) ? readMaxTimestamp(batch, 0) : undefined;
    const reader = new VarintReader(records);
    let highest = Number.NEGATIVE_INFINITY;
    while (reader.remaining > 0) {
      const end = reader.varint() + reader.position;
      reader.skip(1);
      const createTime = baseTimestamp + reader.varlong();
      const offset = baseOffset + reader.varint();
      // Decoding reports a malformed record.
      if (end < reader.position) return;
      reader.skip(end - reader.position);
      const timestamp = appendTime ?? createTime;
      if (offset < this.#startOffset || timestamp <= highest) continue;
      highest = timestamp;
      this.#marks.push({ offset, timestamp });
    }
  }
}
