/** Tests the rows of the consumer groups tree. */
import assert from 'node:assert/strict';
import type { ClusterSnapshot, PolledGroup } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import type { ExplorerState } from '../../../../src/views/sidebar/clusterTree.ts';
import { type GroupsTree, groupsTree } from '../../../../src/views/sidebar/groupsTree.ts';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { indexTree } from './indexTree.ts';
import { createGroups, createSnapshot, l10n, orders, retrying } from './support.ts';

const failure = { code: -1, name: 'NETWORK', retriable: true, message: 'connect ECONNREFUSED' };

function buildTree(change: Partial<ExplorerState> = {}): GroupsTree {
  return groupsTree(
    {
      snapshot: createSnapshot(),
      failure: undefined,
      diagnosis: noFindings,
      viewOptions: defaultViewOptions,
      ...change,
    },
    l10n,
  );
}

function node(id: string, change: Partial<ClusterSnapshot> = {}): TreeNode {
  const match = indexTree(buildTree({ snapshot: createSnapshot(change) }).rows).get(id);
  assert.ok(match, `no node ${id}`);
  return match;
}

describe('groups tree', () => {
  it('lists leftovers last, by stop time and then by lag', () => {
    const now = 3_600_000;
    const [running] = createSnapshot().groups;
    assert.ok(running?.progress);
    const { progress } = running;
    const stopped = (groupId: string, waiting: number | undefined, at?: number): PolledGroup => ({
      ...running,
      groupId,
      members: [],
      progress: { ...progress, status: 'stopped', waiting, partitions: [], fact: { type: 'noMembers', at } },
    });
    const partlyStopped = stopped('shipping', 9, 0);
    assert.ok(partlyStopped.progress);
    const expected = [
      stopped('payments', 9),
      stopped('restarting', 9, now - 600_000),
      // One static member has ended, and the others still read.
      { ...partlyStopped, progress: { ...partlyStopped.progress, partitions: progress.partitions } },
      { ...running, groupId: 'warehouse' },
      stopped('try2', 9, now - 600_001),
      stopped('try1', 0, now - 900_000),
      stopped('test', 1),
      stopped('debug', 2),
      stopped('asdf', undefined),
    ];
    const snapshot = createSnapshot({ at: now, groups: expected.toReversed() });
    const state = { snapshot, failure: undefined, diagnosis: noFindings, viewOptions: defaultViewOptions };
    const { rows } = groupsTree(state, l10n, () => ['payments']);
    assert.deepEqual(
      rows.map(({ target }) => target.group),
      expected.map(({ groupId }) => groupId),
    );
  });

  it('replaces the welcome view if a broker did not list its groups', () => {
    const { view } = node('notice empty groups', { isGroupListPartial: true, groups: [] });
    assert.equal(view.label, 'No visible consumer groups');
  });

  it('replaces the welcome view if permissions may hide all groups', () => {
    const cluster = { ...createSnapshot().cluster, completeness: 'filtered' as const };
    assert.match(
      node('notice empty groups', { cluster, groups: [] }).view.tooltip ?? '',
      /Describe permission/,
    );
  });

  it('lists the groups that match the filter and counts them in the description', () => {
    const ids = (filter: string) => {
      const { rows, description } = buildTree({ viewOptions: { ...defaultViewOptions, filter } });
      return [rows.map(({ id }) => id), description];
    };
    assert.deepEqual(ids(''), [['group billing'], '1 group']);
    assert.deepEqual(ids('ship'), [[], '0 of 1, filtered']);
    assert.deepEqual(buildTree({ snapshot: createSnapshot({ groups: [] }) }), { rows: [], description: '' });
  });

  it('puts the status of a failing group first, and its note in the tooltip', () => {
    const groups = createGroups(retrying);
    const { view } = node('group billing', { groups });
    assert.deepEqual([view.icon, view.description], ['warning', 'lag 3 · retrying · 1 idle']);
    assert.match(
      view.tooltip ?? '',
      /Partition 1: Received offset 1000 repeatedly \(4 times\), and has not committed it\./,
    );
    assert.equal(node(`lag billing ${orders}/1`, { groups }).view.icon, 'warning');
    assert.equal(buildTree({ snapshot: createSnapshot({ groups }) }).description, '1 retrying · 1 group');
  });

  it('does not present the number of groups as a number of skipped messages', () => {
    const fact = { type: 'startedLate', offset: 26, count: 26, isAfterRestart: true } as const;
    const groups = createGroups({ isFine: false, fact });
    assert.equal(
      buildTree({ snapshot: createSnapshot({ groups }) }).description,
      '1 with skipped messages · 1 group',
    );
  });

  it('links a failing group to its next message and its listener', () => {
    const links = (change: Parameters<typeof createGroups>[0]) =>
      node('group billing', { groups: createGroups(change) }).children.flatMap(
        ({ view }) => view.argument ?? [],
      );
    const message = { view: 'messages', topic: orders, partition: 1, offset: 1000 };
    assert.deepEqual(links(retrying), [message, { group: 'billing', topic: orders }]);
    const fact = { type: 'redeliveredAndCommitted', offset: 17, count: 10, at: 0 } as const;
    assert.deepEqual(links({ isFine: false, fact })[0], { ...message, offset: 17 });
    assert.deepEqual(links({ isFine: false }), []);
  });

  it('shows a check mark only for a group that is known to be fine', () => {
    const icon = (groups: ClusterSnapshot['groups']) => node('group billing', { groups }).view.icon;
    assert.equal(icon(createGroups({})), 'pass');
    assert.equal(icon(createGroups({ isFine: false })), 'circle-large-outline');
    assert.equal(icon(createGroups({ isFine: false, status: 'stopped' })), 'circle-slash');
    assert.equal(icon(createGroups({}).map((group) => ({ ...group, progress: undefined }))), 'question');
    assert.equal(buildTree({ failure }).rows[0]?.view.icon, 'history');
  });

  it('shows the details of consumer, share and streams groups', () => {
    const member = {
      memberId: 'm',
      clientId: 'c',
      host: 'h',
      assignment: [{ topic: orders, partitions: [0] }],
    };
    const partition = { topic: orders, partition: 0, start: 0, end: 9, removed: 0, memberId: 'm' };
    const common = {
      groupId: 'g',
      state: 'Stable',
      protocolType: '',
      protocol: '',
      coordinator: 1,
      epoch: 4,
    };
    const renderGroup = (group: Partial<PolledGroup>): string => {
      const members = [member];
      const partitions = [{ ...partition, committed: undefined, lag: undefined }];
      const groups = [{ ...common, members, partitions, ...group }];
      const nodes = [...indexTree(buildTree({ snapshot: createSnapshot({ groups }) }).rows).values()];
      return nodes.map(({ view }) => [view.context, view.description, view.tooltip].join('\n')).join('\n');
    };
    const consumer = renderGroup({ type: 'consumer', members: [{ ...member, revoking: member.assignment }] });
    assert.match(consumer, /^group\n(.*\n)*Epoch: 4\nMembers that still have to revoke partitions: 1/);
    const share = renderGroup({
      type: 'share',
      members: [member, { ...member, memberId: 'n' }],
      partitions: [{ ...partition, committed: undefined, startOffset: 5, lag: 2 }],
    });
    assert.match(share, /^group\.fixed\n/);
    assert.match(share, /5 of 9(.*\n)*start offset 5/);
    assert.equal(share.match(/partition 0/g)?.length, 2, 'both read it');
    assert.doesNotMatch(share, /commit/);
    const tasks = { active: ['0_1'], standby: ['1_0'], warmup: [] };
    const streams = renderGroup({ type: 'streams', members: [{ ...member, tasks, endpoint: 'shop:8080' }] });
    assert.match(streams, /active 0_1 · standby 1_0(.*\n)*Endpoint shop:8080/);
  });

  it('names the transaction that a group waits for', () => {
    const fact = { type: 'transaction', transactionalId: 'billing-1', at: 0 } as const;
    const groups = createGroups({ status: 'waiting-for-transaction', isFine: false, fact });
    const { description, tooltip } = node('group billing', { groups }).view;
    assert.match(description ?? '', /^lag \d+ · waiting for a transaction/);
    assert.match(tooltip ?? '', /Waits for the transaction of billing-1/);
  });

  it('dims stale rows and shows their age, and shows a notice without a snapshot', () => {
    const { rows, description } = buildTree({ failure });
    assert.equal(rows[0]?.view.color, 'disabledForeground');
    assert.match(description, /^as of .* · 1 group$/);
    const labels = (change: Partial<ExplorerState>) =>
      buildTree({ snapshot: undefined, ...change }).rows.map(({ view }) => view.label);
    assert.deepEqual(labels({}), ['Loading the cluster…']);
    assert.deepEqual(labels({ failure }), ['The cluster is not responding']);
  });

  it('sums lag per group and per member, and marks idle members', () => {
    assert.equal(node('group billing').view.description, 'lag 3 · 1 idle');
    assert.match(node('group billing').view.tooltip ?? '', /^lag 3 · reading · 2 members · 1 idle$/m);
    assert.equal(node('member billing a').view.description, 'lag 1 · partitions 0, 1');
    assert.equal(node('member billing b').view.description, 'idle: no partition assigned');
  });

  it('sorts members by client ID, followed by unassigned partitions', () => {
    assert.deepEqual(
      node('group billing').children.map((child) => child.id),
      ['member billing b', 'member billing a', `lag billing ${orders}/2`],
    );
    const { description, accessibilityLabel } = node(`lag billing ${orders}/2`).view;
    assert.equal(description, 'lag 2 · at offset 1000 of 1002');
    assert.equal(
      accessibilityLabel,
      `Partition 2 · lag 2 · committed 1000 · end offset 1002 · no consumer · ${orders}`,
    );
  });

  it('shows a committed Long.MAX_VALUE exactly', () => {
    const groups = createSnapshot().groups.map((group) => ({
      ...group,
      partitions: group.partitions.map((item) => ({ ...item, committed: Number.POSITIVE_INFINITY })),
    }));
    const { description = '' } = node(`lag billing ${orders}/2`, { groups }).view;
    assert.match(description, /at offset 9223372036854775807 of 1002/);
  });

  it('lists the offsets of a topic that the group no longer reads apart', () => {
    const old = { topic: 'legacy', partition: 1 };
    const offsets = { ...old, start: 5, end: 9, committed: 0, lag: 4, removed: 5, memberId: undefined };
    const fact = { type: 'unsubscribed', topic: old.topic } as const;
    const groups = createGroups({ ...old, status: 'unassigned', isFine: false, waiting: 4, fact }).map(
      (group) => ({ ...group, partitions: [...group.partitions, offsets] }),
    );
    const { view, children } = node('group billing', { groups });
    assert.deepEqual([view.icon, view.description], ['pass', 'lag 2 · 1 idle']);
    assert.deepEqual(
      children.at(-1)?.children.map((child) => `${child.view.shortLabel}: ${child.view.description}`),
      ['legacy P1: not subscribed · lag 4 · at offset 0 of 9'],
    );
  });

  it("omits Kafka's state from the screen reader label if the status is known", () => {
    assert.doesNotMatch(node('group billing').view.accessibilityLabel, /Stable/);
  });

  it('shows the last known state of a group whose coordinator is unavailable', () => {
    const groups = (overrides: object = {}) =>
      createSnapshot().groups.map((group) => ({
        ...group,
        ...overrides,
        lastKnown: true,
        progress: undefined,
      }));
    const { description, icon, tooltip, accessibilityLabel } = node('group billing', {
      groups: groups(),
    }).view;
    assert.equal(description, 'lag unknown · 1 idle · last known: Stable');
    assert.match(
      node('group billing', { groups: groups({ at: 1 }) }).view.description ?? '',
      /1 idle · as of /,
    );
    assert.equal(icon, 'history');
    assert.match(String(tooltip), /The group coordinator is not responding\./);
    assert.match(accessibilityLabel ?? '', /last known/);
  });

  it('lists a group that cannot be described and names the missing permission', () => {
    const message = 'No Describe permission on group "billing".';
    const nodeWithError = (name: string) => {
      const groups = createSnapshot().groups.map((group) => ({
        ...group,
        members: [],
        partitions: [],
        progress: undefined,
        failure: { name, message, retriable: false },
      }));
      return node('group billing', { groups });
    };
    const { view, children } = nodeWithError('GROUP_AUTHORIZATION_FAILED');
    assert.equal(view.description, 'members unknown: needs Describe on the group');
    assert.deepEqual([view.collapsible, children], ['none', []]);
    assert.ok(view.tooltip?.endsWith(message));
    assert.equal(nodeWithError('UNSUPPORTED').view.description, 'members unknown');
  });

  it('marks no member as idle during a rebalance', () => {
    const [group] = createSnapshot().groups;
    assert.ok(group);
    const rebalancing = {
      ...group,
      state: 'PreparingRebalance',
      members: group.members.map((member) => ({ ...member, assignment: [] })),
      partitions: [],
      progress: undefined,
    };
    const changed = { groups: [rebalancing] };
    assert.equal(node('group billing', changed).view.description, 'lag unknown · PreparingRebalance');
    assert.equal(node('member billing a', changed).view.description, 'waiting for partitions');
  });

  it('shows the lag of a partition without a commit', () => {
    const [group] = createSnapshot().groups;
    assert.ok(group);
    const partitions = group.partitions.map((item) => ({ ...item, committed: undefined, lag: undefined }));
    assert.equal(
      node(`lag billing ${orders}/2`, { groups: [{ ...group, partitions }] }).view.description,
      'lag 2 · no committed offset · end offset 1002',
    );
  });
});
