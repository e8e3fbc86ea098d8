/** The confirmation that the dialogs of all group actions share. */
import type { GroupPlan } from '../../../client/groups/groupPlan.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

interface PlanTexts {
  readonly question: string;
  readonly consequence: string;
  readonly action: string;
}

export async function confirmGroupPlan(
  host: HostDialogs,
  { cluster }: GroupPlan,
  { question, consequence, action }: PlanTexts,
): Promise<boolean> {
  const { l10n } = host;
  const detail = `${consequence}\n\n${l10n.t('Cluster: {0}', cluster)}`;
  return (
    (await host.confirm({ severity: 'warning', message: question, detail, actions: [action] })) === action
  );
}
