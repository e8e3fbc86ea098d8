/** Describes the outage, missing replica or reassignment that the row of a topic or partition shows. */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { findOutage } from '../../client/findOutage.ts';
import type { PartitionInfo } from '../../client/model.ts';
import { commaList } from './labels.ts';

export interface HealthProblem {
  readonly label: string;
  readonly explanation: string;
  readonly icon: string;
  readonly color: string;
}

/**
 * Returns undefined if every partition has a reachable leader and all replicas are in sync.
 * @param moveTargets For each partition, the brokers that it is being reassigned to.
 */
export function findHealthProblem(
  partitions: readonly PartitionInfo[],
  moveTargets: readonly (readonly number[])[],
  unreachableBrokers: ReadonlySet<number>,
  l10n: FormattingLocalizer,
): HealthProblem | undefined {
  const outage = findOutage(partitions, unreachableBrokers);
  if (outage === 'noLeader') {
    return {
      label: l10n.t('no leader'),
      explanation: l10n.t('Partitions without a leader cannot be written to or read from.'),
      icon: 'error',
      color: 'list.errorForeground',
    };
  }
  if (outage === 'leaderUnreachable') {
    return {
      label: l10n.t('leader unreachable'),
      explanation: l10n.t('The partition has a leader, but Eddy cannot reach it.'),
      icon: 'error',
      color: 'list.errorForeground',
    };
  }
  const outOfSync = partitions.flatMap(({ replicas, isr }, index) =>
    replicas.filter((id) => !isr.includes(id)).map((id) => ({ id, moves: moveTargets[index]?.includes(id) })),
  );
  if (outOfSync.some(({ moves }) => moves !== true)) {
    return {
      label: l10n.t('under-replicated'),
      explanation: l10n.t('Some replicas are out of sync because a broker is down or lags behind.'),
      icon: 'issues',
      color: 'list.warningForeground',
    };
  }
  if (outOfSync.length > 0) {
    const brokers = [...new Set(outOfSync.map(({ id }) => id))].sort((a, b) => a - b);
    const isDown = partitions.some(({ offlineReplicas }) =>
      brokers.some((id) => offlineReplicas.includes(id)),
    );
    if (isDown) {
      return {
        label: l10n.t('waiting to move to broker {0}', commaList(brokers)),
        explanation: l10n.t(
          'The new replica is on a broker that is down. Start the broker, or cancel the reassignment.',
        ),
        icon: 'arrow-swap',
        color: 'list.warningForeground',
      };
    }
    return {
      label: l10n.t('moving to broker {0}', commaList(brokers)),
      explanation: l10n.t(
        'The new replica is catching up. Until it is in sync, the partition has an extra replica.',
      ),
      icon: 'arrow-swap',
      color: 'list.deemphasizedForeground',
    };
  }
  return undefined;
}
