/** CreateTopics: handled by the active controller. v5 returns the configs (KIP-525), and v7 the topic IDs. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { createTopicsApi } from '../../../formats/protocol/messages/createTopics.ts';
import { createTopics as decide } from '../controller/createTopics.ts';
import { aclOn, clusterAcl } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

/**
 * The values that replace a created topic's details in the response if the client lacks the DESCRIBE_CONFIGS
 * permission.
 */
const hiddenConfigs = {
  topicConfigErrorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED,
  numPartitions: -1,
  replicationFactor: -1,
  configs: [],
};

export const createTopics = controllerHandler({
  api: createTopicsApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ name }) => [...aclOn('topic', 'create', name), ...clusterAcl('create')],
      },
    ],
    filterResponse: (response, permissions) => ({
      ...response,
      topics: response.topics.map((topic) =>
        topic.errorCode !== errorCodes.NONE || permissions.allows('describeConfigs', 'topic', topic.name)
          ? topic
          : { ...topic, ...hiddenConfigs },
      ),
    }),
  },
  forClients: true,
  strictQuotaVersion: 6,
  decide,
  failed: (request, errorCode) => ({
    topics: request.topics.map(({ name }) => ({
      name,
      topicId: zeroUuid,
      errorCode,
      errorMessage: errorByCode(errorCode).message,
    })),
  }),
  failedWithoutController: (request, errorCode) => ({
    topics: request.topics.map(({ name }) => ({
      name,
      topicId: zeroUuid,
      errorCode,
      errorMessage: null,
      configs: null,
    })),
  }),
});
