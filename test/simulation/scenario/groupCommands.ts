/** Scenario commands for classic consumer groups: join, heartbeat, commit and describe. */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import { decodeAssignment, encodeAssignment, encodeSubscription } from '../clients/consumerProtocol.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { parseDuration, parsePartition } from './transcript.ts';

const retryMs = 100;
const maxAttempts = 600;

/**
 * `join billing orders alice bob [session=30s]` joins the members together and assigns the partitions
 * round-robin.
 */
const join: RunCommand = (scenario, { words, options }) => {
  const [group = '', topic = '', ...names] = words;
  const { cluster } = scenario;
  const coordinator = findCoordinator(scenario, group);
  const body = {
    groupId: group,
    sessionTimeoutMs: parseDuration(options.get('session') ?? '30s'),
    rebalanceTimeoutMs: 60_000,
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: encodeSubscription(topic) }],
  };
  const sendJoins = (getMemberId: (name: string) => string) =>
    cluster.requestAll(
      joinGroupApi,
      names.map((name) => ({ nodeId: coordinator, name, body: { ...body, memberId: getMemberId(name) } })),
    );
  // The first response only provides the member ID for the actual join (KIP-394).
  const ids = new Map(
    sendJoins(() => '').map((result, index) => [names[index] ?? '', result?.memberId ?? '']),
  );
  const joined = sendJoins((name) => ids.get(name) ?? '');
  const partitions = cluster.inspector.image?.topicsByName.get(topic)?.partitions.length ?? 0;
  const assignments = names.map((name, index) => {
    const assigned = Array.from({ length: partitions }, (_, partition) => partition).filter(
      (partition) => partition % names.length === index,
    );
    return { memberId: ids.get(name) ?? '', assignment: encodeAssignment(topic, assigned) };
  });
  const synced = cluster.requestAll(
    syncGroupApi,
    names.map((name, index) => ({
      nodeId: coordinator,
      name,
      body: {
        groupId: group,
        generationId: joined[index]?.generationId ?? -1,
        memberId: ids.get(name) ?? '',
        protocolType: 'consumer',
        protocolName: 'range',
        assignments: joined[index]?.leader === ids.get(name) ? assignments : [],
      },
    })),
  );
  return names.map((name, index) => {
    const generation = joined[index]?.generationId ?? -1;
    const result = synced[index];
    scenario.members.set(`${group} ${name}`, { memberId: ids.get(name) ?? '', generation });
    if (result?.errorCode !== errorCodes.NONE) return `${name}: ${errorName(result?.errorCode)}`;
    const assigned = decodeAssignment(result.assignment).map((partition) => `${topic}-${partition}`);
    return `${name} has [${assigned}] in generation ${generation}`;
  });
};

/** `heartbeat billing alice` sends a heartbeat with the generation that the member joined. */
const heartbeat: RunCommand = (scenario, { words }) => {
  const [groupId = '', name = ''] = words;
  const { memberId, generation } = getMember(scenario, groupId, name);
  const body = { groupId, generationId: generation, memberId };
  const nodeId = findCoordinator(scenario, groupId);
  return [
    `${nodeId} responds: ${errorName(scenario.cluster.request(nodeId, heartbeatApi, body)?.errorCode)}`,
  ];
};

/** `commit billing alice orders-0 2` commits an offset. */
const commit: RunCommand = (scenario, { words }) => {
  const [groupId = '', name = '', partitionName, offset] = words;
  const { topic, partition } = parsePartition(partitionName);
  const { memberId, generation } = getMember(scenario, groupId, name);
  const topicId = scenario.cluster.inspector.image?.topicsByName.get(topic)?.id ?? '';
  const partitions = [
    { partitionIndex: partition, committedOffset: Number(offset), committedMetadata: null },
  ];
  const topics = [{ name: topic, topicId, partitions }];
  const body = { groupId, generationIdOrMemberEpoch: generation, memberId, topics };
  const nodeId = findCoordinator(scenario, groupId);
  const response = scenario.cluster.request(nodeId, offsetCommitApi, body);
  return [`${nodeId} responds: ${errorName(response?.topics[0]?.partitions[0]?.errorCode)}`];
};

/** `committed billing orders-0` prints the committed offset. */
const committed: RunCommand = (scenario, { words }) => {
  const [groupId = '', partitionName] = words;
  const { topic, partition } = parsePartition(partitionName);
  const topicId = scenario.cluster.inspector.image?.topicsByName.get(topic)?.id ?? '';
  const topics = [{ name: topic, topicId, partitionIndexes: [partition] }];
  const nodeId = findCoordinator(scenario, groupId);
  const response = scenario.cluster.request(nodeId, offsetFetchApi, {
    groups: [{ groupId, topics }],
    requireStable: true,
  });
  const result = response?.groups[0];
  if (result?.errorCode !== errorCodes.NONE) return [`${nodeId} responds: ${errorName(result?.errorCode)}`];
  return [`${nodeId} responds: ${result.topics[0]?.partitions[0]?.committedOffset}`];
};

/** `group billing` prints the group's state and members from its coordinator. */
const group: RunCommand = (scenario, { words }) => {
  const [groupId = ''] = words;
  const nodeId = findCoordinator(scenario, groupId);
  const result = scenario.cluster.request(nodeId, describeGroupsApi, { groups: [groupId] })?.groups[0];
  if (result?.errorCode !== errorCodes.NONE) return [`${nodeId} responds: ${errorName(result?.errorCode)}`];
  const members = result.members.map(({ clientId, memberAssignment }) => {
    return `${clientId} [${decodeAssignment(memberAssignment)}]`;
  });
  return [`${groupId} at ${nodeId}: ${result.groupState}, ${members.sort().join(', ') || 'no members'}`];
};

export const groupCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['join', join],
  ['heartbeat', heartbeat],
  ['commit', commit],
  ['committed', committed],
  ['group', group],
]);

/** Queries the running nodes until the group has a ready coordinator, as clients do. */
export function findCoordinator({ cluster }: Scenario, groupId: string): number {
  for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
    const running = cluster.cluster.nodeIds.filter((nodeId) => cluster.cluster.broker(nodeId) !== undefined);
    const nodeId = running[attempt % running.length] ?? 1;
    const coordinator = cluster.request(nodeId, findCoordinatorApi, { coordinatorKeys: [groupId] })
      ?.coordinators[0];
    if (coordinator?.errorCode === errorCodes.NONE && isReady(cluster, coordinator.nodeId, groupId))
      return coordinator.nodeId;
    cluster.advance(retryMs);
  }
  throw new Error(`${groupId} has no coordinator`);
}

/**
 * Returns true if the coordinator has loaded the group's partition. FindCoordinator can return it earlier.
 */
function isReady(cluster: Scenario['cluster'], nodeId: number, groupId: string): boolean {
  const result = cluster.request(nodeId, describeGroupsApi, { groups: [groupId] })?.groups[0];
  return result?.errorCode === errorCodes.NONE || result?.errorCode === errorCodes.GROUP_ID_NOT_FOUND;
}

function getMember({ members }: Scenario, groupId: string, name: string) {
  const member = members.get(`${groupId} ${name}`);
  if (member === undefined) throw new Error(`${name} has not joined ${groupId}`);
  return member;
}

function errorName(error: number | undefined): string {
  return error === undefined ? 'no response' : errorByCode(error).name;
}
