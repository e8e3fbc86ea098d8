/** The focusable items of the picture, the keys that move between them, and their neighbours. */
import type { FlowEdge, FlowNode } from '../../../src/views/dashboard/dashboardProtocol.ts';
import { type FlowLayout, nodeHeight, type Point } from './flowLayout.ts';
import type { PictureGraph } from './pictureGraph.ts';

/** A node, the label of an edge, or the dead-letter count of a node. Its `x` runs along the flow. */
export interface FocusStop extends Point {
  readonly key: string;
  /** The keys of the stops that an edge connects to this one. */
  readonly links: string[];
}

export const nodeKey = (id: string): string => `node:${id}`;
export const edgeKey = (id: string): string => `edge:${id}`;
export const deadLettersKey = (id: string): string => `deadLetters:${id}`;

export function countDeadLetters({ foldedTopics }: FlowNode): number {
  const deadLetterTopics = foldedTopics.filter(({ kind }) => kind === 'deadLetter');
  return deadLetterTopics.reduce((sum, { messageCount = 0 }) => sum + messageCount, 0);
}

/** Returns the connected stops by column and from top to bottom, and then the others by row. */
export function listFocusStops(graph: PictureGraph, layout: FlowLayout): FocusStop[] {
  const stops = new Map<string, FocusStop>();
  const add = (key: string, { x, y }: Point): void => {
    const position = layout.isVertical ? { x: y, y: x } : { x, y };
    stops.set(key, { key, ...position, links: [] });
  };
  const link = (a: string, b: string): void => {
    stops.get(a)?.links.push(b);
    stops.get(b)?.links.push(a);
  };
  for (const node of graph.nodes) {
    const box = layout.nodes.get(node.id);
    if (box !== undefined) add(nodeKey(node.id), box);
  }
  for (const { id, service, topic, readings, readers, isUnsubscribed } of graph.edges) {
    const route = layout.edges.get(id);
    if (route === undefined) continue;
    if (route.label === undefined || (readings.length === 0 && readers === undefined && !isUnsubscribed)) {
      link(nodeKey(service), nodeKey(topic));
    } else {
      add(edgeKey(id), route.label);
      link(edgeKey(id), nodeKey(service));
      link(edgeKey(id), nodeKey(topic));
    }
  }
  const connected = [...stops.values()].filter(({ links }) => links.length > 0);
  const unconnected = [...stops.values()].filter(({ links }) => links.length === 0);
  connected.sort((a, b) => a.x - b.x || a.y - b.y);
  unconnected.sort((a, b) => a.y - b.y || a.x - b.x);
  return [...connected, ...unconnected].flatMap((stop) => {
    const node = graph.nodes.find(({ id }) => nodeKey(id) === stop.key);
    if (node === undefined || countDeadLetters(node) === 0) return [stop];
    return [stop, { ...stop, key: deadLettersKey(node.id), y: stop.y + nodeHeight / 2 }];
  });
}

/**
 * Returns the stop to which a key moves the focus, or undefined if it is not a navigation key. Left and Right
 * follow an edge if there is one. Up and Down continue in the next column, so that they reach every stop.
 */
export function findNextStop(
  stops: readonly FocusStop[],
  from: FocusStop,
  key: string,
): FocusStop | undefined {
  switch (key) {
    case 'Home':
      return stops[0];
    case 'End':
      return stops.at(-1);
    case 'ArrowLeft':
    case 'ArrowRight': {
      const ahead = stops.filter(({ x }) => (key === 'ArrowLeft' ? x < from.x : x > from.x));
      const linked = ahead.filter((stop) => from.links.includes(stop.key));
      return findNearest(linked, from) ?? findNearest(ahead, from) ?? from;
    }
    case 'ArrowUp':
      return stops[stops.indexOf(from) - 1] ?? from;
    case 'ArrowDown':
      return stops[stops.indexOf(from) + 1] ?? from;
    default:
      return undefined;
  }
}

/** Translates a key of the vertical picture to the key with the same effect in the horizontal one. */
export function toHorizontalKey(key: string): string {
  return (
    { ArrowUp: 'ArrowLeft', ArrowDown: 'ArrowRight', ArrowLeft: 'ArrowUp', ArrowRight: 'ArrowDown' }[key] ??
    key
  );
}

export function findNearest(stops: readonly FocusStop[], to: Point): FocusStop | undefined {
  const getDistance = ({ x, y }: Point): number => Math.hypot(x - to.x, y - to.y);
  return stops.toSorted((a, b) => getDistance(a) - getDistance(b))[0];
}

/** Returns the keys of a node or an edge, its edges, and the nodes at their ends. */
export function findNeighbourhood(edges: readonly FlowEdge[], key: string): Set<string> {
  const keysByEdge = edges.map(({ id, service, topic }) => [edgeKey(id), nodeKey(service), nodeKey(topic)]);
  return new Set([key, ...keysByEdge.filter((keys) => keys.includes(key)).flat()]);
}
