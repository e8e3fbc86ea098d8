/** Broker configs for consumer groups and committed offsets. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const groups: readonly ConfigDefinition[] = [
  config(
    'group.consumer.assignment.interval.ms',
    'INT',
    '1000',
    'Minimum time between assignment updates in a group that uses the consumer group protocol.',
    { implemented: true, dynamic: 'cluster-wide', min: 0 },
  ),
  config(
    'group.consumer.assignors',
    'LIST',
    'uniform,range',
    'Assignors of the consumer group protocol. The first one is the default.',
    {
      implemented: true,
      validate: (value) =>
        value.split(',').every((item) => ['uniform', 'range'].includes(toAssignorName(item)))
          ? undefined
          : 'Eddy has no plugins. Use uniform, range or both',
    },
  ),
  config(
    'group.consumer.heartbeat.interval.ms',
    'INT',
    '5000',
    'Interval between heartbeats of members that use the consumer group protocol.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.max.assignment.interval.ms',
    'INT',
    '15000',
    'Maximum allowed value of the group config consumer.assignment.interval.ms.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.consumer.max.heartbeat.interval.ms',
    'INT',
    '15000',
    'Maximum allowed value of the group config consumer.heartbeat.interval.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.max.session.timeout.ms',
    'INT',
    '60000',
    'Maximum allowed value of the group config consumer.session.timeout.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.max.size',
    'INT',
    '2147483647',
    'Maximum number of members in a group that uses the consumer group protocol.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.migration.policy',
    'STRING',
    'bidirectional',
    'Whether non-empty groups can migrate to the consumer group protocol (upgrade), from it (downgrade), or both.',
  ),
  config(
    'group.consumer.min.assignment.interval.ms',
    'INT',
    '0',
    'Minimum allowed value of the group config consumer.assignment.interval.ms.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.consumer.min.heartbeat.interval.ms',
    'INT',
    '5000',
    'Minimum allowed value of the group config consumer.heartbeat.interval.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.min.session.timeout.ms',
    'INT',
    '45000',
    'Minimum allowed value of the group config consumer.session.timeout.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.consumer.session.timeout.ms',
    'INT',
    '45000',
    'Time without a heartbeat after which a member that uses the consumer group protocol is removed from its group.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.coordinator.append.linger.ms',
    'INT',
    '-1',
    'How long the group coordinator collects records before it writes them. -1: adapts to the load.',
  ),
  config(
    'group.coordinator.background.threads',
    'INT',
    '2',
    'Number of group coordinator threads for background work, such as resolving regular expressions.',
  ),
  config(
    'group.coordinator.cached.buffer.max.bytes',
    'INT',
    '1048588',
    'Largest write buffer that the group coordinator retains for reuse.',
    { dynamic: 'cluster-wide', min: 524288 },
  ),
  config(
    'group.coordinator.rebalance.protocols',
    'LIST',
    'classic,consumer,streams',
    'Group protocols that are enabled.',
  ),
  config('group.coordinator.threads', 'INT', '4', 'Number of group coordinator threads.'),
  config(
    'group.initial.rebalance.delay.ms',
    'INT',
    '3000',
    'How long an empty group waits for more members before its first rebalance starts.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.max.session.timeout.ms',
    'INT',
    '1800000',
    'Maximum session timeout that group members can use.',
    { implemented: true },
  ),
  config('group.max.size', 'INT', '2147483647', 'Maximum number of members in a group.', {
    implemented: true,
    min: 1,
  }),
  config(
    'group.min.session.timeout.ms',
    'INT',
    '6000',
    'Minimum session timeout that group members can use.',
    { implemented: true },
  ),
  config(
    'offset.metadata.max.bytes',
    'INT',
    '4096',
    'Maximum size of the metadata that a client stores with a committed offset.',
    { implemented: true },
  ),
  config('offsets.commit.timeout.ms', 'INT', '5000', 'How long an offset commit waits for replication.', {
    implemented: true,
  }),
  config(
    'offsets.load.buffer.size',
    'INT',
    '5242880',
    'Number of bytes per read when a new coordinator loads committed offsets.',
  ),
  config(
    'offsets.retention.check.interval.ms',
    'LONG',
    '600000',
    'Interval between checks for committed offsets that have expired.',
    { implemented: true },
  ),
  config(
    'offsets.retention.minutes',
    'INT',
    '10080',
    'How long committed offsets are kept after a group has no more members.',
    { implemented: true, min: 1 },
  ),
  config(
    'offsets.topic.compression.codec',
    'INT',
    '0',
    'Compression of __consumer_offsets: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd.',
  ),
  config('offsets.topic.num.partitions', 'INT', '50', 'Number of partitions of __consumer_offsets.', {
    implemented: true,
    min: 1,
  }),
  config('offsets.topic.replication.factor', 'SHORT', '3', 'Replication factor of __consumer_offsets.', {
    implemented: true,
    min: 1,
  }),
  config(
    'offsets.topic.segment.bytes',
    'INT',
    '104857600',
    'Maximum size of a segment of __consumer_offsets.',
  ),
];

/** Converts the class name of a built-in assignor to its short name. */
export function toAssignorName(item: string): string {
  const [, name] =
    /^org\.apache\.kafka\.coordinator\.group\.assignor\.(Uniform|Range)Assignor$/.exec(item) ?? [];
  return name?.toLowerCase() ?? item;
}
