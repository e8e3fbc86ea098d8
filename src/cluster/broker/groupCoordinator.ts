/**
 * The group coordinator of a node, with one shard for each partition of `__consumer_offsets` that it leads.
 * The group logic is in `group/`.
 */

import type { AutoTopicCreation } from './autoTopicCreation.ts';
import type { BrokerOptions } from './brokerOptions.ts';
import type { ClusterObserver } from './clusterObserver.ts';
import { toAssignorName } from './config/brokerConfigs/groups.ts';
import type { BrokerConfigs } from './config/configs.ts';
import { splitList } from './config/configValues.ts';
import { resolveGroupConfig } from './config/resolveGroupConfig.ts';
import type { MetadataImage, TopicImage } from './controller/metadataImage.ts';
import { CoordinatorRuntime, type CoordinatorRuntimeHost } from './coordinatorRuntime.ts';
import { offsetsTopicName } from './group/coordinatorPartition.ts';
import { defaultGroupConfigs, type GroupConfigs } from './group/groupConfigs.ts';
import { GroupCoordinatorShard } from './group/shard.ts';
import type { TopicDirectory } from './group/shardState.ts';
import type { ClientHold } from './hold/clientHold.ts';
import type { MessageReset } from './messageReset.ts';
import { partitionKey } from './partitionKey.ts';
import type { ShareStateLifecycle } from './share/shareStateClient.ts';

export interface GroupCoordinatorHost extends CoordinatorRuntimeHost {
  readonly configs: BrokerConfigs;
  readonly hold: ClientHold;
  readonly observer: ClusterObserver;
  readonly messageReset: MessageReset;
  readonly autoTopics: Pick<AutoTopicCreation, 'createWithSettings'>;
}

export class GroupCoordinator extends CoordinatorRuntime<GroupCoordinatorShard> {
  constructor(
    host: GroupCoordinatorHost,
    shareStates: ShareStateLifecycle,
    { newUuid, restoredAtMs }: Pick<BrokerOptions, 'newUuid' | 'restoredAtMs'>,
  ) {
    super(host, {
      topic: offsetsTopicName,
      commitTimeoutMs: host.configs.number('offsets.commit.timeout.ms'),
      createShard: (_partition, append) =>
        new GroupCoordinatorShard({
          configs: { ...readGroupConfigs(host.configs, host.image), restoredAtMs },
          timers: host.timers,
          hold: host.hold,
          topics: createTopicDirectory(host),
          append,
          shareStates,
          newMemberId: (prefix) => `${prefix}-${newUuid()}`,
          createTopics: (topics, clientId, retryAfterMs) =>
            host.autoTopics.createWithSettings(topics, clientId, retryAfterMs),
          usesFastRejoin: host.configs.boolean('eddy.fast.rejoin'),
          onEvent: (event) => host.observer.groupEvent?.(event),
          onGroupLoaded: (group) => host.observer.groupLoaded?.(group),
          onOffsetChanged: (change) => host.observer.offsetChanged?.(change),
        }),
    });
  }

  /** Removes the committed offsets of a deleted topic. */
  topicRemoved(topic: TopicImage): void {
    for (const shard of this.shards()) shard.onTopicDeleted(topic.name, topic.id);
  }
}

function createTopicDirectory({ image, messageReset }: GroupCoordinatorHost): TopicDirectory {
  return {
    topicName: (topicId) => image.topicsById.get(topicId)?.name,
    topicId: (name) => image.topicsByName.get(name)?.id,
    hasPartition: (name, partition) => image.topicsByName.get(name)?.partitions[partition] !== undefined,
    names: () => image.topicsByName.keys(),
    partitionCount: (name) => image.topicsByName.get(name)?.partitions.length ?? 0,
    resetOffset: (name, partition) =>
      messageReset.getOffset(partitionKey(image.topicsByName.get(name)?.id ?? '', partition)),
  };
}

export function readConsumerAssignors(configs: BrokerConfigs): readonly string[] {
  return splitList(configs.string('group.consumer.assignors')).map(toAssignorName);
}

function readGroupConfigs(configs: BrokerConfigs, image: MetadataImage): GroupConfigs {
  return {
    ...defaultGroupConfigs,
    initialRebalanceDelayMs: configs.number('group.initial.rebalance.delay.ms'),
    minSessionTimeoutMs: configs.number('group.min.session.timeout.ms'),
    maxSessionTimeoutMs: configs.number('group.max.session.timeout.ms'),
    maxSize: configs.number('group.max.size'),
    getGroupConfig: (groupId, name) => resolveGroupConfig({ configs, image }, groupId, name),
    consumerMaxSize: configs.number('group.consumer.max.size'),
    streamsMaxSize: configs.number('group.streams.max.size'),
    consumerAssignors: readConsumerAssignors(configs),
    shareMaxSize: configs.number('group.share.max.size'),
    offsetMetadataMaxSize: configs.number('offset.metadata.max.bytes'),
    offsetsRetentionMs: configs.number('offsets.retention.minutes') * 60_000,
    offsetsRetentionCheckIntervalMs: configs.number('offsets.retention.check.interval.ms'),
  };
}
