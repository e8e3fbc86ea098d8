/** Finds the names under which the flow graph shows the publisher and the groups of a message. */

import { addTo } from '../../base/collections/multimap.ts';
import { isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { StandaloneReader, TopicReaderState } from '../../cluster/diagnosis/history/standaloneReader.ts';
import { buildFlowGraph } from './buildFlowGraph.ts';
import { CodeIndex } from './codeIndex.ts';
import { findClientConnector } from './connectorIndex.ts';
import { findPublishingService } from './findPublishingService.ts';
import type { FlowGraph, ServiceNode } from './flowGraph.ts';
import type { FlowInput } from './flowInput.ts';
import { omitWorkers } from './omitWorkers.ts';
import { findOnly } from './owner.ts';
import { findExternalName } from './programNames.ts';

export interface GroupService extends Pick<ServiceNode, 'processState'> {
  /** The connector, or the service that a process or an assignment selects, unless it equals the group ID. */
  readonly service?: string | undefined;
}

export class ServiceNames {
  readonly #code: CodeIndex;
  readonly #graph: FlowGraph;
  readonly #nodesByGroup = new Map<string, ServiceNode[]>();
  /** The graph omits the earlier runs of a restarted program, so a process is found by its program. */
  readonly #processesByProgram = new Map<string, ClientProcess[]>();

  constructor(input: FlowInput) {
    this.#code = new CodeIndex(omitWorkers(input));
    this.#graph = buildFlowGraph(input);
    for (const node of this.#graph.nodes) {
      if (node.type !== 'service') continue;
      for (const { id } of node.groups) addTo(this.#nodesByGroup, id, node);
    }
    const { publishers = [], groups = [] } = input.cluster ?? {};
    const members = groups.flatMap(({ processes = [] }) => processes);
    for (const { process } of [...publishers, ...members])
      if (process !== undefined) addTo(this.#processesByProgram, toProgramKey(process), process);
  }

  /** Returns the connector, the service that a process or an assignment selects, or else the program. */
  findPublisher(
    topic: string,
    clientId: string | undefined,
    process: ClientProcess | undefined,
  ): string | undefined {
    if (clientId === undefined || isEddyClientId(clientId)) return undefined;
    const assigned = this.#code.findAssigned({ kind: 'client', id: clientId, topic });
    const connector = findClientConnector(clientId);
    if (connector !== undefined) return (assigned ?? connector).name;
    if (process === undefined) return findPublishingService(this.#graph, topic, clientId);
    if (assigned !== undefined) return assigned.name;
    const instances = this.#processesByProgram.get(toProgramKey(process)) ?? [];
    const listed = instances.find(({ id }) => id === process.id);
    const service = this.#code.findRunning(listed === undefined ? instances : [listed]);
    return service?.name ?? findExternalName(clientId, process);
  }

  /** Returns the node's name for a consumer without a group, also for an earlier run of its program. */
  findReader(topic: string, { clientId, process }: StandaloneReader): string | undefined {
    const programKey = process && toProgramKey(process);
    const isSame = (reader: TopicReaderState): boolean =>
      reader.topic === topic &&
      reader.clientId === clientId &&
      (reader.process && toProgramKey(reader.process)) === programKey;
    const edge = this.#graph.edges.find(({ readers }) => readers?.some(isSame));
    return this.#graph.nodes.find(({ id }) => id === edge?.service)?.name;
  }

  findGroup(topic: string, groupId: string): GroupService {
    const node = this.#findNode(topic, groupId);
    if (node === undefined) return {};
    const { name, groups, processState } = node;
    const match = groups.find(({ id }) => id === groupId)?.match;
    const isKnown =
      node.origin === 'connector' || match === 'process' || match === 'assigned' || match === 'remembered';
    return { service: isKnown && name !== groupId ? name : undefined, processState };
  }

  /** Services that share a group ID are distinguished by the topic. */
  #findNode(topic: string, groupId: string): ServiceNode | undefined {
    const nodes = this.#nodesByGroup.get(groupId) ?? [];
    if (nodes.length <= 1) return nodes[0];
    const readings = this.#graph.readings.filter(
      (reading) => reading.groupId === groupId && reading.topic === topic,
    );
    return nodes.find(({ id }) => id === findOnly(readings)?.service);
  }
}

function toProgramKey({ folder, program }: ClientProcess): string {
  return JSON.stringify([folder, program]);
}
