/** The definitions of group configs and client metrics subscription configs. */

import { parseClientPattern } from './clientPattern.ts';
import { type ConfigDefinition, config, indexByName } from './configDefinition.ts';
import { brokerConfigs } from './configDefinitions.ts';
import { parseOffsetResetDuration } from './offsetResetDuration.ts';

/** All group configs of Kafka 4.4. */
export const groupConfigs: ReadonlyMap<string, ConfigDefinition> = indexByName([
  withBrokerLimits('consumer.assignment.interval.ms', 0),
  fromBrokerConfig('consumer.assignor.offload.enable'),
  withBrokerLimits('consumer.heartbeat.interval.ms', 1),
  withBrokerLimits('consumer.session.timeout.ms', 1),
  config(
    'errors.deadletterqueue.copy.record.enable',
    'BOOLEAN',
    'false',
    'Copy the key and the value into each dead letter. Otherwise, it has only headers.',
    { implemented: true },
  ),
  config(
    'errors.deadletterqueue.topic.name',
    'STRING',
    '',
    'Topic for messages that the share group fails to process. Empty: none.',
    { implemented: true },
  ),
  withBrokerLimits('share.assignment.interval.ms', 0),
  fromBrokerConfig('share.assignor.offload.enable'),
  config(
    'share.auto.offset.reset',
    'STRING',
    'latest',
    'Position at which a new share group starts reading.',
    {
      implemented: true,
      validate: (value) =>
        value === 'earliest' || value === 'latest' || parseOffsetResetDuration(value) !== undefined
          ? undefined
          : "The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.",
    },
  ),
  withBrokerLimits('share.delivery.count.limit', 2),
  withBrokerLimits('share.heartbeat.interval.ms', 1),
  config(
    'share.isolation.level',
    'STRING',
    'read_uncommitted',
    'Whether the share group gets only committed messages of transactions, or all.',
    { implemented: true, values: ['read_committed', 'read_uncommitted'] },
  ),
  withBrokerLimits('share.partition.max.record.locks', 100),
  withBrokerLimits('share.record.lock.duration.ms', 1_000),
  config(
    'share.renew.acknowledge.enable',
    'BOOLEAN',
    'true',
    'Let members of the share group keep a message locked for longer.',
    { implemented: true },
  ),
  withBrokerLimits('share.session.timeout.ms', 1),
  { ...fromBrokerConfig('streams.acceptable.recovery.lag'), min: 0 },
  withBrokerLimits('streams.assignment.interval.ms', 0),
  {
    ...fromBrokerConfig('streams.assignor.name', 'group.streams.assignors'),
    type: 'STRING',
    documentation: 'Assignor of tasks in the streams group.',
    values: ['sticky'],
  },
  fromBrokerConfig('streams.assignor.offload.enable'),
  withBrokerLimits('streams.heartbeat.interval.ms', 1),
  { ...fromBrokerConfig('streams.initial.rebalance.delay.ms'), min: 0 },
  {
    ...fromBrokerConfig('streams.num.standby.replicas'),
    min: 0,
    limitedBy: { max: 'group.streams.max.standby.replicas' },
  },
  {
    ...fromBrokerConfig('streams.num.warmup.replicas'),
    min: 0,
    limitedBy: { max: 'group.streams.max.warmup.replicas' },
  },
  fromBrokerConfig('streams.rack.aware.assignment.tags'),
  withBrokerLimits('streams.session.timeout.ms', 1),
  {
    ...fromBrokerConfig('streams.task.offset.interval.ms'),
    min: 1,
    limitedBy: { min: 'group.streams.min.task.offset.interval.ms' },
  },
]);

/** All configs of a client metrics subscription (KIP-714). */
export const clientMetricsConfigs: ReadonlyMap<string, ConfigDefinition> = indexByName([
  config('interval.ms', 'INT', '300000', 'Interval at which clients push metrics.'),
  config('match', 'LIST', '', 'Which clients push metrics, as "client_id=expression". Empty: all.', {
    validate: (value) => {
      const invalid = value
        .split(',')
        .find((pattern) => value !== '' && parseClientPattern(pattern) === undefined);
      return invalid === undefined ? undefined : `Illegal client matching pattern: ${invalid}`;
    },
  }),
  config('metrics', 'LIST', '', 'Name prefixes of the metrics that clients push. "*": all.'),
]);

/** Defines a group config that overrides a broker config. */
function fromBrokerConfig(name: string, brokerConfig = `group.${name}`): ConfigDefinition {
  const brokerDefinition = brokerConfigs.get(brokerConfig);
  if (brokerDefinition === undefined) throw new RangeError(`Unknown broker config ${brokerConfig}`);
  const {
    type,
    default: defaultValue,
    documentation,
    implemented = false,
    isInternal = false,
  } = brokerDefinition;
  return { name, type, default: defaultValue, documentation, implemented, isInternal, brokerConfig };
}

/**
 * Like `fromBrokerConfig`, with limits from the broker. For example, `group.share.min.session.timeout.ms` is
 * the lower limit of `share.session.timeout.ms`.
 */
function withBrokerLimits(name: string, min: number): ConfigDefinition {
  const limit = (bound: 'min' | 'max'): string => `group.${name.replace('.', `.${bound}.`)}`;
  return { ...fromBrokerConfig(name), min, limitedBy: { min: limit('min'), max: limit('max') } };
}
