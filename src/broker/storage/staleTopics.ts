/**
 * Handles a topic that was deleted and recreated while a broker was down. The old topic's directories have
 * the names that the new one needs.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';

/** Renames such directories to stray names. Returns the new names by node ID. */
export function moveStaleTopicDirectories(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
): ReadonlyMap<number, readonly string[]> {
  const hasLog = (topicId: string, partition: number): boolean =>
    [...disks.values()].some((disk) => disk.log(topicId, partition) !== undefined);
  const moved = [...disks].map(([nodeId, disk]) => {
    const names = disk.moveStrayLogs(({ topic, topicId, partition }) => {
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
