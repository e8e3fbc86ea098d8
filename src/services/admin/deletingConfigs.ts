/**
 * Finds the config changes that can make brokers delete more messages, or delete them sooner.
 * The check compares only configs, because messages can arrive between the check and the change.
 */
import { convertUnit } from './inheritedValue.ts';

type ConfigValues = Readonly<Record<string, string | number | boolean>>;
type Configs = Readonly<Record<string, string | undefined>>;

interface DeletionRule {
  /** The cleanup policy under which the config has an effect. */
  readonly policy?: 'delete' | 'compact';
  /** The broker configs that supply the default, in order of precedence. */
  readonly brokerConfigs: readonly string[];
  /** The value in a stored cluster if no broker config is set. A restart empties a temporary one anyway. */
  readonly fallback: string;
  canDelete(before: string, after: string): boolean;
}

const dayMs = 86_400_000;

/** By topic config. */
export const deletionRules: Readonly<Record<string, DeletionRule>> = {
  'cleanup.policy': {
    brokerConfigs: ['log.cleanup.policy'],
    fallback: 'delete',
    canDelete: (before, after) => splitList(after).some((policy) => !splitList(before).includes(policy)),
  },
  'retention.ms': limit('delete', -1, 'log.retention.ms', 'log.retention.minutes', 'log.retention.hours'),
  'retention.bytes': limit('delete', -1, 'log.retention.bytes'),
  'delete.retention.ms': limit('compact', dayMs, 'log.cleaner.delete.retention.ms'),
  'min.compaction.lag.ms': limit('compact', 0, 'log.cleaner.min.compaction.lag.ms'),
  'max.compaction.lag.ms': limit('compact', 2n ** 63n - 1n, 'log.cleaner.max.compaction.lag.ms'),
  'min.cleanable.dirty.ratio': limit('compact', 0.5, 'log.cleaner.min.cleanable.ratio'),
  // Compaction skips the active segment, so an earlier roll exposes its messages.
  'segment.ms': limit('compact', 7 * dayMs, 'log.roll.ms', 'log.roll.hours'),
  'segment.bytes': limit('compact', 1024 ** 3, 'log.segment.bytes'),
  'internal.segment.bytes': limit('compact', -1),
  'unclean.leader.election.enable': {
    brokerConfigs: ['unclean.leader.election.enable'],
    fallback: 'false',
    canDelete: (before, after) => !isTrue(before) && isTrue(after),
  },
  'remote.storage.enable': {
    brokerConfigs: [],
    fallback: 'false',
    canDelete: (before, after) => isTrue(before) && !isTrue(after),
  },
};

/** These broker configs can stop the compaction of all topics. They have no topic config. */
const cleanerRules: readonly DeletionRule[] = [
  {
    brokerConfigs: ['log.cleaner.enable'],
    fallback: 'true',
    canDelete: (before, after) => !isTrue(before) && isTrue(after),
  },
  {
    brokerConfigs: ['log.cleaner.threads'],
    fallback: '1',
    canDelete: (before, after) => Number(before) === 0 && Number(after) > 0,
  },
];

/**
 * @param before the effective configs of the topic
 * @param changed the new effective values of the configs that change. An unknown value is undefined, and can
 * delete messages.
 */
export function canTopicConfigsDelete(before: Configs, changed: Configs): boolean {
  const policies = splitList(changed['cleanup.policy'] ?? before['cleanup.policy'] ?? 'delete');
  return Object.entries(deletionRules).some(([name, { policy, fallback, canDelete }]) => {
    const after = changed[name];
    if (!(name in changed) || (policy !== undefined && !policies.includes(policy))) return false;
    return after === undefined || canDelete(before[name] ?? fallback, after);
  });
}

/**
 * Returns the added, changed and removed broker configs that can delete messages. The default cleanup policy
 * is irrelevant, because each topic can have its own.
 */
export function findDeletingBrokerConfigs(
  before: ConfigValues = {},
  after: ConfigValues = {},
): readonly string[] {
  return [...Object.values(deletionRules), ...cleanerRules]
    .filter((rule) => rule.canDelete(resolveDefault(rule, before), resolveDefault(rule, after)))
    .flatMap(({ brokerConfigs }) => brokerConfigs)
    .filter((name) => String(before[name]) !== String(after[name]));
}

/** A limit that deletes more as it gets lower. A negative value is unlimited. */
function limit(
  policy: 'delete' | 'compact',
  fallback: number | bigint,
  ...brokerConfigs: readonly string[]
): DeletionRule {
  const parse = (value: string): number => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  const canDelete = (before: string, after: string): boolean => parse(after) < parse(before);
  return { policy, brokerConfigs, fallback: String(fallback), canDelete };
}

function resolveDefault({ brokerConfigs, fallback }: DeletionRule, configs: ConfigValues): string {
  const name = brokerConfigs.find((candidate) => configs[candidate] !== undefined);
  return name === undefined ? fallback : convertUnit(String(configs[name]), name, brokerConfigs[0] ?? name);
}

function splitList(value: string): readonly string[] {
  return value.split(/[\s,]+/).filter((item) => item !== '');
}

function isTrue(value: string): boolean {
  return value.trim().toLowerCase() === 'true';
}
