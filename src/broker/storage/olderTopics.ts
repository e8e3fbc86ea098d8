/**
 * A topic may have been deleted, and made again, while a node was away: the old one's directory has the name
 * that the new one's needs.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';

/** @returns the directories that were put aside, by node */
export function setOlderTopicsAside(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): ReadonlyMap<number, readonly string[]> {
  const hasLog = (topicId: string, partition: number): boolean =>
    [...disks.values()].some((disk) => disk.log(topicId, partition) !== undefined);
  const aside = [...disks].map(([nodeId, disk]) => {
    const names = disk.setStraysAside(({ topic, topicId, partition }) => {
      const known = image.topicsByName.get(topic);
      if (known === undefined || known.id === topicId) return true;
      return known.partitions[partition]?.replicas.includes(nodeId) !== true || !hasLog(known.id, partition);
    });
    return [nodeId, names] as const;
  });
  return new Map(aside);
}
