import assert from 'node:assert/strict';
import {
  listGroupRows,
  listServiceRows,
  listTopicRows,
  listTopicsToCreate,
} from '../../../../webview/flow/flowRows.ts';
import { holdRows } from '../../../../webview/flow/holdRows.ts';
import { graphOf, groupReading, serviceNode, stuck, topicNode } from '../fixtures/flowGraphs.ts';

describe('the rows of the Flow view', () => {
  const graph = graphOf(
    [
      groupReading('b-busy', 'orders', { status: 'reading', waiting: 40 }),
      groupReading('a-idle', 'orders'),
      groupReading('slow', 'orders', { status: 'reading', waiting: 400 }),
      groupReading('stopped', 'payments', { status: 'stopped', isFine: false }),
      groupReading('stuck', 'payments', stuck),
      groupReading('z-poisoned', 'orders', { ...stuck, status: 'retrying' }),
    ],
    [serviceNode('mail', { state: 'notRunning' }), topicNode('refunds', { state: 'missing' })],
  );
  const listGroups = (filter: string) => listGroupRows(graph, filter).map(({ reading }) => reading.groupId);

  it('list the worst group first, and ignore a small lag', () => {
    assert.deepEqual(listGroups(''), ['z-poisoned', 'stuck', 'stopped', 'slow', 'a-idle', 'b-busy']);
  });

  it('offer to create a missing topic, unless it is only remembered or mismatched', () => {
    const nodes = [
      ...graph.nodes,
      topicNode('old', { state: 'missing', isOnlyRemembered: true }),
      topicNode('order', { state: 'missing', mismatchedWith: 'orders' }),
    ];
    assert.deepEqual(listTopicsToCreate({ ...graph, nodes }), ['refunds']);
  });

  it('list findings in the order of the report', () => {
    const readings = ['z', 'a'].map((name, rank) =>
      groupReading(name, 'orders', { ...stuck, problem: { name, label: '', message: '', rank } }),
    );
    assert.deepEqual(
      listGroupRows(graphOf(readings), '').map(({ reading }) => reading),
      readings,
    );
  });

  it('are filtered by group or topic', () => {
    assert.deepEqual(listGroups('PAY'), ['stuck', 'stopped']);
    assert.deepEqual(listGroups('slow'), ['slow']);
  });

  it('list missing topics and services that are not running first', () => {
    assert.equal(listServiceRows(graph, '')[0]?.node.name, 'mail');
    assert.equal(listTopicRows(graph, '')[0]?.node.name, 'refunds');
  });

  it('find the topics of a service', () => {
    const rows = listTopicRows(graph, 'stuck').map(({ node, neighbours }) => [
      node.name,
      neighbours.map(({ name }) => name),
    ]);
    assert.deepEqual(rows, [['payments', ['stopped', 'stuck']]]);
  });

  it('keep their places and heights while they are held, and show new values', () => {
    const placed = (key: string, rank: number, wraps = false, isRemoved = false) => ({
      row: { key, rank },
      wraps,
      isRemoved,
    });
    assert.deepEqual(
      holdRows(
        [placed('a', 1), placed('b', 2), placed('c', 3)],
        [placed('new', 0), placed('c', 0, true), placed('a', 1)],
      ),
      [placed('a', 1), placed('b', 2, false, true), placed('c', 0), placed('new', 0)],
    );
  });
});
