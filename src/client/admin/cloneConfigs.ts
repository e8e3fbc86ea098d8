/** Chooses the configs of a cloned topic, so that it accepts and retains the messages of its source. */
import type { ConfigEntry } from '../adminService.ts';
import { toKafkaError } from '../errors.ts';
import type { TopicLimits } from '../produce/stages/topicLimits.ts';

type Overrides = Readonly<Record<string, string>>;

interface CloneFacts {
  /** Undefined without the DescribeConfigs permission. */
  readonly sourceConfigs: readonly ConfigEntry[] | undefined;
  /** True if the source has the unlimited default retention of a stored Eddy cluster. */
  readonly hasStoredDefault: boolean;
  /** The limits of a new topic in the target cluster. */
  readonly targetDefaults: TopicLimits;
  readonly replicationFactor: number;
  /** The age of the oldest message, or 0 if there is none. */
  readonly oldestAgeMs: number;
  /** The uncompressed size of the largest message. */
  readonly largestBytes: number;
}

export interface CloneConfigs {
  /** All overrides of the copy. */
  readonly configs: Overrides;
  /** The overrides that differ from the effective value in the source, or whose value there is unknown. */
  readonly changedConfigs: Overrides;
  /** The overrides that the target rejects. */
  readonly omittedConfigs: Overrides;
}

/** Matches the configs that refer to broker IDs of the source cluster. */
const excludedConfigPattern = /\.replication\.throttled\.replicas$/;
const timestampLimits = ['message.timestamp.before.max.ms', 'message.timestamp.difference.max.ms'];
const maxLong = '9223372036854775807';
/** Leaves room for the framing of a message and its batch. */
const messageSizeFactor = 2;

/**
 * @param validate rejects if the target would not create the copy with these overrides
 * @throws {KafkaError} if the target rejects the copy for another reason than an override
 */
export async function chooseCloneConfigs(
  facts: CloneFacts,
  validate: (configs: Overrides) => Promise<void>,
): Promise<CloneConfigs> {
  const proposed = proposeConfigs(facts);
  if (await isAccepted(validate(proposed.configs))) return { ...proposed, omittedConfigs: {} };
  // A policy can also reject the name or the partitions.
  await validate({});
  const configs: Record<string, string> = {};
  const changedConfigs: Record<string, string> = {};
  const omittedConfigs: Record<string, string> = {};
  // A broker reports only the first invalid config, in a text that depends on its version.
  for (const [name, value] of Object.entries(proposed.configs)) {
    if (await isAccepted(validate({ ...configs, [name]: value }))) {
      configs[name] = value;
      if (name in proposed.changedConfigs) changedConfigs[name] = value;
    } else {
      omittedConfigs[name] = value;
    }
  }
  return { configs, changedConfigs, omittedConfigs };
}

async function isAccepted(validation: Promise<void>): Promise<boolean> {
  try {
    await validation;
    return true;
  } catch (error) {
    const { name } = toKafkaError(error);
    if (name === 'INVALID_CONFIG' || name === 'POLICY_VIOLATION') return false;
    throw error;
  }
}

function proposeConfigs(facts: CloneFacts): Omit<CloneConfigs, 'omittedConfigs'> {
  const effective = new Map(facts.sourceConfigs?.map(({ name, value }) => [name, value]));
  const configs: Record<string, string> = {};
  for (const { name, value, source } of facts.sourceConfigs ?? []) {
    if (value === undefined || excludedConfigPattern.test(name)) continue;
    if (name === 'retention.ms' && facts.hasStoredDefault) continue;
    if (source === 'dynamic-topic' || needsOverride(name, value, facts.targetDefaults)) configs[name] = value;
  }
  const changedConfigs = facts.sourceConfigs === undefined ? inferOverrides(facts) : {};
  const minInsyncReplicas = configs['min.insync.replicas'] ?? facts.targetDefaults.minInsyncReplicas;
  if (Number(minInsyncReplicas) > facts.replicationFactor)
    changedConfigs['min.insync.replicas'] = String(facts.replicationFactor);
  if (configs['message.timestamp.type'] !== 'LogAppendTime') {
    // The source can still have expired messages, because Kafka deletes only whole segments.
    const retentionMs = toLimit(configs['retention.ms'] ?? facts.targetDefaults.retentionMs);
    const mayExpire = facts.hasStoredDefault && mayHaveShorterRetention(facts);
    const isDeleting = effective.get('cleanup.policy') !== 'compact';
    if (isDeleting && (mayExpire || facts.oldestAgeMs > retentionMs)) changedConfigs['retention.ms'] = '-1';
    for (const name of timestampLimits)
      if (facts.oldestAgeMs > toLimit(effective.get(name))) changedConfigs[name] = maxLong;
  }
  return { configs: { ...configs, ...changedConfigs }, changedConfigs };
}

/** Returns the overrides that protect the messages of a source whose configs are unknown. */
function inferOverrides(facts: CloneFacts): Record<string, string> {
  const { targetDefaults, largestBytes } = facts;
  const overrides: Record<string, string> = {};
  const neededBytes = messageSizeFactor * largestBytes;
  if (neededBytes > targetDefaults.maxMessageBytes) overrides['max.message.bytes'] = String(neededBytes);
  if (targetDefaults.requiresKey) overrides['cleanup.policy'] = 'delete';
  if (mayHaveShorterRetention(facts)) overrides['retention.ms'] = '-1';
  return overrides;
}

/** Returns true if the target's unknown retention can be shorter than the age of a message. */
function mayHaveShorterRetention({ targetDefaults, oldestAgeMs }: CloneFacts): boolean {
  // The default retention is known only for the default cleanup policy.
  const isUnknown = targetDefaults.requiresKey || targetDefaults.retentionMs === undefined;
  return isUnknown && oldestAgeMs > 0;
}

/** Returns true if the target's default can lose messages that this default of the source retains. */
function needsOverride(name: string, value: string, defaults: TopicLimits): boolean {
  if (name === 'retention.ms')
    return defaults.retentionMs === undefined || toLimit(value) > defaults.retentionMs;
  if (name === 'max.message.bytes') return Number(value) > defaults.maxMessageBytes;
  return name === 'cleanup.policy' && (value !== 'delete' || defaults.requiresKey === true);
}

function toLimit(value: string | number | undefined): number {
  return Number(value) >= 0 ? Number(value) : Number.POSITIVE_INFINITY;
}
