/**
 * OffsetFetch: returns the committed offsets of groups. From v8, a request can contain several groups
 * (KIP-709). They can belong to different partitions of `__consumer_offsets`, and thus to different
 * coordinator shards.
 */
import { offsetFetchApi } from '../../../formats/protocol/messages/offsetFetch.ts';
import { gather } from '../gather.ts';
import { offsetFetchError } from '../group/errorResponses.ts';
import type { OffsetFetchedGroup, OffsetFetchGroup } from '../group/messageTypes.ts';
import { offsetFetchGroups, offsetFetchResponse } from '../group/offsetFetch.ts';
import { filterAuthorizedOffsets } from '../security/filterAuthorizedOffsets.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const offsetFetch = handler({
  api: offsetFetchApi,
  acls: {
    request: ({ groupId }, version) => (version < 8 ? [aclOn('group', 'describe', groupId)] : []),
    items: [
      {
        requestField: 'groups',
        responseField: 'groups',
        required: ({ groupId }) => aclOn('group', 'describe', groupId),
      },
    ],
    filterResponse: filterAuthorizedOffsets,
  },
  handle(broker, request, { apiVersion }, respond) {
    const groups = offsetFetchGroups(request, apiVersion);
    const options = { apiVersion, requireStable: request.requireStable };
    gather<OffsetFetchGroup, OffsetFetchedGroup>(
      groups,
      (group, done) => {
        const { shard, error } = broker.groups.find(group.groupId);
        if (shard === undefined) done(offsetFetchError(error, group, apiVersion));
        else shard.fetchOffsets(group, options, done);
      },
      (results) => respond(offsetFetchResponse(results, apiVersion)),
    );
  },
  failed(request, errorCode, version) {
    const groups = offsetFetchGroups(request, version);
    return offsetFetchResponse(
      groups.map((group) => offsetFetchError(errorCode, group, version)),
      version,
    );
  },
});
