/** OffsetCommit: stores a consumer group's offsets in its coordinator. */
import { offsetCommitApi } from '../../../formats/protocol/messages/offsetCommit.ts';
import { offsetCommitError } from '../group/errorResponses.ts';
import { aclOn, topicAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const offsetCommit = handler({
  api: offsetCommitApi,
  acls: {
    request: ({ groupId }) => [aclOn('group', 'read', groupId)],
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: (topic, resolveTopicName) => topicAcl('read', topic, resolveTopicName),
      },
    ],
  },
  handle(broker, request, context, respond) {
    const { shard, error } = broker.groups.find(request.groupId);
    shard?.fastRejoin?.trackCommit(request, context);
    if (shard === undefined) respond(offsetCommitError(error, request));
    else shard.commitOffsets(request, context, respond);
  },
  failed: (request, errorCode) => offsetCommitError(errorCode, request),
});
