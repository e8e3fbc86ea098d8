/**
 * Commands of scenarios about applications of Kafka Streams, each of which counts words: threads that start,
 * beat and stop.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { streamsGroupDescribeApi } from '../../../src/protocol/messages/streamsGroupDescribe.ts';
import { streamsGroupHeartbeatApi } from '../../../src/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../src/protocol/schema.ts';
import { coordinatorOf } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';

type Heartbeat = Encodable<(typeof streamsGroupHeartbeatApi)['request']>;
type Answer = Decoded<(typeof streamsGroupHeartbeatApi)['response']>;

/** What a thread knows of itself. */
export interface ScenarioThread {
  readonly epoch: number;
  readonly tasks: Pick<Answer, 'activeTasks' | 'standbyTasks' | 'warmupTasks'>;
}

const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };

/**
 * `thread counting words alice`: it joins the application `counting`, which reads `words`; alone in its
 * process.
 */
const thread: RunCommand = (scenario, { words }) => {
  const [groupId = '', source = '', name = ''] = words;
  scenario.threads.set(`${groupId} ${name}`, { epoch: 0, tasks: noTasks });
  const topology = countWords(source, groupId);
  const joining = { rebalanceTimeoutMs: 60_000, processId: name, clientTags: [], topology };
  return heartbeat(scenario, groupId, name, joining);
};

/** `beat counting alice`: she returns what she was told to, and hears what is hers. */
const beat: RunCommand = (scenario, { words: [groupId = '', name = ''] }) =>
  heartbeat(scenario, groupId, name, {});

/** `leave counting alice` */
const leave: RunCommand = (scenario, { words: [groupId = '', name = ''] }) =>
  heartbeat(scenario, groupId, name, { memberEpoch: -1 });

/** `application counting`: its state and members, as its coordinator describes it. */
const application: RunCommand = (scenario, { words: [groupId = ''] }) => {
  const nodeId = coordinatorOf(scenario, groupId);
  const request = { groupIds: [groupId], includeAuthorizedOperations: false };
  const group = scenario.cluster.ask(nodeId, streamsGroupDescribeApi, request)?.groups[0];
  if (group?.errorCode !== errorCodes.NONE) return [`${nodeId} responds: ${nameOf(group?.errorCode)}`];
  const members = group.members.map(
    ({ memberId, assignment }) => `${memberId} [${tasksOf(assignment.activeTasks)}]`,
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
  more: Partial<Heartbeat>,
): readonly string[] {
  const known = scenario.threads.get(`${groupId} ${name}`);
  if (known === undefined) throw new Error(`${name} is not a thread of ${groupId}`);
  const nodeId = coordinatorOf(scenario, groupId);
  const answer = scenario.cluster.ask(nodeId, streamsGroupHeartbeatApi, {
    groupId,
    memberId: name,
    memberEpoch: known.epoch,
    endpointInformationEpoch: -1,
    ...known.tasks,
    ...more,
  });
  if (answer?.errorCode !== errorCodes.NONE) return [`${nodeId} responds: ${nameOf(answer?.errorCode)}`];
  if (answer.memberEpoch < 0) return [`${name} has left`];
  const tasks = answer.activeTasks === null ? known.tasks : answer;
  scenario.threads.set(`${groupId} ${name}`, { epoch: answer.memberEpoch, tasks });
  const status = (answer.status ?? []).map(({ statusDetail }) => `${nodeId} reports: ${statusDetail}`);
  return [...status, `${name} has [${tasksOf(tasks.activeTasks)}] in epoch ${answer.memberEpoch}`];
}

function countWords(source: string, application: string): NonNullable<Heartbeat['topology']> {
  const nothing = {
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
      { ...nothing, subtopologyId: '0', sourceTopics: [source], repartitionSinkTopics: [byWord] },
      {
        ...nothing,
        subtopologyId: '1',
        repartitionSourceTopics: [internal(byWord)],
        stateChangelogTopics: [internal(`${application}-counts`)],
      },
    ],
  };
}

function tasksOf(tasks: Answer['activeTasks']): readonly string[] {
  return (tasks ?? []).flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

function nameOf(error: number | undefined): string {
  return error === undefined ? 'no response' : errorByCode(error).name;
}
