/**
 * Applies the fault steps of a run to the brokers of the embedded cluster, and reverts them when the run
 * ends.
 */
import { pollUntil } from '../base/retry.ts';
import type { ClusterService } from '../client/clusterService.ts';
import type { ClusterInfo } from '../client/model.ts';
import type { RunStep } from '../kafkaFile/steps.ts';
import type { NodeRequest, NodeStatus } from '../server/control.ts';

export type FaultRequest = Exclude<NodeRequest, { type: 'injectFault' }>;

export interface BrokerControl {
  nodes(): readonly NodeStatus[];
  changeNode(request: FaultRequest): Promise<void>;
}

type FaultStep = Exclude<RunStep, { verb: 'wait' }>;

const settleTimeoutMs = 5_000;
const pollIntervalMs = 50;

export class RunFaults {
  readonly #brokers: BrokerControl;
  readonly #service: ClusterService;
  readonly #initialNodes: readonly NodeStatus[];
  readonly #affectedBrokers = new Set<number | undefined>();

  constructor(brokers: BrokerControl, service: ClusterService) {
    this.#brokers = brokers;
    this.#service = service;
    this.#initialNodes = brokers.nodes();
  }

  async apply(fault: FaultStep, signal: AbortSignal): Promise<void> {
    this.#affectedBrokers.add(fault.broker);
    await this.#brokers.changeNode(toFaultRequest(fault));
    await this.#waitUntilSettled(signal);
  }

  /** Reverts the faults of this run. Faults that existed before the run remain. */
  async undo(): Promise<void> {
    if (this.#affectedBrokers.size === 0) return;
    for (const { nodeId, state, networkFault } of this.#brokers.nodes()) {
      const initialNode = this.#initialNodes.find((node) => node.nodeId === nodeId);
      if (!this.#affectedBrokers.has(nodeId)) continue;
      if (networkFault !== undefined)
        await this.#brokers.changeNode(restoreRequest(initialNode?.networkFault, nodeId));
      if (state !== 'running' && initialNode?.state === 'running')
        await this.#brokers.changeNode({ type: 'startNode', nodeId });
    }
    // Wait even if this run was cancelled, because the next run needs a stable cluster.
    await this.#waitUntilSettled(AbortSignal.timeout(settleTimeoutMs));
  }

  /**
   * Waits until leaders have moved and replicas are in sync, so that a file behaves the same on fast and slow
   * machines. If the controller quorum has no majority, the metadata cannot change, so this method returns
   * immediately.
   */
  async #waitUntilSettled(signal: AbortSignal): Promise<void> {
    const nodes = this.#brokers.nodes();
    const healthyNodeIds = nodes
      .filter(({ state, networkFault }) => state === 'running' && networkFault?.kind !== 'isolated')
      .map(({ nodeId }) => nodeId);
    if (healthyNodeIds.length <= nodes.length / 2) return;
    const isSettled = ({ brokers, topics }: ClusterInfo): boolean =>
      brokers.length === healthyNodeIds.length &&
      topics
        .flatMap(({ partitions }) => partitions)
        .every(
          ({ leader, replicas, isr }) =>
            leader === -1 || replicas.every((id) => isr.includes(id) === healthyNodeIds.includes(id)),
        );
    const poll = () => this.#service.metadata().then(isSettled, () => false);
    await pollUntil(poll, { timeoutMs: settleTimeoutMs, delayMs: pollIntervalMs, signal });
  }
}

function restoreRequest(networkFault: NodeStatus['networkFault'], nodeId: number): FaultRequest {
  if (networkFault?.kind === 'slow') return { type: 'slowNode', nodeId, delayMs: networkFault.delayMs };
  return { type: networkFault === undefined ? 'healNode' : 'isolateNode', nodeId };
}

function toFaultRequest(fault: FaultStep): FaultRequest {
  if (fault.verb === 'slow') return { type: 'slowNode', nodeId: fault.broker, delayMs: fault.ms };
  return fault.broker === undefined
    ? { type: 'healAll' }
    : { type: `${fault.verb}Node`, nodeId: fault.broker };
}
