/** Lists the groups and clients of a node that the user can assign to a service. */
import type { AssignmentTarget } from '../../analysis/workspace/model/assignment.ts';
import type { FlowGraph, ServiceNode } from './flowGraph.ts';
import { toEdgeId } from './flowIds.ts';
import type { FlowPublisher } from './flowInput.ts';
import { isSharedId } from './matchPublishers.ts';

/** A retry group follows its main group. An ID that several services can share is assigned for each topic. */
export function listAssignmentTargets(
  node: ServiceNode,
  { readings, edges }: FlowGraph,
  publishers: readonly FlowPublisher[],
): readonly AssignmentTarget[] {
  const foldedGroups = new Set(readings.flatMap((reading) => reading.foldedGroups ?? []));
  const seenEdges = new Set(edges.filter(({ isSeen }) => isSeen).map(({ id }) => id));
  const groups = node.groups
    .filter(({ id }) => !foldedGroups.has(id))
    .flatMap(({ id }): readonly AssignmentTarget[] => {
      const all = readings.filter(({ groupId }) => groupId === id);
      const own = all.filter(({ service }) => service === node.id);
      if (own.length === 0 || own.length === all.length) return [{ kind: 'group', id }];
      return own.map(({ topic }) => ({ kind: 'group', id, topic }));
    });
  const clients = node.clients.flatMap(({ id }): readonly AssignmentTarget[] => {
    if (!isSharedId(id)) return [{ kind: 'client', id }];
    const topics = new Set(
      publishers.filter(({ clientId }) => clientId === id).flatMap(({ topic }) => topic ?? []),
    );
    return [...topics]
      .filter((topic) => seenEdges.has(toEdgeId(node.id, 'publishes', topic)))
      .map((topic) => ({ kind: 'client', id, topic }));
  });
  return [...groups, ...clients];
}
