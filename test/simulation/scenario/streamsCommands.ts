/** Scenario commands for the threads of a Kafka Streams application that counts words. */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { streamsGroupDescribeApi } from '../../../src/formats/protocol/messages/streamsGroupDescribe.ts';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { findCoordinator } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';

type HeartbeatRequest = Encodable<(typeof streamsGroupHeartbeatApi)['request']>;
type HeartbeatResponse = Decoded<(typeof streamsGroupHeartbeatApi)['response']>;

/** The client-side state of a stream thread. */
export interface ScenarioThread {
  readonly epoch: number;
  readonly tasks: Pick<HeartbeatResponse, 'activeTasks' | 'standbyTasks' | 'warmupTasks'>;
}

const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

/**
 * `thread counting words alice` joins a thread, in its own process, to the application `counting`, which
 * reads `words`.
 */
const thread: RunCommand = (scenario, { words }) => {
  const [groupId = '', source = '', name = ''] = words;
  scenario.threads.set(`${groupId} ${name}`, { epoch: 0, tasks: noTasks });
  const topology = createWordCountTopology(source, groupId);
  const joining = { rebalanceTimeoutMs: 60_000, processId: name, clientTags: [], topology };
  return heartbeat(scenario, groupId, name, joining);
};

/**
 * `beat counting alice` sends a heartbeat, which confirms revoked tasks and receives the current assignment.
 */
const beat: RunCommand = (scenario, { words: [groupId = '', name = ''] }) =>
  heartbeat(scenario, groupId, name, {});

/** `leave counting alice` leaves the group. */
const leave: RunCommand = (scenario, { words: [groupId = '', name = ''] }) =>
  heartbeat(scenario, groupId, name, { memberEpoch: -1 });

/** `application counting` prints the group's state and members from its coordinator. */
const application: RunCommand = (scenario, { words: [groupId = ''] }) => {
  const nodeId = findCoordinator(scenario, groupId);
  const request = { groupIds: [groupId], includeAuthorizedOperations: false };
  const group = scenario.cluster.request(nodeId, streamsGroupDescribeApi, request)?.groups[0];
  if (group?.errorCode !== errorCodes.NONE) return [`${nodeId} responds: ${errorName(group?.errorCode)}`];
  const members = group.members.map(
    ({ memberId, assignment }) => `${memberId} [${formatTasks(assignment.activeTasks)}]`,
  );
  return [`${groupId} at ${nodeId}: ${group.groupState}, ${members.sort().join(', ') || 'no members'}`];
};

export const streamsCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['thread', thread],
  ['beat', beat],
  ['leave', leave],
  ['application', application],
]);

function heartbeat(
  scenario: Scenario,
  groupId: string,
  name: string,
  fields: Partial<HeartbeatRequest>,
): readonly string[] {
  const state = scenario.threads.get(`${groupId} ${name}`);
  if (state === undefined) throw new Error(`${name} is not a thread of ${groupId}`);
  const nodeId = findCoordinator(scenario, groupId);
  const response = scenario.cluster.request(nodeId, streamsGroupHeartbeatApi, {
    groupId,
    memberId: name,
    memberEpoch: state.epoch,
    endpointInformationEpoch: -1,
    ...state.tasks,
    ...fields,
  });
  if (response?.errorCode !== errorCodes.NONE)
    return [`${nodeId} responds: ${errorName(response?.errorCode)}`];
  if (response.memberEpoch < 0) return [`${name} has left`];
  const tasks = response.activeTasks === null ? state.tasks : response;
  scenario.threads.set(`${groupId} ${name}`, { epoch: response.memberEpoch, tasks });
  const status = (response.status ?? []).map(({ statusDetail }) => `${nodeId} reports: ${statusDetail}`);
  return [...status, `${name} has [${formatTasks(tasks.activeTasks)}] in epoch ${response.memberEpoch}`];
}

export function createWordCountTopology(
  source: string,
  application: string,
): NonNullable<HeartbeatRequest['topology']> {
  const emptySubtopology = {
    sourceTopics: [],
    sourceTopicRegex: [],
    stateChangelogTopics: [],
    repartitionSinkTopics: [],
    repartitionSourceTopics: [],
    copartitionGroups: [],
  };
  const internal = (name: string) => ({ name, partitions: 0, replicationFactor: 0, topicConfigs: [] });
  const byWord = `${application}-by-word`;
  return {
    epoch: 0,
    subtopologies: [
      { ...emptySubtopology, subtopologyId: '0', sourceTopics: [source], repartitionSinkTopics: [byWord] },
      {
        ...emptySubtopology,
        subtopologyId: '1',
        repartitionSourceTopics: [internal(byWord)],
        stateChangelogTopics: [internal(`${application}-counts`)],
      },
    ],
  };
}

function formatTasks(tasks: HeartbeatResponse['activeTasks']): readonly string[] {
  return (tasks ?? []).flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

function errorName(error: number | undefined): string {
  return error === undefined ? 'no response' : errorByCode(error).name;
}
