/** Tests which groups are folded, and their row in the trees and lenses. */
import assert from 'node:assert/strict';
import type { ProgressFact } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { PolledGroup } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import { GroupFolding } from '../../../../src/services/clusters/live/groupFolding.ts';
import { isTemporaryGroupId } from '../../../../src/services/clusters/live/isTemporaryGroupId.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { rankGroups } from '../../../../src/views/dashboard/groups/rankGroups.ts';
import { groupsTree } from '../../../../src/views/sidebar/groupsTree.ts';
import {
  consumerGroupsText,
  listLatestGroupIds,
  orderGroups,
  readersText,
  summarizeTopics,
} from '../../../../src/views/sidebar/topicSummary.ts';
import { defaultViewOptions, withSelectedGroup } from '../../../../src/views/sidebar/viewOptions.ts';
import { createProgress, createSnapshot, l10n, orders } from './support.ts';

const uuid = '0122be11-ddd3-44cc-a54d-da08c4bb5e47';
const otherUuid = '7c41e9a0-52bf-4d18-9e63-0b8f2a6d91c5';
const running = { ...(createSnapshot().groups[0] ?? assert.fail()), groupId: 'stock' };

function createStopped(number: number, fact?: ProgressFact): PolledGroup {
  const summary = createProgress({ status: 'stopped', isFine: false, fact });
  const partitions = summary.partitions.map((partition) => ({ ...partition, status: summary.status }));
  const progress = { ...summary, partitions };
  return { ...running, groupId: `console-consumer-${number}`, state: 'Empty', members: [], progress };
}

function mark(groups: readonly PolledGroup[], codeGroups: readonly string[] = []): readonly PolledGroup[] {
  return new GroupFolding(() => codeGroups).mark(groups);
}

describe('the folding of groups', () => {
  it('recognizes the IDs of one run', () => {
    const groupIds = [
      uuid,
      `anonymous.${uuid}`,
      uuid.replaceAll('-', ''),
      'console-consumer-7',
      'test-1798761600000',
      'test_3fa9c1d2',
      'test-0.8127364519283746',
      '_confluent-ksql-default_transient_transient_ORDERS_4417_1798761600000',
    ];
    for (const groupId of groupIds) assert.ok(isTemporaryGroupId(groupId), groupId);
  });

  it('does not take a date, a number or a persistent query for such an ID', () => {
    const groupIds = [
      'billing-20261230',
      'billing-20261230-1200',
      'billing-20261230a',
      'tenant-48213',
      'store-a1234567',
      `connect-${uuid}`,
      '_confluent-ksql-default_query_CSAS_ORDERS_5',
      '_confluent-controlcenter-7-6-0-1',
    ];
    assert.deepEqual(groupIds.filter(isTemporaryGroupId), []);
  });

  for (const [first, second, isFolded] of [
    [uuid, otherUuid, true],
    [`anonymous.${uuid}`, `anonymous.${otherUuid}`, true],
    [`${uuid}-cache`, `${otherUuid}-cache`, true],
    ['console-consumer-7', 'console-consumer-41234', true],
    ['test1798761600000', 'test1798761688123', true],
    ['test_3fa9c1d2', 'test_b07e44ac', true],
    ['test_3FA9C1D2', 'test_B07E44AC', true],
    ['test-0.8127364519283746', 'test-0.17273645192837', true],
    ['test-1798761600000-k3j9xq', 'test-1798761688123-8fgat7', true],
    [`test-412-${uuid}`, `test-9077-${otherUuid}`, true],
    [`invoices-tenant-${uuid}`, `anonymous.${otherUuid}`, false],
    [`invoices-${uuid}`, `mail-${uuid}`, false],
    [`${uuid}-invoices`, otherUuid, false],
    [`cache-${uuid}`, `cache-${uuid}-dlt`, false],
    [`cache-${uuid}`, 'cache', false],
    [`sync-v1-${uuid}`, `sync-v2-${uuid}`, false],
    ['replay1798761600000', 'test1798761688123', false],
    ['billing-3fa9c1d2', 'billing-20261230', false],
    ['console-consumer-7', 'perf-consumer-7', false],
  ] as const) {
    it(`${isFolded ? 'folds' : 'lists'} ${first} and ${second}`, () => {
      const groups = mark([first, second].map((groupId) => ({ ...createStopped(1), groupId })));
      assert.equal(groups.filter((group) => group.isFolded).length, isFolded ? 2 : 0);
    });
  }

  it('folds the earlier run of a running group', () => {
    assert.ok(mark([createStopped(1), { ...running, groupId: 'console-consumer-2' }])[0]?.isFolded);
  });

  it('does not fold a group that runs, whose state is unknown, or that the code names', () => {
    const changes: readonly Partial<PolledGroup>[] = [
      { members: running.members },
      { progress: createProgress() },
      { progress: undefined },
      { lastKnown: true },
      createStopped(2, { type: 'departed', cause: 'session-timeout', at: 0, isConnected: true }),
      { failure: { name: 'NETWORK', message: '', retriable: true } },
      { groupId: uuid },
      { groupId: `${uuid}-dlt` },
      { groupId: otherUuid },
      { groupId: `${otherUuid}-dlt` },
    ];
    const groups = changes.map((change) => ({ ...createStopped(1), ...change }));
    assert.deepEqual(mark(groups, [uuid, otherUuid]), groups);
  });

  it('keeps only the last group that failed on a message', () => {
    const groups = [1, 3, 2].map((at) =>
      createStopped(at, { type: 'departed', cause: 'left-uncommitted', at, offset: 5 }),
    );
    assert.deepEqual(
      mark(groups).map(({ isFolded }) => isFolded),
      [true, undefined, true],
    );
  });

  it('returns the same objects for unchanged input', () => {
    const folding = new GroupFolding(() => []);
    const groups = [createStopped(1), createStopped(2)];
    assert.equal(folding.mark(groups), folding.mark(groups));
    assert.equal(folding.mark([...groups])[0], folding.mark(groups)[0]);
  });
});

describe('the row of the temporary groups', () => {
  const groups = mark([createStopped(1), createStopped(2), running]);
  const snapshot = createSnapshot({ groups });
  const buildTree = (viewOptions = defaultViewOptions) =>
    groupsTree({ snapshot, failure: undefined, diagnosis: noFindings, viewOptions }, l10n);
  const listLabels = (options = defaultViewOptions) => buildTree(options).rows.map(({ view }) => view.label);

  it('is last in the tree and in a lens', () => {
    assert.deepEqual(listLabels(), ['stock', '2 stopped temporary groups']);
    assert.equal(buildTree().rows[1]?.children.length, 2);
    assert.equal(buildTree().description, '3 groups');
    const summary = summarizeTopics(snapshot).get(orders) ?? assert.fail();
    assert.equal(readersText(summary, l10n), 'read by stock · 2 stopped temporary groups');
  });

  it('omits the latest group of a listener in its lens', () => {
    const runs = [1, 3, 2].map((at) => createStopped(at, { type: 'noMembers', at }));
    const summary =
      summarizeTopics(createSnapshot({ groups: mark([...runs, running]) })).get(orders) ?? assert.fail();
    const [first, latestRun] = listLatestGroupIds([...(summary.folded ?? []), ...summary.groups]);
    assert.equal(first, 'stock');
    assert.match(
      consumerGroupsText(orderGroups(summary, latestRun), l10n),
      /console-consumer-3: .*stock: .* 2 stopped temporary groups$/,
    );
  });

  it('omits a group that the filter finds, or that was selected before it stopped', () => {
    const groupId = 'console-consumer-1';
    assert.deepEqual(listLabels({ ...defaultViewOptions, filter: '-1' }), [groupId]);
    const selected = withSelectedGroup(defaultViewOptions, groupId, [{ ...running, groupId }]);
    assert.deepEqual(listLabels(selected), ['stock', groupId, '1 stopped temporary group']);
    assert.deepEqual(listLabels(withSelectedGroup(defaultViewOptions, groupId, groups)), listLabels());
  });

  it('has the last choices of the Groups view', () => {
    const ranked = rankGroups([...groups, { ...createStopped(3), groupId: 'reporting' }]);
    assert.equal(ranked[1]?.groupId, 'reporting');
  });
});
