/**
 * Recovers the metadata log of brokers that start together. The metadata log must not have gaps, so each copy
 * is truncated at its first damaged record. The missing records are then copied from the most up-to-date
 * copy. Without this step, a majority of nodes with damaged copies could elect a leader that lacks records.
 */
import { RecordError, readBaseOffset, readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import { MetadataImage } from '../controller/metadataImage.ts';
import { decodeMetadataRecord } from '../controller/metadataRecord.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { MetadataLog } from '../quorum/metadataLog.ts';
import { decodeSnapshot, type Snapshot } from '../quorum/snapshot.ts';
import { metadataDirectory } from './nodeDirectory.ts';
import { parseSnapshotName } from './nodeFiles.ts';
import type { StoredNode } from './storedNode.ts';

export interface RecoveredMetadata {
  /** The image of the most up-to-date copy. It may include uncommitted records. */
  readonly image: MetadataImage;
  /** True if records were lost on every broker. */
  readonly isTruncated: boolean;
  /** True if no broker has any metadata, as before the first start. */
  readonly isEmpty: boolean;
}

/**
 * Returns a broker's valid snapshots. A damaged snapshot is copied from another broker, because snapshots
 * with the same ID have the same bytes.
 */
export function recoverSnapshots(node: StoredNode, others: readonly StoredNode[]): readonly Snapshot[] {
  const { storage, report } = node.recovery;
  const snapshots: Snapshot[] = [];
  for (const [name, { bytes }] of node.directory(metadataDirectory)) {
    const id = parseSnapshotName(name);
    if (id === undefined) continue;
    const copies = others.flatMap((other) => other.directory(metadataDirectory).get(name)?.bytes ?? []);
    const validBytes = [bytes, ...copies].find((copy) => isReadable({ ...id, bytes: copy }));
    if (validBytes !== undefined) snapshots.push({ ...id, bytes: validBytes });
    if (validBytes === bytes) continue;
    const path = `${metadataDirectory}/${name}`;
    if (validBytes === undefined) storage.remove(path);
    else storage.replace(path, validBytes);
    report(
      `${path} was damaged: ${validBytes === undefined ? 'the metadata is loaded without it' : 'repaired'}`,
    );
  }
  return snapshots;
}

/**
 * Brings every copy of the metadata log up to date. A broker that has lost its quorum state may have voted in
 * the current epoch, so it is moved to a new epoch.
 * @param formerEndOffset the highest end offset that any copy had before its last records were damaged
 */
export function syncMetadataLogs(disks: readonly Disk[], formerEndOffset: number): RecoveredMetadata {
  const truncatedDisks = new Set(disks.filter(truncateAtGap));
  const logs = new Map(
    disks.map((disk) => [disk, new MetadataLog(disk.metadataLog, disk.metadataSnapshots)]),
  );
  const [bestDisk, bestLog] = [...logs].reduce((candidate, other) =>
    isMoreUpToDate(other[1], candidate[1]) ? other : candidate,
  );
  for (const log of logs.values()) if (log !== bestLog) catchUp(log, bestLog);
  const epochs = [...logs].map(([disk, log]) => Math.max(disk.quorumState?.epoch ?? 0, log.end.epoch));
  const epoch = Math.max(...epochs);
  for (const disk of disks) {
    if (disk.quorumState === undefined && epoch > 0)
      disk.saveQuorumState({ epoch: epoch + 1, votedId: -1, leaderId: -1 });
  }
  const isTruncated = truncatedDisks.has(bestDisk) || bestLog.endOffset < formerEndOffset;
  return { image: buildImage(bestLog), isTruncated, isEmpty: bestLog.endOffset === 0 };
}

/**
 * Truncates the log at its first gap, because replay cannot continue past a gap. If the start of the log is
 * missing and no snapshot replaces it, the whole log is removed. Returns true if records were removed.
 */
function truncateAtGap({ metadataLog: log, metadataSnapshots: snapshots }: Disk): boolean {
  const start = log.logStartOffset;
  snapshots.removeBefore(start);
  const { earliest } = snapshots;
  if (start > 0 && earliest === undefined) {
    log.truncateFullyAndStartAt(0);
    return true;
  }
  if (start > 0 && earliest !== undefined) log.advanceLogStartOffset(earliest.offset);
  const gap = findFirstGap(log);
  if (gap !== undefined) log.truncateTo(gap);
  return gap !== undefined;
}

function isMoreUpToDate({ end: a }: MetadataLog, { end: b }: MetadataLog): boolean {
  return a.epoch > b.epoch || (a.epoch === b.epoch && a.offset > b.offset);
}

/**
 * Appends the records that a follower would fetch from `bestLog`. A log that has diverged is not changed,
 * because the quorum repairs it after the start.
 */
function catchUp(log: MetadataLog, bestLog: MetadataLog): void {
  const validation = bestLog.validate(log.end);
  if (validation.kind === 'diverging') return;
  const snapshot = validation.kind === 'snapshot' ? bestLog.snapshots.find(validation) : undefined;
  if (snapshot !== undefined) log.install(snapshot);
  const missingBatches = bestLog.read(log.endOffset, Number.MAX_SAFE_INTEGER);
  if (missingBatches.length > 0) log.appendFetched(missingBatches);
}

function buildImage(log: MetadataLog): MetadataImage {
  const image = new MetadataImage();
  const { latest } = log.snapshots;
  if (latest !== undefined)
    image.load(decodeSnapshot(latest).records.map(decodeMetadataRecord), latest.offset - 1);
  for (let next = latest?.offset ?? 0; next < log.endOffset;) {
    const { batches, nextOffset } = log.readCommitted(next, log.endOffset);
    for (const { baseOffset, records } of batches)
      for (const [index, record] of records.entries())
        image.replay(decodeMetadataRecord(record), baseOffset + index);
    next = nextOffset;
  }
  return image;
}

/** Returns the first missing offset before the end of the log. */
function findFirstGap(log: Log): number | undefined {
  let next = log.logStartOffset;
  for (const segment of log.segments) {
    for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
      const bytes = segment.bytes(location);
      if (readBaseOffset(bytes, location.position) > next) return next;
      next = readLastOffset(bytes, location.position) + 1;
    }
  }
  return undefined;
}

function isReadable(snapshot: Snapshot): boolean {
  try {
    decodeSnapshot(snapshot);
    return true;
  } catch (error) {
    if (error instanceof RecordError) return false;
    throw error;
  }
}
