/** Hides a missing subscription at first, because a service starts and stops its listeners one by one. */
import type { FlowEdge, FlowGraph } from './flowGraph.ts';

const graceMs = 30_000;
/** After a longer pause between two graphs, the service may have restarted. */
const maxGapMs = 60_000;

export class SubscriptionGrace {
  /** Flow and the lenses each have a graph of a snapshot. A mark in either one continues the period. */
  #sinceByEdge = new Map<string, number>();
  #previousSinceByEdge: ReadonlyMap<string, number> = new Map();
  #lastAt = 0;

  /** @param at the time of the graph's snapshot, in milliseconds since the epoch */
  apply(graph: FlowGraph, at: number): FlowGraph {
    if (at !== this.#lastAt) {
      this.#previousSinceByEdge = at - this.#lastAt > maxGapMs ? new Map() : this.#sinceByEdge;
      this.#sinceByEdge = new Map();
      this.#lastAt = at;
    }
    const edges = graph.edges.map((edge): FlowEdge => {
      if (!edge.isUnsubscribed) return edge;
      const since = this.#previousSinceByEdge.get(edge.id) ?? at;
      this.#sinceByEdge.set(edge.id, since);
      return at - since >= graceMs ? edge : { ...edge, isUnsubscribed: false };
    });
    return { ...graph, edges };
  }
}
