import type {
  FlowEdge,
  FlowNode,
  FlowReading,
  TopicNode,
} from '../../../../../src/services/flow/flowGraph.ts';
import type { FlowLayout } from '../../../../../webview/flow/picture/flowLayout.ts';
import { layOutFlow } from '../../../../../webview/flow/picture/layOutFlow.ts';
import { type PictureGraph, toLayoutRequest } from '../../../../../webview/flow/picture/pictureGraph.ts';

export function topic(id: string, changes: Partial<TopicNode> = {}): TopicNode {
  const live = { state: 'exists', messageCount: 0, rate: 0, needsAttention: false } as const;
  return { type: 'topic', id, name: id, foldedTopics: [], ...live, ...changes };
}

export function service(id: string): Extract<FlowNode, { type: 'service' }> {
  const live = { state: 'running', consumerCount: 1, publishRate: 0, needsAttention: false } as const;
  return {
    type: 'service',
    id,
    name: id,
    origin: 'code',
    groups: [],
    clients: [],
    foldedTopics: [],
    ...live,
  };
}

export function reading(changes: Partial<FlowReading> = {}): FlowReading {
  const progress = { status: 'caught-up', isFine: true, waiting: 0, isApproximate: false } as const;
  const unknown = { oldestAgeMs: undefined, fact: undefined, subject: undefined, message: undefined };
  return {
    groupId: 'g',
    service: 'S',
    topic: 't',
    needsAttention: false,
    ...progress,
    ...unknown,
    ...changes,
  };
}

/** Builds a graph from chains such as `A>orders>B`. The name of a service starts with a capital letter. */
export function graphOf(...chains: readonly string[]): PictureGraph {
  const isService = (name: string): boolean => /^[A-Z]/.test(name);
  const edges = new Map<string, FlowEdge>();
  for (const names of chains.map((chain) => chain.split('>'))) {
    for (const [index, to] of names.slice(1).entries()) {
      const from = names[index] ?? '';
      const id = `${from}>${to}`;
      const ends = isService(to)
        ? ({ service: to, topic: from, direction: 'reads', readings: [reading()] } as const)
        : ({ service: from, topic: to, direction: 'publishes', readings: [] } as const);
      edges.set(id, { id, isSeen: true, ...ends });
    }
  }
  const names = [...new Set(chains.flatMap((chain) => chain.split('>')))].sort();
  return {
    nodes: names.map((name) => (isService(name) ? service(name) : topic(name))),
    edges: [...edges.values()],
  };
}

export const measureName = (name: string): number => 8 * name.length;

export function layOut(graph: PictureGraph, isVertical = false): FlowLayout {
  return layOutFlow({ ...toLayoutRequest(graph, measureName), isVertical });
}

/** Returns graphs with cycles, edges in both directions, long names and unconnected nodes. */
export function listSampleGraphs(): PictureGraph[] {
  let state = 7;
  const pick = (count: number): number => {
    state = (state * 16_807) % 2_147_483_647;
    return state % count;
  };
  return Array.from({ length: 25 }, (_, size) => {
    const chains = Array.from({ length: 1 + size }, () => {
      const name = `t${'-long'.repeat(pick(3) * 3)}${pick(4)}`;
      return (
        [`S${pick(6)}>${name}`, `${name}>S${pick(6)}`, `S${pick(6)}>${name}>S${pick(6)}`, name][pick(4)] ?? ''
      );
    });
    return graphOf(...chains);
  });
}
