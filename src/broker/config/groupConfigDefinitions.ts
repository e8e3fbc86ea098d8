/** Kafka's configs of a group, and of a subscription to the metrics of clients. */

import { clientPattern } from './clientPattern.ts';
import { type ConfigDefinition, config, definitions } from './configDefinition.ts';
import { brokerConfigs } from './configDefinitions.ts';

/** Every config of a group, as Kafka 4.4 names them. */
export const groupConfigs: ReadonlyMap<string, ConfigDefinition> = definitions([
  limited('consumer.assignment.interval.ms', 0),
  limited('consumer.heartbeat.interval.ms', 1),
  limited('consumer.session.timeout.ms', 1),
  config(
    'errors.deadletterqueue.copy.record.enable',
    'BOOLEAN',
    'false',
    'Copy messages into the dead letter queue. Otherwise it gets only what went wrong.',
  ),
  config(
    'errors.deadletterqueue.topic.name',
    'STRING',
    '',
    'Topic for messages that the share group fails at. Empty: none.',
  ),
  limited('share.assignment.interval.ms', 0),
  config('share.auto.offset.reset', 'STRING', 'latest', 'Where a new share group begins to read.', {
    obeyed: true,
    illegal: (value) =>
      /^(earliest|latest|by_duration:P.+)$/i.test(value)
        ? undefined
        : "The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.",
  }),
  limited('share.delivery.count.limit', 2),
  limited('share.heartbeat.interval.ms', 1),
  config(
    'share.isolation.level',
    'STRING',
    'read_uncommitted',
    'Whether the share group gets only committed messages of transactions, or all.',
    { obeyed: true, values: ['read_committed', 'read_uncommitted'] },
  ),
  limited('share.partition.max.record.locks', 100),
  limited('share.record.lock.duration.ms', 1_000),
  config(
    'share.renew.acknowledge.enable',
    'BOOLEAN',
    'true',
    'Let members of the share group keep a message locked for longer.',
    { obeyed: true },
  ),
  limited('share.session.timeout.ms', 1),
  limited('streams.assignment.interval.ms', 0),
  {
    ...asBroker('streams.assignor.name', 'group.streams.assignors'),
    type: 'STRING',
    documentation: 'Assignor of tasks in the streams group.',
    values: ['sticky'],
  },
  limited('streams.heartbeat.interval.ms', 1),
  { ...asBroker('streams.initial.rebalance.delay.ms'), min: 0 },
  {
    ...asBroker('streams.num.standby.replicas'),
    min: 0,
    limitedBy: { most: 'group.streams.max.standby.replicas' },
  },
  asBroker('streams.rack.aware.assignment.tags'),
  limited('streams.session.timeout.ms', 1),
]);

/** Every config of a subscription to the metrics of clients (KIP-714). */
export const clientMetricsConfigs: ReadonlyMap<string, ConfigDefinition> = definitions([
  config('interval.ms', 'INT', '300000', 'Interval at which clients push metrics.'),
  config('match', 'LIST', '', 'Which clients push metrics, as "client_id=expression". Empty: all.', {
    illegal: (value) => {
      const wrong = value.split(',').find((pattern) => value !== '' && clientPattern(pattern) === undefined);
      return wrong === undefined ? undefined : `Illegal client matching pattern: ${wrong}`;
    },
  }),
  config('metrics', 'LIST', '', 'What the names of metrics begin with that clients push. "*": all.'),
]);

/** What a broker config says for all groups, a group may say for itself. */
function asBroker(name: string, brokerConfig = `group.${name}`): ConfigDefinition {
  const ofBrokers = brokerConfigs.get(brokerConfig);
  if (ofBrokers === undefined) throw new RangeError(`Unknown broker config ${brokerConfig}`);
  const { type, default: byDefault, documentation, obeyed = false } = ofBrokers;
  return { name, type, default: byDefault, documentation, obeyed, brokerConfig };
}

/**
 * The same between two limits of the brokers: `group.share.min.session.timeout.ms` is one of
 * `share.session.timeout.ms`.
 */
function limited(name: string, min: number): ConfigDefinition {
  const limit = (which: 'min' | 'max'): string => `group.${name.replace('.', `.${which}.`)}`;
  return { ...asBroker(name), min, limitedBy: { least: limit('min'), most: limit('max') } };
}
