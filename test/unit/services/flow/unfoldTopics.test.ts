/** Tests that folding hides neither a problem nor a reader. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { createGroup, createInput, findTopic, listEdges } from './flowSamples.ts';

const build = (...sample: Parameters<typeof createInput>) => buildFlowGraph(createInput(...sample));
const billing = { reads: ['orders'], groupIds: ['invoices'] };
const withListener = { reads: ['orders', 'orders.DLT'], groupIds: ['invoices', 'failures'] };
const topics = { orders: 3, 'orders.DLT': 0 };

describe('a dead-letter topic in the flow graph', () => {
  it('stays folded if only the reader of the original topic reads it', () => {
    const groups = [createGroup('invoices', withListener.reads)];
    assert.deepEqual(listEdges(build({ billing: withListener }, { topics, groups })), [
      'billing reads orders',
    ]);
  });

  it('belongs to the topic that its headers name, unless they name several', () => {
    const input = createInput({}, { topics: { ...topics, payments: 1 } });
    const withOwners = (...owners: string[]) =>
      buildFlowGraph({ ...input, latestDeadLetters: [{ topic: 'orders.DLT', owners }] });
    assert.equal(findTopic(withOwners(), 'orders')?.foldedTopics.length, 1);
    assert.equal(findTopic(withOwners('payments'), 'payments')?.foldedTopics.length, 1);
    assert.ok(findTopic(withOwners('orders', 'payments'), 'orders.DLT'));
    assert.ok(findTopic(withOwners('deleted'), 'orders.DLT'));
  });

  it('is unfolded if it has its own group', () => {
    const groups = [createGroup('invoices', ['orders']), createGroup('failures', ['orders.DLT'])];
    const { readings } = build({ billing: withListener }, { topics, groups });
    assert.deepEqual(
      readings.map(({ groupId, topic }) => `${groupId} ${topic}`),
      ['failures orders.DLT', 'invoices orders'],
    );
  });

  it('is unfolded if another service reads it together with the original topic', () => {
    const graph = build({ billing, audit: { reads: withListener.reads } }, { topics });
    assert.ok(listEdges(graph).includes('audit reads orders.DLT (code)'));
  });

  it('is mismatched if the framework publishes to another name than the listener reads', () => {
    const graph = build({ billing: withListener }, { topics: { ...topics, 'orders-dlt': 1 } });
    assert.equal(findTopic(graph, 'orders.DLT')?.mismatchedWith, 'orders-dlt');
    assert.equal(findTopic(graph, 'orders-dlt')?.mismatchedWith, 'orders.DLT');
  });

  it('stays mismatched if only the automatic group of @RetryableTopic reads the dead letters', () => {
    const code = { billing: { ...withListener, writes: ['orders-dlt'] } };
    const counterparts = ['invoices-dlt', 'repairs'].map((groupId) => {
      const groups = [createGroup(groupId, ['orders-dlt'])];
      const graph = build(code, { topics: { ...topics, 'orders-dlt': 1 }, groups });
      return findTopic(graph, 'orders.DLT')?.mismatchedWith;
    });
    assert.deepEqual(counterparts, ['orders-dlt', undefined]);
  });

  it('pairs every unread dead-letter topic with the one that is read, as doctor does', () => {
    const graph = build(
      { billing: withListener },
      { topics: { ...topics, 'orders-dlq': 1, 'orders-dlt': 1 } },
    );
    for (const name of ['orders-dlq', 'orders-dlt'])
      assert.equal(findTopic(graph, name)?.mismatchedWith, 'orders.DLT');
  });

  it('is not mismatched if it has messages, or with the topic of a single group', () => {
    for (const others of [{ 'orders.DLT': 1, 'orders-dlt': 1 }, { 'orders.invoices.dlq': 1 }]) {
      const graph = build({ billing: withListener }, { topics: { ...topics, ...others } });
      assert.equal(findTopic(graph, 'orders')?.foldedTopics.length, 2);
    }
  });

  it('is mismatched if it is missing, but not if a permission may hide it', () => {
    const counterparts = [false, true, undefined].map((isDenied) => {
      const cluster = { topics: { orders: 3, 'orders-dlt': 1 }, isDenied: () => isDenied };
      return findTopic(build({ billing: withListener }, cluster), 'orders-dlt')?.mismatchedWith;
    });
    assert.deepEqual(counterparts, ['orders.DLT', undefined, undefined]);
  });

  it('shows a mismatch in the code before a cluster runs', () => {
    const input = createInput({ billing: { ...withListener, writes: ['orders-dlt'] } });
    const graph = buildFlowGraph({ ...input, mismatches: [['orders.DLT', 'orders-dlt']] });
    assert.equal(findTopic(graph, 'orders.DLT')?.mismatchedWith, 'orders-dlt');
  });

  it('shows its own finding', () => {
    const findings = [{ label: 'mixed', message: '', subject: { topic: 'orders.DLT' } }];
    assert.equal(findTopic(build({ billing }, { topics, findings }), 'orders.DLT')?.problem?.label, 'mixed');
  });

  it('shows that it is offline', () => {
    const topic = findTopic(build({ billing }, { topics, offline: ['orders.DLT'] }), 'orders.DLT');
    assert.deepEqual([topic?.outage, topic?.needsAttention], ['noLeader', true]);
  });

  it('does not hide the warning of the main group behind its stopped group', () => {
    const groups = [
      createGroup('invoices', ['orders'], { status: 'waiting-for-transaction' }),
      createGroup('invoices-dlt', ['orders.DLT'], { status: 'stopped', waiting: 1 }),
    ];
    assert.equal(build({ billing }, { topics, groups }).readings[0]?.status, 'waiting-for-transaction');
  });
});
