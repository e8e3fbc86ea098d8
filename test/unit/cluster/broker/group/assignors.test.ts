/** Tests that the KIP-848 assignors produce complete, balanced and sticky assignments. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Assignor, Subscriber } from '../../../../../src/cluster/broker/group/consumer/assignor.ts';
import { groupByTopic } from '../../../../../src/cluster/broker/group/consumer/partitions.ts';
import { assignRanges } from '../../../../../src/cluster/broker/group/consumer/rangeAssignor.ts';
import { assignUniformly } from '../../../../../src/cluster/broker/group/consumer/uniformAssignor.ts';
import { partitionKey } from '../../../../../src/cluster/broker/partitionKey.ts';

const topics = ['a', 'b', 'c'].map((id, index) => ({ id, partitions: [4, 4, 3][index] ?? 0 }));
const noPartitions: ReadonlySet<string> = new Set();

function subscribers(...subscriptions: readonly string[]): Subscriber[] {
  return subscriptions.map((names, index) => ({
    memberId: `m${index}`,
    topics: topics.filter(({ id }) => names.includes(id)),
    previousTarget: noPartitions,
  }));
}

/** Assigns twice, passing the first result as the previous target of the second round. */
function reassign(assign: Assignor, before: readonly Subscriber[], subscriptions: readonly string[]) {
  const previous = assign(before);
  return assign(
    subscribers(...subscriptions).map((subscriber) => ({
      ...subscriber,
      previousTarget: previous.get(subscriber.memberId) ?? noPartitions,
    })),
  );
}

const formatAssignment = (assigned: ReadonlyMap<string, ReadonlySet<string>>): string[] =>
  Array.from(assigned.values(), (keys) =>
    groupByTopic([...keys].sort())
      .map(({ topicId, partitions }) => `${topicId}${partitions.join('')}`)
      .join(' '),
  );

describe('range', () => {
  it('gives each member the same partition numbers of every topic', () => {
    assert.deepEqual(formatAssignment(assignRanges(subscribers('ab', 'ab'))), ['a01 b01', 'a23 b23']);
    assert.deepEqual(formatAssignment(assignRanges(subscribers('abc', 'ab', 'a'))), [
      'a01 b01 c012',
      'a2 b23',
      'a3',
    ]);
  });

  it('keeps existing assignments where possible', () => {
    assert.deepEqual(formatAssignment(reassign(assignRanges, subscribers('a'), ['a', 'a'])), ['a01', 'a23']);
    assert.deepEqual(formatAssignment(reassign(assignRanges, subscribers('a', 'a'), ['a', 'a', 'a'])), [
      'a01',
      'a2',
      'a3',
    ]);
  });
});

describe('uniform', () => {
  it('balances partitions across all topics', () => {
    const sizes = [...assignUniformly(subscribers('abc', 'abc', 'abc')).values()].map(({ size }) => size);
    assert.deepEqual(sizes.sort(), [3, 4, 4]);
  });

  it('moves as few partitions as possible', () => {
    const before = subscribers('abc', 'abc', 'abc');
    const first = assignUniformly(before);
    const second = reassign(assignUniformly, before, ['abc', 'abc', 'abc', 'abc']);
    const stayed = [...first].flatMap(([memberId, keys]) =>
      [...keys].filter((key) => second.get(memberId)?.has(key)),
    );
    assert.equal(stayed.length, 11 - (second.get('m3')?.size ?? 0));
  });

  it('gives new members consecutive partitions', () => {
    assert.deepEqual(formatAssignment(assignUniformly(subscribers('a', 'a'))), ['a01', 'a23']);
    const assigned = reassign(assignUniformly, subscribers('ab'), ['ab', 'ab']);
    assert.deepEqual(formatAssignment(assigned), ['a0123', 'b0123']);
  });

  it('takes the highest partitions from an owner, and leaves it the remainder', () => {
    assert.deepEqual(formatAssignment(reassign(assignUniformly, subscribers('c'), ['c', 'c'])), [
      'c01',
      'c2',
    ]);
    const assigned = reassign(assignUniformly, subscribers('ac'), ['ac', 'a']);
    assert.deepEqual(formatAssignment(assigned), ['a0 c012', 'a123']);
  });

  it('balances members with different subscriptions', () => {
    const sizes = Array.from(assignUniformly(subscribers('a', 'ab', 'b')).values(), ({ size }) => size);
    assert.deepEqual(sizes.sort(), [2, 3, 3]);
  });
});

for (const [name, assign] of Object.entries({ range: assignRanges, uniform: assignUniformly })) {
  it(`${name} assigns every partition to exactly one subscriber, for any previous assignment`, async () => {
    const subscriptions = fc.array(fc.subarray(['a', 'b', 'c']), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(subscriptions, subscriptions, (before, after) => {
        const names = after.map((ids) => ids.join(''));
        const assigned = reassign(assign, subscribers(...before.map((ids) => ids.join(''))), names);
        const subscribed = topics.filter(({ id }) => names.some((ids) => ids.includes(id)));
        const expected = subscribed.flatMap(({ id, partitions }) =>
          Array.from({ length: partitions }, (_, index) => partitionKey(id, index)),
        );
        assert.deepEqual([...assigned.values()].flatMap((keys) => [...keys]).sort(), expected.sort());
        for (const { memberId, topics: own } of subscribers(...names)) {
          for (const { topicId } of groupByTopic(assigned.get(memberId) ?? [])) {
            assert.ok(own.some(({ id }) => id === topicId));
          }
        }
      }),
    );
  });
}
