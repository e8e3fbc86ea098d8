/**
 * Finds the consumers without a group in the history of deliveries. It runs only on request and stores
 * nothing. A connection that can belong to a group is omitted.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import { isHiddenTopic } from '../../../formats/naming/derivedTopics.ts';
import type { GroupState } from '../clusterState.ts';
import type { ConnectState } from '../connect/connectState.ts';
import { parseConnectClientId } from '../connect/parseConnectClientId.ts';
import { findRoleByClient } from '../connect/topicRole.ts';
import type { ProcessState } from '../connections/connection.ts';
import type { DeliveryRecorder } from './deliveryRecorder.ts';
import type { RecordSource } from './groupRecord.ts';
import type { Reader } from './reader.ts';
import type { StandaloneReader } from './standaloneReader.ts';
import { type PartitionFetches, type ReaderTime, StandaloneRecord } from './standaloneRecord.ts';

interface StandaloneSource extends Pick<RecordSource, 'connections' | 'deliveries'>, ReaderTime {
  readonly groups: readonly GroupState[];
  readonly connect: ConnectState | undefined;
}

const maxReadersPerTopic = 20;
const maxConnectionsPerPartition = 100;
const streamsStoreClientId = /-(?:restore|global)-consumer$/;

/** Returns the connected readers first, and then those that have ended most recently. */
export function listStandaloneRecords(
  topic: string,
  partitionCount: number,
  source: StandaloneSource,
): readonly StandaloneRecord[] {
  if (isHiddenTopic(topic) || source.connect?.workerTopics.some((worker) => worker.topic === topic))
    return [];
  const consumers = new Map<string, Map<number, readonly PartitionFetches[]>>();
  for (let partition = 0; partition < partitionCount; partition++) {
    for (const [key, fetches] of groupByConsumer(listFetches(topic, partition, source)))
      consumers.set(key, (consumers.get(key) ?? new Map()).set(partition, fetches));
  }
  const records = [...consumers.values()]
    .map((partitions) => new StandaloneRecord(partitions, source))
    .sort((a, b) => compareEnds(a.endedAt, b.endedAt) || a.startedAt - b.startedAt)
    .slice(0, maxReadersPerTopic);
  for (const record of records) {
    record.isReplaced = records.some(
      (next) => next.startedAt > record.endedAt && mayBeRestart(record.summary, next.summary),
    );
  }
  return records;
}

function listFetches(
  topic: string,
  partition: number,
  source: StandaloneSource,
): readonly PartitionFetches[] {
  const recorded = source.deliveries.find({ topic, partition });
  if (recorded === undefined) return [];
  const groupRecorders: DeliveryRecorder[] = [];
  const candidates: Pick<PartitionFetches, 'reader' | 'log'>[] = [];
  for (const recorder of recorded.recorders.values()) {
    const { owner, reader, log } = recorder;
    if (typeof owner === 'string') groupRecorders.push(recorder);
    else if (reader?.connection.certainty === 'unknown') candidates.push({ reader, log });
  }
  candidates.sort((a, b) => compareEnds(a.reader.connection.closedAt, b.reader.connection.closedAt));
  const omittedEnds = candidates.splice(maxConnectionsPerPartition).map(({ log }) => log.end);
  const completeFrom = Math.max(recorded.appendedFrom, recorded.evictedUntil, ...omittedEnds);
  return candidates
    .filter(({ reader }) => !isInternal(reader, source) && !mayHaveGroup(reader, groupRecorders, source))
    .map(({ reader, log }) => ({
      partition,
      reader,
      log,
      completeFrom: Math.max(completeFrom, log.knownFrom),
    }));
}

/** Sorts the latest end first. An open connection has no end. */
function compareEnds(a = Infinity, b = Infinity): number {
  return a === b ? 0 : b - a;
}

/** Streams and Connect load their own state without a group. The history omits Eddy's own reads. */
function isInternal({ client: { clientId } }: Reader, { groups }: StandaloneSource): boolean {
  if (streamsStoreClientId.test(clientId)) return true;
  const connectClient = parseConnectClientId(clientId);
  if (connectClient === undefined) return false;
  if (connectClient.kind !== 'store') return true;
  const workerGroupIds = groups
    .filter(({ protocolType }) => protocolType === 'connect')
    .map(({ groupId }) => groupId);
  return findRoleByClient(clientId, workerGroupIds) !== undefined;
}

/** Returns true if a group has used the client ID, unless that group runs only in other processes. */
function mayHaveGroup(
  { client: { clientId }, connection }: Reader,
  groupRecorders: readonly DeliveryRecorder[],
  { groups, connections }: StandaloneSource,
): boolean {
  const joined = groups.filter(({ members }) => members.some((member) => member.clientId === clientId));
  const reading = groupRecorders.filter(
    (recorder) => recorder.reader?.client.clientId === clientId || recorder.mayHaveCommitted(clientId),
  );
  const groupIds = [
    connections.findMemberGroup(clientId),
    ...joined.map(({ groupId }) => groupId),
    ...reading.map(({ owner }) => String(owner)),
  ];
  return groupIds.some((groupId) => groupId !== undefined && !connections.isForeign(connection, groupId));
}

/** Joins the connections that a consumer has used for one partition, after reconnects and leader changes. */
function groupByConsumer(all: readonly PartitionFetches[]): ReadonlyMap<string, readonly PartitionFetches[]> {
  const consumers = new Map<string, PartitionFetches[]>();
  for (const fetches of all.toSorted((a, b) => a.reader.startedAt - b.reader.startedAt)) {
    const { client, connection } = fetches.reader;
    const processState = connection.processState ?? inferProcess(fetches.reader, all);
    const toKey = (index: number): string => `${index} ${processState?.process.id} ${client.clientId}`;
    let instance = 0;
    while (consumers.get(toKey(instance))?.some(({ reader }) => areParallel(reader, fetches.reader)))
      instance++;
    addTo(consumers, toKey(instance), fetches);
  }
  for (const fetches of consumers.values()) fetches.sort((a, b) => a.reader.activeAt - b.reader.activeAt);
  return consumers;
}

/** The process of a new connection is found later. Until then, it continues the one that stopped there. */
function inferProcess(next: Reader, all: readonly PartitionFetches[]): ProcessState | undefined {
  const previous = all.find(({ reader }) => {
    const { processState } = reader.connection;
    if (processState === undefined || processState.exitedAt !== undefined) return false;
    if (reader.client.clientId !== next.client.clientId || areParallel(reader, next)) return false;
    return reader.position === next.startOffset;
  });
  return previous?.reader.connection.processState;
}

/** One consumer never reads a partition on two connections to the same broker. */
function areParallel(earlier: Reader, later: Reader): boolean {
  const { closedAt = Infinity } = earlier.connection;
  return closedAt > later.startedAt && earlier.client.brokerId === later.client.brokerId;
}

/** A short run can end before its process is found. */
function mayBeRestart({ clientId, process }: StandaloneReader, next: StandaloneReader): boolean {
  if (process?.program === undefined) return clientId === next.clientId;
  return process.program === next.process?.program && process.folder === next.process.folder;
}
