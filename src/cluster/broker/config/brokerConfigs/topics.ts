/** Broker configs for topic creation, topic deletion and leader balancing. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const topics: readonly ConfigDefinition[] = [
  config('alter.config.policy.class.name', 'CLASS', null, 'Policy class that can reject config changes.'),
  config(
    'auto.create.topics.enable',
    'BOOLEAN',
    'true',
    'Create topics automatically when a client requests a topic that does not exist.',
    { implemented: true },
  ),
  config(
    'auto.leader.rebalance.enable',
    'BOOLEAN',
    'true',
    'Move leadership back to preferred leaders automatically.',
    { implemented: true },
  ),
  config('create.topic.policy.class.name', 'CLASS', null, 'Policy class that can reject new topics.'),
  config('default.replication.factor', 'INT', '1', 'Default replication factor for new topics.', {
    implemented: true,
    min: 1,
  }),
  config('delete.topic.enable', 'BOOLEAN', 'true', 'Allow topics to be deleted.', { implemented: true }),
  config(
    'eddy.zookeeper.topic.creation',
    'BOOLEAN',
    'false',
    'Respond with LEADER_NOT_AVAILABLE while a topic is created automatically, as Kafka with ZooKeeper does.',
    { implemented: true },
  ),
  config(
    'leader.imbalance.check.interval.seconds',
    'LONG',
    '300',
    'Interval between checks for partitions that are not led by their preferred leader.',
    { implemented: true, min: 1 },
  ),
  config(
    'max.request.partition.size.limit',
    'INT',
    '2000',
    'Maximum number of partitions in a DescribeTopicPartitions response.',
    { implemented: true, min: 1 },
  ),
  config('num.partitions', 'INT', '1', 'Default number of partitions for new topics.', {
    implemented: true,
    min: 1,
  }),
];
