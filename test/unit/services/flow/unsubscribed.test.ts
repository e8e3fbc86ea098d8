/** Tests when a listener is shown as not subscribed. */
import assert from 'node:assert/strict';
import type { Fact } from '../../../../src/analysis/workspace/model/fact.ts';
import type { ServiceLocation } from '../../../../src/analysis/workspace/model/topicMap.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGraph } from '../../../../src/services/flow/flowGraph.ts';
import type { FlowGroup } from '../../../../src/services/flow/flowInput.ts';
import { FlowOwners } from '../../../../src/services/flow/flowOwners.ts';
import { SubscriptionGrace } from '../../../../src/services/flow/subscriptionGrace.ts';
import { createGroup, createInput, createPublisher, type SampleCluster } from './flowSamples.ts';

const known = (value: string): Fact<string> => ({
  kind: 'known',
  value,
  source: { path: 'app.yml', line: 0 },
});
const orders: ServiceLocation = {
  service: 'billing',
  act: 'reads',
  name: 'orders',
  path: 'shop/Orders.java',
  line: 0,
  groupId: known('invoices'),
};
const refunds: ServiceLocation = { ...orders, name: 'refunds', path: 'shop/Refunds.java' };

function subscribe(...[groupId, topics, progress]: Parameters<typeof createGroup>): FlowGroup {
  const group = createGroup(groupId, topics, progress);
  return { ...group, members: group.members.map((member) => ({ ...member, subscribedTopics: topics })) };
}

const running = subscribe('invoices', ['orders']);
const otherGroup = { groupId: known('credits') };

function build(cluster: Partial<SampleCluster> = {}, listener: Partial<ServiceLocation> = {}): FlowGraph {
  const input = createInput(
    { billing: { groupIds: ['invoices', 'credits'], clientIds: ['till'] } },
    { topics: { orders: 1, refunds: 1 }, groups: [running], ...cluster },
  );
  return buildFlowGraph({ ...input, locations: [orders, { ...refunds, ...listener }] });
}

function listMarked({ edges }: FlowGraph): readonly string[] {
  return edges.filter(({ isUnsubscribed }) => isUnsubscribed).map(({ topic }) => topic);
}

describe('a listener without a subscription', () => {
  const marked: Record<string, Parameters<typeof build>> = {
    'its group reads only other topics': [],
    'its topic is missing': [{ topics: { orders: 1 } }],
    'its group runs on a remote cluster': [{ publishers: undefined }],
    'another group of its service runs': [{}, otherGroup],
    'only a tool reads its topic': [{ groups: [running, subscribe('console-consumer-1', ['refunds'])] }],
  };
  for (const [title, args] of Object.entries(marked))
    it(`is marked without a warning if ${title}`, () => {
      const graph = build(...args);
      assert.deepEqual(listMarked(graph), ['topic:refunds']);
      assert.ok(graph.nodes.every(({ needsAttention }) => !needsAttention));
      assert.deepEqual(
        [orders, refunds].map((use) => new FlowOwners(graph).isUnsubscribed(use)),
        [false, true],
      );
    });

  it('is marked if its service only publishes', () => {
    const graph = build({ groups: [], publishers: [createPublisher('till', undefined)] });
    assert.deepEqual(listMarked(graph), ['topic:orders', 'topic:refunds']);
  });

  const processes = [{ groupId: 'invoices', process: { id: 1, pid: 1, program: 'shop.Orders' } }];
  const unmarked: Record<string, Parameters<typeof build>> = {
    'the service has stopped': [{ groups: [subscribe('invoices', ['orders'], { status: 'stopped' })] }],
    'the publisher has disconnected': [
      { groups: [], publishers: [createPublisher('till', 'orders', false)] },
    ],
    'the group rebalances': [{ groups: [subscribe('invoices', ['orders'], { status: 'rebalancing' })] }],
    'the members report no topic names': [{ groups: [createGroup('invoices', ['orders'])] }],
    'the group is outdated': [{ groups: [{ ...running, staleAt: 1 }] }],
    'the owner is a guess': [{ groups: [subscribe('billing-group', ['orders'])] }],
    'an unmatched group reads the topic': [{ groups: [running, subscribe('x', ['refunds'])] }],
    'the topic may have another name': [{ groups: [subscribe('invoices', ['orders', 'dev.refunds'])] }],
    'it may be a global table': [
      { groups: [subscribe('invoices', ['orders'], { clientId: 'a-StreamThread-1' })] },
    ],
    'the topic is denied': [{ isDenied: (topic) => topic === 'refunds' }],
    'its group may be hidden': [{ publishers: undefined }, otherGroup],
    'a group is unread': [{ groups: [running, { groupId: 'x', members: [] }] }, otherGroup],
    'its topic is unresolved': [{}, { name: '' }],
    'it has no group': [{}, { groupId: { kind: 'unknown' } }],
    'its service is inferred': [{}, { isServiceInferred: true }],
    'it reads dead letters': [{}, { name: 'payments.DLT' }],
    'it reads retries': [{}, { name: 'payments-retry' }],
    'it is in another script': [{}, { ...otherGroup, path: 'refunds.py' }],
    'another main class runs': [{ groups: [{ ...running, processes }] }, otherGroup],
  };
  for (const [title, args] of Object.entries(unmarked))
    it(`is not marked if ${title}`, () => assert.deepEqual(listMarked(build(...args)), []));

  it('is shown although another graph of each snapshot has less evidence', () => {
    const grace = new SubscriptionGrace();
    const count = (at: number): number => {
      grace.apply(build({ publishers: undefined }, otherGroup), at);
      return listMarked(grace.apply(build({}, otherGroup), at)).length;
    };
    assert.deepEqual([0, 15_000, 30_000].map(count), [0, 0, 1]);
  });

  it('is shown after 30 seconds of uninterrupted observation', () => {
    const grace = new SubscriptionGrace();
    const count = (at: number): number => listMarked(grace.apply(build(), at)).length;
    assert.deepEqual([0, 29_999, 30_000, 100_000, 130_000].map(count), [0, 0, 1, 0, 1]);
    grace.apply(build({ groups: [] }), 131_000);
    assert.equal(count(132_000), 0);
  });
});
