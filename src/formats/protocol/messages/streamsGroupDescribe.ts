/**
 * StreamsGroupDescribe: returns the members and topology of a streams group (KIP-1071).
 *
 * - v1: the full topology description (KIP-1331) and the assignor (KIP-1357)
 */
import { api, array, boolean, int8, int16, int32, string, struct } from '../schema.ts';
import {
  endpoint,
  keyValues,
  taskIds,
  taskOffset,
  topicInfo,
  topologyDescription,
} from './streamsGroupParts.ts';

const assignment = struct({
  activeTasks: array(taskIds),
  standbyTasks: array(taskIds),
  warmupTasks: array(taskIds),
});

export const streamsGroupDescribeApi = api({
  key: 89,
  name: 'StreamsGroupDescribe',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    groupIds: array(string()),
    includeAuthorizedOperations: boolean(),
    includeTopologyDescription: boolean({ since: 1, default: false }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    groups: array(
      struct({
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        groupId: string(),
        groupState: string(),
        groupEpoch: int32(),
        assignmentEpoch: int32(),
        topology: struct(
          {
            epoch: int32(),
            // Null while source topics are missing.
            subtopologies: array(
              struct({
                subtopologyId: string(),
                sourceTopics: array(string()),
                repartitionSinkTopics: array(string()),
                stateChangelogTopics: array(topicInfo),
                repartitionSourceTopics: array(topicInfo),
              }),
              { nullable: true, default: null },
            ),
          },
          { nullable: true, default: null },
        ),
        members: array(
          struct({
            memberId: string(),
            memberEpoch: int32(),
            instanceId: string({ nullable: true, default: null }),
            rackId: string({ nullable: true, default: null }),
            clientId: string(),
            clientHost: string(),
            topologyEpoch: int32(),
            processId: string(),
            userEndpoint: struct(endpoint, { nullable: true, default: null }),
            clientTags: array(keyValues),
            taskOffsets: array(taskOffset),
            taskEndOffsets: array(taskOffset),
            assignment,
            targetAssignment: assignment,
            isClassic: boolean({ default: false }),
          }),
        ),
        authorizedOperations: int32({ default: -0x80000000 }),
        topologyDescription: struct(topologyDescription, { since: 1, nullable: true, default: null }),
        // 0 not requested, 1 not stored, 2 error, 3 available.
        topologyDescriptionStatus: int8({ since: 1, default: 0 }),
        assignorName: string({ since: 1, nullable: true, default: null, ignorable: true }),
      }),
    ),
  }),
});
