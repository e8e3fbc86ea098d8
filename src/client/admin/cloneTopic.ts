/**
 * Copies a topic and its records to a new topic on the same or another cluster. It copies only the records
 * that are already committed when the copy starts. The copy therefore finishes even if producers keep
 * writing.
 */
import { monotonicNow } from '../../base/clock.ts';
import type { RecordToSend, StoredRecord } from '../../formats/messages/message.ts';
import type { ConfigEntry, PartitionFailure } from '../adminService.ts';
import type { ClusterService, Reading } from '../clusterService.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { PartitionOffset } from '../model.ts';

export interface ClusterTopic {
  readonly service: Pick<ClusterService, 'metadata' | 'admin' | 'read' | 'createTopic' | 'produce'>;
  readonly topic: string;
}

export interface CloneOptions {
  readonly source: ClusterTopic;
  /** Must not exist yet. */
  readonly target: ClusterTopic;
  /**
   * Defaults to the replication factor of the source topic. It is capped at the number of brokers in the
   * target cluster.
   */
  readonly replicationFactor?: number | undefined;
  /** Stops the copy after the current request. Records that were already copied remain. */
  readonly signal?: AbortSignal | undefined;
  onProgress?(progress: CloneProgress): void;
}

export interface CloneProgress {
  /** The number of records copied so far. */
  readonly records: number;
  /** The total size of their keys, values and headers. */
  readonly bytes: number;
  /**
   * The number of offsets in the source topic when the copy started. The topic can have fewer records than
   * offsets, because of compaction and transactions.
   */
  readonly total: number;
}

export interface CloneResult extends CloneProgress {
  readonly cancelled: boolean;
  /** Partitions that had no leader and were skipped. All others were copied. */
  readonly failures: readonly PartitionFailure[];
}

/**
 * The maximum size that a record needs in addition to its key, value and headers. It is counted so that a
 * request does not exceed the maximum batch size of the target topic.
 */
const recordOverheadBytes = 70;
const chunkBytes = 512 * 1024;
/** The copy fails if the source keeps reporting errors and no record arrives for this long. */
const stallTimeoutMs = 30_000;
/** Matches the configs that are not copied, because they refer to broker IDs of the source cluster. */
const excludedConfigPattern = /\.replication\.throttled\.replicas$/;

/**
 * Preserves the partition, key, value, headers and timestamp of each record. Offsets start at 0 and have no
 * gaps. With LogAppendTime, the target assigns new timestamps. Only config overrides are copied.
 * @throws {KafkaError} if the topic cannot be created, read or written, e.g. `TOPIC_ALREADY_EXISTS` or
 * `INVALID_CONFIG`. Records that were already copied remain.
 */
export async function cloneTopic(options: CloneOptions): Promise<CloneResult> {
  const { source, signal } = options;
  const configs = await fetchConfigs(source);
  const { ranges, failures } = await snapshotRanges(source);
  await createTarget(options, configs);
  const total = ranges.reduce((sum, range) => sum + range.until - range.offset, 0);
  const copied = await copy(options, ranges, getMaxChunkBytes(configs), total);
  return { ...copied, total, cancelled: signal?.aborted ?? false, failures };
}

async function fetchConfigs({ service, topic }: ClusterTopic): Promise<readonly ConfigEntry[]> {
  const { values, errors } = await service.admin.describeTopicConfigs([topic]);
  const error = errors.get(topic);
  if (error !== undefined) throw error;
  return values.get(topic) ?? [];
}

interface CopyRange extends PartitionOffset {
  readonly until: number;
}

/** Returns the current offset range of each partition. */
async function snapshotRanges({ service, topic }: ClusterTopic): Promise<{
  readonly ranges: readonly CopyRange[];
  readonly failures: readonly PartitionFailure[];
}> {
  const partitions = await fetchPartitions({ service, topic });
  const [low, high] = await Promise.all([
    service.admin.offsetsForTimes(partitions, 'earliest'),
    service.admin.offsetsForTimes(partitions, 'latest', { isolation: 'read_committed' }),
  ]);
  const failures = new Map([...low.failures, ...high.failures].map((item) => [item.partition, item]));
  const starts = new Map(low.items.map((item) => [item.partition, item.offset ?? 0]));
  const ranges = high.items.flatMap(({ partition, offset: until = 0 }) => {
    const offset = starts.get(partition);
    return offset === undefined ? [] : [{ topic, partition, offset, until }];
  });
  return { ranges, failures: [...failures.values()] };
}

async function fetchPartitions({ service, topic }: ClusterTopic) {
  const { topics } = await service.metadata();
  const info = topics.find(({ name }) => name === topic);
  return (info?.partitions ?? []).map(({ partition, replicas }) => ({ topic, partition, replicas }));
}

async function createTarget(options: CloneOptions, configs: readonly ConfigEntry[]): Promise<void> {
  const { source, target } = options;
  const partitions = await fetchPartitions(source);
  const { brokers } = await target.service.metadata();
  const requested = options.replicationFactor ?? partitions[0]?.replicas.length ?? 1;
  await target.service.createTopic({
    name: target.topic,
    partitions: partitions.length,
    replicationFactor: Math.min(requested, brokers.length),
    configs: Object.fromEntries(listConfigOverrides(configs)),
  });
}

function listConfigOverrides(configs: readonly ConfigEntry[]): readonly (readonly [string, string])[] {
  return configs.flatMap(({ name, value, source }) =>
    source === 'dynamic-topic' && value !== undefined && !excludedConfigPattern.test(name)
      ? [[name, value]]
      : [],
  );
}

function getMaxChunkBytes(configs: readonly ConfigEntry[]): number {
  const maxMessageBytes = Number(
    configs.find(({ name }) => name === 'max.message.bytes')?.value ?? chunkBytes,
  );
  return Math.min(maxMessageBytes, chunkBytes);
}

async function copy(
  options: CloneOptions,
  ranges: readonly CopyRange[],
  maxBytes: number,
  total: number,
): Promise<{ readonly records: number; readonly bytes: number }> {
  const { source, target, signal } = options;
  let records = 0;
  let bytes = 0;
  let failure: KafkaError | undefined;
  let lastProgressMs = monotonicNow();
  let reading: Reading | undefined;
  const stop = (): void => void reading?.close();
  const fail = (error: KafkaError): void => {
    failure ??= error;
    stop();
  };
  const send = async (chunk: readonly StoredRecord[]): Promise<void> => {
    await target.service.produce(
      chunk.map((record) => toRecordToSend(record, target.topic)),
      { signal },
    );
    records += chunk.length;
    bytes += chunk.reduce((sum, record) => sum + record.size, 0);
    lastProgressMs = monotonicNow();
    options.onProgress?.({ records, bytes, total });
  };
  reading = await source.service.read(
    { ranges, isolation: 'read_committed' },
    {
      onRecords: async (fetched) => {
        for (const chunk of splitIntoChunks(fetched, maxBytes)) {
          if (signal?.aborted === true || failure !== undefined) return;
          await send(chunk).catch((error: unknown) => {
            if (signal?.aborted !== true) fail(toKafkaError(error));
          });
        }
      },
      onError: (error) => {
        if (isRecoverable(error) && monotonicNow() - lastProgressMs < stallTimeoutMs) return;
        fail(error);
      },
    },
  );
  signal?.addEventListener('abort', stop);
  if (signal?.aborted === true) stop();
  await reading.done;
  signal?.removeEventListener('abort', stop);
  if (failure !== undefined) throw failure;
  return { records, bytes };
}

/**
 * Reading continues after these errors, because leaders can move and retention can delete records during the
 * copy.
 */
function isRecoverable(error: KafkaError): boolean {
  return error.retriable || error.name === 'OFFSET_OUT_OF_RANGE';
}

/** Splits the records in order. Each chunk has at most `maxBytes` bytes, or a single record. */
export function* splitIntoChunks(
  records: readonly StoredRecord[],
  maxBytes: number,
): Generator<readonly StoredRecord[]> {
  let chunk: StoredRecord[] = [];
  let bytes = 0;
  for (const record of records) {
    const size = record.size + recordOverheadBytes;
    if (chunk.length > 0 && bytes + size > maxBytes) {
      yield chunk;
      chunk = [];
      bytes = 0;
    }
    chunk.push(record);
    bytes += size;
  }
  if (chunk.length > 0) yield chunk;
}

function toRecordToSend(record: StoredRecord, topic: string): RecordToSend {
  const { partition, key, value, headers, timestamp } = record;
  return { topic, partition, key: key ?? undefined, value, headers, timestamp };
}
