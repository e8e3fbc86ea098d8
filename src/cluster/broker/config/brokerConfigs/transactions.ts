/** Broker configs for transactions and idempotent producers. */
import { type ConfigDefinition, config } from '../configDefinition.ts';

export const transactions: readonly ConfigDefinition[] = [
  config(
    'add.partitions.to.txn.retry.backoff.max.ms',
    'INT',
    '100',
    'How long a broker tries to add partitions to a transaction for a producer.',
  ),
  config(
    'add.partitions.to.txn.retry.backoff.ms',
    'INT',
    '20',
    'Backoff between attempts to add partitions to a transaction.',
  ),
  config(
    'producer.id.expiration.ms',
    'INT',
    '86400000',
    'How long the state of an inactive idempotent producer is kept.',
    { implemented: true, dynamic: 'cluster-wide', min: 1 },
  ),
  config(
    'transaction.abort.timed.out.transaction.cleanup.interval.ms',
    'INT',
    '10000',
    'Interval between checks for transactions that have timed out.',
  ),
  config(
    'transaction.max.timeout.ms',
    'INT',
    '900000',
    'Longest transaction timeout that a producer can request.',
    { implemented: true, min: 1 },
  ),
  config(
    'transaction.partition.verification.enable',
    'BOOLEAN',
    'true',
    'Verify with the coordinator that a partition belongs to the transaction before the first write.',
    { dynamic: 'cluster-wide' },
  ),
  config(
    'transaction.remove.expired.transaction.cleanup.interval.ms',
    'INT',
    '3600000',
    'Interval between checks for transactional IDs that have expired.',
  ),
  config(
    'transaction.state.log.load.buffer.size',
    'INT',
    '5242880',
    'Number of bytes per read when a new coordinator loads transactions.',
  ),
  config('transaction.state.log.min.isr', 'INT', '2', 'min.insync.replicas of __transaction_state.', {
    implemented: true,
    min: 1,
  }),
  config(
    'transaction.state.log.num.partitions',
    'INT',
    '50',
    'Number of partitions of __transaction_state.',
    { implemented: true, min: 1 },
  ),
  config(
    'transaction.state.log.replication.factor',
    'SHORT',
    '3',
    'Replication factor of __transaction_state.',
    { implemented: true, min: 1 },
  ),
  config(
    'transaction.state.log.segment.bytes',
    'INT',
    '104857600',
    'Maximum size of a segment of __transaction_state.',
  ),
  config(
    'transaction.two.phase.commit.enable',
    'BOOLEAN',
    'false',
    'Allow transactions that an external coordinator commits or aborts (two-phase commit).',
  ),
  config(
    'transactional.id.expiration.ms',
    'INT',
    '604800000',
    'How long a transactional ID is kept after its last use.',
    { implemented: true, min: 1 },
  ),
];
