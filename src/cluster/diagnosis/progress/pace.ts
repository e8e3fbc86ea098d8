/** The speed of consumers that are behind, and the change that would help them, as JSON data. */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';

export type ScalingAdvice =
  | { readonly type: 'addConsumers'; readonly partitionCount: number }
  | { readonly type: 'addPartitions' | 'awaitMetadata' }
  /** `hot` is set if one partition has most of the lag. */
  | { readonly type: 'fewKeys' | 'emptyPartitions'; readonly hot?: HotPartition | undefined }
  /** One key, or one partition with other or unknown keys, causes the backlog. */
  | ({ readonly type: 'hotKey' | 'hotPartition' } & HotPartition)
  /** Several partitions share the backlog, and others have almost none of it. */
  | ({ readonly type: 'idlePartitions' } & HotPartition);

export interface HotPartition extends TopicPartition {
  /** True if no sampled message has a key. */
  readonly isKeyless?: boolean;
  /** True if the partition has most of the lag of its member, but not of its topic. */
  readonly isOnlyInMember?: boolean;
}

/** Rates belong to a member. Each of its partitions has a share by lag, so that the rates can be added up. */
export interface Pace {
  readonly processedPerSecond: number;
  readonly arrivingPerSecond: number;
  /** The time that the slowest member needs. Undefined if it catches up very slowly or not at all. */
  readonly catchUpMs: number | undefined;
  /** Undefined if the member catches up soon, or has only just fallen behind. */
  readonly advice: ScalingAdvice | undefined;
}

interface PartitionPace {
  readonly pace?: Pace | undefined;
  readonly waiting: number | undefined;
}

/** A member that keeps up has no pace, but it has a small lag between its commits. */
const maxUnmeasuredShare = 0.2;

/** Returns undefined unless the pace is known for nearly all of the lag. */
export function sumPaces(partitions: readonly PartitionPace[]): Pace | undefined {
  let lag = 0;
  let unmeasuredLag = 0;
  let total: Pace | undefined;
  for (const { pace, waiting = 0 } of partitions) {
    lag += waiting;
    if (pace === undefined) unmeasuredLag += waiting;
    else total = total === undefined ? pace : addPaces(total, pace);
  }
  return unmeasuredLag > maxUnmeasuredShare * lag ? undefined : total;
}

function addPaces(a: Pace, b: Pace): Pace {
  const slower = (a.catchUpMs ?? Infinity) >= (b.catchUpMs ?? Infinity) ? a : b;
  return {
    ...slower,
    processedPerSecond: a.processedPerSecond + b.processedPerSecond,
    arrivingPerSecond: a.arrivingPerSecond + b.arrivingPerSecond,
  };
}
