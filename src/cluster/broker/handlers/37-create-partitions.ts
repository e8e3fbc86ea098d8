/** CreatePartitions: handled by the active controller (KIP-195). */
import { createPartitionsApi } from '../../../formats/protocol/messages/createPartitions.ts';
import { createPartitions as decide } from '../controller/topicChanges.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { controllerHandler } from './controllerHandler.ts';

export const createPartitions = controllerHandler({
  api: createPartitionsApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'results',
        required: ({ name }) => aclOn('topic', 'alter', name),
      },
    ],
  },
  forClients: true,
  strictQuotaVersion: 3,
  decide,
  failed: (request, errorCode) => ({
    throttleTimeMs: 0,
    results: request.topics.map(({ name }) => ({ name, errorCode })),
  }),
});
