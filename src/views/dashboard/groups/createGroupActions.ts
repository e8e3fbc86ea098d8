/** The actions of the Groups view: the dialogs of a group, and the actions of its findings. */

import { appendClusterName } from '../../../client/clusterName.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { type HoldChange, holdConsumers } from '../../../client/groups/holdConsumers.ts';
import type { SkipPlan } from '../../../client/groups/skipMessage.ts';
import { findSkippableMessage } from '../../../cluster/diagnosis/progress/singleOutMessage.ts';
import type { FindingAction } from '../../../services/clusters/live/displayedFinding.ts';
import { type ActionInputs, runDirectWrite, runWrite } from '../actionInputs.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { createTopic } from '../topics/createTopic.ts';
import { deleteGroup, deleteTemporaryGroups, removeMember } from './groupDialogs.ts';
import type { GroupAction } from './groupsRequests.ts';
import type { GroupTarget } from './groupTarget.ts';
import { resetOffsets } from './resetOffsets.ts';
import { confirmAndSkip, confirmSkip } from './skipDialogs.ts';

export function createGroupActions(inputs: ActionInputs) {
  const { host } = inputs;
  const groupDialogs = {
    resetOffsets,
    removeMember: (dialogs: HostDialogs, target: GroupTarget) =>
      removeMember(dialogs, target, inputs.cluster.liveFlow.programs),
    delete: deleteGroup,
  };
  return {
    async groupAction(action: GroupAction, group: string, topic?: string): Promise<void> {
      if (action === 'goToCode') return void (await host.runCommand?.('eddy.topic.findInCode', { group }));
      if (action === 'skipMessage')
        return await runDirectWrite(inputs, ({ service }) => skipNextMessage(inputs, service, group));
      await runWrite(inputs, [`eddy.group.${action}`, { group, topic }], ({ service }) =>
        groupDialogs[action](host, { service, group, topic }),
      );
    },
    deleteTemporaryGroups: (groupIds: readonly string[]) =>
      runDirectWrite(inputs, ({ service }) =>
        deleteTemporaryGroups(host, service, inputs.cluster.live, groupIds),
      ),
    holdConsumers: (change: HoldChange) =>
      runDirectWrite(inputs, ({ service }) => holdConsumers(service, change)),
    findingAction: (action: FindingAction, id: string) => runFindingAction(inputs, action, id),
    confirmSkip: (service: ClusterService, plan: SkipPlan) => confirmSkip(host, service, plan),
    confirmJoinGroup: (group: string, totalLag: number) =>
      confirmJoinGroup(
        host,
        appendClusterName(group, inputs.cluster.access.current?.service.profile, host.l10n),
        totalLag,
      ),
  };
}

async function skipNextMessage({ host, cluster }: ActionInputs, service: ClusterService, groupId: string) {
  const message = findSkippableMessage(await cluster.live.describeGroup(groupId));
  if (message === undefined)
    throw new Error(host.l10n.t('Nothing was skipped, because the group is no longer at this message.'));
  await confirmAndSkip(host, service, { groupId, ...message });
}

async function runFindingAction(inputs: ActionInputs, action: FindingAction, id: string): Promise<void> {
  const { host, cluster } = inputs;
  const subject = cluster.findings.state.findings.find((finding) => finding.id === id)?.subject;
  if (subject === undefined) throw new Error(host.l10n.t('This problem is no longer reported.'));
  const { groupId, topic, partition, offset, missingTopics = [] } = subject;
  if (action === 'openMessage' && topic !== undefined && partition !== undefined && offset !== undefined) {
    return inputs.show({ type: 'show', view: 'messages', topic, start: { partition, offset } });
  }
  await runWrite(inputs, [`eddy.finding.${action}`, { finding: id }], async ({ service }) => {
    if (action === 'skipMessage') return await confirmAndSkip(host, service, subject);
    if (action === 'resetOffsets' && groupId !== undefined) {
      return await resetOffsets(host, { service, group: groupId, topic });
    }
    if (action !== 'createTopics') return;
    for (const name of missingTopics) if (!(await createTopic(inputs, service, name))) return;
  });
}

/**
 * Prompts before practice consumers (Eddy's demo consumers) join an application's group. They would consume
 * messages that the application has not read yet.
 */
async function confirmJoinGroup(host: HostDialogs, group: string, totalLag: number): Promise<boolean> {
  const { l10n } = host;
  const message = l10n.t('Let practice consumers join {0}?', group);
  const detail = l10n.t(
    'Practice consumers are real group members. They read and commit messages (current lag: {0}), so your application will not receive those messages. To practice safely, use another group name.',
    totalLag,
  );
  return (
    (await host.confirm({ severity: 'warning', message, detail, actions: [l10n.t('Join')] })) !== undefined
  );
}
