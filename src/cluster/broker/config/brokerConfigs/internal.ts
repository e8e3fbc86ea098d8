/** Kafka's internal broker configs. Its manual omits them, but tests and Compose files set them. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

const documentation = 'An internal config of Kafka.';

export const internal: readonly ConfigDefinition[] = [
  define('controller.performance.always.log.threshold.ms', 'LONG', '2000', { min: 0 }),
  define('controller.performance.sample.period.ms', 'LONG', '60000', { min: 100 }),
  define('group.consumer.assignor.offload.enable', 'BOOLEAN', 'true', { dynamic: 'cluster-wide' }),
  define('group.consumer.regex.refresh.interval.ms', 'INT', '600000', { min: 10_000 }),
  define('group.share.assignor.offload.enable', 'BOOLEAN', 'true', { dynamic: 'cluster-wide' }),
  define('group.share.dlq.manager.class.name', 'STRING', null),
  define('group.share.initialize.retry.interval.ms', 'INT', '30000', { min: 1 }),
  define('group.share.persister.class.name', 'STRING', null),
  define('group.streams.acceptable.recovery.lag', 'LONG', '10000', { min: 0 }),
  define('group.streams.assignor.offload.enable', 'BOOLEAN', 'true', { dynamic: 'cluster-wide' }),
  define('group.streams.max.warmup.replicas', 'INT', '20', { implemented: true, min: 0 }),
  define('group.streams.min.task.offset.interval.ms', 'INT', '15000', { implemented: true, min: 1 }),
  define('group.streams.num.warmup.replicas', 'INT', '2', { min: 0 }),
  define('group.streams.task.offset.interval.ms', 'INT', '60000', { min: 1 }),
  define('internal.metadata.delete.delay.millis', 'LONG', '60000'),
  define('internal.metadata.log.segment.bytes', 'INT', null),
  define('internal.metadata.max.batch.size.in.bytes', 'INT', '8388608'),
  define('log.initial.task.delay.ms', 'LONG', '30000', { min: 0 }),
  define('producer.id.expiration.check.interval.ms', 'INT', '600000', { min: 1 }),
  define('remote.log.index.file.cache.ttl.ms', 'LONG', '900000', { min: -1 }),
  define('remote.log.manager.task.retry.backoff.max.ms', 'LONG', '30000', { min: 1 }),
  define('remote.log.manager.task.retry.backoff.ms', 'LONG', '500', { min: 1 }),
  define('remote.log.manager.task.retry.jitter', 'DOUBLE', '0.2', { min: 0, max: 0.5 }),
  define('server.max.startup.time.ms', 'LONG', '9223372036854775807', { min: 0 }),
  define('share.coordinator.cold.partition.snapshot.interval.ms', 'INT', '300000', { min: 1 }),
  define('share.coordinator.state.topic.prune.interval.ms', 'INT', '300000', { min: 1 }),
  define('unclean.leader.election.interval.ms', 'LONG', '300000', { min: 1 }),
  define('unstable.api.versions.enable', 'BOOLEAN', 'false'),
  define('unstable.feature.versions.enable', 'BOOLEAN', 'false'),
];

function define(
  name: string,
  type: ConfigDefinition['type'],
  defaultValue: string | null,
  options: Partial<ConfigDefinition> = {},
): ConfigDefinition {
  return config(name, type, defaultValue, documentation, { ...options, isInternal: true });
}
