/** Finds the messages that a topic would reject, so that a file is not published in part. */

import { LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { ClusterService } from '../../clusterService.ts';
import { KafkaError } from '../../errors.ts';
import type { LineMessage } from '../input/messageReader.ts';
import { type CompressionChoice, codecByChoice } from '../send/batchCompression.ts';
import { PackedMessages } from '../send/packedMessages.ts';

export interface TopicLimits {
  readonly maxMessageBytes: number;
  /** True for a compacted topic. Undefined if unknown. */
  readonly requiresKey: boolean | undefined;
  /** Undefined if the topic does not exist yet. */
  readonly partitionCount: number | undefined;
  /** True if the topic does not exist, and the brokers do not create topics automatically. */
  readonly mustBeCreated: boolean;
  /** Undefined if unknown. Infinite if a producer's timestamps cannot cause a deletion. */
  readonly retentionMs?: number | undefined;
  /** Undefined if unknown. */
  readonly minInsyncReplicas?: number | undefined;
}

/**
 * Reads the topic's configs. A topic that does not exist yet gets the defaults of a broker. If the configs
 * cannot be read, for example without the DescribeConfigs permission, they impose no limit.
 */
export async function fetchTopicLimits(service: ClusterService, topic: string): Promise<TopicLimits> {
  const { topics, brokers } = await service.metadata([topic]);
  const partitionCount = topics.find(({ name }) => name === topic)?.partitions.length;
  const described = await (partitionCount === undefined
    ? service.admin.describeBrokerConfigs(brokers.slice(0, 1).map(({ id }) => id))
    : service.admin.describeTopicConfigs([topic])
  ).catch(() => undefined);
  const [configs = []] = described?.values.values() ?? [];
  const find = (...names: readonly string[]) => configs.find(({ name }) => names.includes(name))?.value;
  return {
    maxMessageBytes: Number(find('max.message.bytes', 'message.max.bytes') ?? Number.POSITIVE_INFINITY),
    requiresKey: find('cleanup.policy', 'log.cleanup.policy')?.includes('compact'),
    partitionCount,
    mustBeCreated: partitionCount === undefined && find('auto.create.topics.enable') === 'false',
    retentionMs: readRetentionMs(find),
    minInsyncReplicas: Number(find('min.insync.replicas')) || undefined,
  };
}

/** In the order of precedence. */
const retentionUnitsMs = {
  'retention.ms': 1,
  'log.retention.ms': 1,
  'log.retention.minutes': 60_000,
  'log.retention.hours': 3_600_000,
};

function readRetentionMs(
  find: (...names: readonly string[]) => string | null | undefined,
): number | undefined {
  const neverDeletes = find('cleanup.policy', 'log.cleanup.policy')?.includes('delete') === false;
  const usesAppendTime = find('message.timestamp.type', 'log.message.timestamp.type') === 'LogAppendTime';
  if (neverDeletes || usesAppendTime) return Number.POSITIVE_INFINITY;
  for (const [name, unitMs] of Object.entries(retentionUnitsMs)) {
    const value = find(name);
    if (value) return Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value) * unitMs;
  }
  return undefined;
}

/** @throws {LineError} if the topic would reject the message */
export function checkLimits(
  message: LineMessage,
  limits: TopicLimits,
  keepsPartition: boolean,
  compression: CompressionChoice = 'none',
): void {
  const { line, key, partition } = message;
  const { maxMessageBytes, requiresKey, partitionCount = Number.POSITIVE_INFINITY } = limits;
  checkSize(message, maxMessageBytes, compression);
  if (requiresKey && key === undefined)
    throw new LineError(line, 'The message has no key, but a compacted topic requires one.');
  if ((keepsPartition || message.isPinned) && partition !== undefined && partition >= partitionCount)
    throw new LineError(line, 'The topic has no partition {0}. Partitions: {1}.', partition, partitionCount);
}

const compress: Remedy = { option: 'compression', value: 'gzip', goal: 'It may fit if you {0}.' };

/** Returns the remedies of an error from checking or sending messages. */
export function listRemedies(error: unknown, compression: CompressionChoice = 'none'): readonly Remedy[] {
  if (error instanceof LineError) return error.remedies;
  const isTooLarge = error instanceof KafkaError && error.name === 'MESSAGE_TOO_LARGE';
  return isTooLarge && compression === 'none' ? [compress] : [];
}

function checkSize(message: LineMessage, maxBytes: number, compression: CompressionChoice): void {
  const sizeBytes = measureBatch(message);
  const codec = codecByChoice[compression];
  const isOptional = codec === undefined || compression === 'auto';
  if (isOptional && sizeBytes <= maxBytes) return;
  if (codec === undefined) {
    const template = 'The message has {0} bytes, but the topic allows {1} (max.message.bytes).';
    throw new LineError(message.line, template, sizeBytes, maxBytes).withRemedies('tooLarge', compress);
  }
  // Compression makes random bytes larger, but never doubles a batch.
  if (2 * sizeBytes <= maxBytes) return;
  const packed = new PackedMessages();
  packed.add(message, undefined);
  const compressedBytes = packed.encodeBatch([0], 0, { codec }).length;
  if (compressedBytes <= maxBytes) return;
  const template = 'The compressed message has {0} bytes, but the topic allows {1} (max.message.bytes).';
  throw new LineError(message.line, template, compressedBytes, maxBytes).withRemedies('tooLarge');
}

const batchHeaderBytes = 61;
/** The attributes, the timestamp delta and the offset delta of the first record in a batch. */
const recordPrefixBytes = 3;

/** Returns the size of an uncompressed batch with only this message. Brokers apply the limit to a batch. */
function measureBatch({ key, value, headers = [] }: MessageToSend): number {
  let size =
    recordPrefixBytes + withLength(key?.length) + withLength(value?.length) + varintBytes(headers.length);
  for (const header of headers)
    size += withLength(Buffer.byteLength(header.key)) + withLength(header.value?.length);
  return batchHeaderBytes + withLength(size);
}

function withLength(sizeBytes = 0): number {
  return varintBytes(sizeBytes) + sizeBytes;
}

/** Zigzag encoding needs one more bit, and each byte holds seven. */
function varintBytes(value: number): number {
  return Math.ceil((33 - Math.clz32(value)) / 7);
}
