/**
 * Broker configs for log directories, flushing, rolling, cleaning and retention. The defaults of topic
 * configs are derived from `topicConfigDefinitions.ts`.
 */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const logs: readonly ConfigDefinition[] = [
  config(
    'cordoned.log.dirs',
    'LIST',
    '',
    'Log directories that are excluded from new partition assignments. "*": all of them.',
    {
      dynamic: 'per-broker',
    },
  ),
  config(
    'log.cleaner.backoff.ms',
    'LONG',
    '15000',
    'How long the log cleaner waits when there is nothing to clean.',
    { implemented: true, dynamic: 'cluster-wide', min: 0 },
  ),
  config(
    'log.cleaner.dedupe.buffer.size',
    'LONG',
    '134217728',
    'Total memory that the cleaner threads use to find duplicate keys.',
    { dynamic: 'cluster-wide' },
  ),
  config('log.cleaner.enable', 'BOOLEAN', 'true', 'Run the log cleaner, which compacts topics.', {
    implemented: true,
  }),
  config(
    'log.cleaner.io.buffer.load.factor',
    'DOUBLE',
    '0.9',
    'How full the buffer for duplicate keys may become, from 0 to 1.',
    { dynamic: 'cluster-wide' },
  ),
  config(
    'log.cleaner.io.buffer.size',
    'INT',
    '524288',
    'Total memory for the I/O buffers of the cleaner threads.',
    { dynamic: 'cluster-wide', min: 0 },
  ),
  config(
    'log.cleaner.io.max.bytes.per.second',
    'DOUBLE',
    '1.7976931348623157E308',
    'Maximum rate at which the log cleaner reads and writes.',
    { dynamic: 'cluster-wide' },
  ),
  config('log.cleaner.threads', 'INT', '1', 'Threads that compact logs. Eddy uses at most one.', {
    implemented: true,
    dynamic: 'cluster-wide',
    min: 0,
    isThreadCount: true,
  }),
  config('log.dir', 'LIST', '/tmp/kafka-logs', 'Directory of the logs, used if log.dirs is not set.'),
  config(
    'log.dir.failure.timeout.ms',
    'LONG',
    '30000',
    'Time after which a broker shuts down if it cannot report a failed log directory to the controller.',
  ),
  config('log.dirs', 'LIST', null, 'Directories of the logs.', { implemented: true }),
  config(
    'log.flush.offset.checkpoint.interval.ms',
    'INT',
    '60000',
    'Interval at which the broker checkpoints the flushed offset of each log.',
  ),
  config(
    'log.flush.scheduler.interval.ms',
    'LONG',
    '9223372036854775807',
    'Interval between checks for logs that must be flushed to disk.',
  ),
  config(
    'log.flush.start.offset.checkpoint.interval.ms',
    'INT',
    '60000',
    'Interval at which the broker checkpoints the log start offsets.',
  ),
  config(
    'log.retention.check.interval.ms',
    'LONG',
    '300000',
    'Interval between checks for segments to delete.',
    { implemented: true, min: 1 },
  ),
  config(
    'log.retention.hours',
    'INT',
    '168',
    'How long messages are kept, in hours. Used if log.retention.minutes and log.retention.ms are not set.',
    { implemented: true },
  ),
  config(
    'log.retention.minutes',
    'INT',
    null,
    'How long messages are kept, in minutes. Used if log.retention.ms is not set.',
    { implemented: true },
  ),
  config(
    'log.roll.hours',
    'INT',
    '168',
    'Maximum time before a new segment starts, in hours. Used if log.roll.ms is not set.',
    { implemented: true, min: 1 },
  ),
  config(
    'log.roll.jitter.hours',
    'INT',
    '0',
    'Maximum random time subtracted from log.roll.hours, in hours. Used if log.roll.jitter.ms is not set.',
    { implemented: true, min: 0 },
  ),
  config(
    'num.recovery.threads.per.data.dir',
    'INT',
    '2',
    'Threads per log directory that recover logs at startup and flush them at shutdown.',
    { dynamic: 'cluster-wide', min: 1, isThreadCount: true },
  ),
  config(
    'num.replica.alter.log.dirs.threads',
    'INT',
    null,
    'Threads that move replicas between directories.',
  ),
];
