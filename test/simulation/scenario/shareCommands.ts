/** Scenario commands for share groups, whose members acquire and acknowledge records. */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { describeShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/describeShareGroupOffsets.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { shareAcknowledgeApi } from '../../../src/formats/protocol/messages/shareAcknowledge.ts';
import { shareFetchApi } from '../../../src/formats/protocol/messages/shareFetch.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { dataRecords } from '../checkers/clusterInspector.ts';
import { findCoordinator } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { parsePartition } from './transcript.ts';

/** The client-side state of a share session. */
export interface ShareSession {
  readonly nodeId: number;
  epoch: number;
}

const maxWaitMs = 1_000;
const configPropagationMs = 10;
const resourceTypes = new Map([
  ['topic', 2],
  ['brokers', 4],
  ['group', 32],
]);
const acknowledgeTypeCodes = { accept: 1, release: 2, reject: 3 } as const;

/** `share billing orders alice bob` joins the members one after the other. */
const share: RunCommand = (scenario, { words: [groupId = '', topic = '', ...names] }) =>
  names.map((name) => {
    const body = { groupId, memberId: name, memberEpoch: 0, subscribedTopicNames: [topic] };
    const response = scenario.cluster.request(
      findCoordinator(scenario, groupId),
      shareGroupHeartbeatApi,
      body,
    );
    const partitions = response?.assignment?.topicPartitions.flatMap((item) => item.partitions) ?? [];
    return `${name} reads [${partitions.map((item) => `${topic}-${item}`)}]`;
  });

/**
 * `take billing alice orders-0 [2]` acquires up to that many records, in whole batches. It waits up to one
 * second.
 */
const take: RunCommand = (
  scenario,
  { words: [groupId = '', name = '', partitionName, maxRecords = '500'] },
) => {
  const { topic, partition } = parsePartition(partitionName);
  const session = getSession(scenario, groupId, name, topic, partition);
  const body = {
    groupId,
    memberId: name,
    shareSessionEpoch: session.epoch,
    maxWaitMs,
    minBytes: 1,
    maxRecords: Number(maxRecords),
    batchSize: 500,
    topics: [
      {
        topicId: getTopicId(scenario, topic),
        partitions: [{ partitionIndex: partition, acknowledgementBatches: [] }],
      },
    ],
    forgottenTopicsData: [],
  };
  session.epoch += 1;
  const response = scenario.cluster.request(session.nodeId, shareFetchApi, body);
  const error = response?.errorCode || response?.responses[0]?.partitions[0]?.errorCode;
  if (response === undefined || error) return [`${session.nodeId} responds: ${errorName(error)}`];
  const acquired = response.responses[0]?.partitions[0]?.acquiredRecords ?? [];
  if (acquired.length === 0) return [`${name} gets nothing`];
  return acquired.map(
    ({ firstOffset, lastOffset, deliveryCount }) =>
      `${name} has ${firstOffset} to ${lastOffset}, delivery ${deliveryCount}`,
  );
};

/**
 * `acknowledge billing alice orders-0 accept 0 2` acknowledges the records 0 to 2 with `accept`, `release` or
 * `reject`.
 */
const acknowledge: RunCommand = (
  scenario,
  { words: [groupId = '', name = '', partitionName, typeName = '', first, last] },
) => {
  const { topic, partition } = parsePartition(partitionName);
  const session = getSession(scenario, groupId, name, topic, partition);
  const acknowledgeTypes = [acknowledgeTypeCodes[typeName as keyof typeof acknowledgeTypeCodes] ?? 0];
  const batch = { firstOffset: Number(first), lastOffset: Number(last), acknowledgeTypes };
  const partitions = [{ partitionIndex: partition, acknowledgementBatches: [batch] }];
  const topics = [{ topicId: getTopicId(scenario, topic), partitions }];
  const body = { groupId, memberId: name, shareSessionEpoch: session.epoch, topics };
  session.epoch += 1;
  const response = scenario.cluster.request(session.nodeId, shareAcknowledgeApi, body);
  const error = response?.errorCode || response?.responses[0]?.partitions[0]?.errorCode;
  return [`${session.nodeId} responds: ${errorName(error)}`];
};

/** `left billing orders-0` prints the group's lag. */
const left: RunCommand = (scenario, { words: [groupId = '', partitionName] }) => {
  const { topic: topicName, partition } = parsePartition(partitionName);
  const request = { groups: [{ groupId, topics: [{ topicName, partitions: [partition] }] }] };
  const response = scenario.cluster.request(
    findCoordinator(scenario, groupId),
    describeShareGroupOffsetsApi,
    request,
  );
  const result = response?.groups[0]?.topics[0]?.partitions[0];
  return [
    result?.errorCode === errorCodes.NONE ? `${result.lag} records are left` : errorName(result?.errorCode),
  ];
};

/** `configure group billing name=value` sets configs of a `group`, a `topic`, or all `brokers`. */
const configure: RunCommand = ({ cluster }, { words: [type = '', resourceName = ''], options }) => {
  const configs = Array.from(options, ([name, value]) => ({ name, configOperation: 0, value }));
  const resources = [{ resourceType: resourceTypes.get(type) ?? 0, resourceName, configs }];
  const response = cluster.request(cluster.controllerId ?? -1, incrementalAlterConfigsApi, { resources });
  cluster.advance(configPropagationMs);
  const result = response?.responses[0];
  return result?.errorCode === errorCodes.NONE
    ? []
    : [`${errorName(result?.errorCode)}: ${result?.errorMessage}`];
};

/** `dead-letters dlq.orders-0` prints the key, the value and the header values of the committed records. */
const deadLetters: RunCommand = ({ cluster }, { words: [partitionName] }) => {
  const { topic, partition } = parsePartition(partitionName);
  const replica = cluster.inspector.leaderReplica(topic, partition);
  if (replica === undefined) return ['no leader'];
  const { log, highWatermark } = replica;
  const { records } = log.read(log.logStartOffset, Infinity, highWatermark, true);
  const lines = Array.from(dataRecords(records), ({ key, value, headers }) => {
    const keyText = key === null ? 'no key' : `key of ${key.length} bytes`;
    return `${keyText}, value ${value}: ${headers.map((header) => header.value).join(' | ')}`;
  });
  return lines.length === 0 ? ['none'] : lines;
};

/** `end-session billing alice` closes a member's share session. */
const endSession: RunCommand = ({ cluster, sessions }, { words: [groupId = '', memberId = ''] }) => {
  const key = `${groupId} ${memberId}`;
  const body = { groupId, memberId, shareSessionEpoch: -1, topics: [] };
  const response = cluster.request(sessions.get(key)?.nodeId ?? -1, shareAcknowledgeApi, body);
  sessions.delete(key);
  return response?.errorCode === errorCodes.NONE ? [] : [errorName(response?.errorCode)];
};

export const shareCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['share', share],
  ['take', take],
  ['acknowledge', acknowledge],
  ['left', left],
  ['configure', configure],
  ['dead-letters', deadLetters],
  ['end-session', endSession],
]);

/** Returns the member's session, and opens a new one if the leader has changed. */
function getSession(
  { cluster, sessions }: Scenario,
  groupId: string,
  name: string,
  topic: string,
  partition: number,
): ShareSession {
  const nodeId = cluster.inspector.image?.topicsByName.get(topic)?.partitions[partition]?.leader ?? -1;
  const key = `${groupId} ${name}`;
  const existing = sessions.get(key);
  if (existing?.nodeId === nodeId) return existing;
  const opened = { nodeId, epoch: 0 };
  sessions.set(key, opened);
  return opened;
}

function getTopicId({ cluster }: Scenario, topic: string): string {
  return cluster.inspector.image?.topicsByName.get(topic)?.id ?? '';
}

function errorName(error: number | undefined): string {
  return error === undefined ? 'no response' : errorByCode(error).name;
}
