/** Shows the differences between two messages in the host. */
import type { DashboardHost } from '../../host/dashboardHost.ts';
import { diffMessages, type InspectedRecord } from './diffMessages.ts';

export async function showMessageDiff(
  host: DashboardHost,
  left: InspectedRecord,
  right: InspectedRecord,
): Promise<void> {
  const { l10n } = host;
  const diff = diffMessages(left, right, l10n);
  if (diff.fields.length > 0) await host.showDiff(diff);
  else void host.notify('info', l10n.t('The two messages have the same key, headers and value.'));
}
