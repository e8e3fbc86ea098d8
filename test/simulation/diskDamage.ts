/**
 * What happens to files while the process that has all nodes is down: bits flip, files are cut off or gone,
 * whole directories are lost. Of each partition, and of the metadata, one copy that has everything stays
 * whole: what it has must never be lost.
 */
import type { Cluster } from '../../src/broker/cluster.ts';
import type { MetadataImage } from '../../src/broker/controller/metadataImage.ts';
import type { Log } from '../../src/broker/log/log.ts';
import { metadataDirectory } from '../../src/broker/storage/nodeDirectory.ts';

/** Contents by path. */
export type NodeFiles = Map<string, Buffer>;

export interface DamageHost {
  readonly cluster: Cluster;
  readonly image: MetadataImage | undefined;
  random(): number;
  note(event: string): void;
}

/** Damages some of a node's files. */
export function damageFiles(
  { random, note }: DamageHost,
  spared: SparedCopies,
  nodeId: number,
  files: NodeFiles,
): void {
  const directories = new Set([...files.keys()].filter((path) => path.includes('/')).map(topDirectory));
  for (const directory of directories) {
    const sparedNode = spared.get(directory);
    // Where nobody is known to have everything, nothing is to be taken from anybody.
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

function flipRandomBit(bytes: Buffer, random: () => number): Buffer {
  const copy = Buffer.from(bytes);
  const position = Math.floor(random() * copy.length);
  copy.writeUInt8(copy.readUInt8(position) ^ (1 << Math.floor(random() * 8)), position);
  return copy;
}

function topDirectory(path: string): string {
  return path.slice(0, path.indexOf('/'));
}

/** By directory, the node whose copy stays whole. */
export type SparedCopies = ReadonlyMap<string, number>;

/**
 * For each partition one in sync that has all that any other replica has, and whose metadata log goes
 * furthest. What only one log has, not yet committed, would leave a gap with it, or be there without what
 * came before.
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
