/** The confirmation of every skip, and the dialog that skips the message of a finding or a group. */
import type { Localizer } from '../../../base/localizer.ts';
import { escapeUnprintable, truncateToWidth } from '../../../base/text/textWidth.ts';
import { prefixClusterName } from '../../../client/clusterName.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { createGroupPlan } from '../../../client/groups/groupPlan.ts';
import { findNextMessage } from '../../../client/groups/nextMessage.ts';
import { type SkipPlan, skipMessage } from '../../../client/groups/skipMessage.ts';
import { queryEddy } from '../../../client/queryEddy.ts';
import { countUncommitted } from '../../../cluster/diagnosis/progress/singleOutMessage.ts';
import type { Subject } from '../../../cluster/diagnosis/rule.ts';
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { confirmAbsentConsumers } from './confirmAbsentConsumers.ts';
import { confirmGroupPlan } from './confirmGroupPlan.ts';
import { withGroupWait } from './withGroupWait.ts';

const maxPreviewColumns = 200;

export async function confirmSkip(
  host: HostDialogs,
  service: ClusterService,
  plan: SkipPlan,
): Promise<boolean> {
  const { l10n } = host;
  const { groupId, message } = plan;
  const { topic, partition, offset } = message;
  const [record, response] = await Promise.all([
    // A message that Eddy cannot read must remain skippable.
    findNextMessage(service, { ...message, until: offset + 1 }).catch(() => 'none' as const),
    queryEddy(service, { type: 'readProgress', groupId }, 'progress'),
  ]);
  const paragraphs = [
    typeof record === 'string'
      ? l10n.t('Cannot read the message.')
      : `${l10n.t('Key')}: ${preview(record.key, l10n)}\n${l10n.t('Value')}: ${preview(record.value, l10n)}`,
    l10n.t(
      'Commits offset {0} of partition {1} for {2}, after its consumers have stopped. The message stays in the topic.',
      offset + 1,
      partition,
      groupId,
    ),
  ];
  const partitions = response?.groups[0]?.partitions ?? [];
  if (partitions.reduce((sum, progress) => sum + countUncommitted(progress), 0) > 1)
    paragraphs.push(
      l10n.t('The group received other messages with this one. Check its log to see which one failed.'),
    );
  const isConfirmed = await confirmGroupPlan(host, plan, {
    question: l10n.t('Skip offset {0} of {1} for {2}?', String(offset), topic, groupId),
    consequence: paragraphs.join('\n\n'),
    action: l10n.t('Skip This Message'),
  });
  return isConfirmed && (await confirmAbsentConsumers(host, service, groupId));
}

function preview(bytes: Uint8Array | null, l10n: Localizer): string {
  if (bytes === null) return 'null';
  const text = decodeLosslessText(bytes) ?? l10n.t('{0} bytes', bytes.length);
  return escapeUnprintable(truncateToWidth(text.replace(/\s+/g, ' '), maxPreviewColumns));
}

export async function confirmAndSkip(
  host: HostDialogs,
  service: ClusterService,
  { groupId, topic, partition, offset }: Partial<Subject>,
): Promise<void> {
  if (groupId === undefined || topic === undefined || partition === undefined || offset === undefined) return;
  const { l10n } = host;
  const plan = { ...createGroupPlan(service, groupId), message: { topic, partition, offset } };
  if (!(await confirmSkip(host, service, plan))) return;
  const outcome = await withGroupWait(host, groupId, (options) => skipMessage(service, plan, options));
  if (outcome === 'skipped') {
    const text = l10n.t('The message was skipped in {0}. Start the consumers of {1} again.', topic, groupId);
    void host.notify('info', prefixClusterName(text, service.profile));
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
