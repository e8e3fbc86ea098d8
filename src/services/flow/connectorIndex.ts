/** Finds the groups, clients, topics and state of each connector of Kafka Connect. */
import { addTo } from '../../base/collections/multimap.ts';
import type { ConnectorState } from '../../cluster/diagnosis/connect/connectState.ts';
import { parseConnectClientId } from '../../cluster/diagnosis/connect/parseConnectClientId.ts';
import type { Direction } from './codeIndex.ts';
import type { FlowProblem, ServiceNode } from './flowGraph.ts';
import type { FlowCluster, FlowGroup } from './flowInput.ts';
import { findOnly, type Owner } from './owner.ts';
import { listGroupTopics } from './subscriptions.ts';

/** Connect's states, worst first. */
const stateOrder = ['FAILED', 'STOPPED', 'PAUSED', 'RESTARTING', 'UNASSIGNED', 'RUNNING'] as const;

export function findClientConnector(clientId: string): Owner | undefined {
  const client = parseConnectClientId(clientId);
  return client !== undefined && 'connector' in client ? toConnectorOwner(client.connector) : undefined;
}

export class ConnectorIndex {
  readonly #cluster: FlowCluster | undefined;
  /** Connectors with the same name in two Connect clusters have the same client IDs, so they share a node. */
  readonly #states = new Map<string, ConnectorState[]>();
  readonly #sinkGroups = new Map<string, FlowGroup[]>();
  readonly #sourceNames = new Set<string>();

  constructor(cluster: FlowCluster | undefined) {
    this.#cluster = cluster;
    for (const state of cluster?.connect?.connectors ?? []) addTo(this.#states, state.name, state);
    for (const group of cluster?.groups ?? []) {
      const owner = this.findByGroup(group);
      if (owner !== undefined) addTo(this.#sinkGroups, owner.name, group);
    }
    for (const { clientId } of cluster?.publishers ?? []) {
      const client = parseConnectClientId(clientId);
      if (client?.kind === 'producer') this.#sourceNames.add(client.connector);
    }
  }

  /** The connectors that have a status. */
  get owners(): readonly Owner[] {
    return [...this.#states.keys()].map(toConnectorOwner);
  }

  /** The prefix `connect-` alone is no evidence, because an application can use it too. */
  findByGroup({ groupId, members }: FlowGroup): Owner | undefined {
    const suffix = /^connect-(.+)$/.exec(groupId)?.[1];
    if (suffix !== undefined && this.#states.has(suffix)) return toConnectorOwner(suffix);
    const names = new Set(members.flatMap(({ clientId }) => findClientConnector(clientId)?.name ?? []));
    const name = findOnly([...names]);
    return name === undefined ? undefined : toConnectorOwner(name);
  }

  /** Returns no topics if the sink's group shows them, because the status topic also lists former topics. */
  listActiveTopics(name: string): readonly string[] {
    if (this.#sinkGroups.get(name)?.some((group) => listGroupTopics(group).length > 0)) return [];
    return this.#states.get(name)?.flatMap(({ topics }) => topics) ?? [];
  }

  /** The status has no direction. If publishers are invisible, a connector without a group is a source. */
  getDirection(name: string): Direction {
    if (this.#sinkGroups.has(name)) return 'reads';
    return this.#sourceNames.has(name) || this.#cluster?.publishers === undefined ? 'publishes' : 'unknown';
  }

  /** Adds the status and the finding to the node of a connector. Returns any other node unchanged. */
  withStatus(node: ServiceNode): ServiceNode {
    const connectors = this.#states.get(node.name);
    if (node.origin !== 'connector' || connectors === undefined) return node;
    const connectorState = this.#findWorstState(connectors);
    if (connectorState === undefined) return node;
    const hasRunningTask = connectors.some(({ tasks }) => tasks.some(({ state }) => state === 'RUNNING'));
    const isRunning = this.#mayHaveWorker && (hasRunningTask || connectorState === 'RUNNING');
    const problem = this.#findProblem(node.name, connectors);
    return {
      ...node,
      state: isRunning ? 'running' : 'notRunning',
      connectorState,
      problem,
      needsAttention: node.needsAttention || problem !== undefined,
    };
  }

  get #mayHaveWorker(): boolean {
    return this.#cluster?.connect?.hasWorker !== false;
  }

  #findWorstState(connectors: readonly ConnectorState[]): ServiceNode['connectorState'] {
    const statuses = connectors.flatMap((connector) => [connector, ...connector.tasks]);
    const worst = stateOrder.find((candidate) => statuses.some(({ state }) => state === candidate));
    // A worker that crashes leaves its last status unchanged.
    return worst === 'FAILED' || this.#mayHaveWorker ? worst : 'noWorker';
  }

  #findProblem(name: string, connectors: readonly ConnectorState[]): FlowProblem | undefined {
    const findings = this.#cluster?.findings ?? [];
    const ids = connectors.map(({ statusTopic }) => `failed-connector ${statusTopic} ${name}`);
    const rank = findings.findIndex(({ id = '' }) => ids.includes(id));
    const finding = findings[rank];
    return finding && { name, label: finding.label, message: finding.message, rank };
  }
}

function toConnectorOwner(name: string): Owner {
  return { id: `connector:${name}`, name, origin: 'connector' };
}
