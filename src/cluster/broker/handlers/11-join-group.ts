/** JoinGroup: a consumer joins its group, or rejoins it for the next generation. */
import { joinGroupApi } from '../../../formats/protocol/messages/joinGroup.ts';
import { joinGroupError } from '../group/errorResponses.ts';
import type { JoinGroupResponse } from '../group/messageTypes.ts';
import { groupHandler } from './groupHandler.ts';

/** From this version, a response without a protocol has null instead of an empty name (KIP-559). */
const nullProtocolVersion = 7;

export const joinGroup = groupHandler({
  api: joinGroupApi,
  handle: (shard, request, context, respond) => {
    const join = (onResponse?: (memberId: string) => void): void =>
      shard.joinGroup(request, context, (response) => {
        onResponse?.(response.memberId);
        respond(forVersion(response, context.apiVersion));
      });
    if (shard.fastRejoin === undefined) join();
    else shard.fastRejoin.join(request, context, join);
  },
  failed: (request, errorCode, version) => forVersion(joinGroupError(errorCode, request.memberId), version),
});

function forVersion(response: JoinGroupResponse, version: number): JoinGroupResponse {
  return version >= nullProtocolVersion && response.protocolName === ''
    ? { ...response, protocolName: null }
    : response;
}
