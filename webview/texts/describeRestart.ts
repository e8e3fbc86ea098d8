/** Describes the restart of an application, for the cluster timeline and the Groups view. */
import * as l10n from '@vscode/l10n';
import type { GroupRestart } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatClock } from '../format/format.ts';

/** A rebalance within the heartbeat intervals of common clients needs no mention. */
const slowRebalanceMs = 6_000;

export function describeRestart({ kind, names, consumerCount }: GroupRestart): string {
  const subject = names.length === 1 ? (names[0] ?? '') : l10n.t('{0} consumers', consumerCount);
  return kind === 'restarted' ? l10n.t('{0} restarted', subject) : l10n.t('{0} rejoined', subject);
}

/** Returns a long wait, or how the previous consumers ended. The text is empty if neither is known. */
export function explainRestart({ at, from, hasTimedOut, rebalanceMs, savedMs }: GroupRestart): string {
  if (savedMs > 0) {
    return l10n.t(
      'stopped without leaving the group; Kafka would have waited {0} s longer',
      Math.ceil(savedMs / 1_000),
    );
  }
  if (hasTimedOut) return l10n.t('timed out at {0}', formatClock(from));
  if (rebalanceMs >= slowRebalanceMs)
    return l10n.t('the rebalance took {0} s', Math.round(rebalanceMs / 1_000));
  return from < at ? l10n.t('left the group at {0}', formatClock(from)) : '';
}
