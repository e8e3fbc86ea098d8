/** Broker configs for streams groups (KIP-1071). */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const streamsGroups: readonly ConfigDefinition[] = [
  config(
    'group.streams.assignment.interval.ms',
    'INT',
    '1000',
    'Minimum time between assignment updates in a streams group.',
    { implemented: true, dynamic: 'cluster-wide', min: 0 },
  ),
  config(
    'group.streams.assignors',
    'LIST',
    'sticky',
    'Assignors of tasks in streams groups. The first one is the default.',
  ),
  config(
    'group.streams.heartbeat.interval.ms',
    'INT',
    '5000',
    'Interval between heartbeats of members of streams groups.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.streams.initial.rebalance.delay.ms',
    'INT',
    '3000',
    'How long a new streams group waits for more members before its first assignment.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.streams.max.assignment.interval.ms',
    'INT',
    '15000',
    'Maximum allowed value of the group config streams.assignment.interval.ms.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.streams.max.heartbeat.interval.ms',
    'INT',
    '15000',
    'Maximum allowed value of the group config streams.heartbeat.interval.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.streams.max.session.timeout.ms',
    'INT',
    '60000',
    'Maximum allowed value of the group config streams.session.timeout.ms.',
    { implemented: true, min: 1 },
  ),
  config('group.streams.max.size', 'INT', '2147483647', 'Maximum number of members in a streams group.', {
    implemented: true,
    min: 1,
  }),
  config(
    'group.streams.max.standby.replicas',
    'INT',
    '2',
    'Maximum allowed value of the group config streams.num.standby.replicas.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.streams.min.assignment.interval.ms',
    'INT',
    '0',
    'Minimum allowed value of the group config streams.assignment.interval.ms.',
    { implemented: true, min: 0 },
  ),
  config(
    'group.streams.min.heartbeat.interval.ms',
    'INT',
    '5000',
    'Minimum allowed value of the group config streams.heartbeat.interval.ms.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.streams.min.session.timeout.ms',
    'INT',
    '45000',
    'Minimum allowed value of the group config streams.session.timeout.ms.',
    { implemented: true, min: 1 },
  ),
  config('group.streams.num.standby.replicas', 'INT', '0', "Number of standby copies of each task's state.", {
    implemented: true,
    min: 0,
  }),
  config(
    'group.streams.rack.aware.assignment.tags',
    'LIST',
    '',
    'Client tags that members of streams groups are expected to provide.',
    { implemented: true },
  ),
  config(
    'group.streams.session.timeout.ms',
    'INT',
    '45000',
    'Time without a heartbeat after which a member is removed from its streams group.',
    { implemented: true, min: 1 },
  ),
  config(
    'group.streams.topology.description.plugin.class',
    'CLASS',
    null,
    'Class that stores descriptions of the topologies of streams groups.',
  ),
];
