/** Tests the status, the finding and the deliveries of a group whose commit is below the log start offset. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import { listGroupRecords } from '../../../../../src/cluster/diagnosis/history/groupRecord.ts';
import { describeStatus } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { skippedMessages } from '../../../../../src/cluster/diagnosis/rules/skippedMessages.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

const loans = { topic: 'loans', partition: 0 };
const groupId = 'fines-20270';
const skipped = ['skipped messages', '2', 'skipped'];

/**
 * Plays steps such as `fetch 2`. The partition ends at 7, and the group has committed 2. `remove` moves the
 * log start offset. Returns the status, the count of the finding, and the delivery state of offset 6.
 */
function play(script: string, updatesAfterEachStep: boolean): readonly (string | undefined)[] {
  const cluster = new FakeCluster(skippedMessages);
  let client = fakeClient('app', 'java');
  let members: ReturnType<typeof fakeMember>[] = [];
  let committed = 2;
  const commit = (offset: number, sender = client): void => {
    cluster.observe({ type: 'commitSent', client: sender, groupId, ...loans, offset });
    committed = offset;
  };
  const readOffset = (): void =>
    cluster.observe({
      type: 'offsetRead',
      client,
      groupId,
      ...loans,
      offset: committed < 0 ? undefined : committed,
    });
  const steps: Record<string, (offset: number) => unknown> = {
    commit,
    readOffset,
    reset: (offset) => commit(offset, fakeClient('eddy', 'eddy', 500)),
    remove: (start) => cluster.ranges.set('loans-0', { start, end: 7, lastStable: 7 }),
    fetch: (offset) => cluster.observe({ type: 'fetched', client, ...loans, offset }),
    receive: (until) => cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...loans, until }] }),
    update: () => cluster.run(),
    join: () => {
      client = fakeClient('app', 'java', client.connectionId + 1);
      const memberId = `app-${client.connectionId}`;
      members = [{ ...fakeMember('app', loans), memberId }];
      cluster.observe({ type: 'memberActive', client, groupId, memberId });
      readOffset();
    },
    reconnect: () => {
      members = [{ ...fakeMember('app', loans), memberId: 'app-0' }];
      cluster.observe({ type: 'memberActive', client, groupId, memberId: 'app-0' });
    },
    publish: () => cluster.append(loans, {}),
    stop: () => {
      members = [];
      cluster.observe({ type: 'disconnected', client });
    },
  };
  cluster.createTopic('loans');
  cluster.append(loans, {}, {}, {}, {}, {}, {}, {});
  cluster.progress.deliveries.addAppend({ ...loans, leaderEpoch: 0, firstOffset: 0 });
  for (const step of script.split(', ')) {
    const [name = '', offset] = step.split(' ');
    cluster.now += 100;
    (steps[name] ?? assert.fail(name))(Number(offset));
    const offsets = [{ ...loans, offset: committed }];
    cluster.groups = [fakeGroup(groupId, members, offsets)];
    if (updatesAfterEachStep) cluster.run();
  }
  cluster.now += 100;
  const [progress] = cluster.progress.update(cluster, cluster.groups).groups;
  const [finding] = cluster.run(10);
  const [record] = listGroupRecords(loans, cluster.progress, cluster.groups);
  return [
    progress && describeStatus(progress, englishFormatter),
    finding?.message.replace(/^A purge .* skipped: (\d+)\.$/, '$1'),
    record?.read(6, false)?.state,
  ];
}

describe('a commit below the log start offset', () => {
  const skip = 'remove 5, join, fetch 2, fetch 7';
  const read = 'fetch 2, fetch 5, receive 7, fetch 7, commit 7';
  const cases = {
    'reports a consumer that continues at the end': [skip, skipped],
    'reports it after its commit': [`${skip}, commit 7`, skipped],
    'reports a client that commits first': ['remove 5, join, fetch 2, commit 7, fetch 7', skipped],
    'reports a client that checks the range first': ['remove 5, join, fetch 7', skipped],
    'reports a client that clears its commit': [
      'remove 5, join, fetch 2, commit -1, readOffset, fetch 7',
      skipped,
    ],
    'reports a running consumer': ['join, fetch 2, receive 3, commit 3, remove 5, fetch 3, fetch 7', skipped],
    'reports it while it processes a new message': [`${skip}, update, publish, receive 8`, skipped],
    'does not hide the retries of a new message': [
      `${skip}, update, publish, receive 8, fetch 7, receive 8, fetch 7, receive 8, commit 8`,
      ['committed after retries', '2', 'skipped'],
    ],
    'ignores a position from before a restart of the cluster': [
      'remove 5, reconnect, fetch 7, update, commit 7',
      ['caught up', undefined, 'skipped'],
    ],
    'ignores a consumer that continues at the start': [
      `remove 5, join, ${read}`,
      ['caught up', undefined, 'committed'],
    ],
    'ignores messages that were received before': [
      'join, fetch 2, receive 7, remove 5, fetch 7',
      ['reading', undefined, 'received'],
    ],
    'ignores a purge behind a consumer that has restarted since the last update': [
      'join, fetch 2, update, receive 7, commit 7, remove 5, stop, join, fetch 7',
      ['caught up', undefined, 'committed'],
    ],
    'ignores a reset to the end': [
      'remove 5, update, reset 7, join, fetch 7',
      ['caught up', undefined, 'skipped'],
    ],
    'ignores a commit that was cleared on purpose': [
      'remove 5, reset -1, update, join, fetch 7',
      ['caught up', undefined, 'skipped'],
    ],
    'ignores a reset by a temporary member': [
      'remove 5, join, commit 7, stop, update, join, fetch 7',
      ['caught up', undefined, 'skipped'],
    ],
    'ignores the position before a reset': [
      'reset 7, join, fetch 7, stop, reset 2, remove 5',
      ['stopped', undefined, 'waiting'],
    ],
    'ends after a reset to the start': [`${skip}, update, stop, reset 5`, ['stopped', undefined, 'waiting']],
    'ends after a restart with earliest': [
      `${skip}, update, stop, join, ${read}`,
      ['caught up', undefined, 'committed'],
    ],
    'ends when the skipped messages are removed': [
      `${skip}, commit 7, update, remove 7`,
      ['caught up', undefined, 'skipped'],
    ],
  } as const;
  for (const [title, [script, expected]] of Object.entries(cases))
    it(title, () => {
      assert.deepEqual(play(script, true), expected);
      assert.deepEqual(play(script, false), expected);
    });
});
