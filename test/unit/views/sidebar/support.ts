/** Fixtures for the tree tests: a cluster snapshot and an English localizer. */

import {
  createFormattingLocalizer,
  type FormattingLocalizer,
} from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { PartitionInfo, TopicInfo } from '../../../../src/client/model.ts';
import type {
  GroupProgress,
  PartitionProgress,
} from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import type { ClusterSnapshot } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { BlockedPartition } from '../../../../src/services/clusters/live/openTransactions.ts';

export const l10n: FormattingLocalizer = createFormattingLocalizer(englishLocalizer, 'en');

export const orders = 'ecommerce.order.event.created.v1';

/** A partition of the orders topic that an open transaction blocks. */
export const heldPartition: BlockedPartition = {
  topic: orders,
  partition: 0,
  transactionalId: 'billing-1',
  ageSeconds: 47,
};

export function partition(number: number, overrides: Partial<PartitionInfo> = {}): PartitionInfo {
  return {
    partition: number,
    leader: number + 1,
    leaderEpoch: 0,
    replicas: [1, 2, 3],
    isr: [1, 2, 3],
    offlineReplicas: [],
    error: undefined,
    ...overrides,
  };
}

export function topic(name: string, partitions: readonly PartitionInfo[], internal = false): TopicInfo {
  return { name, id: name, internal, partitions };
}

/** Returns the progress of a group that reads three partitions. `change` applies to partition 1. */
export function createProgress(change: Partial<PartitionProgress> = {}): GroupProgress {
  const partitions = [0, 1, 2].map(
    (number): PartitionProgress => ({
      topic: orders,
      partition: number,
      status: number === 0 ? 'caught-up' : 'reading',
      isFine: true,
      waiting: number,
      isApproximate: false,
      oldestAgeMs: undefined,
      fact: undefined,
      position: undefined,
      next: number === 0 ? undefined : 1000,
      from: 1000,
      isOwned: true,
      redeliveries: [],
      ...(number === 1 ? change : {}),
    }),
  );
  return { groupId: 'billing', ...summarizeProgress(partitions), partitions };
}

export const retrying: Partial<PartitionProgress> = {
  status: 'retrying',
  isFine: false,
  oldestAgeMs: 135_000,
  fact: { type: 'redelivered', offset: 1000, count: 4, at: 0 },
};

/** Returns the groups of `createSnapshot` with the progress of `createProgress`. */
export function createGroups(change: Partial<PartitionProgress>): ClusterSnapshot['groups'] {
  return createSnapshot().groups.map((group) => ({ ...group, progress: createProgress(change) }));
}

export function createSnapshot(overrides: Partial<ClusterSnapshot> = {}): ClusterSnapshot {
  return {
    at: Date.UTC(2026, 0, 1, 12),
    withoutMajority: false,
    cluster: {
      clusterId: 'c',
      controllerId: 1,
      completeness: 'complete',
      brokers: [1, 2, 3].map((id) => ({ id, host: '127.0.0.1', port: 9091 + id, rack: undefined })),
      topics: [
        topic('__consumer_offsets', [partition(0)], true),
        topic(
          orders,
          [0, 1, 2].map((number) => partition(number)),
        ),
      ],
    },
    offsets: [0, 1, 2].map((number) => ({ topic: orders, partition: number, low: 0, high: 1000 + number })),
    messageCounts: [0, 1, 2].map((number) => ({
      topic: orders,
      partition: number,
      count: 1000 + number,
      isApproximate: false,
    })),
    groups: [
      {
        groupId: 'billing',
        state: 'Stable',
        protocolType: 'consumer',
        protocol: 'range',
        coordinator: 2,
        progress: createProgress(),
        members: ['a', 'b'].map((memberId, index) => ({
          memberId,
          clientId: `billing-${2 - index}`,
          host: '127.0.0.1',
          assignment: index === 0 ? [{ topic: orders, partitions: [0, 1] }] : [],
        })),
        partitions: [0, 1, 2].map((number) => ({
          topic: orders,
          partition: number,
          start: 0,
          end: 1000 + number,
          committed: 1000,
          lag: number,
          removed: 0,
          memberId: number < 2 ? 'a' : undefined,
        })),
      },
    ],
    ...overrides,
  };
}
