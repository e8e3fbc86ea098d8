/** The assignor of tasks: everything is assigned, evenly, near its state, and little moves. */
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { type AssignableMember, assignTasks } from '../../../../src/broker/group/streams/stickyAssignor.ts';
import { groupBySubtopology, noTasks, type Tasks } from '../../../../src/broker/group/streams/tasks.ts';

const reading = { subtopologyId: '0', tasks: 4, isStateful: false };
const counting = { subtopologyId: '1', tasks: 4, isStateful: true };
const noOffsets: ReadonlyMap<string, number> = new Map();

/** `a b b`: threads of two instances, the second with two. */
function threads(instances: string, before: ReadonlyMap<string, Tasks> = new Map()): AssignableMember[] {
  return instances.split(' ').map((processId, index) => {
    const memberId = `${processId}${index}`;
    return { memberId, processId, previousTasks: before.get(memberId) ?? noTasks, offsets: noOffsets };
  });
}

const shown = (tasks: Iterable<string>): string =>
  groupBySubtopology(tasks)
    .map(({ subtopologyId, partitions }) => `${subtopologyId}:${partitions.join('')}`)
    .join(' ');

const actives = (assigned: ReadonlyMap<string, Tasks>): string[] =>
  Array.from(assigned.values(), ({ active }) => shown(active));

const copies = (assigned: ReadonlyMap<string, Tasks>): string[] =>
  Array.from(assigned.values(), ({ standby }) => shown(standby));

describe('the assignor of tasks', () => {
  it('gives each thread a part of each subtopology', () => {
    const first = assignTasks(threads('a'), [reading, counting], 0);
    assert.deepEqual(actives(first), ['0:0123 1:0123']);
    const second = assignTasks(threads('a b', first), [reading, counting], 0);
    assert.deepEqual(actives(second), ['0:01 1:01', '0:23 1:23']);
  });

  it('keeps copies of states only, and in other instances', () => {
    const assigned = assignTasks(threads('a a b'), [reading, counting], 1);
    const [first, second, other] = [...assigned.values()];
    assert.ok(first && second && other);
    const inA = new Set([...first.active, ...second.active, ...first.standby, ...second.standby]);
    assert.equal(inA.size, first.active.size + second.active.size + first.standby.size + second.standby.size);
    assert.deepEqual(
      copies(assignTasks(threads('a a'), [counting], 1)),
      ['', ''],
      'there is no other instance',
    );
  });

  it('lets who has a copy take over', () => {
    const three = [{ ...counting, tasks: 3 }];
    const before = assignTasks(threads('a b c'), three, 1);
    const [lost = ''] = before.get('a0')?.active ?? [];
    const left = threads('a b c', before).slice(1);
    const keeper = left.find((thread) => thread.previousTasks.standby.has(lost));
    assert.ok(keeper);
    assert.ok(assignTasks(left, three, 0).get(keeper.memberId)?.active.has(lost));
  });

  it('prefers, of two old states on disks, the one that is nearer to the end', () => {
    const [a, b] = threads('a b');
    assert.ok(a && b);
    const one = [{ ...counting, tasks: 1 }];
    const far = { ...a, offsets: new Map([['1:0', 10]]) };
    const near = { ...b, offsets: new Map([['1:0', 90]]) };
    assert.deepEqual(actives(assignTasks([far, near], one, 0)), ['', '1:0']);
  });

  it('is whole and even, and settles, whoever comes and goes', () => {
    const instance = fc.constantFrom('a', 'b', 'c', 'd');
    const names = fc.array(instance, { minLength: 1, maxLength: 6 });
    const parts = fc.record({ tasks: fc.integer({ min: 1, max: 7 }), isStateful: fc.boolean() });
    const subtopologies = fc.array(parts, { minLength: 1, maxLength: 3 });
    fc.assert(
      fc.property(
        fc.array(names, { minLength: 1, maxLength: 4 }),
        subtopologies,
        fc.nat(2),
        (rounds, all, replicas) => {
          const topology = all.map((each, index) => ({ subtopologyId: String(index), ...each }));
          const count = topology.reduce((sum, { tasks }) => sum + tasks, 0);
          let before: ReadonlyMap<string, Tasks> = new Map();
          for (const round of rounds) {
            before = assignTasks(threads(round.join(' '), before), topology, replicas);
            const given = [...before.values()].flatMap(({ active }) => [...active]);
            assert.deepEqual([given.length, new Set(given).size], [count, count]);
            const most = Math.max(...Array.from(before.values(), ({ active }) => active.size));
            assert.ok(
              most <= Math.ceil(count / new Set(round).size),
              'no more than an even share of its instance',
            );
          }
          const again = (given: ReadonlyMap<string, Tasks>) =>
            assignTasks(threads(rounds.at(-1)?.join(' ') ?? '', given), topology, replicas);
          const settled = again(again(again(before)));
          assert.deepEqual(actives(again(settled)), actives(settled), 'the assignment does not oscillate');
        },
      ),
    );
  });
});
