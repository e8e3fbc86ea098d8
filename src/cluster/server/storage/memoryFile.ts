/**
 * Reads and writes the memory file, which stores the disks of an in-memory cluster. The file has the segments
 * first and a table of contents at the end, like a ZIP archive, so an incomplete file is always detected.
 *
 * The file is written while the editor waits to exit, so time is limited. The newest messages are written
 * first. If time or disk space runs out, the remaining messages are not saved, and the file only stores their
 * number.
 */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, fstatSync, fsyncSync, ftruncateSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { renameSync, rmSync } from '../../../base/files/retryingFs.ts';
import { retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';
import { temporaryPath } from '../../../base/storedData/memoryFilePaths.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { FileSegment } from '../../broker/log/fileSegment.ts';
import { type LogSegment, segmentParts } from '../../broker/log/segment.ts';
import { type ExportedDisk, type ExportedLog, segmentPath } from '../../broker/storage/exportDisk.ts';
import { fileParts, type StoredFile, type StoredFiles } from '../../broker/storage/storage.ts';
import { requireRoomForCopy } from './diskSpace.ts';
import { readFully } from './readFileRange.ts';

/** The time and space available for writing. */
export interface WriteBudget {
  /** Called between writes. Once it returns true, no more messages are written. */
  isOutOfTime(): boolean;
  readonly bytes: number;
  /** If true, there is time to compute a checksum for every file. */
  readonly hasChecksums?: boolean;
}

export interface MemoryFileContents {
  readonly nodes: ReadonlyMap<number, StoredFiles>;
  /**
   * The number of messages that were not saved, by topic. These are always the oldest messages of a
   * partition.
   */
  readonly missing: ReadonlyMap<string, number>;
}

interface FileTable {
  readonly missing: readonly (readonly [topic: string, messages: number])[];
  readonly entries: readonly FileTableEntry[];
}

interface FileTableEntry {
  /** The nodes that have this file with identical contents. */
  readonly nodes: readonly number[];
  readonly path: string;
  readonly position: number;
  readonly size: number;
  readonly modified: number;
  readonly sha256?: string;
}

/** A log segment, and the nodes whose replicas have the same bytes. */
interface SharedSegment {
  readonly path: string;
  readonly exported: ExportedLog;
  readonly segment: LogSegment;
  readonly nodes: number[];
  /** The sort key. Segments with a higher value are written first. */
  readonly newestTime: number;
}

/**
 * The bytes that end the footer. Before them, the footer has the length and checksum of the table of
 * contents.
 */
const magic = Buffer.from('eddy-memory-1\n');
const footerBytes = 8 + magic.length;
const unlimited: WriteBudget = { isOutOfTime: () => false, bytes: Number.POSITIVE_INFINITY };

/**
 * Writes all messages, with checksums, and then replaces the file at `path`. After an error, that file is
 * unchanged.
 */
export function saveCompleteFile(path: string, nodes: ReadonlyMap<number, ExportedDisk>): void {
  const sizeBytes = listSegmentsNewestFirst(nodes).reduce((sum, { segment }) => sum + segment.sizeBytes, 0);
  requireRoomForCopy(dirname(path), sizeBytes);
  writeMemoryFile(temporaryPath(path), nodes, { ...unlimited, hasChecksums: true });
  try {
    flushFile(temporaryPath(path));
    renameSync(temporaryPath(path), path);
  } finally {
    // The caller still has the data, so this file is not its only copy.
    rmSync(temporaryPath(path), { force: true });
  }
}

/**
 * Deletes the file if writing fails. The caller passes a temporary path, and renames the file afterwards.
 * @returns true if all messages fitted into the budget
 */
export function writeMemoryFile(
  path: string,
  nodes: ReadonlyMap<number, ExportedDisk>,
  budget: WriteBudget,
): boolean {
  const file = retryWhileBusySync(() => openSync(path, 'w'));
  try {
    const { sizeBytes, isComplete } = writeAll(nodes, budget, (bytes, position) =>
      writeFully(file, bytes, position),
    );
    // If the deadline interrupted an entry, its partial data may extend past the footer. Remove that data.
    ftruncateSync(file, sizeBytes);
    return isComplete;
  } catch (error) {
    rmSync(path, { force: true });
    throw error;
  } finally {
    closeSync(file);
  }
}

/**
 * Returns the contents of a complete file, without copying the messages. A log in memory never overwrites
 * its buffers, so the parts stay valid while the brokers continue.
 */
export function encodeMemoryFile(nodes: ReadonlyMap<number, ExportedDisk>): readonly Buffer[] {
  const parts: Buffer[] = [];
  writeAll(nodes, unlimited, (bytes) => {
    parts.push(bytes);
    return bytes.length;
  });
  return parts;
}

/** Waits until the file survives a power failure. */
export function flushFile(path: string): void {
  const file = retryWhileBusySync(() => openSync(path, 'r+'));
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Returns true if the file exists, and its table of contents reports no missing message. */
export function hasAllMessages(path: string): boolean {
  if (!existsSync(path)) return false;
  const file = retryWhileBusySync(() => openSync(path, 'r'));
  try {
    return readTable(file)?.missing.every(([, messageCount]) => messageCount === 0) === true;
  } finally {
    closeSync(file);
  }
}

/** Returns undefined if the file is incomplete, or a checksum does not match. */
export function readMemoryFile(path: string): MemoryFileContents | undefined {
  const file = openSync(path, 'r');
  try {
    return readEntries(file, ({ position, size, modified }) => ({
      bytes: readFully(file, position, size),
      modified,
    }));
  } finally {
    closeSync(file);
  }
}

/**
 * Like `readMemoryFile`, but holds no contents in memory. They are readable until the caller closes `file`.
 */
export function listMemoryFile(file: number): MemoryFileContents | undefined {
  return readEntries(file, ({ position, size, modified }) => ({
    modified,
    onDisk: {
      sizeBytes: size,
      read: (start, length) => readFully(file, position + start, Math.min(length, size - start)),
    },
    get bytes() {
      return readFully(file, position, size);
    },
  }));
}

function readEntries(
  file: number,
  open: (entry: FileTableEntry) => StoredFile,
): MemoryFileContents | undefined {
  const table = readTable(file);
  if (table === undefined) return undefined;
  const { size } = fstatSync(file);
  const nodes = new Map<number, Map<string, StoredFile>>();
  for (const entry of table.entries) {
    if (entry.position + entry.size > size) return undefined;
    const storedFile = open(entry);
    if (entry.sha256 !== undefined && entry.sha256 !== computeSha256(storedFile)) return undefined;
    for (const node of entry.nodes)
      nodes.set(node, (nodes.get(node) ?? new Map()).set(entry.path, storedFile));
  }
  return { nodes, missing: new Map(table.missing) };
}

function readTable(file: number): FileTable | undefined {
  const { size } = fstatSync(file);
  const footer = readFully(file, Math.max(0, size - footerBytes), Math.min(size, footerBytes));
  if (footer.length < footerBytes || !footer.subarray(8).equals(magic)) return undefined;
  const tableSize = footer.readUInt32BE(0);
  if (tableSize > size - footerBytes) return undefined;
  const table = readFully(file, size - footerBytes - tableSize, tableSize);
  if (crc32c(table) !== footer.readUInt32BE(4)) return undefined;
  return JSON.parse(table.toString('utf8'));
}

function writeAll(
  nodes: ReadonlyMap<number, ExportedDisk>,
  budget: WriteBudget,
  write: (bytes: Buffer, position: number) => number,
): { readonly sizeBytes: number; readonly isComplete: boolean } {
  const now = Date.now();
  const entries: FileTableEntry[] = [];
  let position = 0;
  /**
   * Writes one entry. Returns false if the deadline passes first. The next entry then overwrites the partial
   * data.
   */
  const writeEntry = (
    entry: Pick<FileTableEntry, 'nodes' | 'path' | 'modified'>,
    parts: Iterable<Buffer>,
    isOutOfTime?: () => boolean,
  ): boolean => {
    let size = 0;
    const hash = budget.hasChecksums ? createHash('sha256') : undefined;
    for (const part of parts) {
      if (isOutOfTime?.()) return false;
      size += write(part, position + size);
      hash?.update(part);
    }
    entries.push({ ...entry, position, size, ...(hash && { sha256: hash.digest('base64') }) });
    position += size;
    return true;
  };
  for (const [node, { smallFiles }] of nodes)
    for (const [path, bytes] of smallFiles) writeEntry({ nodes: [node], path, modified: now }, [bytes]);
  const skippedSegments: SharedSegment[] = [];
  for (const sharedSegment of listSegmentsNewestFirst(nodes)) {
    const { exported, segment, path } = sharedSegment;
    const parts = segmentParts(segment);
    const entry = { nodes: sharedSegment.nodes, path, modified: segment.lastModifiedMs };
    if (exported.isInternal) writeEntry(entry, parts);
    // After one segment is skipped, skip all older ones, so that no log has a gap.
    else if (skippedSegments.length > 0 || position + segment.sizeBytes > budget.bytes)
      skippedSegments.push(sharedSegment);
    else if (!writeEntry(entry, parts, budget.isOutOfTime)) skippedSegments.push(sharedSegment);
  }
  for (const [node, path] of emptySegmentPaths(nodes, entries))
    writeEntry({ nodes: [node], path, modified: now }, []);
  const missing = [...countMissingMessages(skippedSegments, entries)];
  const table = Buffer.from(JSON.stringify({ missing, entries } satisfies FileTable));
  const footer = Buffer.alloc(8);
  footer.writeUInt32BE(table.length, 0);
  footer.writeUInt32BE(crc32c(table), 4);
  for (const part of [table, footer, magic]) position += write(part, position);
  return { sizeBytes: position, isComplete: missing.every(([, messageCount]) => messageCount === 0) };
}

/**
 * If none of a log's segments were saved, yields an empty segment for that log. The empty segment preserves
 * the log's end offset.
 */
function* emptySegmentPaths(
  nodes: ReadonlyMap<number, ExportedDisk>,
  entries: readonly FileTableEntry[],
): Generator<readonly [node: number, path: string]> {
  const writtenPaths = new Set(
    entries.flatMap(({ nodes: ownerIds, path }) => ownerIds.map((node) => `${node}/${path}`)),
  );
  for (const [node, { logs }] of nodes) {
    for (const exported of logs) {
      const last = exported.log.segments.at(-1);
      if (last === undefined || !writtenPaths.has(`${node}/${segmentPath(exported, last.baseOffset)}`))
        yield [node, segmentPath(exported, exported.log.logEndOffset)];
    }
  }
}

/** Returns the distinct segments, internal topics first and then from newest to oldest. */
function listSegmentsNewestFirst(nodes: ReadonlyMap<number, ExportedDisk>): readonly SharedSegment[] {
  const byPath = new Map<string, SharedSegment[]>();
  for (const [node, { logs }] of nodes) {
    for (const exported of logs) {
      let newestTime = exported.isInternal ? Number.POSITIVE_INFINITY : Number.MAX_VALUE;
      for (const segment of exported.log.segments.toReversed()) {
        const path = segmentPath(exported, segment.baseOffset);
        if (!exported.isInternal) newestTime = Math.min(newestTime, segment.largestTimestamp);
        const candidates = byPath.get(path) ?? [];
        const match = candidates.find((candidate) => haveSameBytes(candidate.segment, segment));
        if (match === undefined) candidates.push({ path, exported, segment, nodes: [node], newestTime });
        else match.nodes.push(node);
        byPath.set(path, candidates);
      }
    }
  }
  return [...byPath.values()]
    .flat()
    .sort((a, b) => (a.newestTime < b.newestTime ? 1 : a.newestTime > b.newestTime ? -1 : 0));
}

function haveSameBytes(segment: LogSegment, other: LogSegment): boolean {
  if (segment instanceof FileSegment && other instanceof FileSegment)
    return isDeepStrictEqual(segment.summary.blocks, other.summary.blocks);
  return areSameMemory([...segmentParts(segment)], [...segmentParts(other)]);
}

/** Followers hold views of their leader's buffers, so comparing references is enough. */
function areSameMemory(parts: readonly Buffer[], otherParts: readonly Buffer[]): boolean {
  return (
    parts.length === otherParts.length &&
    parts.every((part, index) => {
      const other = otherParts[index];
      return (
        part.buffer === other?.buffer && part.byteOffset === other.byteOffset && part.length === other.length
      );
    })
  );
}

/** Counts the messages that were not saved for any replica, by topic. */
function countMissingMessages(
  skippedSegments: readonly SharedSegment[],
  entries: readonly FileTableEntry[],
): ReadonlyMap<string, number> {
  const seenPaths = new Set(entries.map(({ path }) => path));
  const counts = new Map<string, number>();
  for (const { path, exported, segment } of skippedSegments) {
    if (seenPaths.has(path)) continue;
    seenPaths.add(path);
    const count = segment.nextOffset - Math.max(segment.baseOffset, exported.log.logStartOffset);
    counts.set(exported.topic, (counts.get(exported.topic) ?? 0) + count);
  }
  return counts;
}

function computeSha256(file: StoredFile): string {
  const hash = createHash('sha256');
  for (const part of fileParts(file)) hash.update(part);
  return hash.digest('base64');
}

/** Writes all bytes. A single system call may write only some. */
function writeFully(file: number, bytes: Buffer, position: number): number {
  for (let doneBytes = 0; doneBytes < bytes.length;)
    doneBytes += writeSync(file, bytes, doneBytes, bytes.length - doneBytes, position + doneBytes);
  return bytes.length;
}
