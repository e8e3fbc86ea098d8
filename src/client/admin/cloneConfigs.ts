/** Chooses the configs of a cloned topic, so that it accepts and retains the messages of its source. */
import type { ConfigEntry } from '../adminService.ts';
import type { TopicLimits } from '../produce/topicLimits.ts';

interface CloneFacts {
  readonly sourceConfigs: readonly ConfigEntry[];
  /** The limits of a new topic in the target cluster. */
  readonly targetDefaults: TopicLimits;
  readonly replicationFactor: number;
  /** The age of the oldest message, or 0 if there is none. */
  readonly oldestAgeMs: number;
}

export interface CloneConfigs {
  /** All overrides of the copy. */
  readonly configs: Readonly<Record<string, string>>;
  /** The overrides that differ from the effective value in the source. */
  readonly changedConfigs: Readonly<Record<string, string>>;
}

/** Matches the configs that refer to broker IDs of the source cluster. */
const excludedConfigPattern = /\.replication\.throttled\.replicas$/;
const timestampLimits = ['message.timestamp.before.max.ms', 'message.timestamp.difference.max.ms'];
const maxLong = '9223372036854775807';

export function chooseCloneConfigs(facts: CloneFacts): CloneConfigs {
  const effective = new Map(facts.sourceConfigs.map(({ name, value }) => [name, value]));
  const configs: Record<string, string> = {};
  for (const { name, value, source } of facts.sourceConfigs) {
    if (value === undefined || excludedConfigPattern.test(name)) continue;
    if (source === 'dynamic-topic' || needsOverride(name, value, facts.targetDefaults)) configs[name] = value;
  }
  const changedConfigs: Record<string, string> = {};
  const minInsyncReplicas = configs['min.insync.replicas'] ?? facts.targetDefaults.minInsyncReplicas;
  if (Number(minInsyncReplicas) > facts.replicationFactor)
    changedConfigs['min.insync.replicas'] = String(facts.replicationFactor);
  if (configs['message.timestamp.type'] !== 'LogAppendTime') {
    // The source can still have expired messages, because Kafka deletes only whole segments.
    const retentionMs = toLimit(configs['retention.ms'] ?? facts.targetDefaults.retentionMs);
    const isDeleting = effective.get('cleanup.policy') !== 'compact';
    if (isDeleting && facts.oldestAgeMs > retentionMs) changedConfigs['retention.ms'] = '-1';
    for (const name of timestampLimits)
      if (facts.oldestAgeMs > toLimit(effective.get(name))) changedConfigs[name] = maxLong;
  }
  return { configs: { ...configs, ...changedConfigs }, changedConfigs };
}

/** Returns true if the target's default can lose messages that this default of the source retains. */
function needsOverride(name: string, value: string, defaults: TopicLimits): boolean {
  if (name === 'retention.ms')
    return defaults.retentionMs === undefined || toLimit(value) > defaults.retentionMs;
  if (name === 'max.message.bytes') return Number(value) > defaults.maxMessageBytes;
  return name === 'cleanup.policy' && (value !== 'delete' || defaults.requiresKey);
}

function toLimit(value: string | number | undefined): number {
  return Number(value) >= 0 ? Number(value) : Number.POSITIVE_INFINITY;
}
