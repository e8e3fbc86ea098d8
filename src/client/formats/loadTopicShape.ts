/**
 * Reads the newest messages of a topic's applications, and derives the shape that a new message should have.
 */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { withTimeout } from '../../base/async/withTimeout.ts';
import { isJsonFormat } from '../../formats/messages/formats/readFormats.ts';
import { listIdCandidates } from '../../formats/messages/ids/findIds.ts';
import type { ReceivedRecord, StoredRecord } from '../../formats/messages/message.ts';
import {
  pickExampleRecord,
  toFreshExample,
  toMessageText,
} from '../../formats/messages/shape/freshExample.ts';
import { inferKeyField } from '../../formats/messages/shape/keyField.ts';
import {
  getEncoding,
  summarizeShape,
  type TopicShape,
  type TypeShape,
} from '../../formats/messages/shape/topicShape.ts';
import { groupByTrafficType } from '../../formats/messages/shape/trafficTypes.ts';
import type { PublishedRange } from '../../formats/protocol/publishedRange.ts';
import type { ClusterService } from '../clusterService.ts';
import { inBackground } from '../connection/inBackground.ts';
import { toEditableText } from './editableText.ts';
import { type FailureCheck, failureTimeoutMs, loadFailureCheck } from './loadFailureCheck.ts';
import type { RecordDecoder } from './recordDecoder.ts';

type SampleSource = Pick<ClusterService, 'offsets' | 'read'>;

interface SampleOptions {
  readonly readTimeoutMs?: number;
  /** Returns the messages to skip. */
  listSkipped?(): Promise<readonly PublishedRange[]>;
  /** Called if a partition fails or is too slow. */
  onIncomplete?(error?: unknown): void;
  /** Lets `onIncomplete` also report a partition without a leader, which has no offsets. */
  countPartitions?(): Promise<number>;
}

interface ShapeOptions {
  readonly includesOwn?: boolean;
  readonly avoidsFailed?: boolean;
  /** True to add `newestIds`, for a caller that stores no counters. */
  readonly readsNewestIds?: boolean;
  /** Returns the messages of the applications, if the caller shares them with other uses. */
  readonly readSample?: () => Promise<readonly StoredRecord[]>;
}

const maxMessages = 50;
const maxConsumedValues = 5;
const maxPartitions = 10;
const maxSampleBytes = 8 * 1024 * 1024;
const timeoutMs = 3_000;

/**
 * Skips the messages that Eddy has published, because a test message is no evidence of what consumers need.
 * Returns undefined if the topic has no others, is missing or unreadable, or if reading takes too long. The
 * shape is only advice, so this never rejects.
 * @param decoder a decoder that detects formats
 */
export async function loadTopicShape(
  service: SampleSource & Pick<ClusterService, 'listOwnRanges' | 'eddy' | 'describeGroups' | 'metadata'>,
  topic: string,
  decoder: RecordDecoder,
  { includesOwn = false, avoidsFailed = false, readsNewestIds = false, readSample }: ShapeOptions = {},
): Promise<TopicShape | undefined> {
  const load = async (): Promise<TopicShape | undefined> => {
    // Reading gets half of the time, so that a slow partition leaves time for the schemas of the others.
    const listSkipped = async () => (includesOwn ? [] : await service.listOwnRanges(topic));
    const sample = await (readSample?.() ??
      sampleTopic(service, topic, { readTimeoutMs: timeoutMs / 2, listSkipped }));
    if (sample.length === 0) return undefined;
    const sampleOther = (name: string) => sampleTopic(service, name, { readTimeoutMs: failureTimeoutMs });
    const [records, check, newest] = await Promise.all([
      decoder.decode(sample).then((decoded) => decoded.map(withStoredJson)),
      // The check costs requests, and a comparison with the traffic alone does not need it.
      avoidsFailed ? loadFailureCheck({ service, sample: sampleOther }, topic, sample) : undefined,
      readsNewestIds ? sampleOther(topic).then((all) => decoder.decode(all)) : undefined,
    ]);
    const shape = await summarizeTopic(records, check, decoder);
    if (shape === undefined || newest === undefined) return shape;
    return { ...shape, newestIds: newest.map(withStoredJson).map(toMessageText).map(listIdCandidates) };
  };
  return await withTimeout(inBackground(load), timeoutMs, () => undefined).catch(() => undefined);
}

/** A new message must resemble the stored JSON, in which a date of Kafka Connect is a number. */
function withStoredJson(record: StoredRecord): StoredRecord {
  const { decoded } = record;
  if (decoded === undefined) return record;
  const [key, value] = [decoded.key, decoded.value].map((side) =>
    isJsonFormat(side?.format) ? undefined : side,
  );
  return { ...record, decoded: { ...decoded, key, value } };
}

async function summarizeTopic(
  records: readonly ReceivedRecord[],
  check: FailureCheck | undefined,
  decoder: RecordDecoder,
): Promise<TopicShape | undefined> {
  const failed = new Set(records.filter((record) => check?.hasFailed(record)));
  const places = new Map(records.map((record) => [record, listIdCandidates(toMessageText(record))]));
  const summarize = async (
    record: ReceivedRecord,
    peers: readonly ReceivedRecord[],
    typeName?: string,
  ): Promise<TopicShape> => {
    const text = toEditableText(record, {
      key: await decoder.inspect(record, 'key'),
      value: await decoder.inspect(record, 'value'),
    });
    const withValue = peers.filter(({ value }) => value !== null);
    const traffic = {
      topic: record.topic,
      typeName,
      peers: withValue.flatMap((peer) => places.get(peer) ?? []),
      source: toMessageText(record),
      models: withValue
        .filter((peer) => !failed.has(peer) && hasSameEncodings(peer, record))
        .map(toMessageText),
      all: [...places.values()],
    };
    const fresh = toFreshExample(text, traffic, randomHex);
    const shape = summarizeShape(peers, fresh.example);
    return {
      ...shape,
      ...fresh,
      traffic,
      keyField: inferKeyField(shape, fresh.ids, traffic.peers),
      copiesFailed: failed.has(record),
      copiesUnchecked: !check?.isComplete,
      consumedValues: peers
        .filter((peer) => check?.isConsumed(peer))
        .slice(0, maxConsumedValues)
        .flatMap(({ value }) => value ?? []),
    };
  };
  const pick = (candidates: readonly ReceivedRecord[]): ReceivedRecord | undefined =>
    pickExampleRecord(candidates.filter((record) => record.value !== null && !failed.has(record))) ??
    pickExampleRecord(candidates);
  const picked = pick(records);
  if (picked === undefined) return undefined;
  const types: TypeShape[] = [];
  for (const { records: peers, ...type } of groupByTrafficType(records)) {
    const record = peers.includes(picked) ? picked : pick(peers);
    if (record !== undefined)
      types.push({ ...type, record, shape: await summarize(record, peers, type.name) });
  }
  types.sort((left, right) => Number(right.record === picked) - Number(left.record === picked));
  const own = types.find(({ record }) => record === picked)?.shape;
  if (own === undefined) return { ...(await summarize(picked, records)), types };
  return { ...own, ...summarizeShape(records, own.example), types };
}

function hasSameEncodings(left: ReceivedRecord, right: ReceivedRecord): boolean {
  return (['key', 'value'] as const).every(
    (side) =>
      getEncoding(left, side) === getEncoding(right, side) &&
      left.decoded?.[side]?.schema?.id === right.decoded?.[side]?.schema?.id,
  );
}

export function randomHex(length: number): string {
  return randomBytes(length).toString('hex').slice(length);
}

/**
 * Returns the newest committed messages of the topic's largest partitions, newest first. Partitions that
 * cannot be read in time are skipped.
 */
export function sampleTopic(
  service: SampleSource,
  topic: string,
  options: SampleOptions = {},
): Promise<readonly StoredRecord[]> {
  return inBackground(() => readNewest(service, topic, options));
}

/** Like `sampleTopic`, but returns no messages after a failure or a timeout. */
export function trySampleTopic(
  service: SampleSource,
  topic: string,
  options: SampleOptions = {},
): Promise<readonly StoredRecord[]> {
  const { readTimeoutMs = timeoutMs / 2 } = options;
  const fail = (error?: unknown): readonly StoredRecord[] => {
    options.onIncomplete?.(error);
    return [];
  };
  const sample = sampleTopic(service, topic, { ...options, readTimeoutMs }).catch(fail);
  return withTimeout(sample, readTimeoutMs + timeoutMs / 2, fail);
}

async function readNewest(
  service: SampleSource,
  topic: string,
  { readTimeoutMs = timeoutMs, listSkipped, onIncomplete, countPartitions }: SampleOptions,
): Promise<readonly StoredRecord[]> {
  // The offsets use the cached metadata, which can lack a new topic until the count has refreshed it.
  const partitionCount = (await countPartitions?.()) ?? 0;
  const offsets = await service.offsets([topic], { isolation: 'read_committed' });
  if (offsets.length < partitionCount) onIncomplete?.();
  if (!offsets.some(({ low, high }) => high > low)) return [];
  const skipped = (await listSkipped?.()) ?? [];
  const findSkipped = (partition: number, offset: number): PublishedRange | undefined =>
    skipped.find((range) => range.partition === partition && range.start <= offset && offset < range.end);
  // A burst of test messages must not hide the messages before it.
  const findEnd = (partition: number, high: number): number => {
    const range = findSkipped(partition, high - 1);
    return range === undefined ? high : findEnd(partition, range.start);
  };
  const ranges = offsets
    .map(({ partition, low, high }) => ({ partition, low, high: findEnd(partition, high) }))
    .filter(({ low, high }) => high > low)
    .sort((left, right) => right.high - left.high)
    .slice(0, maxPartitions)
    .map(({ partition, low, high }) => ({
      topic,
      partition,
      offset: Math.max(low, high - maxMessages),
      until: high,
    }));
  if (ranges.length === 0) return [];
  const records: StoredRecord[] = [];
  let sizeBytes = 0;
  const limit = new AbortController();
  const reachedLimit = once(limit.signal, 'abort');
  const onRecords = (batch: readonly StoredRecord[]): void => {
    records.push(...batch.filter(({ partition, offset }) => findSkipped(partition, offset) === undefined));
    for (const { size } of batch) sizeBytes += size;
    if (sizeBytes > maxSampleBytes) limit.abort();
  };
  const reader = await service.read({ ranges }, { onRecords, onError: (error) => onIncomplete?.(error) });
  const timer = setTimeout(() => {
    onIncomplete?.();
    limit.abort();
  }, readTimeoutMs);
  await Promise.race([reader.done, reachedLimit]);
  clearTimeout(timer);
  await reader.close();
  return records
    .sort((left, right) => right.timestamp - left.timestamp || right.offset - left.offset)
    .slice(0, maxMessages);
}
