/**
 * Reads and writes snapshots, whose format the saves of version 0.15 share. A file has the brokers' files
 * first and a table of contents at the end, like a ZIP archive, so an incomplete file is always detected.
 */
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, fsyncSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { renameSync, rmSync } from '../../../base/files/retryingFs.ts';
import { retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { FileSegment } from '../../broker/log/fileSegment.ts';
import { type LogSegment, segmentParts } from '../../broker/log/segment.ts';
import { type ExportedDisk, segmentPath } from '../../broker/storage/exportDisk.ts';
import { fileParts, type StoredFile, type StoredFiles } from '../../broker/storage/storage.ts';
import { requireRoomForCopy } from './diskSpace.ts';
import { readFully } from './readFileRange.ts';

export interface SnapshotFileContents {
  readonly nodes: ReadonlyMap<number, StoredFiles>;
  /**
   * The number of messages that version 0.15 or earlier had no time or space to save, by topic. These are
   * always the oldest messages of a partition.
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
  readonly segment: LogSegment;
  readonly nodes: number[];
}

/**
 * The bytes that end the footer. Before them, the footer has the length and checksum of the table of
 * contents.
 */
const magic = Buffer.from('eddy-memory-1\n');
const footerBytes = 8 + magic.length;

/**
 * Writes all messages, with checksums, and then replaces the file at `path`. After an error, that file is
 * unchanged.
 */
export function saveCompleteFile(path: string, nodes: ReadonlyMap<number, ExportedDisk>): void {
  const segments = listSharedSegments(nodes);
  const sizeBytes = segments.reduce((sum, { segment }) => sum + segment.sizeBytes, 0);
  requireRoomForCopy(dirname(path), sizeBytes);
  const temporaryPath = `${path}.tmp`;
  try {
    const file = retryWhileBusySync(() => openSync(temporaryPath, 'w'));
    try {
      writeAll(file, nodes, segments);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(temporaryPath, path);
  } finally {
    rmSync(temporaryPath, { force: true });
  }
}

/**
 * Returns undefined if the file is incomplete, or a checksum does not match. The contents are not loaded.
 * They are readable until the caller closes `file`.
 */
export function listSnapshotFile(file: number): SnapshotFileContents | undefined {
  const table = readTable(file);
  if (table === undefined) return undefined;
  const { size } = fstatSync(file);
  const nodes = new Map<number, Map<string, StoredFile>>();
  for (const entry of table.entries) {
    if (entry.position + entry.size > size) return undefined;
    const storedFile = toStoredFile(file, entry);
    if (entry.sha256 !== undefined && entry.sha256 !== computeSha256(storedFile)) return undefined;
    for (const node of entry.nodes)
      nodes.set(node, (nodes.get(node) ?? new Map()).set(entry.path, storedFile));
  }
  return { nodes, missing: new Map(table.missing) };
}

function toStoredFile(file: number, { position, size, modified }: FileTableEntry): StoredFile {
  return {
    modified,
    onDisk: {
      sizeBytes: size,
      read: (start, length) => readFully(file, position + start, Math.min(length, size - start)),
    },
    get bytes() {
      return readFully(file, position, size);
    },
  };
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
  file: number,
  nodes: ReadonlyMap<number, ExportedDisk>,
  segments: readonly SharedSegment[],
): void {
  const now = Date.now();
  const entries: FileTableEntry[] = [];
  let position = 0;
  const writeEntry = (
    entry: Pick<FileTableEntry, 'nodes' | 'path' | 'modified'>,
    parts: Iterable<Buffer>,
  ): void => {
    let size = 0;
    const hash = createHash('sha256');
    for (const part of parts) {
      size += writeFully(file, part, position + size);
      hash.update(part);
    }
    entries.push({ ...entry, position, size, sha256: hash.digest('base64') });
    position += size;
  };
  for (const [node, { smallFiles, logs }] of nodes) {
    for (const [path, bytes] of smallFiles) writeEntry({ nodes: [node], path, modified: now }, [bytes]);
    // An empty segment preserves the end offset of a log that has no segment.
    for (const exported of logs.filter(({ log }) => log.segments.length === 0))
      writeEntry(
        { nodes: [node], path: segmentPath(exported, exported.log.logEndOffset), modified: now },
        [],
      );
  }
  for (const { nodes: nodeIds, path, segment } of segments)
    writeEntry({ nodes: nodeIds, path, modified: segment.lastModifiedMs }, segmentParts(segment));
  const table = Buffer.from(JSON.stringify({ missing: [], entries } satisfies FileTable));
  const footer = Buffer.alloc(8);
  footer.writeUInt32BE(table.length, 0);
  footer.writeUInt32BE(crc32c(table), 4);
  for (const part of [table, footer, magic]) position += writeFully(file, part, position);
}

function listSharedSegments(nodes: ReadonlyMap<number, ExportedDisk>): readonly SharedSegment[] {
  const byPath = new Map<string, SharedSegment[]>();
  for (const [node, { logs }] of nodes) {
    for (const exported of logs) {
      for (const segment of exported.log.segments) {
        const path = segmentPath(exported, segment.baseOffset);
        const candidates = byPath.get(path) ?? [];
        const match = candidates.find((candidate) => haveSameBytes(candidate.segment, segment));
        if (match === undefined) candidates.push({ path, segment, nodes: [node] });
        else match.nodes.push(node);
        byPath.set(path, candidates);
      }
    }
  }
  return [...byPath.values()].flat();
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
