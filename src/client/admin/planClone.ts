/** Determines what cloning a topic will create and leave out. It changes nothing. */
import type { Localizer } from '../../base/localizer.ts';
import type { ConfigEntry, PartitionFailure } from '../adminService.ts';
import { getClusterName } from '../clusterName.ts';
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { unlessForbidden } from '../errors.ts';
import type { NewTopic } from '../model.ts';
import type { CompressionChoice } from '../produce/send/batchCompression.ts';
import { fetchTopicLimits } from '../produce/stages/topicLimits.ts';
import type { RegistryService } from '../schemas/registryService.ts';
import { type CloneConfigs, chooseCloneConfigs } from './cloneConfigs.ts';
import { CloneReader, fetchCommittedRanges } from './cloneReader.ts';
import { CloneSchemas, type MissingSchema } from './cloneSchemas.ts';
import { fetchReportedBytes, findSpaceShortage, type SpaceShortage } from './cloneSpace.ts';

export interface ClusterTopic {
  readonly service: ClusterService;
  readonly registry: RegistryService | undefined;
  readonly topic: string;
}

export interface CloneOptions {
  readonly source: ClusterTopic;
  /** Must not exist yet. */
  readonly target: ClusterTopic;
  readonly l10n: Localizer;
  readonly signal?: AbortSignal | undefined;
}

export interface ClonePlan extends Pick<CloneConfigs, 'changedConfigs' | 'omittedConfigs'> {
  /** The name of the target cluster. */
  readonly clusterName: string;
  readonly newTopic: NewTopic;
  /** False if the user lacks the DescribeConfigs permission on the source. */
  readonly hasSourceConfigs: boolean;
  readonly sourceTopicId: string | undefined;
  /** Later messages are not copied, so the copy finishes even if producers keep writing. */
  readonly ranges: readonly BoundedRange[];
  /** The partitions that cannot be read, usually because they have no leader. */
  readonly unavailable: readonly PartitionFailure[];
  /** The schemas to register in the target. Deleting the copy does not remove them. */
  readonly missingSchemas: readonly MissingSchema[];
  /** True if messages after the sample can need more schemas, which are then registered too. */
  readonly mayNeedMoreSchemas: boolean;
  /** The reason why some schema IDs cannot be replaced. */
  readonly keptIds: 'noSourceRegistry' | 'noTargetRegistry' | 'unknownSchema' | undefined;
  readonly compression: CompressionChoice;
  readonly spaceShortage: SpaceShortage | undefined;
}

interface Sample {
  oldestAgeMs: number;
  largestBytes: number;
  largestZstdBytes: number;
  isComplete: boolean;
  /** The uncompressed size of the messages. */
  sizeBytes: number;
  /** The offset after the last sampled message, by partition. */
  readonly nextOffsets: Map<number, number>;
}

/** The plan reads only the start of a large topic, so that the copy begins soon. */
const maxSampleBytes = 32 * 1024 * 1024;
const maxSampleMessages = 100_000;
/** The typical size of a record's lengths, offset and timestamp. */
const recordOverheadBytes = 10;

/**
 * @throws {KafkaError} if the source cannot be read, or the target rejects the topic
 * @throws {RegistryError}
 */
export async function planClone(options: CloneOptions): Promise<ClonePlan> {
  const { source, target, l10n } = options;
  const info = (await source.service.metadata()).topics.find(({ name }) => name === source.topic);
  // For an unlisted topic, the error of this request shows whether it is missing or denied.
  const describing = fetchConfigs(source);
  const sourceConfigs = await (info === undefined ? describing : unlessForbidden(describing));
  const partitions = info?.partitions ?? [];
  const { items, failures } = await fetchCommittedRanges(source.service, source.topic, partitions.length);
  const schemas = new CloneSchemas(source, target, l10n);
  const sample = await readSample(options, items, schemas);
  const { oldestAgeMs, largestBytes, largestZstdBytes, isComplete } = sample;
  const neededBytes = await estimateCopyBytes(source, items, sample);
  const { brokers } = await target.service.metadata();
  const replicationFactor = Math.min(partitions[0]?.replicas.length ?? 1, brokers.length);
  const targetDefaults = await fetchTopicLimits(target.service, target.topic);
  const hasStoredDefault = await inheritsStoredDefault(source.service, sourceConfigs);
  const facts = {
    sourceConfigs,
    hasStoredDefault,
    targetDefaults,
    replicationFactor,
    oldestAgeMs,
    largestBytes,
  };
  const newTopic = { name: target.topic, partitions: partitions.length, replicationFactor };
  const { configs, changedConfigs, omittedConfigs } = await chooseCloneConfigs(facts, (overrides) =>
    target.service.createTopic({ ...newTopic, configs: overrides }, { validateOnly: true }),
  );
  const maxMessageBytes = Number(configs['max.message.bytes'] ?? targetDefaults.maxMessageBytes);
  const hasRegistries = source.registry !== undefined && target.registry !== undefined;
  return {
    clusterName: getClusterName(target.service.profile),
    newTopic: { ...newTopic, configs },
    changedConfigs,
    omittedConfigs,
    hasSourceConfigs: sourceConfigs !== undefined,
    sourceTopicId: info?.id,
    ranges: items,
    unavailable: failures,
    missingSchemas: await schemas.listMissing(),
    mayNeedMoreSchemas: schemas.isNeeded && hasRegistries && !isComplete,
    keptIds: schemas.unmappedCount > 0 ? explainKeptIds(options) : undefined,
    // `auto` uses gzip, whose result can exceed a limit that zstd meets.
    compression: largestZstdBytes > maxMessageBytes ? 'zstd' : 'auto',
    spaceShortage: await findSpaceShortage(target.service, neededBytes, replicationFactor),
  };
}

async function fetchConfigs({ service, topic }: ClusterTopic): Promise<readonly ConfigEntry[]> {
  const { values, errors } = await service.admin.describeTopicConfigs([topic]);
  const error = errors.get(topic);
  if (error !== undefined) throw error;
  return values.get(topic) ?? [];
}

/**
 * Returns true if a topic has the unlimited retention of a stored Eddy cluster. A broker reports the topic's
 * source as `default` for a user's `log.retention.hours` too, so only its own configs show the difference.
 */
async function inheritsStoredDefault(
  service: ClusterTopic['service'],
  topicConfigs: readonly ConfigEntry[] = [],
): Promise<boolean> {
  const retention = topicConfigs.find(({ name }) => name === 'retention.ms');
  if (retention?.value !== '-1' || !retention.isDefault) return false;
  const brokerIds = (await service.metadata([])).brokers.slice(0, 1).map(({ id }) => id);
  const names = ['log.retention.minutes', 'log.retention.hours'];
  const described = await service.admin.describeBrokerConfigs(brokerIds, { names }).catch(() => undefined);
  const [brokerConfigs = []] = described?.values.values() ?? [];
  return brokerConfigs.length > 0 && brokerConfigs.every(({ isDefault }) => isDefault);
}

async function readSample(
  { source, l10n, signal }: CloneOptions,
  ranges: readonly BoundedRange[],
  schemas: CloneSchemas,
): Promise<Sample> {
  const sample: Sample = {
    oldestAgeMs: 0,
    largestBytes: 0,
    largestZstdBytes: 0,
    isComplete: false,
    sizeBytes: 0,
    nextOffsets: new Map(),
  };
  const nowMs = Date.now();
  let messageCount = 0;
  const reader = new CloneReader(source.service, ranges, l10n);
  for await (const records of reader.read(signal)) {
    for (const record of records) {
      const { timestamp, size, batch } = record;
      if (timestamp >= 0) sample.oldestAgeMs = Math.max(sample.oldestAgeMs, nowMs - timestamp);
      sample.largestBytes = Math.max(sample.largestBytes, size);
      if (batch.compression === 'zstd') sample.largestZstdBytes = Math.max(sample.largestZstdBytes, size);
      if (schemas.isNeeded) await schemas.inspect(record);
      sample.sizeBytes += size + recordOverheadBytes;
      sample.nextOffsets.set(record.partition, record.offset + 1);
    }
    messageCount += records.length;
    if (sample.sizeBytes > maxSampleBytes || messageCount > maxSampleMessages) break;
  }
  sample.isComplete = reader.unfinished.size === 0;
  return sample;
}

/** The source's size is only a lower bound, because the copy does not retain its compression. */
async function estimateCopyBytes(
  { service, topic }: ClusterTopic,
  ranges: readonly BoundedRange[],
  sample: Sample,
): Promise<number> {
  if (sample.isComplete || sample.sizeBytes === 0) return sample.sizeBytes;
  let totalOffsets = 0;
  let sampledOffsets = 0;
  for (const { partition, offset, until } of ranges) {
    totalOffsets += until - offset;
    sampledOffsets += (sample.nextOffsets.get(partition) ?? offset) - offset;
  }
  const extrapolatedBytes = (sample.sizeBytes * totalOffsets) / sampledOffsets;
  return Math.max(extrapolatedBytes, await fetchReportedBytes(service, topic));
}

function explainKeptIds({ source, target }: CloneOptions): ClonePlan['keptIds'] {
  if (source.registry === undefined) return 'noSourceRegistry';
  return target.registry === undefined ? 'noTargetRegistry' : 'unknownSchema';
}
