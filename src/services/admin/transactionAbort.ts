/** The action that aborts a transaction and fences its producer. Its plan is the open transaction. */
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { type ActionResult, fromPartitionResults, LeaderlessError } from '../../client/actionResult.ts';
import type { OpenTransaction } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { failAll } from '../../client/connection/leaders.ts';
import { findPartitionLeader } from '../../client/connection/metadata.ts';

export async function executeTransactionAbort(
  service: ClusterService,
  { transactionalId, startedAt }: OpenTransaction,
): Promise<ActionResult> {
  const cluster = await service.metadata();
  const current = await service.admin.findOpenTransaction(transactionalId);
  // The producer may have started a new transaction, which must not be aborted.
  if (current?.startedAt !== startedAt) {
    return {
      status: 'outdated',
      reason: (l10n) => l10n.t('The transaction of {0} has already ended.', transactionalId),
    };
  }
  // The coordinator would finish the commit, and still fence the producer.
  if (current.state === 'committing') {
    return {
      status: 'outdated',
      reason: (l10n) => l10n.t('The transaction of {0} is already being committed.', transactionalId),
    };
  }
  const written = current.topics.flatMap(({ topic, partitions }) =>
    partitions.map((partition) => ({ topic, partition })),
  );
  const hasLeader = ({ topic, partition }: TopicPartition): boolean =>
    findPartitionLeader(cluster, topic, partition) !== undefined;
  // A deleted topic needs no marker.
  const existing = new Set(cluster.topics.map(({ name }) => name));
  const leaderless = written.filter((partition) => existing.has(partition.topic) && !hasLeader(partition));
  await service.admin.abortTransaction(transactionalId, { awaitsMarkers: leaderless.length === 0 });
  const error = new LeaderlessError((l10n) =>
    l10n.t('The abort finishes when the partition has a leader again.'),
  );
  return fromPartitionResults(
    { items: written.filter(hasLeader), failures: failAll(leaderless, error) },
    (l10n) => l10n.t('Aborted the transaction of {0}.', transactionalId),
  );
}
