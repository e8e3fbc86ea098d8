/**
 * Produce: the leader appends one batch to each partition. With acks=0 there is no response. With acks=1 the
 * response follows the append. With acks=all it is sent when the high watermark has passed the batch, so that
 * every in-sync replica has it.
 *
 * v8 adds error messages and the errors of single records (KIP-467), v10 leader hints (KIP-951), and v13
 * topic IDs.
 */
import type { Fault } from '../../../formats/faults/fault.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { produceApi } from '../../../formats/protocol/messages/produce.ts';
import {
  batchHeaderSize,
  compressionMask,
  isTransactional,
  peekProducerId,
  readAttributes,
  readProducerEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import { isInternalTopic } from '../internalTopics.ts';
import type { BatchRecordError } from '../log/validateRecords.ts';
import type { DelayedOperation } from '../purgatory.ts';
import { appendCopy } from '../replica/appendCopy.ts';
import type { Partition } from '../replica/partition.ts';
import { aclOn, topicAcl } from '../security/requiredAcls.ts';
import type { PartitionErrors, TransactionalWrite } from '../transaction/transactionalWrites.ts';
import { brokerEndpoints } from './brokerList.ts';
import { handler, type RequestContext } from './handler.ts';
import { findLeaderPartition, findTopic, leaderHint } from './leaderPartition.ts';

export type ProduceRequest = Decoded<typeof produceApi.request>;
type Response = Encodable<typeof produceApi.response>;
type PartitionResponse = Response['responses'][number]['partitionResponses'][number];

interface AppendOptions {
  readonly acks: number;
  readonly apiVersion: number;
  readonly clientId: string;
  readonly connection: object | undefined;
  readonly rejections: PartitionErrors;
  readonly fault: Fault | undefined;
}

const noRejections: PartitionErrors = new Map();
/** From this version on, the partition leader adds the partition to the producer's transaction (KIP-890). */
const implicitAddVersion = 12;
/** The first version whose error responses name the current leader. */
const leaderHintVersion = 10;

/** The current result for one partition of the request. */
interface PartitionStatus {
  readonly topic: TopicImage | undefined;
  response: PartitionResponse;
  /** Set while an acks=all request waits for the high watermark to reach `requiredOffset`. */
  pending:
    | { readonly partition: Partition; readonly leaderEpoch: number; readonly requiredOffset: number }
    | undefined;
}

export const produce = handler({
  api: produceApi,
  acls: {
    request: ({ transactionalId }) =>
      transactionalId === null ? [] : [aclOn('transactionalId', 'write', transactionalId)],
    items: [
      {
        requestField: 'topicData',
        responseField: 'responses',
        required: (topic, resolveTopicName) => topicAcl('write', topic, resolveTopicName),
      },
    ],
  },
  handle(broker, request, context, respond) {
    const write = toTransactionalWrite(broker, request, context.apiVersion);
    if (write === undefined) {
      appendAll(broker, request, context, respond, noRejections);
      return;
    }
    let requestToAppend = request;
    const copyBuffers = (): void => {
      requestToAppend = copyProduceRequest(requestToAppend);
    };
    broker.transactionalWrites.verify({ ...write, copyBuffers }, (rejections) =>
      appendAll(broker, requestToAppend, context, respond, rejections),
    );
  },
  failed: failedProduce,
});

/** Copies the records. A request that waits before its append needs this, because its frame is reused. */
export function copyProduceRequest(request: ProduceRequest): ProduceRequest {
  const topicData = request.topicData.map((topic) => ({
    ...topic,
    partitionData: topic.partitionData.map(({ index, records }) => ({
      index,
      records: records && Buffer.from(records),
    })),
  }));
  return { ...request, topicData };
}

function appendAll(
  broker: Broker,
  request: ProduceRequest,
  context: RequestContext,
  respond: (response: Response | undefined) => void,
  rejections: PartitionErrors,
): void {
  const { acks } = request;
  const { apiVersion, clientId, connection, fault } = context;
  const options = { acks, apiVersion, clientId, connection, rejections, fault };
  const statuses: PartitionStatus[] = [];
  const pendingKeys: string[] = [];
  for (const { name, topicId, partitionData } of request.topicData) {
    const topic = findTopic(broker, name, topicId);
    for (const { index, records } of partitionData) {
      const status = append(broker, options, topic, topicId, index, records);
      statuses.push(status);
      if (status.pending !== undefined) pendingKeys.push(status.pending.partition.key);
    }
  }
  const includeLeaderHints = context.apiVersion >= leaderHintVersion;
  const sendResponse = (): void => respond(buildResponse(broker, request, statuses, includeLeaderHints));
  if (acks === 0) {
    // With acks=0, there is no response in which to report an error. The broker closes the connection
    // instead, which makes the producer refresh its metadata.
    if (statuses.some(({ response }) => response.errorCode !== errorCodes.NONE)) context.closeConnection();
    else respond(undefined);
  } else if (pendingKeys.length === 0) {
    sendResponse();
  } else {
    const deadline = broker.timers.now + request.timeoutMs;
    const operation = delayedProduce(statuses, sendResponse);
    context.onClose(broker.purgatory.tryCompleteElseWatch(operation, pendingKeys, deadline));
  }
}

/**
 * Returns undefined unless the request contains transactional batches. All batches belong to one producer.
 */
function toTransactionalWrite(
  broker: Broker,
  { transactionalId, topicData }: ProduceRequest,
  apiVersion: number,
): TransactionalWrite | undefined {
  if (transactionalId === null) return undefined;
  const batches = topicData.flatMap(({ name, topicId, partitionData }) =>
    partitionData.flatMap(({ index, records }) =>
      records !== null && records.length >= batchHeaderSize && isTransactional(records, 0)
        ? [{ name, topicId, index, records }]
        : [],
    ),
  );
  const [first] = batches;
  if (first === undefined) return undefined;
  const producerId = peekProducerId(first.records, 0);
  const producerEpoch = readProducerEpoch(first.records, 0);
  const partitions = (): readonly Partition[] =>
    batches.flatMap(({ name, topicId, index }) => {
      const { partition } = findLeaderPartition(broker, findTopic(broker, name, topicId), topicId, index);
      const isInTransaction =
        partition?.log.producers.hasOngoingTransaction(producerId, producerEpoch) === true;
      return partition === undefined || isInTransaction ? [] : [partition];
    });
  return {
    transactionalId,
    producerId,
    producerEpoch,
    partitions,
    addsPartitions: apiVersion >= implicitAddVersion,
  };
}

function append(
  broker: Broker,
  { acks, apiVersion, clientId, connection, rejections, fault }: AppendOptions,
  topic: TopicImage | undefined,
  topicId: string,
  index: number,
  records: Buffer | null,
): PartitionStatus {
  const fail = (
    errorCode: number,
    errorMessage: string | null = null,
    recordErrors: readonly BatchRecordError[] = [],
  ): PartitionStatus => ({
    topic,
    response: {
      index,
      errorCode,
      baseOffset: -1,
      errorMessage,
      recordErrors: recordErrors.map(({ batchIndex, message }) => ({
        batchIndex,
        batchIndexErrorMessage: message,
      })),
    },
    pending: undefined,
  });
  if (acks !== -1 && acks !== 0 && acks !== 1) return fail(errorCodes.INVALID_REQUIRED_ACKS);
  const { partition, error } = findLeaderPartition(broker, topic, topicId, index);
  if (partition === undefined) return fail(error);
  if (isInternalTopic(partition.topic.name)) return fail(errorCodes.INVALID_TOPIC_EXCEPTION);
  const rejection = rejections.get(partition.key);
  if (rejection !== undefined) return fail(rejection);
  if (acks === -1 && partition.underMinIsr) return fail(errorCodes.NOT_ENOUGH_REPLICAS);
  if (apiVersion < zstdVersion && records !== null && isZstd(records)) {
    return fail(errorCodes.UNSUPPORTED_COMPRESSION_TYPE);
  }
  const result = partition.append(records ?? emptyRecords, 'client');
  if (result.error !== errorCodes.NONE) return fail(result.error, result.errorMessage, result.recordErrors);
  const response: PartitionResponse = {
    index,
    errorCode: errorCodes.NONE,
    baseOffset: result.firstOffset,
    logAppendTimeMs: result.logAppendTime,
    logStartOffset: partition.log.logStartOffset,
  };
  const { leaderEpoch } = partition;
  const lastOffset = result.duplicate
    ? result.lastOffset
    : (appendCopy(partition, records, fault) ?? result.lastOffset);
  if (!result.duplicate) {
    broker.observer.batchAppended?.({
      topic: partition.topic.name,
      topicId: partition.topic.id,
      partition: index,
      leaderEpoch,
      firstOffset: result.firstOffset,
      lastOffset,
      clientId,
      connection,
    });
  }
  const pending = acks === -1 ? { partition, leaderEpoch, requiredOffset: lastOffset + 1 } : undefined;
  return { topic, response, pending };
}

/** Checks only the first batch, because the log rejects a produce with more than one batch per partition. */
function isZstd(records: Buffer): boolean {
  return records.length >= batchHeaderSize && (readAttributes(records, 0) & compressionMask) === zstdCodec;
}

function delayedProduce(statuses: readonly PartitionStatus[], sendResponse: () => void): DelayedOperation {
  const updateAll = (): boolean => {
    for (const status of statuses) updateStatus(status);
    return statuses.every(({ pending }) => pending === undefined);
  };
  return {
    tryComplete() {
      const complete = updateAll();
      if (complete) sendResponse();
      return complete;
    },
    expire() {
      for (const status of statuses) {
        if (status.pending !== undefined) failPartition(status, errorCodes.REQUEST_TIMED_OUT);
      }
      sendResponse();
    },
  };
}

function updateStatus(status: PartitionStatus): void {
  const { pending } = status;
  if (pending === undefined) return;
  const error = pending.partition.checkReplication(pending.leaderEpoch, pending.requiredOffset);
  if (error === errorCodes.NONE) status.pending = undefined;
  else if (error !== undefined) failPartition(status, error);
}

function failPartition(status: PartitionStatus, errorCode: number): void {
  const { index } = status.response;
  status.pending = undefined;
  status.response = { index, errorCode, baseOffset: -1 };
}

/** @param statuses in the order of the request's partitions */
function buildResponse(
  broker: Broker,
  request: ProduceRequest,
  statuses: readonly PartitionStatus[],
  includeLeaderHints: boolean,
): Response {
  const results = statuses.map((status) => (includeLeaderHints ? withLeaderHint(status) : status.response));
  const leaders: number[] = [];
  for (const { currentLeader } of results)
    if (currentLeader?.leaderId !== undefined) leaders.push(currentLeader.leaderId);
  let end = 0;
  return {
    responses: request.topicData.map(({ name, topicId, partitionData }) => {
      end += partitionData.length;
      return { name, topicId, partitionResponses: results.slice(end - partitionData.length, end) };
    }),
    nodeEndpoints: brokerEndpoints(broker.image, leaders),
  };
}

function withLeaderHint({ topic, response }: PartitionStatus): PartitionResponse {
  const leader = leaderHint(topic, response.index, response.errorCode);
  return leader === undefined ? response : { ...response, currentLeader: leader };
}

function failedProduce({ acks, topicData }: ProduceRequest, errorCode: number): Response | undefined {
  if (acks === 0) return undefined;
  return {
    responses: topicData.map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({ index, errorCode, baseOffset: -1 })),
    })),
  };
}

/** The first version that supports zstd (KIP-110). */
const zstdVersion = 7;
const zstdCodec = 4;
const emptyRecords = Buffer.alloc(0);
