/** Describes the reason for a rebalance, for the cluster timeline and the Groups view. */
import * as l10n from '@vscode/l10n';
import { toClientId } from '../../src/base/kafka/toClientId.ts';
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';
import { joinMemberNames } from './joinMemberNames.ts';

type GroupEvent = Extract<ClusterEvent, { readonly type: 'group' }>['event'];
type Reason = Extract<GroupEvent, { readonly type: 'rebalance' }>['reason'];

export function describeRebalanceReason(reason: Reason): string {
  switch (reason.type) {
    case 'memberJoined':
      return l10n.t('{0} joined', toClientId(reason.memberId));
    case 'memberLeft':
      return l10n.t('{0} left', joinMemberNames(reason.memberIds.map(toClientId)));
    case 'sessionTimeout':
      return l10n.t('{0} sent no heartbeat within its session timeout', toClientId(reason.memberId));
    case 'disconnected':
      return l10n.t('{0} closed its connections', toClientId(reason.memberId));
    case 'syncTimeout':
      return l10n.t(
        '{0} did not request its assignment in time (SyncGroup)',
        joinMemberNames(reason.memberIds.map(toClientId)),
      );
    case 'metadataChanged':
      return l10n.t('{0} changed its subscription', toClientId(reason.memberId));
    case 'leaderRejoined':
      return l10n.t('group leader {0} requested a new assignment', toClientId(reason.memberId));
    case 'staticMemberReplaced':
      return l10n.t('static member {0} was replaced', reason.groupInstanceId);
    case 'assignmentNotStored':
      return l10n.t('the assignment could not be stored');
    case 'topicsChanged':
      return l10n.t('topics or partitions were added or removed');
    case 'revocationTimeout':
      return l10n.t('{0} did not release its partitions in time', toClientId(reason.memberId));
    case 'overCapacity':
      return l10n.t('the group exceeds its maximum size (group.max.size)');
  }
}
