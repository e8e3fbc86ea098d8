/** Explains why the cluster cannot elect a leader. */
import * as l10n from '@vscode/l10n';
import type { ClusterSummary } from '../../src/views/dashboard/dashboardProtocol.ts';

/** The count omits a broker that is running but fenced. */
export function describeLostMajority({ brokers }: ClusterSummary): string {
  return brokers === 0 ? l10n.t('No broker is available') : l10n.t('No majority: no leader can be elected');
}
