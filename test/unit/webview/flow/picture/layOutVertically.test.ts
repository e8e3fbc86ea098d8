import assert from 'node:assert/strict';
import {
  findNextStop,
  listFocusStops,
  toHorizontalKey,
} from '../../../../../webview/flow/picture/navigation.ts';
import { graphOf, layOut } from './graphs.ts';

describe('layOutVertically', () => {
  it('follows the flow with the Down key', () => {
    const graph = graphOf('A>t>B');
    const stops = listFocusStops(graph, layOut(graph, true));
    const next = stops.map((stop) => findNextStop(stops, stop, toHorizontalKey('ArrowDown'))?.key);
    assert.deepEqual(next, ['node:t', 'edge:t>B', 'node:B', 'node:B']);
  });

  it('points upwards only to close a cycle', () => {
    const { edges } = layOut(graphOf('A>orders>A'), true);
    assert.match(edges.get('A>orders')?.arrowhead ?? '', /,-7h/);
    assert.match(edges.get('orders>A')?.arrowhead ?? '', /,7h/);
  });

  it('fits branches and separate applications beside an editor, with every arrow pointing down', () => {
    const graph = graphOf('A>a>B>b>C', 'a>D', 'a>E', 'b>F>f>G', 'b>H', 'f>I', 'f>J', 'X>x>Y', 'V>v>W');
    const { width, edges } = layOut(graph, true);
    assert.equal(width, 480);
    for (const { arrowhead } of edges.values()) assert.match(arrowhead, /,-7h/);
  });

  it('marks only the arrows that pass a row of other nodes as long', () => {
    const { edges } = layOut(graphOf('A>a>B>b>C', 'a>C', 'A>b'), true);
    const longIds = [...edges].filter(([, { isLong }]) => isLong).map(([id]) => id);
    assert.deepEqual(longIds.sort(), ['A>b', 'a>C']);
  });

  it('breaks a name only if its row is full', () => {
    const name = 'ecommerce.order.event.created.v1';
    const getHeight = (...chains: string[]) => layOut(graphOf(...chains), true).nodes.get(name)?.height;
    assert.deepEqual([getHeight(`A>${name}`), getHeight(`A>${name}`, `A>${name}0`)], [42, 56]);
  });

  it('accepts an empty graph, and names that are properties of Object', () => {
    assert.equal(layOut(graphOf(), true).height, 0);
    assert.equal(layOut(graphOf('__proto__>A>constructor'), true).nodes.size, 3);
  });
});
