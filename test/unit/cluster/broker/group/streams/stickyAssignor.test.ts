/** Tests that the Streams task assignor is complete, balanced and sticky, and prefers existing state. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  type AssignableMember,
  assignTasks,
} from '../../../../../../src/cluster/broker/group/streams/stickyAssignor.ts';
import {
  groupBySubtopology,
  noTasks,
  type Tasks,
} from '../../../../../../src/cluster/broker/group/streams/tasks.ts';

const stateless = { subtopologyId: '0', tasks: 4, isStateful: false };
const stateful = { subtopologyId: '1', tasks: 4, isStateful: true };
const noOffsets: ReadonlyMap<string, number> = new Map();

/** Creates one thread per process ID. For example, `a b b` is two instances, the second with two threads. */
function threads(instances: string, before: ReadonlyMap<string, Tasks> = new Map()): AssignableMember[] {
  return instances.split(' ').map((processId, index) => {
    const memberId = `${processId}${index}`;
    return { memberId, processId, previousTasks: before.get(memberId) ?? noTasks, offsets: noOffsets };
  });
}

const formatTasks = (tasks: Iterable<string>): string =>
  groupBySubtopology(tasks)
    .map(({ subtopologyId, partitions }) => `${subtopologyId}:${partitions.join('')}`)
    .join(' ');

const actives = (assigned: ReadonlyMap<string, Tasks>): string[] =>
  Array.from(assigned.values(), ({ active }) => formatTasks(active));

const standbys = (assigned: ReadonlyMap<string, Tasks>): string[] =>
  Array.from(assigned.values(), ({ standby }) => formatTasks(standby));

describe('assignTasks', () => {
  it('spreads each subtopology across the threads', () => {
    const first = assignTasks(threads('a'), [stateless, stateful], 0);
    assert.deepEqual(actives(first), ['0:0123 1:0123']);
    const second = assignTasks(threads('a b', first), [stateless, stateful], 0);
    assert.deepEqual(actives(second), ['0:01 1:01', '0:23 1:23']);
  });

  it('assigns standbys only for stateful tasks, and only on other instances', () => {
    const assigned = assignTasks(threads('a a b'), [stateless, stateful], 1);
    const [first, second, other] = [...assigned.values()];
    assert.ok(first && second && other);
    const inA = new Set([...first.active, ...second.active, ...first.standby, ...second.standby]);
    assert.equal(inA.size, first.active.size + second.active.size + first.standby.size + second.standby.size);
    assert.deepEqual(
      standbys(assignTasks(threads('a a'), [stateful], 1)),
      ['', ''],
      'there is no other instance',
    );
  });

  it('promotes a standby when the active owner leaves', () => {
    const threeTasks = [{ ...stateful, tasks: 3 }];
    const before = assignTasks(threads('a b c'), threeTasks, 1);
    const [lost = ''] = before.get('a0')?.active ?? [];
    const remaining = threads('a b c', before).slice(1);
    const standbyOwner = remaining.find((thread) => thread.previousTasks.standby.has(lost));
    assert.ok(standbyOwner);
    assert.ok(assignTasks(remaining, threeTasks, 0).get(standbyOwner.memberId)?.active.has(lost));
  });

  it('prefers the member whose local state is more recent', () => {
    const [a, b] = threads('a b');
    assert.ok(a && b);
    const singleTask = [{ ...stateful, tasks: 1 }];
    const far = { ...a, offsets: new Map([['1:0', 10]]) };
    const near = { ...b, offsets: new Map([['1:0', 90]]) };
    assert.deepEqual(actives(assignTasks([far, near], singleTask, 0)), ['', '1:0']);
  });

  it('stays complete and balanced, and converges, for any membership changes', async () => {
    const instance = fc.constantFrom('a', 'b', 'c', 'd');
    const names = fc.array(instance, { minLength: 1, maxLength: 6 });
    const parts = fc.record({ tasks: fc.integer({ min: 1, max: 7 }), isStateful: fc.boolean() });
    const subtopologies = fc.array(parts, { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.property(
        fc.array(names, { minLength: 1, maxLength: 4 }),
        subtopologies,
        fc.nat(2),
        (rounds, all, replicas) => {
          const topology = all.map((subtopology, index) => ({
            subtopologyId: String(index),
            ...subtopology,
          }));
          const count = topology.reduce((sum, { tasks }) => sum + tasks, 0);
          let before: ReadonlyMap<string, Tasks> = new Map();
          for (const round of rounds) {
            before = assignTasks(threads(round.join(' '), before), topology, replicas);
            const assignment = [...before.values()].flatMap(({ active }) => [...active]);
            assert.deepEqual([assignment.length, new Set(assignment).size], [count, count]);
            const maxActive = Math.max(...Array.from(before.values(), ({ active }) => active.size));
            assert.ok(
              maxActive <= Math.ceil(count / new Set(round).size),
              'no more than an even share of its instance',
            );
          }
          const reassign = (assignment: ReadonlyMap<string, Tasks>) =>
            assignTasks(threads(rounds.at(-1)?.join(' ') ?? '', assignment), topology, replicas);
          const settled = reassign(reassign(reassign(before)));
          assert.deepEqual(actives(reassign(settled)), actives(settled), 'the assignment does not oscillate');
        },
      ),
    );
  });
});
