import assert from 'node:assert/strict';
import type { Subscriber } from '../../../../../../src/cluster/broker/group/consumer/assignor.ts';
import { simpleAssignor } from '../../../../../../src/cluster/broker/group/share/simpleAssignor.ts';

const topic = (id: string, partitions: number) => ({ id, partitions });

function subscribers(
  count: number,
  topics: Subscriber['topics'],
  before: readonly string[][] = [],
): Subscriber[] {
  return Array.from({ length: count }, (_, index) => ({
    memberId: `m${index}`,
    topics,
    previousTarget: new Set(before[index]),
  }));
}

function assign(all: readonly Subscriber[]): readonly string[][] {
  return Array.from(simpleAssignor(all).values(), (share) => [...share].sort());
}

describe('simpleAssignor', () => {
  it('gives each partition to one member if there are enough partitions', () => {
    assert.deepEqual(assign(subscribers(2, [topic('a', 4)])), [
      ['a:0', 'a:2'],
      ['a:1', 'a:3'],
    ]);
  });

  it('shares partitions if there are more members than partitions', () => {
    for (const [members, partitions] of [
      [3, 1],
      [3, 2],
      [7, 3],
      [5, 4],
    ] as const) {
      const all = assign(subscribers(members, [topic('a', partitions)]));
      assert.ok(
        all.every((share) => share.length > 0),
        `${members} members, ${partitions} partitions`,
      );
      assert.equal(new Set(all.flat()).size, partitions);
    }
  });

  it('moves as few partitions as possible when a member joins', () => {
    const before = [['a:0', 'a:1', 'a:2', 'a:3']];
    const [first = [], second = []] = assign(subscribers(2, [topic('a', 4)], before));
    assert.deepEqual(first, ['a:0', 'a:1']);
    assert.deepEqual(second, ['a:2', 'a:3']);
  });

  it('assigns only subscribed topics', () => {
    const [readersOfA, readersOfB] = [subscribers(1, [topic('a', 2)]), subscribers(2, [topic('b', 1)])];
    assert.deepEqual(assign([...readersOfA, ...readersOfB.slice(1)]), [['a:0', 'a:1'], ['b:0']]);
  });
});
