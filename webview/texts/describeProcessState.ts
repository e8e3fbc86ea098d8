/** Describes the process of a service that has no active client, in Flow and in a delivery. */
import * as l10n from '@vscode/l10n';
import type { ServiceNode } from '../../src/views/dashboard/dashboardProtocol.ts';

export function describeProcessState(state: NonNullable<ServiceNode['processState']>): string {
  return state === 'exited' ? l10n.t('exited') : l10n.t('running, but silent');
}
