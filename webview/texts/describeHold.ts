/** Describes what Kafka would have done to a client that Eddy has waited for. */
import * as l10n from '@vscode/l10n';
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';

type Deadline = Extract<ClusterEvent, { readonly type: 'clientHeld' }>['deadline'];

export function describeHold(deadline: Deadline): string {
  switch (deadline) {
    case 'session':
      return l10n.t('Kafka would have removed it after its session timeout');
    case 'rebalance':
      return l10n.t('Kafka would have completed the rebalance without it');
    case 'recordLock':
      return l10n.t('Kafka would have delivered its messages again');
    case 'transaction':
      return l10n.t('Kafka would have aborted its transaction');
  }
}
