/** Describes the reason for a rebalance, for the cluster timeline and the Groups view. */

import { fillPlaceholders } from '../src/base/localizer.ts';
import type { ClusterEvent, DashboardStrings } from '../src/dashboard/dashboardProtocol.ts';

type GroupEvent = Extract<ClusterEvent, { readonly type: 'group' }>['event'];
type Reason = Extract<GroupEvent, { readonly type: 'rebalance' }>['reason'];

export function describeRebalanceReason(reason: Reason, strings: DashboardStrings): string {
  switch (reason.type) {
    case 'memberJoined':
      return fillPlaceholders(strings.whyJoined, toClientId(reason.memberId));
    case 'memberLeft':
      return fillPlaceholders(strings.whyLeft, reason.memberIds.map(toClientId).join(', '));
    case 'sessionTimeout':
      return fillPlaceholders(strings.whySessionTimeout, toClientId(reason.memberId));
    case 'disconnected':
      return fillPlaceholders(strings.whyDisconnected, toClientId(reason.memberId));
    case 'syncTimeout':
      return fillPlaceholders(strings.whySyncTimeout, reason.memberIds.map(toClientId).join(', '));
    case 'metadataChanged':
      return fillPlaceholders(strings.whyMetadata, toClientId(reason.memberId));
    case 'leaderRejoined':
      return fillPlaceholders(strings.whyLeader, toClientId(reason.memberId));
    case 'staticMemberReplaced':
      return fillPlaceholders(strings.whyReplaced, reason.groupInstanceId);
    case 'assignmentNotStored':
      return strings.whyNotStored;
    case 'topicsChanged':
      return strings.whyTopics;
    case 'revocationTimeout':
      return fillPlaceholders(strings.whyRevocation, toClientId(reason.memberId));
    case 'overCapacity':
      return strings.whyCapacity;
  }
}

/** Extracts the client ID. A member ID is the client ID followed by a UUID. */
function toClientId(memberId: string): string {
  return memberId.replace(/-[0-9a-f]{8}-[0-9a-f-]{27}$|-[A-Za-z0-9_-]{22}$/, '');
}
