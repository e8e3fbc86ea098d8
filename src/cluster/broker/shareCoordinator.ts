/**
 * The share coordinator of a node, with one shard for each partition of `__share_group_state` that it leads.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import { CoordinatorRuntime, type CoordinatorRuntimeHost } from './coordinatorRuntime.ts';
import { shareStateTopicName } from './internalTopics.ts';
import { ShareCoordinatorShard } from './share/state/shard.ts';

/** `share.coordinator.write.timeout.ms` */
const commitTimeoutMs = 5_000;

export class ShareCoordinator extends CoordinatorRuntime<ShareCoordinatorShard> {
  constructor(host: CoordinatorRuntimeHost) {
    const { image, timers } = host;
    super(host, {
      topic: shareStateTopicName,
      commitTimeoutMs,
      createShard: (partition, append) =>
        new ShareCoordinatorShard({
          append,
          timers,
          recordCount: () => partition.log.logEndOffset - partition.log.logStartOffset,
          exists: ({ topicId, partition: index }) =>
            image.topicsById.get(topicId)?.partitions[index] !== undefined,
          replaceLog(rewrite) {
            const { logEndOffset } = partition.log;
            rewrite((error) => {
              if (error === errorCodes.NONE) partition.dropBefore(logEndOffset);
            });
          },
        }),
    });
  }

  topicRemoved({ id }: TopicImage): void {
    for (const shard of this.shards()) shard.onTopicDeleted(id);
  }
}
