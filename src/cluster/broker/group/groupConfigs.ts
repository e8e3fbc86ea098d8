/** The broker configs that the group coordinator uses. The broker resolves their values. */
import { groupConfigs } from '../config/groupConfigDefinitions.ts';

export interface GroupConfigs {
  /**
   * `group.initial.rebalance.delay.ms`: how long the first rebalance of an empty group waits for more
   * members.
   */
  readonly initialRebalanceDelayMs: number;
  /**
   * `group.min.session.timeout.ms` and `group.max.session.timeout.ms`. A JoinGroup with a session timeout
   * outside this range fails with INVALID_SESSION_TIMEOUT.
   */
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** `group.max.size`. A member that tries to join a full group gets GROUP_MAX_SIZE_REACHED. */
  readonly maxSize: number;
  /**
   * Returns a group config by its Kafka name. Falls back to the broker's value if the group has no override.
   */
  readonly getGroupConfig?: (groupId: string, name: string) => string | undefined;
  /** `group.consumer.max.size` and `group.streams.max.size`. */
  readonly consumerMaxSize: number;
  readonly streamsMaxSize: number;
  /** `group.consumer.assignors`, by the names that clients request. The first one is the default. */
  readonly consumerAssignors: readonly string[];
  /** `group.share.max.size`. */
  readonly shareMaxSize: number;
  /**
   * `offset.metadata.max.bytes`. Despite the name, Kafka applies this limit to the number of characters, not
   * bytes.
   */
  readonly offsetMetadataMaxSize: number;
  /** `offsets.retention.minutes`, in milliseconds. */
  readonly offsetsRetentionMs: number;
  /** `offsets.retention.check.interval.ms`. */
  readonly offsetsRetentionCheckIntervalMs: number;
  /** The time of the last restore of a snapshot, before which no offset's retention period starts. */
  readonly restoredAtMs?: number | undefined;
}

/** Kafka 4.4's defaults. */
export const defaultGroupConfigs: GroupConfigs = {
  initialRebalanceDelayMs: 3_000,
  minSessionTimeoutMs: 6_000,
  maxSessionTimeoutMs: 1_800_000,
  maxSize: 2 ** 31 - 1,
  consumerMaxSize: 2 ** 31 - 1,
  streamsMaxSize: 2 ** 31 - 1,
  consumerAssignors: ['uniform', 'range'],
  shareMaxSize: 200,
  offsetMetadataMaxSize: 4_096,
  offsetsRetentionMs: 10_080 * 60_000,
  offsetsRetentionCheckIntervalMs: 600_000,
};

/** Returns the value of a group config, or its default. */
export function getGroupConfig(configs: GroupConfigs, groupId: string, name: string): string {
  return configs.getGroupConfig?.(groupId, name) ?? groupConfigs.get(name)?.default ?? '';
}

export function getNumericGroupConfig(configs: GroupConfigs, groupId: string, name: string): number {
  return Number(getGroupConfig(configs, groupId, name));
}

/**
 * How long a new member's first JoinGroup can wait before the coordinator removes the member. The member
 * cannot send heartbeats while it waits, and the coordinator cannot monitor its connection. Kafka has no
 * config for this timeout.
 */
export const newMemberJoinTimeoutMs = 5 * 60_000;
