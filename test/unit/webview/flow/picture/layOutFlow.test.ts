import assert from 'node:assert/strict';
import type { FlowLayout } from '../../../../../webview/flow/picture/flowLayout.ts';
import { selectCases } from '../../../../shortRun.ts';
import { graphOf, layOut, listSampleGraphs } from './graphs.ts';

function listColumns({ nodes }: FlowLayout): string[] {
  const xs = [...new Set([...nodes.values()].map(({ x }) => x))].sort((a, b) => a - b);
  return xs.map((x) =>
    [...nodes.keys()]
      .filter((id) => nodes.get(id)?.x === x)
      .sort()
      .join(' '),
  );
}

describe('layOutFlow', () => {
  it('places the nodes from left to right', () => {
    assert.deepEqual(listColumns(layOut(graphOf('Z>orders>A', 'orders>B'))), ['Z', 'orders', 'A B']);
  });

  it('starts a saga at its orchestrator', () => {
    const saga = graphOf('Z>pay>A>paid>Z', 'Z>reserve>B>reserved>Z');
    assert.deepEqual(listColumns(layOut(saga)), ['Z', 'pay reserve', 'A B', 'paid reserved']);
  });

  it('keeps the orchestrator first when another client publishes into the saga', () => {
    const saga = graphOf('Z>pay>A>paid>Z', 'Z>reserve>B>reserved>Z', 'E>pay');
    assert.deepEqual(listColumns(layOut(saga)), ['E Z', 'pay reserve', 'A B', 'paid reserved']);
  });

  it('starts a cycle where its only input enters', () => {
    const graph = graphOf('G>requests>A>pay>B>paid>A', 'B>log', 'B>mail');
    assert.deepEqual(listColumns(layOut(graph)), ['G', 'requests', 'A', 'pay', 'B', 'log mail paid']);
  });

  it('draws two opposite arrows if a service reads its own topic', () => {
    const { nodes, edges } = layOut(graphOf('A>orders>A'));
    const [, x] = /^M([\d.]+),[\d.]+l8,/.exec(edges.get('orders>A')?.arrowhead ?? '') ?? [];
    const box = nodes.get('A');
    assert.equal(Number(x), box && box.x + box.width / 2);
    assert.match(edges.get('A>orders')?.arrowhead ?? '', /l-8,/);
    assert.notEqual(edges.get('A>orders')?.line.split('H')[0], edges.get('orders>A')?.line.split('H')[0]);
  });

  it('draws no arrowhead if the direction is unknown', () => {
    const { nodes, edges } = graphOf('A>orders');
    const layout = layOut({ nodes, edges: edges.map((edge) => ({ ...edge, direction: 'unknown' })) });
    assert.equal(layout.edges.get('A>orders')?.arrowhead, '');
  });

  it('places unconnected nodes in rows below the others', () => {
    const { nodes } = layOut(graphOf('A>orders', ...'abcdefgh'));
    const rows = new Set([...'abcdefgh'].map((id) => nodes.get(id)?.y ?? 0));
    assert.equal(rows.size, 2);
    assert.ok(Math.min(...rows) > (nodes.get('A')?.y ?? Number.NaN));
  });

  it('accepts an empty graph, and names that are properties of Object', () => {
    assert.equal(layOut(graphOf()).height, 0);
    assert.deepEqual(listColumns(layOut(graphOf('__proto__>A>constructor'))), [
      '__proto__',
      'A',
      'constructor',
    ]);
  });

  it('keeps all nodes and labels within the picture, and apart from each other', () => {
    const cases = selectCases(listSampleGraphs()).flatMap((graph) =>
      [layOut(graph), layOut(graph, true)].map((layout) => ({ graph, ...layout })),
    );
    for (const { graph, nodes, edges, width, height, labelSize } of cases) {
      assert.deepEqual([nodes.size, edges.size], [graph.nodes.length, graph.edges.length]);
      for (const { line } of edges.values()) assert.doesNotMatch(line, /NaN|-/);
      const boxes = [
        ...nodes.values(),
        ...[...edges.values()].flatMap(({ label }) => (label ? [{ ...label, ...labelSize }] : [])),
      ];
      for (const [index, a] of boxes.entries()) {
        assert.ok(a.x >= a.width / 2 && a.x + a.width / 2 <= width, JSON.stringify(a));
        assert.ok(a.y >= a.height / 2 && a.y + a.height / 2 <= height, JSON.stringify(a));
        for (const b of boxes.slice(0, index)) {
          const gapX = Math.abs(a.x - b.x) - (a.width + b.width) / 2;
          const gapY = Math.abs(a.y - b.y) - (a.height + b.height) / 2;
          assert.ok(Math.max(gapX, gapY) > -0.01, JSON.stringify([a, b]));
        }
      }
    }
  });
});
