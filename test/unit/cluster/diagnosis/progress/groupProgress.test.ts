/** Tests how the progress of partitions is ranked, summarized and presented. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import {
  describeNotableStatus,
  describeNote,
} from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import {
  checkAssignment,
  checkCaughtUp,
  formatList,
} from '../../../../../src/cluster/diagnosis/progress/findObstacle.ts';
import {
  findIdleReason,
  type GroupProgress,
  type PartitionProgress,
  type ProgressFact,
  type ProgressStatus,
} from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  findNotableMessage,
  needsAttention,
} from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import {
  compareProgress,
  summarizeProgress,
} from '../../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { fakeGroup, fakeMember } from '../fakeCluster.ts';

const orders = { topic: 'orders', partition: 0 };
const at = 0;
const received = { type: 'received', offset: 1, at, hasCommitted: true } as const;
const dropped = { type: 'redeliveredAndCommitted', offset: 1, count: 3, at } as const;
const notCommitted = { type: 'notCommitted', offset: 1, at } as const;
const left = { type: 'departed', cause: 'left', at } as const;
const unsubscribed = { type: 'unsubscribed', topic: 'orders' } as const;

function create(
  status: ProgressStatus,
  fact?: ProgressFact,
  changes: Partial<PartitionProgress> = {},
): PartitionProgress {
  const lag = { waiting: 1, isApproximate: false, oldestAgeMs: undefined, position: 6, next: 5, from: 5 };
  return { ...orders, status, fact, isFine: false, isOwned: true, redeliveries: [], ...lag, ...changes };
}

function toGroup(...items: readonly PartitionProgress[]): GroupProgress {
  const partitions = items.map((item, partition) => ({ ...item, partition }));
  return { groupId: 'billing', ...summarizeProgress(partitions), partitions };
}

const fine = create('caught-up', undefined, { isFine: true, waiting: 0 });

describe('The summary of partitions', () => {
  it('ranks them by the attention that they need', () => {
    const ranked = [
      create('retrying'),
      create('not-committing', notCommitted, { oldestAgeMs: 2 }),
      create('not-committing', notCommitted, { oldestAgeMs: 1, waiting: 9 }),
      create('not-committing', received, { oldestAgeMs: 9 }),
      create('not-committing', { type: 'notReceived', offset: 1, at }, { waiting: 9 }),
      create('not-committing', { type: 'silent', at }, { waiting: 8 }),
      create('reading', { type: 'lagGrowing', at }),
      create('stopped', { ...left, cause: 'disconnected', offset: 1 }),
      create('stopped', { ...left, cause: 'disconnected' }),
      create('stopped', { ...left, offset: 1 }),
      create('stopped', left),
      create('reading', received),
      create('reading', undefined, { waiting: 9 }),
      create('reading'),
      create('reading', undefined, { isFine: true, waiting: 20 }),
      fine,
    ];
    for (const [row, a] of ranked.entries()) {
      for (const [column, b] of ranked.entries())
        assert.equal(Math.sign(compareProgress(a, b)), Math.sign(row - column), `${row} and ${column}`);
    }
  });

  it('adds the lags, and has the oldest age', () => {
    const group = toGroup(
      fine,
      ...[2, 3].map((waiting) => create('reading', undefined, { waiting, oldestAgeMs: waiting })),
    );
    assert.partialDeepStrictEqual(group, {
      waiting: 5,
      oldestAgeMs: 3,
      isApproximate: false,
      isFine: false,
      subject: undefined,
    });
    assert.equal(toGroup(fine, { ...fine, isApproximate: true }).isApproximate, true);
  });

  it('reports a partial lag as approximate, and never as 0', () => {
    const unknown = create('reading', undefined, { waiting: undefined });
    assert.partialDeepStrictEqual(toGroup(unknown, create('reading')), { waiting: 1, isApproximate: true });
    assert.equal(toGroup(unknown, fine).waiting, undefined);
    assert.partialDeepStrictEqual(toGroup(), { status: 'unassigned', waiting: undefined, isFine: false });
  });

  it('ignores old offsets and empty partitions without an owner, unless there are no others', () => {
    for (const ignored of [
      create('unassigned', unsubscribed),
      create('unassigned', { type: 'noOwner' }, { waiting: 0 }),
    ]) {
      assert.partialDeepStrictEqual(toGroup(ignored, fine), {
        status: 'caught-up',
        isFine: true,
        waiting: 0,
      });
      assert.partialDeepStrictEqual(toGroup(ignored), { fact: ignored.fact, isFine: false });
    }
  });

  it('prefers the note of an offline partition or a dropped message to that of normal reading', () => {
    const normal = [
      create('reading'),
      create('reading', received),
      create('reading', { type: 'backoff', offset: 1, at }),
      create('reading', { type: 'startedLate', offset: 1, count: 1 }, { isFine: true }),
    ];
    assert.equal(toGroup(...normal).fact, received);
    assert.equal(toGroup(...normal, create('caught-up', dropped)).fact, dropped);
    assert.equal(
      toGroup(create('reading', dropped), create('reading', { type: 'noLeader' })).subject?.partition,
      1,
    );
    assert.equal(toGroup(create('not-committing', received), create('caught-up', dropped)).fact, received);
  });

  it('lists three of the other dropped messages, but none that is still uncommitted', () => {
    const describeRetries = (...offsets: readonly number[]): string => {
      const redeliveries = offsets.map((offset) => ({ offset, count: 3, at }));
      return describeNote(toGroup(create('reading', dropped, { redeliveries })), englishFormatter) ?? '';
    };
    assert.match(describeRetries(1, 2, 3, 4, 5), /retries: orders-0@2, orders-0@3, orders-0@4\.$/);
    assert.match(describeRetries(0, 1, 2, 3, 4), /retries: orders-0@0, orders-0@2, orders-0@3, …\.$/);
  });

  it('links to the dropped message, or to the next one of the worst partition that has one', () => {
    const find = (...partitions: readonly PartitionProgress[]): unknown =>
      findNotableMessage(toGroup(...partitions));
    assert.deepEqual(find(create('caught-up', dropped)), { ...orders, offset: 1 });
    assert.deepEqual(find(create('reading'), create('stopped')), { ...orders, partition: 1, offset: 5 });
    assert.equal(find(create('reading', received)), undefined);
    assert.equal(
      find(create('stopped', left, { next: undefined }), create('unassigned', unsubscribed), fine),
      undefined,
    );
    assert.equal(findNotableMessage(undefined), undefined);
  });
});

describe('The warning, label and idle reason of a progress', () => {
  for (const [progress, expected] of [
    [fine, ''],
    [create('reading', received), ''],
    [create('reading', { ...received, isSilent: true }), '!, no heartbeats, silent'],
    [create('reading', { type: 'lagGrowing', at }), '!, falling behind'],
    [create('reading', { ...dropped, type: 'redelivered' }), '!, received again'],
    [create('waiting-for-transaction'), '!, waiting for a transaction'],
    [create('waiting-for-transaction', { type: 'paused', at, settings: [] }), 'paused in debugger, paused'],
    [create('waiting-for-transaction', { type: 'held', at, settings: [] }), 'possibly paused, paused'],
    [create('waiting-for-transaction', { type: 'possiblyPaused', at, settings: [] }), 'possibly paused'],
    [create('rebalancing'), 'rebalancing'],
    [create('unassigned', unsubscribed), 'not subscribed, unsubscribed'],
    [create('unassigned', { type: 'noOwner' }), '!, unassigned'],
    [create('unassigned', { type: 'noOwner' }, { waiting: 0 }), 'unassigned'],
    [create('unassigned', { type: 'noPartitions', topics: ['orders'] }, { waiting: 0 }), '!, unassigned'],
    [create('unassigned', { type: 'noPartitions', topics: [], isIdle: true }), 'unassigned'],
    [create('stopped', { type: 'noMembers', at }), 'stopped, left'],
    [create('stopped', { type: 'noMembers', at: undefined }), 'stopped'],
    [create('stopped', { type: 'disconnected', at }), '!, stopped, disconnected'],
    [create('stopped', { ...left, cause: 'removed' }), 'stopped, removed'],
  ] as const) {
    it(`are "${expected}" for ${progress.status} with ${progress.fact?.type ?? 'no fact'}`, () => {
      const parts = [
        needsAttention(progress) && '!',
        describeNotableStatus(progress, englishFormatter),
        findIdleReason(progress.fact),
      ];
      assert.equal(parts.filter(Boolean).join(', '), expected);
    });
  }

  it('do not warn of an unknown progress', () => {
    assert.equal(needsAttention(undefined), false);
  });
});

describe('The obstacle to a condition', () => {
  const group = fakeGroup('billing', [fakeMember('app', orders), fakeMember('idle')]);

  it('is a missing member, a rebalance or a missing assignment', () => {
    assert.equal(checkAssignment(group), undefined);
    assert.match(checkAssignment({ ...group, members: [] }) ?? '', /Start a consumer/);
    assert.match(checkAssignment({ ...group, state: 'Assigning' }) ?? '', /rebalance has not finished/);
    assert.match(
      checkAssignment({ ...group, members: [fakeMember('idle')] }) ?? '',
      /No partition is assigned/,
    );
  });

  it('is the lag of an owned or subscribed partition, with its note', () => {
    const check = (...partitions: readonly PartitionProgress[]): string =>
      checkCaughtUp(group, toGroup(...partitions), englishFormatter) ?? 'none';
    const unowned = create('unassigned', { type: 'noOwner' }, { isOwned: false, waiting: undefined });
    assert.equal(check(fine, { ...unowned, waiting: 0 }, { ...unowned, topic: 'former' }), 'none');
    assert.match(check(fine, create('reading')), /of orders-1 \(lag 1\)\.$/);
    assert.match(check(unowned), /\(lag unknown\)\. orders-0: No member of the group reads/);
  });

  it('lists ten items', () => {
    assert.match(formatList([...'abcdefghij']), /^a, .*, j$/);
    assert.match(formatList([...'abcdefghijk']), /^a, .*, j and 1 more$/);
  });
});
