/**
 * Applies the fault steps of a run to the brokers of the embedded cluster, and reverts them when the run
 * ends.
 */
import { pollUntil } from '../../base/async/retry.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { ClusterInfo } from '../../client/model.ts';
import type { NodeRequest, NodeStatus } from '../../cluster/server/control.ts';
import { type Fault, hasSameTarget } from '../../formats/faults/fault.ts';
import type { RunStep } from '../../formats/kafkaFile/steps.ts';

export interface BrokerControl {
  nodes(): readonly NodeStatus[];
  isRegistryUnavailable(): boolean;
  changeNode(request: NodeRequest): Promise<void>;
}

type FaultStep = Exclude<RunStep, { verb: 'wait' }>;

/** After a broker step, the run waits at most this long until leaders and in-sync replicas have changed. */
const settleTimeoutMs = 5_000;
const pollIntervalMs = 50;

export class RunFaults {
  readonly #brokers: BrokerControl;
  readonly #service: ClusterService;
  readonly #initialNodes: readonly NodeStatus[];
  readonly #affectedBrokers = new Set<number | undefined>();
  readonly #requestFaults: Extract<RunStep, { verb: 'fault' }>[] = [];
  readonly #wasRegistryUnavailable: boolean;
  #restoresRegistry = false;

  constructor(brokers: BrokerControl, service: ClusterService) {
    this.#brokers = brokers;
    this.#service = service;
    this.#initialNodes = brokers.nodes();
    this.#wasRegistryUnavailable = brokers.isRegistryUnavailable();
  }

  async apply(step: FaultStep, signal: AbortSignal): Promise<void> {
    // The other faults do not move leaders, and polling the metadata could use up a fault's `times`.
    const affectsBroker =
      step.verb !== 'fault' && step.verb !== 'failRegistry' && step.verb !== 'healRegistry';
    if (affectsBroker) this.#affectedBrokers.add(step.broker);
    if (step.verb === 'fault') this.#requestFaults.push(step);
    await this.#brokers.changeNode(toFaultRequest(step));
    if (step.verb === 'failRegistry') this.#restoresRegistry = !this.#wasRegistryUnavailable;
    if (affectsBroker) await this.#waitUntilSettled(signal);
  }

  /** Reverts the faults of this run. Faults that existed before the run remain. */
  async undo(): Promise<void> {
    if (this.#restoresRegistry) await this.#brokers.changeNode({ type: 'healRegistry' });
    for (const node of this.#brokers.nodes())
      for (const request of this.#listUndoRequests(node)) await this.#brokers.changeNode(request);
    // Wait even if this run was cancelled, because the next run needs a stable cluster.
    if (this.#affectedBrokers.size > 0) await this.#waitUntilSettled(AbortSignal.timeout(settleTimeoutMs));
  }

  /** Healing clears all faults of a broker, so the faults that must remain are injected again. */
  #listUndoRequests({ nodeId, state, networkFault, faults = [] }: NodeStatus): readonly NodeRequest[] {
    const initial = this.#initialNodes.find((node) => node.nodeId === nodeId);
    const isAffected = this.#affectedBrokers.has(nodeId);
    const injected = this.#requestFaults.filter(({ broker = nodeId }) => broker === nodeId);
    const isFromRun = (fault: Fault): boolean => injected.some((step) => hasSameTarget(step.fault, fault));
    const replaced = initial?.faults?.filter(isFromRun) ?? [];
    const restoresFaults = replaced.length > 0 || faults.some(isFromRun);
    const restoresNetwork = isAffected && networkFault !== undefined;
    const remainingNetworkFault = restoresNetwork ? initial?.networkFault : networkFault;
    const requests: NodeRequest[] = [];
    if (restoresFaults || (restoresNetwork && remainingNetworkFault === undefined)) {
      requests.push({ type: 'healNode', nodeId });
      for (const fault of [...replaced, ...faults.filter((other) => !isFromRun(other))])
        requests.push({ type: 'injectFault', nodeId, fault });
    }
    if (remainingNetworkFault !== undefined && (restoresNetwork || restoresFaults))
      requests.push(toNetworkRequest(remainingNetworkFault, nodeId));
    if (isAffected && state !== 'running' && initial?.state === 'running')
      requests.push({ type: 'startNode', nodeId });
    return requests;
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

function toNetworkRequest(fault: NonNullable<NodeStatus['networkFault']>, nodeId: number): NodeRequest {
  return fault.kind === 'slow'
    ? { type: 'slowNode', nodeId, delayMs: fault.delayMs }
    : { type: 'isolateNode', nodeId };
}

function toFaultRequest(step: FaultStep): NodeRequest {
  switch (step.verb) {
    case 'failRegistry':
    case 'healRegistry':
      return { type: step.verb };
    case 'fault':
      return step.broker === undefined
        ? { type: 'injectFaultIntoAll', fault: step.fault }
        : { type: 'injectFault', nodeId: step.broker, fault: step.fault };
    case 'slow':
      return { type: 'slowNode', nodeId: step.broker, delayMs: step.ms };
    default:
      return step.broker === undefined
        ? { type: 'healAll' }
        : { type: `${step.verb}Node`, nodeId: step.broker };
  }
}
