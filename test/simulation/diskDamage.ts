/**
 * Damages files while the process with all nodes is down: flips bits, truncates or deletes files, and deletes
 * directories. One complete copy of each partition and of the metadata log is spared, and its records must
 * survive.
 */
import type { Cluster } from '../../src/cluster/broker/cluster.ts';
import type { MetadataImage } from '../../src/cluster/broker/controller/metadataImage.ts';
import type { Log } from '../../src/cluster/broker/log/log.ts';
import { metadataDirectory } from '../../src/cluster/broker/storage/nodeDirectory.ts';

/** File contents by path. */
export type NodeFiles = Map<string, Buffer>;

export interface DamageHost {
  readonly cluster: Cluster;
  readonly image: MetadataImage | undefined;
  random(): number;
  note(event: string): void;
}

/** Damages a random selection of a node's files. */
export function damageFiles(
  { random, note }: DamageHost,
  spared: SparedCopies,
  nodeId: number,
  files: NodeFiles,
): void {
  const directories = new Set([...files.keys()].filter((path) => path.includes('/')).map(topDirectory));
  for (const directory of directories) {
    const sparedNode = spared.get(directory);
    // If no replica is known to be complete, none is damaged.
    if (sparedNode === undefined || sparedNode === nodeId || random() < 0.7) continue;
    const paths = [...files.keys()].filter((path) => topDirectory(path) === directory);
    const path = paths[Math.floor(random() * paths.length)] ?? '';
    const bytes = files.get(path) ?? Buffer.alloc(0);
    const kind = random();
    if (kind < 0.2) for (const lostPath of paths) files.delete(lostPath);
    else if (kind < 0.4) files.delete(path);
    else if (kind < 0.6) files.set(path, bytes.subarray(0, Math.floor(random() * bytes.length)));
    else if (bytes.length > 0) files.set(path, flipRandomBit(bytes, random));
    const damage = kind < 0.2 ? 'is lost' : `is damaged: ${path.slice(directory.length + 1)}`;
    note(`${directory} on ${nodeId} ${damage}`);
  }
}

export function flipRandomBit(bytes: Buffer, random: () => number): Buffer {
  const copy = Buffer.from(bytes);
  const position = Math.floor(random() * copy.length);
  copy.writeUInt8(copy.readUInt8(position) ^ (1 << Math.floor(random() * 8)), position);
  return copy;
}

function topDirectory(path: string): string {
  return path.slice(0, path.indexOf('/'));
}

/** The node whose copy stays intact, by directory. */
export type SparedCopies = ReadonlyMap<string, number>;

/**
 * Chooses the copies to spare: for each partition an in-sync replica that contains all the others, and the
 * most advanced metadata log. Otherwise, uncommitted records that only a damaged log has could survive
 * without the records before them.
 */
export function chooseSparedCopies({ cluster, image, random }: DamageHost): SparedCopies {
  const spared = new Map<string, number>();
  for (const topic of image?.topicsByName.values() ?? []) {
    for (const [index, { isr, replicas }] of topic.partitions.entries()) {
      const logs = new Map(replicas.map((nodeId) => [nodeId, cluster.disk(nodeId).log(topic.id, index)]));
      const completeReplicas = isr.filter((nodeId) =>
        [...logs.values()].every((log) => containsLog(logs.get(nodeId), log)),
      );
      const sparedNode = completeReplicas[Math.floor(random() * completeReplicas.length)];
      if (sparedNode !== undefined) spared.set(`${topic.name}-${index}`, sparedNode);
    }
  }
  const metadataPosition = (nodeId: number): readonly [number, number] => {
    const { metadataLog, metadataSnapshots } = cluster.disk(nodeId);
    const epoch = metadataLog.epochs.latestEpoch ?? metadataSnapshots.latest?.epoch ?? 0;
    return [epoch, metadataLog.logEndOffset];
  };
  const furthest = cluster.nodeIds.reduce((best, other) => {
    const [a, b] = [metadataPosition(best), metadataPosition(other)];
    return b[0] > a[0] || (b[0] === a[0] && b[1] > a[1]) ? other : best;
  });
  return spared.set(metadataDirectory, furthest);
}

function containsLog(log: Log | undefined, other: Log | undefined): boolean {
  const epoch = other?.epochs.latestEpoch;
  if (log === undefined || other === undefined || epoch === undefined) return log !== undefined;
  const common = log.epochs.endOffsetFor(epoch, log.logEndOffset);
  return common.epoch === epoch && common.endOffset >= other.logEndOffset;
}
