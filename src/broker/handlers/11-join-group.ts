/** JoinGroup: a consumer joins its group, or rejoins it for the next generation. */
import { joinGroupApi } from '../../protocol/messages/joinGroup.ts';
import { joinGroupError } from '../group/errorResponses.ts';
import { groupHandler } from './groupHandler.ts';

export const joinGroup = groupHandler({
  api: joinGroupApi,
  handle: (shard, request, context, respond) => shard.joinGroup(request, context, respond),
  failed: (request, errorCode) => joinGroupError(errorCode, request.memberId),
});
