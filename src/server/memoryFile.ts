/**
 * One file that holds the disks of a cluster in memory: segments one after the other, and at the end a table
 * of what is where, as in a ZIP. Whoever stops in the middle leaves no table, and so nothing that could be
 * taken for the whole. It is written while an editor waits: the newest messages first, and what a deadline or
 * a full disk leaves no room for is counted.
 */
import {
  closeSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  writeSync,
} from 'node:fs';
import type { Segment } from '../broker/log/segment.ts';
import {
  type ExportedDisk,
  type ExportedLog,
  segmentParts,
  segmentPath,
} from '../broker/storage/exportDisk.ts';
import type { StoredFile, StoredFiles } from '../broker/storage/storage.ts';
import { crc32c } from '../protocol/crc32c.ts';

/** What fits is up to whoever writes. */
export interface WriteBudget {
  /** As `performance.now()` has it. */
  readonly deadline: number;
  readonly bytes: number;
}

export interface SavedMemory {
  readonly nodes: ReadonlyMap<number, StoredFiles>;
  /** How many messages of each topic were left out, the oldest of their partitions. */
  readonly missing: ReadonlyMap<string, number>;
}

interface FileTable {
  readonly missing: readonly (readonly [topic: string, messages: number])[];
  readonly entries: readonly FileTableEntry[];
}

interface FileTableEntry {
  /** All nodes that have the same. */
  readonly nodes: readonly number[];
  readonly path: string;
  readonly position: number;
  readonly size: number;
  readonly modified: number;
}

/** A segment of one log, on all nodes that hold the same bytes. */
interface SharedSegment {
  readonly path: string;
  readonly exported: ExportedLog;
  readonly segment: Segment;
  readonly parts: readonly Buffer[];
  readonly nodes: number[];
  /** The smaller, the later it is written. */
  readonly newestTime: number;
}

/** Behind the table: its length, its checksum, and this. */
const magic = Buffer.from('eddy-memory-1\n');
const footerSize = 8 + magic.length;

/** What it is called until it is whole. */
export function temporaryPath(path: string): string {
  return `${path}.tmp`;
}

export function writeMemoryFile(
  path: string,
  nodes: ReadonlyMap<number, ExportedDisk>,
  budget: WriteBudget,
): void {
  const temporary = temporaryPath(path);
  const file = openSync(temporary, 'w');
  try {
    writeAll(file, nodes, budget);
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  } finally {
    closeSync(file);
  }
}

/** @returns undefined when it was not written to its end */
export function readMemoryFile(path: string): SavedMemory | undefined {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const footer = readFully(file, Math.max(0, size - footerSize), Math.min(size, footerSize));
    if (footer.length < footerSize || !footer.subarray(8).equals(magic)) return undefined;
    const tableSize = footer.readUInt32BE(0);
    const table = readFully(file, Math.max(0, size - footerSize - tableSize), tableSize);
    if (crc32c(table) !== footer.readUInt32BE(4)) return undefined;
    const { missing, entries }: FileTable = JSON.parse(table.toString('utf8'));
    const nodes = new Map<number, Map<string, StoredFile>>();
    for (const entry of entries) {
      const stored = { bytes: readFully(file, entry.position, entry.size), modified: entry.modified };
      for (const node of entry.nodes) nodes.set(node, (nodes.get(node) ?? new Map()).set(entry.path, stored));
    }
    return { nodes, missing: new Map(missing) };
  } finally {
    closeSync(file);
  }
}

function writeAll(file: number, nodes: ReadonlyMap<number, ExportedDisk>, budget: WriteBudget): void {
  const now = Date.now();
  const entries: FileTableEntry[] = [];
  let position = 0;
  /** @returns whether all of it was written in time; else the next file takes its place */
  const add = (
    entry: Pick<FileTableEntry, 'nodes' | 'path' | 'modified'>,
    parts: readonly Buffer[],
    deadline?: number,
  ): boolean => {
    let size = 0;
    for (const part of parts) {
      if (deadline !== undefined && performance.now() >= deadline) return false;
      size += writeFully(file, part, position + size);
    }
    entries.push({ ...entry, position, size });
    position += size;
    return true;
  };
  for (const [node, { smallFiles }] of nodes)
    for (const [path, bytes] of smallFiles) add({ nodes: [node], path, modified: now }, [bytes]);
  const skipped: SharedSegment[] = [];
  for (const shared of listSegmentsNewestFirst(nodes)) {
    const { exported, segment, parts, path } = shared;
    const entry = { nodes: shared.nodes, path, modified: segment.lastModifiedMs };
    if (exported.isInternal) add(entry, parts);
    // Where one is left out, those before it are, too: a log has no gap.
    else if (skipped.length > 0 || position + segment.sizeBytes > budget.bytes) skipped.push(shared);
    else if (!add(entry, parts, budget.deadline)) skipped.push(shared);
  }
  for (const [node, path] of emptySegmentPaths(nodes, entries))
    add({ nodes: [node], path, modified: now }, []);
  const missing = [...countMissingMessages(skipped, entries)];
  const table = Buffer.from(JSON.stringify({ missing, entries } satisfies FileTable));
  const footer = Buffer.alloc(8);
  footer.writeUInt32BE(table.length, 0);
  footer.writeUInt32BE(crc32c(table), 4);
  for (const part of [table, footer, magic]) position += writeFully(file, part, position);
  // What was begun when time was over may reach further.
  ftruncateSync(file, position);
}

/** Logs of which nothing was written: a segment without records says where each of them goes on. */
function* emptySegmentPaths(
  nodes: ReadonlyMap<number, ExportedDisk>,
  entries: readonly FileTableEntry[],
): Generator<readonly [node: number, path: string]> {
  const written = new Set(
    entries.flatMap(({ nodes: ownerIds, path }) => ownerIds.map((node) => `${node}/${path}`)),
  );
  for (const [node, { logs }] of nodes) {
    for (const exported of logs) {
      const last = exported.log.segments.at(-1);
      if (last === undefined || !written.has(`${node}/${segmentPath(exported, last.baseOffset)}`))
        yield [node, segmentPath(exported, exported.log.logEndOffset)];
    }
  }
}

/** Internal topics first, and of each log the newest segment before the others. */
function listSegmentsNewestFirst(nodes: ReadonlyMap<number, ExportedDisk>): readonly SharedSegment[] {
  const byPath = new Map<string, SharedSegment[]>();
  for (const [node, { logs }] of nodes) {
    for (const exported of logs) {
      let newestTime = exported.isInternal ? Number.POSITIVE_INFINITY : Number.MAX_VALUE;
      for (const segment of exported.log.segments.toReversed()) {
        const path = segmentPath(exported, segment.baseOffset);
        const parts = segmentParts(segment);
        if (!exported.isInternal) newestTime = Math.min(newestTime, segment.largestTimestamp);
        const candidates = byPath.get(path) ?? [];
        const match = candidates.find((candidate) => areSameMemory(candidate.parts, parts));
        if (match === undefined)
          candidates.push({ path, exported, segment, parts, nodes: [node], newestTime });
        else match.nodes.push(node);
        byPath.set(path, candidates);
      }
    }
  }
  return [...byPath.values()]
    .flat()
    .sort((a, b) => (a.newestTime < b.newestTime ? 1 : a.newestTime > b.newestTime ? -1 : 0));
}

/** Replicas view what their leader has written. */
function areSameMemory(some: readonly Buffer[], others: readonly Buffer[]): boolean {
  return (
    some.length === others.length &&
    some.every((part, index) => {
      const other = others[index];
      return (
        part.buffer === other?.buffer && part.byteOffset === other.byteOffset && part.length === other.length
      );
    })
  );
}

/** By topic, those that no replica has in the file. */
function countMissingMessages(
  skipped: readonly SharedSegment[],
  entries: readonly FileTableEntry[],
): ReadonlyMap<string, number> {
  const seen = new Set(entries.map(({ path }) => path));
  const counts = new Map<string, number>();
  for (const { path, exported, segment } of skipped) {
    if (seen.has(path)) continue;
    seen.add(path);
    const count = segment.nextOffset - Math.max(segment.baseOffset, exported.log.logStartOffset);
    counts.set(exported.topic, (counts.get(exported.topic) ?? 0) + count);
  }
  return counts;
}

/** All of it: the system may take a part at a time. */
function writeFully(file: number, bytes: Buffer, position: number): number {
  for (let done = 0; done < bytes.length; )
    done += writeSync(file, bytes, done, bytes.length - done, position + done);
  return bytes.length;
}

/** Memory of its own, which is free when a log lets go of it. Less than was asked for where the file ends. */
function readFully(file: number, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafeSlow(length);
  let done = 0;
  for (let bytesRead = -1; done < length && bytesRead !== 0; done += bytesRead)
    bytesRead = readSync(file, bytes, done, length - done, position + done);
  return bytes.subarray(0, done);
}
