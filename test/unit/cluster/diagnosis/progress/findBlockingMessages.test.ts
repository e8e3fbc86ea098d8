import assert from 'node:assert/strict';
import { findBlockingMessages } from '../../../../../src/cluster/diagnosis/progress/findBlockingMessages.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { FakeGroupService } from '../../../client/groups/fakeGroupService.ts';
import { withProgress } from '../../../views/dashboard/withProgress.ts';

type Change = Partial<PartitionProgress>;

const message = { offset: 2, at: 0 };
const unreceived: Change = { status: 'not-committing', fact: { type: 'notReceived', ...message } };
const received = (oldestAgeMs?: number): Change => ({
  status: 'not-committing',
  oldestAgeMs,
  fact: { type: 'received', ...message, hasCommitted: true },
});
const retried = (offset: number, isShared?: true): Change => ({
  status: 'retrying',
  fact: { type: 'redelivered', offset, at: 0, count: 5, isShared },
});
const departed = (cause: 'left' | 'disconnected'): Change => ({
  status: 'stopped',
  fact: { type: 'departed', cause, ...message },
});

function createGroup(changes: readonly Change[]) {
  const { group } = new FakeGroupService();
  const partitions = changes.flatMap(
    (change, partition) => withProgress(group, { ...change, partition }).progress?.partitions ?? [],
  );
  return { ...group, progress: { groupId: group.groupId, ...summarizeProgress(partitions), partitions } };
}

describe('findBlockingMessages', () => {
  const cases: readonly (readonly [string, readonly Change[], readonly number[]])[] = [
    ['ignores messages that the group never received', [unreceived, received(), unreceived], [1]],
    ['prefers a retried message', [received(60_000), retried(2)], [1]],
    ['ignores messages that were fetched after the oldest one', [received(20_000), received(60_000)], [1]],
    ['does not guess between messages of one age', [received(20_000), received(20_005)], []],
    ['does not guess without an age', [received(20_000), received()], []],
    ['does not guess between messages that are retried together', [retried(2, true), retried(2, true)], []],
    ['ignores the message before a retried one', [retried(3)], []],
    [
      'ignores a newer message that each retry fetches too',
      [
        { ...retried(2), oldestAgeMs: 21_000 },
        { ...retried(2), oldestAgeMs: 24_000 },
      ],
      [1],
    ],
    ['ignores an orderly stop', [departed('left')], []],
    ['finds the message before a crash', [departed('disconnected'), { status: 'stopped' }], [0]],
  ];
  for (const [title, changes, expected] of cases) {
    it(title, () => {
      assert.deepEqual(
        findBlockingMessages(createGroup(changes)).map(({ partition }) => partition),
        expected,
      );
    });
  }
});
