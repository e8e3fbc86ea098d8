/**
 * Handles a topic that was deleted and recreated while a broker was down. On that broker, the old topic's
 * directories still use the names that the new topic needs.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';

/** Renames the old topic's directories with the suffix `-stray`. Returns the new names by node ID. */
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
