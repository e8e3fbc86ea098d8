/** The confirmation and the warning that the dialogs of all group actions share. */
import {
  describeUnchanged,
  type GroupPlan,
  type PartialOffsetsResult,
} from '../../../client/groups/groupPlan.ts';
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

export function warnOfPartialResult(
  host: HostDialogs,
  { groupId }: GroupPlan,
  result: PartialOffsetsResult,
): void {
  const { changed, failures } = result;
  const message = host.l10n.t(
    'The offsets of {0} were changed in only {1} of {2} partitions. Not changed: {3}',
    groupId,
    changed.length,
    changed.length + failures.length,
    describeUnchanged(result),
  );
  void host.notify('warning', message);
}
