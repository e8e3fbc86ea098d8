/**
 * Reads the segment files of one replica while the broker runs. It repairs a damaged segment from the other
 * replicas, by the same rules as a start.
 */
import { lazy } from '../../../base/lazy.ts';
import type { Compression } from '../../../formats/protocol/compression.ts';
import { batchPositions } from '../../../formats/protocol/recordBatch.ts';
import { assert } from '../assert.ts';
import { FileSegment, type SegmentSource } from '../log/fileSegment.ts';
import type { Log } from '../log/log.ts';
import { Segment } from '../log/segment.ts';
import type { SegmentCache } from '../log/segmentCache.ts';
import { LogCopies } from './logCopies.ts';
import { createGapMarker, LogRepair, reportRepairs } from './logRepair.ts';
import { readSegment } from './readSegment.ts';
import { segmentName } from './segmentFiles.ts';
import type { ReadFile, ReportRepair, StoredFile, StoredFiles } from './storage.ts';
import type { StoredLogs } from './storedLogs.ts';

/** The access of a broker to its files. All brokers share the cache and the logs. */
export interface NodeReader {
  readonly cache: SegmentCache;
  readonly logs: StoredLogs;
  readonly read: ReadFile;
  readonly report: ReportRepair;
}

export class PartitionSource implements SegmentSource {
  readonly cache: SegmentCache;
  readonly compression: Compression | undefined;
  readonly #reader: NodeReader;
  readonly #directory: string;

  constructor(reader: NodeReader, directory: string, compression: Compression | undefined) {
    this.cache = reader.cache;
    this.compression = compression;
    this.#reader = reader;
    this.#directory = directory;
  }

  read(baseOffset: number, position: number, length: number, target?: Buffer): Buffer {
    return this.#reader.read(this.#path(baseOffset), position, length, target);
  }

  repair(segment: FileSegment, readError: unknown): void {
    const replicas = this.#reader.logs.replicas(this.#directory);
    const owner = replicas.find(({ log }) => log.segments.includes(segment));
    assert(owner !== undefined, 'Only the segments of an open log are read');
    const otherLogs = replicas
      .filter((other) => other !== owner && other.topicId === owner.topicId)
      .map(({ log }) => log);
    // The segment's own file is a candidate too, because a read can fail although the file is intact.
    const copy = this.#findIdenticalCopy(segment, [...otherLogs, owner.log]);
    if (copy === undefined && readError !== undefined) throw readError;
    owner.log.repairSegment(segment, copy ?? this.#salvage(segment, owner.log, otherLogs));
    if (copy === undefined) return;
    const problem = readError === undefined ? 'damaged' : 'unreadable';
    this.#reader.report(`${this.#path(segment.baseOffset)} was ${problem}: repaired`);
  }

  #findIdenticalCopy(segment: FileSegment, logs: readonly Log[]): Segment | undefined {
    for (const candidate of logs.flatMap(listFileSegments)) {
      if (candidate.baseOffset !== segment.baseOffset || candidate.sizeBytes < segment.sizeBytes) continue;
      const bytes = tryRead(candidate, segment.sizeBytes);
      if (bytes === undefined || !segment.matches(bytes)) continue;
      const copy = new Segment(segment.baseOffset, 0, this.cache.memory);
      for (const position of batchPositions(bytes)) copy.append(bytes, position);
      return copy;
    }
    return undefined;
  }

  /** Combines the intact batches of all replicas, and reports those that no replica has. */
  #salvage(segment: FileSegment, log: Log, otherLogs: readonly Log[]): Segment {
    const [first] = segment.summary.epochs;
    const last = segment.summary.epochs.at(-1);
    assert(first !== undefined && last !== undefined, 'An empty segment is never read');
    const repair = new LogRepair(
      new LogCopies(otherLogs.map(toStoredFiles)),
      log.epochs.entries,
      this.compression,
    );
    const salvaged = new Segment(segment.baseOffset, 0, this.cache.memory);
    salvaged.nextOffset = first.baseOffset;
    readSegment(salvaged, segment.readUnverified(), first.epoch, last, repair);
    repair.repairUpTo(salvaged, last.nextOffset);
    // Without a batch at the end of the log, consumers would never reach the end offset.
    if (salvaged.nextOffset < last.nextOffset && segment === log.segments.at(-1))
      salvaged.append(createGapMarker(salvaged.nextOffset, last.nextOffset, last.epoch), 0);
    reportRepairs(this.#directory, repair.summary, this.#reader.report);
    return salvaged;
  }

  #path(baseOffset: number): string {
    return `${this.#directory}/${segmentName(baseOffset)}.log`;
  }
}

function tryRead(segment: FileSegment, length: number): Buffer | undefined {
  try {
    return segment.readUnverified(0, length);
  } catch {
    // Another replica may be readable.
    return undefined;
  }
}

function listFileSegments(log: Log): readonly FileSegment[] {
  return log.segments.filter((segment) => segment instanceof FileSegment);
}

/** Returns the segment files as they will be after the pending writes. Each is read on its first use. */
function toStoredFiles(log: Log): StoredFiles {
  const files = new Map<string, StoredFile>();
  for (const segment of listFileSegments(log)) {
    const read = lazy(() => segment.readUnverified());
    files.set(`${segmentName(segment.baseOffset)}.log`, {
      modified: segment.lastModifiedMs,
      get bytes() {
        return read();
      },
    });
  }
  return files;
}
