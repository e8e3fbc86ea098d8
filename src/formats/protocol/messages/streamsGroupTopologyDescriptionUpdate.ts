/**
 * StreamsGroupTopologyDescriptionUpdate: a member sends the full topology description at the coordinator's
 * request (KIP-1331).
 */
import { api, int16, int32, string, struct } from '../schema.ts';
import { topologyDescription } from './streamsGroupParts.ts';

export const streamsGroupTopologyDescriptionUpdateApi = api({
  key: 93,
  name: 'StreamsGroupTopologyDescriptionUpdate',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    groupId: string(),
    memberId: string(),
    topologyEpoch: int32(),
    topologyDescription: struct(topologyDescription),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
  }),
});
