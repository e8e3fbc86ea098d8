/** Scenario commands for transactional producers in a cluster of one node. Their timeout is 60 seconds. */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { addOffsetsToTxnApi } from '../../../src/formats/protocol/messages/addOffsetsToTxn.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { WireClient } from '../clients/wireClient.ts';
import { findCoordinator } from './groupCommands.ts';
import type { RunCommand, Scenario } from './scenario.ts';
import { parsePartition } from './transcript.ts';

export interface ScenarioProducer {
  readonly client: WireClient;
  readonly identity: {
    readonly transactionalId: string;
    readonly producerId: number;
    readonly producerEpoch: number;
  };
}

/** `init-producer till` starts a producer with its own connection. */
const initProducer: RunCommand = (scenario, { words: [transactionalId = ''] }) => {
  const client = new WireClient(scenario.cluster.clients, transactionalId);
  send(scenario, client, findCoordinatorApi, { keyType: 1, coordinatorKeys: [transactionalId] });
  const body = { transactionalId, transactionTimeoutMs: 60_000 };
  const { errorCode, producerId, producerEpoch } = send(scenario, client, initProducerIdApi, body);
  scenario.producers.set(transactionalId, {
    client,
    identity: { transactionalId, producerId, producerEpoch },
  });
  return errorCode === errorCodes.NONE ? [] : [errorByCode(errorCode).name];
};

/** `add-offsets till billing [times=3]` begins or extends a transaction. Each request takes 500 ms. */
const addOffsets: RunCommand = (scenario, { words: [name = '', groupId = ''], options }) => {
  const { client, identity } = getProducer(scenario, name);
  findCoordinator(scenario, groupId);
  for (let count = 0; count < Number(options.get('times') ?? 1); count++) {
    const { errorCode } = send(scenario, client, addOffsetsToTxnApi, { ...identity, groupId });
    if (errorCode !== errorCodes.NONE) return [errorByCode(errorCode).name];
  }
  return [];
};

/** `send-offset till billing orders-0 9` commits an offset in the transaction, after `add-offsets`. */
const sendOffset: RunCommand = (scenario, { words: [name = '', groupId = '', partitionName, offset] }) => {
  const { client, identity } = getProducer(scenario, name);
  const { topic, partition } = parsePartition(partitionName);
  const topicId = scenario.cluster.inspector.image?.topicsByName.get(topic)?.id ?? '';
  const committed = { partitionIndex: partition, committedOffset: Number(offset), committedMetadata: null };
  const body = { ...identity, groupId, topics: [{ name: topic, topicId, partitions: [committed] }] };
  const { topics } = send(scenario, client, txnOffsetCommitApi, body);
  return topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorByCode(errorCode).name));
};

/** `commit-transaction till` prints the error code of the commit. */
const commitTransaction: RunCommand = (scenario, { words: [name = ''] }) => {
  const { client, identity } = getProducer(scenario, name);
  return [errorByCode(send(scenario, client, endTxnApi, { ...identity, committed: true }).errorCode).name];
};

/** `abort-transaction till` prints the error code of the abort. The producer adopts its new epoch. */
const abortTransaction: RunCommand = (scenario, { words: [name = ''] }) => {
  const { client, identity } = getProducer(scenario, name);
  const response = send(scenario, client, endTxnApi, { ...identity, committed: false });
  const { errorCode, producerId, producerEpoch } = response;
  if (errorCode === errorCodes.NONE)
    scenario.producers.set(name, { client, identity: { ...identity, producerId, producerEpoch } });
  return [errorByCode(errorCode).name];
};

/** `close-producer till` closes the producer's connection. Its next request opens a new one. */
const closeProducer: RunCommand = (scenario, { words: [name = ''] }) => {
  const { client, identity } = getProducer(scenario, name);
  client.close();
  scenario.producers.set(name, { client: new WireClient(scenario.cluster.clients, name), identity });
  return [];
};

export const transactionCommands: ReadonlyMap<string, RunCommand> = new Map([
  ['init-producer', initProducer],
  ['add-offsets', addOffsets],
  ['send-offset', sendOffset],
  ['commit-transaction', commitTransaction],
  ['abort-transaction', abortTransaction],
  ['close-producer', closeProducer],
]);

function send<A extends Api>(
  { cluster }: Scenario,
  client: WireClient,
  api: A,
  body: Encodable<A['request']>,
): Decoded<A['response']> {
  let result: Decoded<A['response']> | undefined;
  client.request(1, api, body, 60_000, (response) => {
    result = response;
  });
  cluster.advance(500);
  if (result === undefined) throw new Error(`${api.name} has no response`);
  return result;
}

function getProducer({ producers }: Scenario, name: string): ScenarioProducer {
  const producer = producers.get(name);
  if (producer === undefined) throw new Error(`${name} has not been initialized`);
  return producer;
}
