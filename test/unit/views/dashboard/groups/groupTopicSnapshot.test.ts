import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import { assignMemberNames, shortClientId } from '../../../../../src/client/groups/members.ts';
import type { GroupMember } from '../../../../../src/client/model.ts';
import {
  createLagSample,
  listGroupTopics,
} from '../../../../../src/views/dashboard/groups/groupTopicSnapshot.ts';
import { diffMembers, toMemberEvents } from '../../../../../src/views/dashboard/groups/memberChanges.ts';
import { toHeadlineText } from '../../../../../src/views/dashboard/groups/statusText.ts';
import { detail, sampleGroupTopicSnapshot, topic, topicName } from '../../../webview/fixtures/sampleData.ts';
import { withProgress } from '../withProgress.ts';

function member(memberId: string, clientId: string): GroupMember {
  return { memberId, clientId, host: '/127.0.0.1', assignment: [] };
}

describe('group snapshot', () => {
  const snapshot = sampleGroupTopicSnapshot();

  it('sorts partitions by number and consumers by name', () => {
    assert.deepEqual(
      snapshot.partitions.map((row) => row.partition),
      [0, 1, 2],
    );
    assert.deepEqual(
      snapshot.consumers.map((row) => row.name),
      ['billing-1', 'practice-2', 'practice-3', 'practice-4', 'practice-5'],
    );
  });

  it('keeps the row order when partitions are reassigned', () => {
    const [first, second, ...rest] = detail.members;
    assert.ok(first !== undefined && second !== undefined);
    const swapped = [
      { ...second, assignment: first.assignment },
      { ...first, assignment: second.assignment },
      ...rest,
    ];
    const after = sampleGroupTopicSnapshot({ members: swapped });
    assert.deepEqual(
      after.consumers.map((row) => row.name),
      snapshot.consumers.map((row) => row.name),
    );
    assert.deepEqual(after.partitions[0]?.owners, ['practice-2']);
    assert.deepEqual(after.partitions[2]?.owners, ['billing-1']);
  });

  it('marks practice consumers, their rate limits and idle consumers', () => {
    assert.deepEqual(
      snapshot.consumers.map((row) => [row.practice, row.messagesPerSecond, row.partitions.length]),
      [
        [false, null, 1],
        [true, 50, 1],
        [true, 21, 1],
        [true, 50, 0],
        [true, 50, 0],
      ],
    );
  });

  it('shows the rate across whole batches instead of the sampled one', () => {
    const pace = { processedPerSecond: 1.1, arrivingPerSecond: 0, catchUpMs: 100_000, advice: undefined };
    const slow = sampleGroupTopicSnapshot({}, { pace });
    assert.equal(slow.progress?.note, 'It catches up in about 2 min.');
    assert.deepEqual([slow.processedPerSecond?.toFixed(1), slow.publishedPerSecond], ['3.3', 0]);
    assert.deepEqual([slow.pace, slow.consumers[0]?.perSecond], [null, 1.1]);
    assert.equal(slow.trend.kind, 'rising', 'The trend follows the sampled lag, not these rates.');
  });

  it('shows the trend of each partition in its own row', () => {
    // Only the consumer of partition 1 is too slow.
    assert.deepEqual(
      snapshot.partitions.map((row) => row.trend.kind),
      ['steady', 'rising', 'steady'],
    );
  });

  it('shows the offsets from which the lag was measured', () => {
    const measured = { offsets: { end: 26, committed: 24 }, from: 24, waiting: 2 };
    const [row] = sampleGroupTopicSnapshot({}, measured).partitions;
    assert.deepEqual([row?.end, row?.committed, row?.lag, row?.offsetLag], [26, 24, 2, 2]);
  });

  it('shows the waiting messages as lag, and has no time lag behind a marker', () => {
    const { lag, timeLagMs, partitions, message } = sampleGroupTopicSnapshot(
      {},
      { status: 'caught-up', waiting: 0 },
    );
    assert.deepEqual([lag, timeLagMs, message], [0, 0, null]);
    assert.deepEqual([partitions[0]?.lag, partitions[0]?.offsetLag], [0, 12]);
  });

  it('shows the status and note of a failing group, and leads to its next message', () => {
    const fact = { type: 'redelivered', offset: 7, count: 10, at: 0 } as const;
    const failing = { status: 'retrying', isFine: false, fact, next: 7, position: 9, waiting: 2 } as const;
    const { progress, message, pace, partitions } = sampleGroupTopicSnapshot({}, failing);
    assert.deepEqual([progress?.label, progress?.isWarning, pace], ['retrying', true, null]);
    assert.match(progress?.note ?? '', /Received offset 7 repeatedly \(10 times\)/);
    assert.deepEqual([message, partitions[0]?.position], [{ topic: topicName, partition: 0, offset: 7 }, 9]);
    const retried = sampleGroupTopicSnapshot(
      {
        partitions: [
          {
            topic: topicName,
            partition: 0,
            start: 0,
            end: 9,
            committed: 7,
            lag: 2,
            removed: 0,
            memberId: undefined,
          },
        ],
      },
      { ...failing, redeliveries: [{ ...fact, hasSeek: true }] },
    );
    assert.deepEqual([retried.canSkipMessage, retried.suspectsNote], [true, undefined]);
    const restarted = sampleGroupTopicSnapshot({}, failing);
    assert.equal(restarted.canSkipMessage, false);
    assert.match(restarted.suspectsNote ?? '', /partition 0, offsets 7 to 8/);
    assert.equal(snapshot.canSkipMessage, false);
  });

  it('leads to a message that the group has retried and then committed', () => {
    const fact = { type: 'redeliveredAndCommitted', offset: 7, count: 10, at: 0 } as const;
    const { progress, message } = sampleGroupTopicSnapshot({}, { status: 'caught-up', isFine: false, fact });
    assert.deepEqual([progress?.isWarning, message?.offset], [true, 7]);
  });

  it('counts the other repeated messages instead of listing their offsets', () => {
    const others = [3, 5].map((offset) => ({ topic: topicName, partition: 0, offset }));
    const fact = { type: 'redeliveredAndCommitted', offset: 7, count: 10, at: 0, others } as const;
    const { progress } = sampleGroupTopicSnapshot({}, { status: 'caught-up', isFine: false, fact });
    assert.match(progress?.note ?? '', /past it\. Other messages received repeatedly: at least 2\.$/);
  });

  it('shows no lag and no status if the progress is unknown', () => {
    const { lag, progress, pace } = sampleGroupTopicSnapshot({ progress: undefined });
    assert.deepEqual([lag, progress, pace], [null, null, null]);
  });

  it('includes a Kafka Streams topology and its missing topics', () => {
    const subtopology = {
      id: '0',
      sourceTopics: [topicName, 'missing'],
      repartitionTopics: [],
      changelogTopics: [],
    };
    const after = sampleGroupTopicSnapshot({ type: 'streams', topology: [subtopology] });
    assert.deepEqual(after.topology, [{ ...subtopology, missing: ['missing'] }]);
    assert.equal(after.canRemove, false);
  });

  it('omits per-consumer rates for a share group and lists all consumers of a partition', () => {
    const members = ['a', 'b'].map((id) => ({
      ...member(id, id),
      assignment: [{ topic: topicName, partitions: [0] }],
    }));
    const after = sampleGroupTopicSnapshot({ type: 'share', members });
    assert.deepEqual(
      after.consumers.map(({ perSecond }) => perSecond),
      [null, null],
    );
    assert.deepEqual(after.partitions[0]?.owners, ['a', 'b']);
  });

  it('allows removing only members that Kafka can remove', () => {
    const canRemove = (type: 'classic' | 'consumer' | 'share', members = [member('a', 'a')]): boolean =>
      sampleGroupTopicSnapshot({ type, members }).canRemove;
    assert.equal(canRemove('classic'), true);
    assert.equal(canRemove('consumer'), true);
    assert.equal(canRemove('consumer', []), false);
    assert.equal(canRemove('share'), false);
  });

  it('does not count a consumer of another topic as idle', () => {
    const otherTopicMember = { ...member('m', 'other'), assignment: [{ topic: 'x.y', partitions: [0, 1] }] };
    const row = sampleGroupTopicSnapshot({ members: [otherTopicMember] }).consumers[0];
    assert.equal(row?.otherTopicPartitions, 2);
    assert.deepEqual(row?.partitions, []);
  });
});

describe('toHeadlineText', () => {
  it('separates the advice for a slow group from its note', () => {
    const advice = { type: 'addConsumers', partitionCount: 3 } as const;
    const pace = { processedPerSecond: 1, arrivingPerSecond: 2, catchUpMs: undefined, advice };
    const progress = withProgress(detail, { status: 'reading' }).progress ?? assert.fail();
    const text = toHeadlineText({ ...progress, pace }, null, englishFormatter);
    assert.match(text.note, /It does not catch up at this rate\.$/);
    assert.match(text.advice ?? '', /^More consumers would help/);
  });

  it('counts the messages of a batch only if the chart does not', () => {
    const fact = { type: 'slowOrBlocked', count: 50, isReceived: true, isOverdue: false } as const;
    const progress = withProgress(detail, { status: 'not-committing', fact }).progress ?? assert.fail();
    assert.match(toHeadlineText(progress, 50, englishFormatter).note, /^Until a consumer commits/);
    assert.match(toHeadlineText(progress, null, englishFormatter).note, /received 50 messages/);
  });
});

describe('createLagSample', () => {
  it("uses the topic's end offsets for partitions that the group does not report", () => {
    const [first] = detail.partitions;
    assert.ok(first !== undefined);
    const sample = createLagSample(
      withProgress({ ...detail, partitions: [first] }, { waiting: 5, oldestAgeMs: 40 }),
      topic,
      new Map([[1, 77]]),
      5,
    );
    assert.deepEqual(sample, {
      at: 5,
      lags: [5, undefined, undefined],
      received: [undefined, undefined, undefined],
      owners: [0, undefined, undefined],
      stopped: [false, false, false],
      ages: [40, undefined, undefined],
      ends: [20_512, 77, undefined],
      committed: [20_500, undefined, undefined],
      processedPerSecond: undefined,
    });
  });

  it('has no rate while a batch hides it', () => {
    const fact = { type: 'slowOrBlocked', count: 50, isReceived: true, isOverdue: false } as const;
    assert.equal(
      createLagSample(withProgress(detail, { fact }), topic, new Map(), 5).processedPerSecond,
      null,
    );
  });

  it('measures a share group by its reported lag, not by its start offset', () => {
    const [first] = detail.partitions;
    assert.ok(first !== undefined);
    const partitions = [{ ...first, committed: undefined, startOffset: 20_000, lag: 3 }];
    const sample = createLagSample({ ...detail, type: 'share', partitions }, topic, new Map(), 5);
    assert.deepEqual(sample.committed, [20_509, undefined, undefined]);
  });
});

describe('group members', () => {
  it('shortens Kafka Streams client IDs to instance and thread', () => {
    const instance = 'word-count-093ff89e-c834-4a94-a9e0-fff6dc6c1d61';
    assert.equal(shortClientId(`${instance}-StreamThread-1-consumer`), '093f…Thread-1');
    assert.equal(shortClientId('counter-a-StreamThread-12-consumer'), 'counter-a-Thread-12');
    assert.equal(shortClientId('orders-consumer'), 'orders-consumer');
  });

  it('names members by client ID and numbers duplicates', () => {
    const names = assignMemberNames([
      member('b', 'app'),
      member('a', 'app'),
      member('c', 'other'),
      member('d', ''),
    ]);
    assert.deepEqual(Object.fromEntries(names), { a: 'app #1', b: 'app #2', c: 'other', d: 'd' });
  });

  it("keeps a consumer's number while others join, leave and are identified", () => {
    const name = (...members: readonly GroupMember[]) => Object.fromEntries(assignMemberNames(members));
    const [first, second, third, fourth] = ['m9', 'm5', 'm1', 'm0'].map((id) => member(id, 'app'));
    assert.ok(first && second && third && fourth);
    assert.deepEqual(name(first), { m9: 'app' });
    assert.deepEqual(name(second, first), { m9: 'app #1', m5: 'app #2' });
    assert.deepEqual(name(third, second, first), { m9: 'app #1', m5: 'app #2', m1: 'app #3' });
    assert.deepEqual(name(third, second), { m5: 'app #2', m1: 'app #3' });
    const identified = [second, third].map((known) => ({ ...known, program: 'shop' }));
    assert.deepEqual(name(...identified, fourth), { m5: 'shop #2', m1: 'shop #3', m0: 'app' });
    assert.deepEqual(name(...identified, { ...fourth, program: 'shop' }).m0, 'shop #1');
  });

  it('emits events when members join and leave, with a program that is identified later', () => {
    const changes = diffMembers(
      [member('a', 'one'), member('b', 'two')],
      [member('b', 'two'), member('c', 'three')],
      9,
    );
    const findMember = (memberId: string) => (memberId === 'c' ? 'billing' : undefined);
    const events = toMemberEvents(changes, { findMember, findProcess: () => undefined });
    assert.deepEqual(events, [
      { at: 9, kind: 'left', names: ['one'] },
      { at: 9, kind: 'joined', names: ['billing'] },
    ]);
  });

  it("lists a group's topics from its assignments and commits", () => {
    const other = { ...member('x', 'x'), assignment: [{ topic: 'a.first', partitions: [0] }] };
    assert.deepEqual(listGroupTopics({ ...detail, members: [other] }), ['a.first', topicName]);
  });

  it('lists the topic of a consumer that has crashed before its first commit', () => {
    const crashed = { ...withProgress(detail), members: [], partitions: [] };
    assert.deepEqual(listGroupTopics(crashed), [topicName]);
  });
});
