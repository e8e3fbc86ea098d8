/** Tests the path of published and traced messages. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { findFlowPath, type PathMessage } from '../../../../src/services/flow/findFlowPath.ts';
import { createGroup, createInput, createPublisher } from './flowSamples.ts';

const groups = [
  createGroup('billing', ['orders'], { position: 4 }),
  createGroup('committed', ['orders'], { from: 4 }),
  createGroup('slow', ['orders'], { position: 3, from: 3 }),
  createGroup('late', ['orders'], { position: 9, fact: { type: 'startedLate', offset: 9, count: 9 } }),
];
const graph = buildFlowGraph(
  createInput(
    { billing: { reads: ['orders'], writes: ['payments'] }, refunds: { writes: ['payments'] } },
    {
      topics: { orders: 9, payments: 1, 'orders-dlt': 1 },
      groups,
      publishers: [createPublisher('eddy', 'orders')],
    },
  ),
);
const unknown = { count: undefined, isExceptional: false, gap: 'beyondHistory' } as const;
const deliveries = [
  { ...unknown, group: 'billing', state: 'waiting' },
  { ...unknown, group: 'committed', state: 'committed' },
  { ...unknown, group: 'slow', state: 'waiting' },
  { ...unknown, group: 'late', state: 'committed' },
] as const;
const order = { topic: 'orders', partition: 0, offset: 3, deliveries };
const payment = { topic: 'payments', partition: 0, offset: 0, deliveries: [] };
const findEdges = (...messages: PathMessage[]) => findFlowPath(graph, groups, messages).edgeIds;

describe('findFlowPath', () => {
  it('marks Eddy, and the groups that have received or committed the message', () => {
    assert.deepEqual(findEdges({ ...order, isFromEddy: true }), [
      'client:eddy publishes orders',
      'group:committed reads orders',
      'service:billing reads orders',
    ]);
    assert.deepEqual(findEdges({ ...order, partition: 1, deliveries: [deliveries[0]] }), [
      'client:eddy publishes orders',
    ]);
  });

  it('marks one of several publishers only if it has received an earlier message', () => {
    assert.deepEqual(findEdges(payment), []);
    assert.ok(findEdges(order, payment).includes('service:billing publishes payments'));
  });

  it('marks the publisher with the reported client ID', () => {
    const publishers = ['a', 'b'].map((clientId) => createPublisher(clientId, 'orders'));
    const shared = buildFlowGraph(createInput({}, { topics: { orders: 9 }, publishers }));
    assert.deepEqual(findFlowPath(shared, [], [{ ...order, clientId: 'b' }]).edgeIds, [
      'client:b publishes orders',
    ]);
  });

  it('marks the owner of a folded topic, and ignores an unknown topic', () => {
    const messages = ['orders-dlt', 'other'].map((topic) => ({ ...payment, topic }));
    assert.deepEqual(findFlowPath(graph, groups, messages), { nodeIds: ['topic:orders'], edgeIds: [] });
  });
});
