/**
 * The metadata of nodes that start together. It is one log on all of them, and can have no gap: each copy
 * ends where its damage begins, and takes the rest from the one that goes furthest, as it would from a
 * leader. Then no majority of damaged copies can elect one that lacks what a whole copy has.
 */
import { RecordError, readBaseOffset, readLastOffset } from '../../protocol/recordBatch.ts';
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
  /** As far as any of the nodes has it; not all of it need be committed. */
  readonly image: MetadataImage;
  /** Whether something is gone that nobody has. */
  readonly isTruncated: boolean;
  /** Whether nobody has any of it, as before the first start. */
  readonly isEmpty: boolean;
}

/**
 * The snapshots of a node; one that is damaged is taken from another node, where the same id stands for the
 * same bytes.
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
    report(`${path} was damaged: ${validBytes === undefined ? 'the metadata is read without it' : 'mended'}`);
  }
  return snapshots;
}

/**
 * Gives every node what the furthest has, and each that has lost its vote an epoch in which it cannot have
 * voted.
 * @param lostEnd up to where there were records before the last ones were damaged on some node
 */
export function syncMetadataLogs(disks: readonly Disk[], lostEnd: number): RecoveredMetadata {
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
  const isTruncated = truncatedDisks.has(bestDisk) || bestLog.endOffset < lostEnd;
  return { image: buildImage(bestLog), isTruncated, isEmpty: bestLog.endOffset === 0 };
}

/**
 * A log without its beginning, or with a gap, can be replayed up to there only.
 * @returns whether there was something behind it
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

/** What a follower would fetch. Where the two logs part, the quorum decides. */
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
  for (let next = latest?.offset ?? 0; next < log.endOffset; ) {
    const { batches, nextOffset } = log.readCommitted(next, log.endOffset);
    for (const { baseOffset, records } of batches)
      for (const [index, record] of records.entries())
        image.replay(decodeMetadataRecord(record), baseOffset + index);
    next = nextOffset;
  }
  return image;
}

/** The first offset that is not there although later ones are. */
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
