/** Broker configs for quota windows, metrics and purgatory purge intervals. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const quotas: readonly ConfigDefinition[] = [
  config(
    'alter.log.dirs.replication.quota.window.num',
    'INT',
    '11',
    'Number of samples for the quota on replica moves between log directories.',
  ),
  config(
    'alter.log.dirs.replication.quota.window.size.seconds',
    'INT',
    '1',
    'Duration of each sample for the quota on replica moves between log directories.',
  ),
  config('client.quota.callback.class', 'CLASS', null, 'Class that decides which quotas apply to a client.'),
  config('controller.quota.window.num', 'INT', '11', 'Number of samples for the controller mutation quota.', {
    implemented: true,
    min: 1,
  }),
  config(
    'controller.quota.window.size.seconds',
    'INT',
    '1',
    'Duration of each sample for the controller mutation quota.',
    { implemented: true, min: 1 },
  ),
  config(
    'delete.records.purgatory.purge.interval.requests',
    'INT',
    '1',
    'Number of DeleteRecords requests after which completed ones are purged from the purgatory.',
  ),
  config(
    'fetch.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of fetch requests after which completed ones are purged from the purgatory.',
  ),
  config(
    'kafka.metrics.polling.interval.secs',
    'INT',
    '10',
    'Interval at which kafka.metrics.reporters may read metrics.',
  ),
  config('kafka.metrics.reporters', 'LIST', '', 'Classes that report metrics in the old format (Yammer).'),
  config(
    'metric.reporters',
    'LIST',
    'org.apache.kafka.common.metrics.JmxReporter',
    'Classes that report metrics.',
    { dynamic: 'cluster-wide' },
  ),
  config('metrics.num.samples', 'INT', '2', 'Number of samples that metrics are computed from.'),
  config(
    'metrics.recording.level',
    'STRING',
    'INFO',
    'Level of detail of the recorded metrics: INFO, DEBUG or TRACE.',
  ),
  config('metrics.sample.window.ms', 'LONG', '30000', 'Duration of each metrics sample.'),
  config(
    'producer.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of produce requests after which completed ones are purged from the purgatory.',
  ),
  config('quota.window.num', 'INT', '11', 'Number of samples for client quotas.', {
    implemented: true,
    min: 1,
  }),
  config('quota.window.size.seconds', 'INT', '1', 'Duration of each sample for client quotas.', {
    implemented: true,
    min: 1,
  }),
  config('replication.quota.window.num', 'INT', '11', 'Number of samples for replication quotas.'),
  config(
    'replication.quota.window.size.seconds',
    'INT',
    '1',
    'Duration of each sample for replication quotas.',
  ),
  config(
    'share.fetch.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of share fetch requests after which completed ones are purged from the purgatory.',
  ),
  config(
    'telemetry.max.bytes',
    'INT',
    '1048576',
    'Maximum size of the metrics that a client pushes at a time.',
    { implemented: true },
  ),
];
