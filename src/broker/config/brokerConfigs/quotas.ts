/** Broker configs for quota windows, metrics and purgatory purge intervals. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const quotas: readonly ConfigDefinition[] = [
  config(
    'alter.log.dirs.replication.quota.window.num',
    'INT',
    '11',
    'Number of samples for the quota of moves between directories.',
  ),
  config(
    'alter.log.dirs.replication.quota.window.size.seconds',
    'INT',
    '1',
    'Length of a sample for the quota of moves between directories.',
  ),
  config('client.quota.callback.class', 'CLASS', null, 'Class that decides which quotas hold for a client.'),
  config('controller.quota.window.num', 'INT', '11', 'Number of samples for the quota of topic changes.', {
    implemented: true,
    min: 1,
  }),
  config(
    'controller.quota.window.size.seconds',
    'INT',
    '1',
    'Length of a sample for the quota of topic changes.',
    { implemented: true, min: 1 },
  ),
  config(
    'delete.records.purgatory.purge.interval.requests',
    'INT',
    '1',
    'Number of DeleteRecords requests after which answered ones are cleared away.',
  ),
  config(
    'fetch.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of fetch requests after which answered ones are cleared away.',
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
  config('metrics.recording.level', 'STRING', 'INFO', 'How many metrics are recorded: INFO, DEBUG or TRACE.'),
  config('metrics.sample.window.ms', 'LONG', '30000', 'Length of a sample of metrics.'),
  config(
    'producer.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of produce requests after which answered ones are cleared away.',
  ),
  config('quota.window.num', 'INT', '11', 'Number of samples for the quotas of clients.', {
    implemented: true,
    min: 1,
  }),
  config('quota.window.size.seconds', 'INT', '1', 'Length of a sample for the quotas of clients.', {
    implemented: true,
    min: 1,
  }),
  config('replication.quota.window.num', 'INT', '11', 'Number of samples for replication quotas.'),
  config('replication.quota.window.size.seconds', 'INT', '1', 'Length of a sample for replication quotas.'),
  config(
    'share.fetch.purgatory.purge.interval.requests',
    'INT',
    '1000',
    'Number of share fetch requests after which answered ones are cleared away.',
  ),
  config(
    'telemetry.max.bytes',
    'INT',
    '1048576',
    'Maximum size of the metrics that a client pushes at a time.',
    { implemented: true },
  ),
];
