/** The IDs of nodes and edges. They depend only on names, so they are stable between updates. */
import type { FlowEdge } from './flowGraph.ts';

export const eddyNodeId = 'client:eddy';

export function toTopicNodeId(topic: string): string {
  return `topic:${topic}`;
}

export function toEdgeId(serviceId: string, direction: FlowEdge['direction'], topic: string): string {
  return `${serviceId} ${direction} ${topic}`;
}

/** Compares by code unit, so that the order does not depend on the locale. */
export function compareIds(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
