/** Tests where the flow graph shows the findings of the diagnosis. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGraph } from '../../../../src/services/flow/flowGraph.ts';
import type { FlowFinding, FlowGroup } from '../../../../src/services/flow/flowInput.ts';
import { createGroup, createInput, findService, findTopic } from './flowSamples.ts';

const topics = { orders: 3, refunds: 0, 'orders-retry-0': 0 };
const billing = createGroup('billing', ['orders', 'refunds']);

function createFinding(label: string, subject: FlowFinding['subject']): FlowFinding {
  return { label, message: `The evidence for ${label}.`, subject };
}

function build(findings: readonly FlowFinding[], groups: readonly FlowGroup[] = [billing]): FlowGraph {
  return buildFlowGraph(createInput({}, { topics, groups, findings }));
}

function listLabels({ readings }: FlowGraph): readonly string[] {
  return readings.map(({ groupId, topic, problem }) => `${groupId} ${topic}: ${problem?.label ?? '-'}`);
}

describe('the findings in the flow graph', () => {
  it('mark a group that has caught up, with its arrow and its service', () => {
    const graph = build([createFinding('skipped', { groupId: 'billing', topic: 'refunds' })]);
    assert.deepEqual(listLabels(graph), ['billing refunds: skipped', 'billing orders: -']);
    const marked = graph.edges.filter(({ readings }) => readings.some((reading) => reading.needsAttention));
    assert.deepEqual(
      marked.map(({ topic }) => topic),
      [findTopic(graph, 'refunds')?.id],
    );
    assert.equal(findService(graph, 'billing')?.needsAttention, true);
    assert.deepEqual([graph.otherProblems, findTopic(graph, 'refunds')?.needsAttention], [[], false]);
  });

  for (const topic of [undefined, 'ordrs']) {
    it(`mark all topics of a group if their own topic is ${topic}`, () => {
      const graph = build([createFinding('slow', { groupId: 'billing', topic })]);
      assert.deepEqual(listLabels(graph), ['billing orders: slow', 'billing refunds: slow']);
    });
  }

  it('mark the main group and topic for a folded retry group', () => {
    const retry = createGroup('billing-retry-0', ['orders-retry-0']);
    const finding = createFinding('stuck', { groupId: 'billing-retry-0', topic: 'orders-retry-0' });
    assert.deepEqual(listLabels(build([finding], [billing, retry])), [
      'billing orders: stuck',
      'billing refunds: -',
    ]);
  });

  it('keep the order of the report, as in the side bar', () => {
    const findings = [
      createFinding('stuck', { groupId: 'stock' }),
      createFinding('slow', { groupId: 'stock' }),
      createFinding('skipped', { groupId: 'audit' }),
    ];
    const graph = build(
      findings,
      ['audit', 'stock'].map((id) => createGroup(id, ['orders'])),
    );
    assert.deepEqual(listLabels(graph), ['stock orders: stuck', 'audit orders: skipped']);
  });

  it('are listed if no group shows them, and mark their topic', () => {
    const graph = build([
      createFinding('mixed formats', { topic: 'orders', clientId: 'shop' }),
      createFinding('new producers', { clientId: 'shop' }),
      createFinding('rejected', { groupId: 'unlisted' }),
    ]);
    assert.deepEqual(
      graph.otherProblems.map(({ name, label }) => `${name}: ${label}`),
      ['orders: mixed formats', 'shop: new producers', 'unlisted: rejected'],
    );
    const orders = findTopic(graph, 'orders');
    assert.deepEqual([orders?.needsAttention, orders?.problem?.label], [true, 'mixed formats']);
  });

  it('keep the waiting message of a stuck group, but not that of a working one', () => {
    const findings = [createFinding('slow', { groupId: 'billing' })];
    const getMessage = (status: 'reading' | 'not-committing') =>
      build(findings, [createGroup('billing', ['orders'], { status, waiting: 1, next: 2 })]).readings[0]
        ?.message;
    assert.deepEqual(getMessage('not-committing'), { topic: 'orders', partition: 0, offset: 2 });
    assert.equal(getMessage('reading'), undefined);
  });
});
