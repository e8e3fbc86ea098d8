/** Tests that a skip is offered only for a message that the evidence singles out. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  describeSuspects,
  findSkippableMessage,
  findSuspects,
} from '../../../../../src/cluster/diagnosis/progress/singleOutMessage.ts';
import { summarizeProgress } from '../../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { FakeGroupService } from '../../../client/groups/fakeGroupService.ts';
import { withProgress } from '../../../views/dashboard/withProgress.ts';

type Change = Partial<PartitionProgress>;

const next = { offset: 2, at: 0 };
/** Five messages wait from offset 2. */
const working = (receivedCount: number): Change => ({ waiting: 5, receivedUntil: 2 + receivedCount });
const left = (receivedCount: number): Change => ({
  ...working(receivedCount),
  status: 'stopped',
  fact: { type: 'departed', cause: 'left', at: 0, offset: receivedCount > 0 ? 2 : undefined },
});
const killed = (receivedCount: number): Change => ({
  ...working(receivedCount),
  status: 'stopped',
  fact: { type: 'disconnected', at: 0 },
});
const blocked = (receivedCount: number): Change => ({
  ...working(receivedCount),
  status: 'not-committing',
  fact: { type: 'received', ...next, hasCommitted: true },
});
const remote = (waiting: number, end: number): Change => ({
  waiting,
  offsets: { committed: 2, end },
  status: 'not-committing',
  fact: { type: 'notCommitted', ...next },
});

function repeated(cause: 'seek' | 'restart', { offset = 2, count = 5, oldestAgeMs = 20_000 } = {}): Change {
  const redelivery = { offset, count, at: 0, hasSeek: cause === 'seek' || undefined };
  const fact = { type: 'redelivered', ...redelivery } as const;
  return { ...working(3), status: 'retrying', fact, redeliveries: [redelivery], oldestAgeMs };
}

function createGroup(changes: readonly Change[]) {
  const { group } = new FakeGroupService();
  const partitions = changes.flatMap(
    (change, partition) => withProgress(group, { ...change, partition }).progress?.partitions ?? [],
  );
  return { ...group, progress: { groupId: group.groupId, ...summarizeProgress(partitions), partitions } };
}

/** Returns `skip PARTITION@OFFSET`, or the suspects as `PARTITION@FIRST-LAST`. */
function advise(group: ReturnType<typeof createGroup>): string {
  const message = findSkippableMessage(group);
  const ranges = findSuspects(group)?.map(({ partition, first, last }) => `${partition}@${first}-${last}`);
  return [message && `skip ${message.partition}@${message.offset}`, ...(ranges ?? [])]
    .filter(Boolean)
    .join(' ');
}

describe('The advice for a stopped or stuck group', () => {
  const older = { oldestAgeMs: 30_000 };
  const cases: readonly (readonly [string, readonly Change[], string])[] = [
    ['skips the only message that a departed consumer has received', [left(0), left(1)], 'skip 1@2'],
    ['skips the only message of a killed member', [killed(0), killed(1)], 'skip 1@2'],
    ['skips the only message of a blocked consumer', [blocked(1)], 'skip 0@2'],
    ['skips the only waiting message on another Kafka', [remote(1, 4)], 'skip 0@2'],
    ['skips a retried message before others', [working(1), repeated('seek')], 'skip 1@2'],
    [
      'skips the message that was retried before another one arrived',
      [repeated('seek'), repeated('seek', { ...older, count: 6 })],
      'skip 1@2',
    ],
    ['names the batch of a departed consumer', [left(4)], '0@2-5'],
    ['names the batch of a killed member', [killed(2)], '0@2-3'],
    ['names the batch of a blocked consumer', [blocked(2)], '0@2-3'],
    ['names the batch of a crash loop', [repeated('restart')], '0@2-4'],
    ['names single messages in several partitions', [left(1), left(0), left(1)], '0@2-2 2@2-2'],
    ['counts a message whose commit is not overdue yet', [blocked(1), working(1)], '0@2-2 1@2-2'],
    ['names all waiting messages on another Kafka', [remote(3, 6), remote(1, 4)], '0@2-5 1@2-2'],
    [
      'names the waiting messages that were not read on another Kafka',
      [remote(1, 3), { waiting: 2, next: undefined, offsets: { committed: 2, end: 4 } }],
      '0@2-2 1@2-3',
    ],
    [
      'does not assume that a partition with an unknown lag has no uncommitted message',
      [left(1), { waiting: undefined, next: undefined, from: undefined, receivedUntil: 9 }],
      '0@2-2',
    ],
    [
      'ignores an unknown lag in a partition from which the group has received nothing',
      [left(1), { waiting: undefined, next: undefined, from: undefined, receivedUntil: 0 }],
      'skip 0@2',
    ],
    ['does not pass messages to reach a retried one', [repeated('seek', { offset: 3 })], '0@2-4'],
    [
      'does not choose by age between messages that were always retried together',
      [repeated('seek'), repeated('seek', older)],
      '0@2-4 1@2-4',
    ],
    [
      'does not choose by count between messages of one age',
      [repeated('seek'), repeated('seek', { count: 6 })],
      '0@2-4 1@2-4',
    ],
    ['is silent for a working group', [working(1)], ''],
    ['is silent for a consumer that has received nothing', [left(0), killed(0)], ''],
  ];
  for (const [title, changes, expected] of cases)
    it(title, () => assert.equal(advise(createGroup(changes)), expected));

  it('is silent for a share group', () => {
    assert.equal(advise({ ...createGroup([left(2)]), type: 'share' }), '');
  });

  it('names three ranges, and counts the others', () => {
    const suspects = findSuspects(createGroup([left(1), left(2), left(3), left(1), left(1)])) ?? [];
    assert.equal(
      describeSuspects(suspects, englishLocalizer),
      "The consumer's log shows whether it has failed on one of these messages: orders, partition 0, offset 2; orders, partition 1, offsets 2 to 3; orders, partition 2, offsets 2 to 4; other partitions: 2.",
    );
  });
});
