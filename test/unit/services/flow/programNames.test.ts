/** Tests that the side bar and the Groups view use the names that Flow gives to programs. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { assignMemberNames } from '../../../../src/client/groups/members.ts';
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { GroupProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { Finding } from '../../../../src/cluster/diagnosis/rule.ts';
import { ProgramNames } from '../../../../src/services/flow/programNames.ts';
import { buildGroupTimeline } from '../../../../src/views/dashboard/groups/groupTimeline.ts';
import { groupNode } from '../../../../src/views/sidebar/groupItems.ts';
import { createInput, createPublisher } from './flowSamples.ts';

const billing = { id: 1, pid: 1, program: 'main.js', folder: '/shop/billing' };
const weigher = { id: 2, pid: 2, program: 'weigher.py', folder: '/tools' };

function createNames(groupId = 'invoices') {
  const assignment = [{ topic: 'orders', partitions: [0] }];
  const group: GroupDetail = {
    groupId,
    state: 'Stable',
    protocol: '',
    protocolType: 'consumer',
    coordinator: 1,
    members: ['shop', 'unknown'].map((id) => ({ memberId: `${id}-1`, clientId: id, host: '', assignment })),
    partitions: [],
  };
  const groups = [{ ...group, processes: [{ groupId, memberId: 'shop-1', process: billing }] }];
  const publishers = [
    { ...createPublisher('producer-1', 'orders'), process: billing },
    { ...createPublisher('producer-1', 'orders'), process: weigher },
    { ...createPublisher('scales', 'orders'), process: weigher },
  ];
  const names = new ProgramNames();
  names.update({
    ...createInput({ billing: { reads: ['orders'] } }, { topics: { orders: 1 }, publishers, groups }),
    services: [{ name: 'billing', root: '/shop', folder: 'billing' }],
  });
  return { names, group: names.addPrograms(group) };
}

describe('the names of programs', () => {
  it('names a member after its service, or else after its client ID', () => {
    const { group } = createNames();
    const labels = groupNode(group, englishFormatter).children.map(({ view }) => view.label);
    assert.deepEqual(labels, ['billing', 'unknown']);
    assert.deepEqual([...assignMemberNames(group.members).values()], labels);
  });

  it("shows the service in a group's row only if the names differ", () => {
    const describeRow = (id: string) => groupNode(createNames(id).group, englishFormatter).view.description;
    assert.deepEqual(['invoices', 'billing'].map(describeRow), ['lag unknown · billing', 'lag unknown']);
  });

  it('distinguishes the publishers with a default client ID, and keeps a chosen ID outside the workspace', () => {
    const { names } = createNames();
    assert.deepEqual(names.listPublishers('orders', 'producer-1'), ['billing', 'weigher']);
    assert.deepEqual(names.listPublishers('orders', 'scales'), ['scales']);
  });

  it('names the member for which a rebalance waits', () => {
    const { names, group } = createNames();
    const fact = { type: 'rebalancing', at: 0, member: 'shop-1' };
    const progress = { fact, partitions: [{ fact }] } as unknown as GroupProgress;
    const named = { fact: { member: 'billing (shop-1)' } };
    assert.partialDeepStrictEqual(names.addPrograms({ ...group, progress }).progress, {
      ...named,
      partitions: [named],
    });
  });

  it('names the program of a finding, unless the client can belong to another one', () => {
    const { names } = createNames();
    const add = (rule: Finding['rule'], subject: Finding['subject']) =>
      names.addToMessage('Failed.', { rule, subject }, englishFormatter);
    const consumer = { role: 'consumer', groupId: 'invoices', clientId: 'shop' } as const;
    assert.equal(add('stuck-consumer', consumer), 'Failed. The consumer runs in billing.');
    assert.equal(add('rejected-requests', consumer), 'Failed.');
    assert.equal(
      add('mixed-formats', { role: 'producer', topic: 'orders', clientId: 'producer-1' }),
      'Failed.',
    );
  });

  it('names a former member in the timeline', () => {
    const { names } = createNames();
    names.update(undefined);
    const event = { type: 'fastRejoin', groupId: 'invoices', at: 0, clientId: 'shop', savedMs: 1 } as const;
    const { events } = buildGroupTimeline([{ type: 'group', at: 0, event }], names);
    assert.partialDeepStrictEqual(events, [{ name: 'billing' }]);
    assert.equal(names.findMember('shop-1'), 'billing');
  });
});
