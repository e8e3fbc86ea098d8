/**
 * Commands of scenarios about share groups: members take records of a partition, and say what became of them.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { describeShareGroupOffsetsApi } from '../../../src/protocol/messages/describeShareGroupOffsets.ts';
import { shareAcknowledgeApi } from '../../../src/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../../src/protocol/messages/shareFetch.ts';
import { shareGroupHeartbeatApi } from '../../../src/protocol/messages/shareGroupHeartbeat.ts';
import { coordinatorOf } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { parsePartition } from './transcript.ts';

/** What a member of a share group knows of the broker that it fetches from. */
export interface ShareSession {
  readonly nodeId: number;
  epoch: number;
}

const mostWaitMs = 1_000;
const types = { accept: 1, release: 2, reject: 3 } as const;

/** `share billing orders alice bob`: they join one after the other. */
const share: RunCommand = (scenario, { words: [groupId = '', topic = '', ...names] }) =>
  names.map((name) => {
    const body = { groupId, memberId: name, memberEpoch: 0, subscribedTopicNames: [topic] };
    const answer = scenario.cluster.ask(coordinatorOf(scenario, groupId), shareGroupHeartbeatApi, body);
    const partitions = answer?.assignment?.topicPartitions.flatMap((each) => each.partitions) ?? [];
    return `${name} reads [${partitions.map((each) => `${topic}-${each}`)}]`;
  });

/**
 * `take billing alice orders-0 [2]`: so many records at most, in whole batches; or nothing within a second.
 */
const take: RunCommand = (scenario, { words: [groupId = '', name = '', where, most = '500'] }) => {
  const { topic, partition } = parsePartition(where);
  const session = sessionOf(scenario, groupId, name, topic, partition);
  const body = {
    groupId,
    memberId: name,
    shareSessionEpoch: session.epoch,
    maxWaitMs: mostWaitMs,
    minBytes: 1,
    maxRecords: Number(most),
    batchSize: 500,
    topics: [
      {
        topicId: idOf(scenario, topic),
        partitions: [{ partitionIndex: partition, acknowledgementBatches: [] }],
      },
    ],
    forgottenTopicsData: [],
  };
  session.epoch += 1;
  const answer = scenario.cluster.ask(session.nodeId, shareFetchApi, body);
  const error = answer?.errorCode || answer?.responses[0]?.partitions[0]?.errorCode;
  if (answer === undefined || error) return [`${session.nodeId} responds: ${nameOf(error)}`];
  const taken = answer.responses[0]?.partitions[0]?.acquiredRecords ?? [];
  if (taken.length === 0) return [`${name} gets nothing`];
  return taken.map(
    ({ firstOffset, lastOffset, deliveryCount }) =>
      `${name} has ${firstOffset} to ${lastOffset}, delivery ${deliveryCount}`,
  );
};

/** `say billing alice orders-0 accept 0 2`: what became of the records 0 to 2. */
const say: RunCommand = (scenario, { words: [groupId = '', name = '', where, word = '', first, last] }) => {
  const { topic, partition } = parsePartition(where);
  const session = sessionOf(scenario, groupId, name, topic, partition);
  const acknowledgeTypes = [types[word as keyof typeof types] ?? 0];
  const batch = { firstOffset: Number(first), lastOffset: Number(last), acknowledgeTypes };
  const partitions = [{ partitionIndex: partition, acknowledgementBatches: [batch] }];
  const topics = [{ topicId: idOf(scenario, topic), partitions }];
  const body = { groupId, memberId: name, shareSessionEpoch: session.epoch, topics };
  session.epoch += 1;
  const answer = scenario.cluster.ask(session.nodeId, shareAcknowledgeApi, body);
  const error = answer?.errorCode || answer?.responses[0]?.partitions[0]?.errorCode;
  return [`${session.nodeId} responds: ${nameOf(error)}`];
};

/** `left billing orders-0`: how many records the group has before it. */
const left: RunCommand = (scenario, { words: [groupId = '', where] }) => {
  const { topic: topicName, partition } = parsePartition(where);
  const request = { groups: [{ groupId, topics: [{ topicName, partitions: [partition] }] }] };
  const answer = scenario.cluster.ask(
    coordinatorOf(scenario, groupId),
    describeShareGroupOffsetsApi,
    request,
  );
  const found = answer?.groups[0]?.topics[0]?.partitions[0];
  return [found?.errorCode === errorCodes.NONE ? `${found.lag} records are left` : nameOf(found?.errorCode)];
};

export const shareCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['share', share],
  ['take', take],
  ['say', say],
  ['left', left],
]);

/** Another leader knows nothing of the session with the one before. */
function sessionOf(
  { cluster, sessions }: Scenario,
  groupId: string,
  name: string,
  topic: string,
  partition: number,
): ShareSession {
  const nodeId = cluster.eye.image?.topicsByName.get(topic)?.partitions[partition]?.leader ?? -1;
  const key = `${groupId} ${name}`;
  const known = sessions.get(key);
  if (known?.nodeId === nodeId) return known;
  const opened = { nodeId, epoch: 0 };
  sessions.set(key, opened);
  return opened;
}

function idOf({ cluster }: Scenario, topic: string): string {
  return cluster.eye.image?.topicsByName.get(topic)?.id ?? '';
}

function nameOf(error: number | undefined): string {
  return error === undefined ? 'no response' : errorByCode(error).name;
}
