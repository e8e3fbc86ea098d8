/**
 * The Skip Message dialog of a finding: a confirmation, then a cancellable wait for the consumers to stop.
 */

import type { ClusterService } from '../../../client/clusterService.ts';
import { skipMessage } from '../../../client/groups/skipMessage.ts';
import type { Subject } from '../../../cluster/diagnosis/rule.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { withGroupWait } from './withGroupWait.ts';

export async function skipFindingMessage(
  host: HostDialogs,
  service: ClusterService,
  { groupId, topic, partition, offset }: Subject,
): Promise<void> {
  if (groupId === undefined || topic === undefined || partition === undefined || offset === undefined) return;
  const { l10n } = host;
  const question = l10n.t('Skip offset {0} of {1} for {2}?', String(offset), topic, groupId);
  const detail = l10n.t(
    'Commits offset {0} of partition {1} for {2}, after its consumers have stopped. The message stays in the topic.',
    offset + 1,
    partition,
    groupId,
  );
  const confirm = l10n.t('Skip This Message');
  if (
    (await host.confirm({ severity: 'warning', message: question, detail, actions: [confirm] })) === undefined
  )
    return;
  const outcome = await withGroupWait(host, groupId, (options) =>
    skipMessage(service, groupId, { topic, partition, offset }, options),
  );
  if (outcome === 'skipped') {
    const text = l10n.t('The message was skipped. Start the consumers of {0} again.', groupId);
    void host.notify('info', text);
  } else if (outcome === 'moved') {
    void host.notify(
      'warning',
      l10n.t('Nothing was skipped, because the group is no longer at this message.'),
    );
  }
}
