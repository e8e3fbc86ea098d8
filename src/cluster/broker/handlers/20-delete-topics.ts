/** DeleteTopics: handled by the active controller. v6 also accepts topic IDs (KIP-516). */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { deleteTopicsApi } from '../../../formats/protocol/messages/deleteTopics.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { deleteTopics as removeTopics } from '../controller/topicChanges.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import { aclOn, clusterAcl, type RequiredAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const deleteTopics = controllerHandler({
  api: deleteTopicsApi,
  acls: {
    items: [
      {
        requestField: 'topicNames',
        responseField: 'responses',
        required: requiredAclToDelete,
        replaceError: reportUnknownTopic,
      },
      {
        requestField: 'topics',
        responseField: 'responses',
        required: (topic, resolveTopicName) => {
          const name = topic.topicId === zeroUuid ? topic.name : resolveTopicName(topic.topicId);
          return name === undefined || name === null ? undefined : requiredAclToDelete(name);
        },
        replaceError: ({ name }, permissions, image) => reportUnknownTopic(name, permissions, image),
      },
    ],
  },
  forClients: true,
  strictQuotaVersion: 5,
  decide(state, request, quota, apiVersion) {
    if (state.configs.boolean('delete.topic.enable')) return removeTopics(state, request, quota);
    const errorCode = apiVersion < 3 ? errorCodes.INVALID_REQUEST : errorCodes.TOPIC_DELETION_DISABLED;
    return { records: [], response: failed(request, errorCode) };
  },
  failed,
  failedWithoutController: (request, errorCode) => ({
    responses: requestedTopics(request).map((topic) => ({ ...topic, errorCode })),
  }),
});

function failed(request: Decoded<typeof deleteTopicsApi.request>, errorCode: number) {
  const errorMessage = errorByCode(errorCode).message;
  return { responses: requestedTopics(request).map((topic) => ({ ...topic, errorCode, errorMessage })) };
}

function requiredAclToDelete(name: string): RequiredAcl {
  return [...aclOn('topic', 'delete', name), ...clusterAcl('delete')];
}

/**
 * A client that may describe a topic needs no Delete permission to detect that it does not exist. Such a
 * request must not reach the controller, whose metadata can already contain the topic.
 */
function reportUnknownTopic(
  name: string | null,
  permissions: ClientPermissions,
  image: MetadataImage,
): number | undefined {
  if (name === null || !permissions.allows('describe', 'topic', name)) return undefined;
  return image.topicsByName.has(name) ? undefined : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}

/** Lists the topics of a request in any version. Before v6, a request contains only names. */
function requestedTopics({ topicNames, topics }: Decoded<typeof deleteTopicsApi.request>) {
  return [...topicNames.map((name) => ({ name, topicId: zeroUuid })), ...topics];
}
