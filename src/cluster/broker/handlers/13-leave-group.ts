/**
 * LeaveGroup: removes members without waiting for their sessions to expire. v3 accepts several members
 * (KIP-345).
 */
import { leaveGroupApi } from '../../../formats/protocol/messages/leaveGroup.ts';
import { leaveGroupError } from '../group/errorResponses.ts';
import { groupHandler } from './groupHandler.ts';

export const leaveGroup = groupHandler({
  api: leaveGroupApi,
  handle: (shard, request, context, respond) => shard.leaveGroup(request, context, respond),
  failed: (_request, errorCode) => leaveGroupError(errorCode),
});
