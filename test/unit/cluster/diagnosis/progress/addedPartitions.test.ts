/** Tests the status and the finding of a group that skips messages in added partitions. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import { formatProgressTable } from '../../../../../src/cli/admin/groupRows.ts';
import { describeGroupFacts } from '../../../../../src/client/diagnosis/describeGroupFacts.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { skippedMessages } from '../../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

const client = fakeClient('app', 'kafkajs');
const first = { topic: 'orders', partition: 0 };
const added = [1, 2].map((partition) => ({ topic: 'orders', partition }));

/** The group reads one partition. The topic then gets two more, with three messages each. */
function addPartitions(groupId = 'shipping') {
  const cluster = new FakeCluster(skippedMessages);
  let member = fakeMember('app', first);
  const run = (seconds: number): readonly string[] => {
    cluster.run();
    cluster.now += seconds * 1_000;
    cluster.observe({ type: 'memberActive', client, groupId, memberId: member.memberId });
    return cluster.run().map(({ message }) => message);
  };
  const commit = (offset: number | undefined): void => {
    const offsets = offset === undefined ? [] : added.map((partition) => ({ ...partition, offset }));
    cluster.groups = [fakeGroup(groupId, [member], [{ ...first, offset: 0 }, ...offsets])];
  };
  const join = (offset: number, committed?: number): void => {
    member = { ...fakeMember('app', first, ...added), memberId: `app-${cluster.now}` };
    commit(committed);
    cluster.observe({ type: 'memberActive', client, groupId, memberId: member.memberId });
    for (const partition of added) {
      cluster.observe({ type: 'offsetRead', client, groupId, ...partition, offset: committed });
      cluster.observe({ type: 'fetched', client, ...partition, offset });
    }
  };
  cluster.createTopic('orders');
  commit(undefined);
  run(1);
  cluster.topics = [];
  cluster.createTopic('orders', 3);
  for (const partition of added) cluster.append(partition, {}, {}, {});
  const readGroups = () => cluster.progress.update(cluster, cluster.groups).groups;
  return { cluster, run, commit, join, readGroups };
}

describe('added partitions', () => {
  it('reports the total and the cause, also after the group has committed', () => {
    const { run, commit, join, readGroups } = addPartitions();
    join(3);
    commit(3);
    assert.match(run(10).join(), /^Partitions were added to orders, .* Skipped messages: 6\.$/);
    assert.deepEqual(describeGroupFacts(readGroups(), englishFormatter), [
      'Group "shipping": skipped messages, lag 0. Partitions were added, and it started at their end. Skipped messages: 6.',
    ]);
    assert.ok(needsAttention(readGroups()[0]));
  });

  it('has one note with the total below the table of a terminal', () => {
    const { run, join, readGroups } = addPartitions();
    join(3);
    run(10);
    const [progress] = readGroups();
    assert.ok(progress);
    const group = {
      groupId: 'shipping',
      state: 'Stable',
      protocol: '',
      protocolType: 'consumer',
      coordinator: 1,
      members: [],
      partitions: [],
      progress,
    } as const;
    const table = formatProgressTable([group], { columns: 200, isColoured: false });
    assert.deepEqual(table.match(/Skipped messages: \d+/g), ['Skipped messages: 6']);
  });

  it('reports a group that was stopped while they were added', () => {
    const { cluster, run, join } = addPartitions();
    cluster.groups = [fakeGroup('shipping', [], [{ ...first, offset: 0 }])];
    run(1);
    join(3);
    assert.match(run(10).join(), /^Partitions were added to orders/);
  });

  it('ends the warning after an offset reset', () => {
    const { run, commit, join } = addPartitions();
    join(3);
    assert.equal(run(10).length, 1);
    commit(0);
    assert.deepEqual(run(1), []);
  });

  it('keeps the warning during an early restart, and ends it with a later one', () => {
    const { run, join } = addPartitions();
    join(3);
    run(10);
    join(3, 3);
    assert.equal(run(600).length, 1);
    join(3, 3);
    assert.deepEqual(run(1), []);
  });

  it('ignores a start at the beginning, or at an offset that the user has set', () => {
    for (const committed of [undefined, 3]) {
      const { run, join } = addPartitions();
      join(committed ?? 0, committed);
      assert.deepEqual(run(10), []);
    }
  });

  it('ignores a topic that was created again with more partitions', () => {
    const { cluster, run, join } = addPartitions();
    cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    join(3);
    assert.deepEqual(run(10), []);
  });

  it('has no finding for a generated group ID', () => {
    const { run, join } = addPartitions('console-consumer-41234');
    join(3);
    assert.deepEqual(run(10), []);
  });
});
