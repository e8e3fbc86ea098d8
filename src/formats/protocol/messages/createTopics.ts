/**
 * CreateTopics: creates topics from partition and replica counts or from an explicit assignment.
 *
 * - v4: -1 selects the broker defaults (KIP-464)
 * - v5: flexible, and the response includes the configs (KIP-525)
 * - v6: throttling (KIP-599)
 * - v7: topic IDs
 */
import { api, array, boolean, int8, int16, int32, string, struct, uuid } from '../schema.ts';

export const createTopicsApi = api({
  key: 19,
  name: 'CreateTopics',
  versions: [2, 7],
  flexible: 5,
  request: struct({
    topics: array(
      struct({
        name: string({ mapKey: true }),
        // -1 to use the broker default or the explicit assignments.
        numPartitions: int32(),
        replicationFactor: int16(),
        // If this is set, `numPartitions` and `replicationFactor` must be -1.
        assignments: array(struct({ partitionIndex: int32({ mapKey: true }), brokerIds: array(int32()) }), {
          default: [],
        }),
        configs: array(struct({ name: string({ mapKey: true }), value: string({ nullable: true }) }), {
          default: [],
        }),
      }),
    ),
    timeoutMs: int32({ default: 60_000 }),
    validateOnly: boolean({ default: false }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0, ignorable: true }),
    topics: array(
      struct({
        name: string({ mapKey: true }),
        topicId: uuid({ since: 7, ignorable: true }),
        errorCode: int16(),
        errorMessage: string({ nullable: true, ignorable: true }),
        // The error that prevented the configs from being returned.
        topicConfigErrorCode: int16({ since: 5, tag: 0, ignorable: true }),
        numPartitions: int32({ since: 5, default: -1, ignorable: true }),
        replicationFactor: int16({ since: 5, default: -1, ignorable: true }),
        configs: array(
          struct({
            name: string(),
            value: string({ nullable: true }),
            readOnly: boolean(),
            configSource: int8({ default: -1, ignorable: true }),
            isSensitive: boolean(),
          }),
          { since: 5, nullable: true, default: [], ignorable: true },
        ),
      }),
    ),
  }),
});
