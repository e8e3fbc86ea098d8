/** Scenario commands for consumer processes, which keep their own connections until they exit. */
import type { TopicPartitions } from '../../../src/cluster/broker/group/consumer/partitions.ts';
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { encodeSubscription } from '../clients/consumerProtocol.ts';
import { WireClient } from '../clients/wireClient.ts';
import { findCoordinator } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { createWordCountTopology } from './streamsCommands.ts';
import { parseDuration } from './transcript.ts';

const requestTimeoutMs = 120_000;
const rebalanceTimeoutMs = 60_000;

/** The client-side state of a consumer process. */
export interface ScenarioProcess {
  readonly name: string;
  readonly protocol: string;
  readonly groupId: string;
  readonly topic: string;
  readonly instanceId: string | null;
  client: WireClient;
  memberId: string;
  /** The generation or the member epoch. */
  epoch: number;
  /** The last assignment of a `consumer` process. Its next heartbeat acknowledges it. */
  owned: readonly TopicPartitions[];
}

/**
 * `launch alice classic billing orders [instance=a] [version=1] [pending]` starts a process that joins in the
 * background. `version` is that of JoinGroup.
 * The other protocols are `consumer`, `share` and `streams`. With `pending`, it only requests its member ID.
 * For `consumer`, a topic that starts with `^` is a regular expression.
 */
const launch: RunCommand = (scenario, { words, options }) => {
  const [name = '', protocol = '', groupId = '', topic = '', mode] = words;
  const versions = new Map<number, number>();
  if (options.has('version')) versions.set(joinGroupApi.key, Number(options.get('version')));
  const client = new WireClient(scenario.cluster.clients, name, versions);
  const instanceId = options.get('instance') ?? null;
  const memberId = protocol === 'classic' ? '' : name;
  const process = { name, protocol, groupId, topic, instanceId, client, memberId, epoch: 0, owned: [] };
  scenario.processes.set(name, process);
  if (protocol === 'classic') joinClassicGroup(scenario, process, mode === 'pending');
  else sendHeartbeat(scenario, process);
  return settle(scenario);
};

/** `poll alice` sends a heartbeat. A classic member rejoins if the group is rebalancing. */
const poll: RunCommand = (scenario, { words }) => {
  for (const name of words) sendHeartbeat(scenario, getProcess(scenario, name));
  return settle(scenario);
};

/** `start-over alice` joins a classic group without a member ID, on the same connection. */
const startOver: RunCommand = (scenario, { words: [name = ''] }) => {
  const process = getProcess(scenario, name);
  process.memberId = '';
  joinClassicGroup(scenario, process);
  return settle(scenario);
};

/** `close alice` closes the connections of a process. Its next request opens a new one. */
const close: RunCommand = (scenario, { words }) => {
  for (const name of words) {
    const process = getProcess(scenario, name);
    process.client.close();
    process.client = new WireClient(scenario.cluster.clients, name);
  }
  return settle(scenario);
};

/** `reset-connections billing` closes all connections of the group's coordinator on the broker's side. */
const resetConnections: RunCommand = (scenario, { words: [groupId = ''] }) => {
  scenario.cluster.clients.disconnectNode(findCoordinator(scenario, groupId));
  return settle(scenario);
};

/** `fail-heartbeat billing [delay=40s]` rejects or delays the next Heartbeat at the group's coordinator. */
const failHeartbeat: RunCommand = (scenario, { words: [groupId = ''], options }) => {
  const delay = options.get('delay');
  const effect =
    delay === undefined
      ? ({ kind: 'error', error: 'NOT_COORDINATOR' } as const)
      : ({ kind: 'delay', delayMs: parseDuration(delay) } as const);
  const faults = scenario.cluster.cluster.faults(findCoordinator(scenario, groupId));
  faults.inject({ api: 'Heartbeat', effect, times: 1 });
  return [];
};

export const processCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['launch', launch],
  ['poll', poll],
  ['start-over', startOver],
  ['close', close],
  ['reset-connections', resetConnections],
  ['fail-heartbeat', failHeartbeat],
]);

function joinClassicGroup(scenario: Scenario, process: ScenarioProcess, staysPending = false): void {
  const { name, groupId, topic, instanceId: groupInstanceId } = process;
  const nodeId = findCoordinator(scenario, groupId);
  const join = (): void => {
    const body = {
      groupId,
      groupInstanceId,
      memberId: process.memberId,
      sessionTimeoutMs: 30_000,
      rebalanceTimeoutMs,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: encodeSubscription(topic) }],
    };
    process.client.request(nodeId, joinGroupApi, body, requestTimeoutMs, (joined) => {
      if (joined === undefined) return;
      const { errorCode, memberId, generationId, members } = joined;
      process.memberId = memberId;
      process.epoch = generationId;
      if (errorCode === errorCodes.MEMBER_ID_REQUIRED) {
        if (!staysPending) join();
      } else if (errorCode === errorCodes.NONE) {
        const role = members.length === 0 ? '' : ` as the leader, members: ${members.length}`;
        scenario.cluster.note(`${name} joins generation ${generationId}${role}`);
        const sync = { groupId, groupInstanceId, memberId, generationId, assignments: [] };
        const protocol = { protocolType: 'consumer', protocolName: 'range' };
        process.client.request(nodeId, syncGroupApi, { ...sync, ...protocol }, requestTimeoutMs, () => {});
      } else scenario.cluster.note(`${name}: ${errorByCode(errorCode).name}`);
    });
  };
  join();
}

function sendHeartbeat(scenario: Scenario, process: ScenarioProcess): void {
  const { name, protocol, groupId, topic, memberId, instanceId, epoch } = process;
  const send = <A extends Api>(api: A, body: Encodable<A['request']>): Decoded<A['response']> | undefined => {
    let result: Decoded<A['response']> | undefined;
    process.client.request(findCoordinator(scenario, groupId), api, body, requestTimeoutMs, (response) => {
      result = response;
    });
    settle(scenario);
    return result;
  };
  if (protocol === 'classic') {
    const response = send(heartbeatApi, { groupId, memberId, generationId: epoch });
    scenario.cluster.note(`${name}: ${response ? errorByCode(response.errorCode).name : 'no response yet'}`);
    if (response?.errorCode === errorCodes.REBALANCE_IN_PROGRESS) joinClassicGroup(scenario, process);
    return;
  }
  const member = { groupId, memberId, memberEpoch: epoch };
  const ifJoining = <Fields>(fields: Fields) => (epoch === 0 ? fields : {});
  const subscription = topic.startsWith('^')
    ? { subscribedTopicRegex: topic }
    : { subscribedTopicNames: [topic] };
  const response =
    protocol === 'streams'
      ? send(streamsGroupHeartbeatApi, {
          ...member,
          endpointInformationEpoch: -1,
          ...ifJoining({ rebalanceTimeoutMs, processId: name, clientTags: [] }),
          ...ifJoining({ activeTasks: [], standbyTasks: [], warmupTasks: [] }),
          ...ifJoining({ topology: createWordCountTopology(topic, groupId) }),
        })
      : protocol === 'share'
        ? send(shareGroupHeartbeatApi, { ...member, subscribedTopicNames: [topic] })
        : send(consumerGroupHeartbeatApi, {
            ...member,
            instanceId,
            topicPartitions: process.owned,
            ...ifJoining({ ...subscription, rebalanceTimeoutMs }),
          });
  if (response?.errorCode !== errorCodes.NONE) {
    scenario.cluster.note(`${name}: ${response ? errorByCode(response.errorCode).name : 'no response yet'}`);
    return;
  }
  process.epoch = response.memberEpoch;
  if ('assignment' in response) process.owned = response.assignment?.topicPartitions ?? process.owned;
  const assigned = 'activeTasks' in response ? response.activeTasks : response.assignment?.topicPartitions;
  const change = assigned
    ? `has [${assigned.flatMap(({ partitions }) => partitions)}]`
    : 'has no new assignment';
  scenario.cluster.note(`${name} ${change}, next heartbeat in ${response.heartbeatIntervalMs} ms`);
}

/** Runs the cluster for longer than an immediate response takes. */
function settle({ cluster }: Scenario): readonly string[] {
  cluster.advance(50);
  return [];
}

function getProcess({ processes }: Scenario, name: string): ScenarioProcess {
  const process = processes.get(name);
  if (process === undefined) throw new Error(`${name} has not been launched`);
  return process;
}
