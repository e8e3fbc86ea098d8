/** JoinGroup: a consumer joins its group, or rejoins it for the next generation. */
import { joinGroupApi } from '../../protocol/messages/joinGroup.ts';
import { joinGroupError } from '../group/errorResponses.ts';
import { groupHandler } from './groupHandler.ts';

export const joinGroup = groupHandler({
  api: joinGroupApi,
  handle: (shard, request, context, respond) => {
    const join = (onResponse?: (memberId: string) => void): void =>
      shard.joinGroup(request, context, (response) => {
        onResponse?.(response.memberId);
        respond(response);
      });
    if (shard.fastRejoin === undefined) join();
    else shard.fastRejoin.join(request, context, join);
  },
  failed: (request, errorCode) => joinGroupError(errorCode, request.memberId),
});
