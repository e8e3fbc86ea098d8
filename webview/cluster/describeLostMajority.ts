/** Explains why the cluster cannot elect a leader. */
import * as l10n from '@vscode/l10n';
import type { ClusterSummary } from '../../src/dashboard/dashboardProtocol.ts';

export function describeLostMajority({ brokers }: ClusterSummary): string {
  return brokers === 0 ? l10n.t('No broker is running') : l10n.t('No majority: no leader can be elected');
}
