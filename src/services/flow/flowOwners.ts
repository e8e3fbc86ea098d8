/** Looks up the results of a flow graph for lenses, hovers and findings, so that they agree with Flow. */

import { getValue } from '../../analysis/workspace/model/fact.ts';
import {
  type CodeModel,
  locateFinding,
  locateInService,
} from '../../analysis/workspace/model/locateFinding.ts';
import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { Subject } from '../../cluster/diagnosis/rule.ts';
import type { FlowEdge, FlowGraph, ServiceNode } from './flowGraph.ts';
import { toTopicNodeId } from './flowIds.ts';

export class FlowOwners {
  readonly #byId = new Map<string, ServiceNode>();
  readonly #byGroupId = new Map<string | undefined, ServiceNode[]>();
  readonly #byClientId = new Map<string | undefined, ServiceNode[]>();
  readonly #edgesByTopicId = new Map<string, FlowEdge[]>();
  readonly #edgesByGroupId = new Map<string | undefined, FlowEdge[]>();

  constructor({ nodes, edges }: Pick<FlowGraph, 'nodes' | 'edges'>) {
    for (const node of nodes) {
      if (node.type !== 'service') continue;
      this.#byId.set(node.id, node);
      for (const { id } of node.groups) addTo(this.#byGroupId, id, node);
      for (const { id } of node.clients) addTo(this.#byClientId, id, node);
    }
    for (const edge of edges) {
      addTo(this.#edgesByTopicId, edge.topic, edge);
      if (edge.direction !== 'reads') continue;
      for (const { groupId } of edge.readings) addTo(this.#edgesByGroupId, groupId, edge);
    }
  }

  /** Returns the code of a finding. Without an owner in the graph, it returns the candidates in the code. */
  locate<Reference extends ServiceLocation>(
    subject: Subject,
    code: CodeModel<Reference>,
  ): readonly Reference[] {
    const owners = this.#findOwners(subject);
    if (owners.some(({ origin }) => origin === 'connector')) return [];
    const services = listServiceNames(owners);
    if (services.length === 0) return locateFinding(subject, code);
    return services.flatMap((service) => locateInService(subject, service, code.references));
  }

  /**
   * Selects the group of a listener among the groups that read its topic.
   * @param references the uses of the topic, including the listener
   */
  findListenerGroup(
    listener: ServiceLocation,
    groupIds: readonly string[],
    references: readonly ServiceLocation[],
  ): string | undefined {
    const declaredId = getValue(listener.groupId);
    const ownIds = groupIds.filter((groupId) => {
      const subject = { role: 'consumer', groupId, topic: listener.name } as const;
      const services = listServiceNames(this.#findOwners(subject));
      // A group has no owner if several services read one topic with its ID.
      if (services.length === 0) return groupId === declaredId;
      return services.some((service) => locateInService(subject, service, references).includes(listener));
    });
    return ownIds.find((groupId) => groupId === declaredId) ?? ownIds[0];
  }

  /** Returns true if the listener's service runs, but none of its programs has subscribed to the topic. */
  isUnsubscribed(listener: ServiceLocation): boolean {
    const edges = this.#listOwnEdges(listener);
    return edges.length > 0 && edges.every(({ isUnsubscribed }) => isUnsubscribed);
  }

  /** Returns true if live or remembered traffic confirms the use. */
  isObserved(use: ServiceLocation): boolean {
    return this.#listOwnEdges(use).some(({ isSeen, lastSeenAt }) => isSeen || lastSeenAt !== undefined);
  }

  #listOwnEdges({ service, act, name }: ServiceLocation): readonly FlowEdge[] {
    if (act === 'named') return [];
    return this.#listEdges(name, act === 'writes' ? 'publishes' : act).filter((edge) => {
      const node = this.#byId.get(edge.service);
      return node?.origin === 'code' && (node.parent ?? node.name) === service;
    });
  }

  /** Services that share an ID are distinguished by the topic. */
  #findOwners({ role, groupId, clientId, topic }: Subject): readonly ServiceNode[] {
    if (role === 'producer') {
      const nodes = this.#byClientId.get(clientId) ?? [];
      if (topic === undefined) return nodes;
      const edges = this.#listEdges(topic, 'publishes');
      return selectNodes(
        nodes,
        edges.filter(({ isSeen }) => isSeen),
      );
    }
    const nodes = this.#byGroupId.get(groupId) ?? [];
    const topicId = toTopicNodeId(topic ?? '');
    const edges = (this.#edgesByGroupId.get(groupId) ?? []).filter((edge) => edge.topic === topicId);
    return edges.length === 0 ? nodes : selectNodes(nodes, edges);
  }

  #listEdges(topic: string, direction: FlowEdge['direction']): readonly FlowEdge[] {
    return (this.#edgesByTopicId.get(toTopicNodeId(topic)) ?? []).filter(
      (edge) => edge.direction === direction,
    );
  }
}

function selectNodes(nodes: readonly ServiceNode[], edges: readonly FlowEdge[]): readonly ServiceNode[] {
  return nodes.filter(({ id }) => edges.some(({ service }) => service === id));
}

/** Returns the names that the workspace model uses. It does not split a service into its programs. */
function listServiceNames(nodes: readonly ServiceNode[]): readonly string[] {
  return [
    ...new Set(nodes.filter(({ origin }) => origin === 'code').map(({ parent, name }) => parent ?? name)),
  ];
}
