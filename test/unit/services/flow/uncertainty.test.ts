/** Tests how the graph shows the limits of the analysis, and applies the user's corrections. */

import assert from 'node:assert/strict';
import type { Assignment } from '../../../../src/analysis/workspace/model/assignment.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { listAssignmentTargets } from '../../../../src/services/flow/listAssignmentTargets.ts';
import { listInferences } from '../../../../src/services/flow/listInferences.ts';
import {
  createGroup,
  createInput,
  createPublisher,
  findService,
  findTopic,
  listEdges,
  type SampleCluster,
} from './flowSamples.ts';

const build = (...sample: Parameters<typeof createInput>) => buildFlowGraph(createInput(...sample));

describe('buildFlowGraph: uncertain code', () => {
  it('lists the lines whose topic is unresolved', () => {
    assert.deepEqual(findService(build({ audit: { reads: [''], writes: [''] } }), 'audit')?.unresolvedUses, [
      { direction: 'publishes', path: 'audit/App.java', line: 0 },
      { direction: 'reads', path: 'audit/App.java', line: 0 },
    ]);
  });

  it('gives the reason for an ID that the model has only inferred', () => {
    const inferences = listInferences('group', [
      { kind: 'inferred', value: 'app', reason: 'application-name' },
    ]);
    const groupIds = ['app', 'app-audit'];
    const groups = groupIds.map((id) => createGroup(id, ['orders']));
    const graph = build({ shop: { reads: ['orders'], groupIds, inferences } }, { topics: {}, groups });
    assert.deepEqual(
      findService(graph, 'shop')?.groups.map(({ match }) => match),
      ['application-name', 'declaredId'],
    );
  });

  it('marks an edge of library code until the traffic shows it', () => {
    const input = createInput(
      { shop: { reads: ['orders', 'refunds'] } },
      { topics: {}, groups: [createGroup('shop', ['orders'])] },
    );
    const graph = buildFlowGraph({
      ...input,
      locations: input.locations.map((use) => ({ ...use, isServiceInferred: true })),
    });
    assert.deepEqual(
      graph.edges.map(({ isInferred }) => isInferred),
      [undefined, true],
    );
    assert.deepEqual(findService(graph, 'shop')?.inferredTopics, ['refunds']);
  });

  const misspelled = { shop: { writes: ['order-created'] }, mail: { reads: ['order.created'] } };
  const mismatches = Object.entries({ 'order-created': 'order.created', 'order.created': 'order-created' });
  const buildMisspelled = (cluster?: SampleCluster) =>
    buildFlowGraph({ ...createInput(misspelled, cluster), mismatches });

  it('marks both topics of a mismatched pair', () => {
    const graph = buildMisspelled();
    assert.equal(findTopic(graph, 'order-created')?.mismatchedWith, 'order.created');
    assert.equal(findTopic(graph, 'order.created')?.mismatchedWith, 'order-created');
  });

  it('marks no pair if the traffic shows a missing side', () => {
    const publishers = [createPublisher('bridge', 'order.created')];
    const graph = buildMisspelled({ topics: { 'order.created': 1 }, publishers });
    assert.deepEqual(
      graph.nodes.filter(({ needsAttention }) => needsAttention),
      [],
    );
  });

  it('draws a changelog topic that the code uses', () => {
    const graph = build({
      shop: { writes: ['shop-price-changelog'], groupIds: ['shop'] },
      mail: { reads: ['shop-price-changelog'] },
    });
    assert.deepEqual(listEdges(graph), [
      'mail reads shop-price-changelog (code)',
      'shop publishes shop-price-changelog (code)',
    ]);
  });

  it('draws a changelog topic that another group reads', () => {
    const groups = [createGroup('shop', []), createGroup('mail', ['shop-price-changelog'])];
    const graph = build({}, { topics: { 'shop-price-changelog': 1 }, groups });
    assert.deepEqual(listEdges(graph), ['mail reads shop-price-changelog']);
  });
});

describe('buildFlowGraph: assignments', () => {
  const code = { billing: { reads: ['orders'], writes: ['bills'], groupIds: ['invoices'] } };
  const buildWith = (assignment: Assignment, cluster: Partial<SampleCluster>) =>
    buildFlowGraph({
      ...createInput(code, { topics: { orders: 1, bills: 1 }, ...cluster }),
      assignments: [assignment],
    });

  for (const id of ['invoices', 'billing', 'other']) {
    it(`moves the group ${id} to its service, even one without topics in its code`, () => {
      const graph = buildWith(
        { kind: 'group', id, service: 'mail' },
        { groups: [createGroup(id, ['orders'])] },
      );
      assert.deepEqual(findService(graph, 'mail')?.groups, [{ id, match: 'assigned' }]);
      assert.deepEqual(findService(graph, 'billing')?.groups, []);
    });
  }

  it('assigns a group that several services share for each topic', () => {
    const target = { kind: 'group', id: 'invoices', topic: 'bills' } as const;
    const graph = buildWith(
      { ...target, service: 'mail' },
      { groups: [createGroup('invoices', ['orders', 'bills'])] },
    );
    assert.deepEqual(listEdges(graph), [
      'billing publishes bills (code)',
      'billing reads orders',
      'mail reads bills',
    ]);
    assert.deepEqual(listAssignmentTargets(findService(graph, 'mail') ?? assert.fail(), graph, []), [target]);
  });

  it('moves a default client ID only for the assigned topic', () => {
    const publishers = [createPublisher('rdkafka', 'orders'), createPublisher('rdkafka', 'bills')];
    const graph = buildWith(
      { kind: 'client', id: 'rdkafka', topic: 'orders', service: 'mail' },
      { publishers },
    );
    assert.deepEqual(listEdges(graph), [
      'billing publishes bills',
      'billing reads orders (code)',
      'mail publishes orders',
    ]);
  });
});
