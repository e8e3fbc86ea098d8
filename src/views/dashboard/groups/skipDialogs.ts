/** The confirmation of every skip, and the dialog that skips the message of a finding. */
import type { ClusterService } from '../../../client/clusterService.ts';
import { createGroupPlan } from '../../../client/groups/groupPlan.ts';
import { type SkipPlan, skipMessage } from '../../../client/groups/skipMessage.ts';
import { prefixRemoteName } from '../../../client/remoteName.ts';
import type { Subject } from '../../../cluster/diagnosis/rule.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { confirmGroupPlan } from './confirmGroupPlan.ts';
import { withGroupWait } from './withGroupWait.ts';

export async function confirmSkip(host: HostDialogs, plan: SkipPlan): Promise<boolean> {
  const { l10n } = host;
  const { topic, partition, offset } = plan.message;
  return await confirmGroupPlan(host, plan, {
    question: l10n.t('Skip offset {0} of {1} for {2}?', String(offset), topic, plan.groupId),
    consequence: l10n.t(
      'Commits offset {0} of partition {1} for {2}, after its consumers have stopped. The message stays in the topic.',
      offset + 1,
      partition,
      plan.groupId,
    ),
    action: l10n.t('Skip This Message'),
  });
}

export async function skipFindingMessage(
  host: HostDialogs,
  service: ClusterService,
  { groupId, topic, partition, offset }: Subject,
): Promise<void> {
  if (groupId === undefined || topic === undefined || partition === undefined || offset === undefined) return;
  const { l10n } = host;
  const plan = { ...createGroupPlan(service, groupId), message: { topic, partition, offset } };
  if (!(await confirmSkip(host, plan))) return;
  const outcome = await withGroupWait(host, groupId, (options) => skipMessage(service, plan, options));
  if (outcome === 'skipped') {
    const text = l10n.t('The message was skipped. Start the consumers of {0} again.', groupId);
    void host.notify('info', prefixRemoteName(text, service.profile));
  } else if (outcome === 'behind') {
    void host.notify(
      'warning',
      l10n.t(
        'Nothing was skipped, because the group has not committed the messages before this one. To skip them too, reset its offsets.',
      ),
    );
  } else if (outcome === 'moved') {
    void host.notify(
      'warning',
      l10n.t('Nothing was skipped, because the group is no longer at this message.'),
    );
  }
}
