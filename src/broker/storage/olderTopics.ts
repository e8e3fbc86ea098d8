/**
 * A topic may have been deleted, and made again, while a node was away: the old one's directory has the name
 * that the new one's needs.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';

/** @returns the directories that were put aside, by node */
export function moveStaleTopicDirectories(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): ReadonlyMap<number, readonly string[]> {
  const hasLog = (topicId: string, partition: number): boolean =>
    [...disks.values()].some((disk) => disk.log(topicId, partition) !== undefined);
  const moved = [...disks].map(([nodeId, disk]) => {
    const names = disk.setStraysAside(({ topic, topicId, partition }) => {
      const current = image.topicsByName.get(topic);
      if (current === undefined || current.id === topicId) return true;
      return (
        current.partitions[partition]?.replicas.includes(nodeId) !== true || !hasLog(current.id, partition)
      );
    });
    return [nodeId, names] as const;
  });
  return new Map(moved);
}
