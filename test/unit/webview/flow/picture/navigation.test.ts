import assert from 'node:assert/strict';
import {
  findNeighbourhood,
  findNextStop,
  listFocusStops,
} from '../../../../../webview/flow/picture/navigation.ts';
import type { PictureGraph } from '../../../../../webview/flow/picture/pictureGraph.ts';
import { selectCases } from '../../../../shortRun.ts';
import { graphOf, layOut, listSampleGraphs, topic } from './graphs.ts';

/** Returns the stop after each key, starting at the first stop. */
function press(graph: PictureGraph, ...keys: readonly string[]): (string | undefined)[] {
  const stops = listFocusStops(graph, layOut(graph));
  let stop = stops[0];
  return keys.map((key) => {
    stop = stop && findNextStop(stops, stop, key);
    return stop?.key;
  });
}

describe('the navigation in the Flow picture', () => {
  it('follows the edges through their labels, and stops at the end', () => {
    const keys = [...Array(4).fill('ArrowRight'), 'ArrowLeft', 'Home', 'End', 'a'];
    const expected = ['node:t', 'edge:t>B', 'node:B', 'node:B', 'edge:t>B', 'node:A', 'node:B', undefined];
    assert.deepEqual(press(graphOf('A>t>B'), ...keys), expected);
  });

  it('skips an edge that has no group', () => {
    const { nodes, edges } = graphOf('t>B');
    const graph = { nodes, edges: edges.map((edge) => ({ ...edge, readings: [] })) };
    assert.deepEqual(press(graph, 'ArrowRight'), ['node:B']);
  });

  it('stops at the dead letters below a topic', () => {
    const foldedTopics = [{ name: 't.DLT', kind: 'deadLetter', messageCount: 1 }] as const;
    const graph = { nodes: [topic('t', { foldedTopics })], edges: [] };
    assert.deepEqual(press(graph, 'ArrowDown', 'ArrowUp'), ['deadLetters:t', 'node:t']);
  });

  it('omits the nodes that the layout does not contain yet', () => {
    const stops = listFocusStops(graphOf('A>t>B'), layOut(graphOf('A>t')));
    assert.deepEqual(
      stops.map(({ key }) => key),
      ['node:A', 'node:t'],
    );
  });

  it('reaches every stop with the arrow keys', () => {
    for (const graph of selectCases(listSampleGraphs())) {
      const stops = listFocusStops(graph, layOut(graph));
      const reached = new Set(stops.slice(0, 1));
      for (const stop of reached) {
        for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
          reached.add(findNextStop(stops, stop, key) ?? stop);
        }
      }
      assert.equal(reached.size, stops.length);
    }
  });

  it('highlights the direct neighbours of a node, and the ends of an edge', () => {
    const { edges } = graphOf('A>t>B>u');
    assert.deepEqual([...findNeighbourhood(edges, 'node:A')].sort(), ['edge:A>t', 'node:A', 'node:t']);
    assert.deepEqual([...findNeighbourhood(edges, 'edge:t>B')].sort(), ['edge:t>B', 'node:B', 'node:t']);
  });
});
