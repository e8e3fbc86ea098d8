/**
 * Does the steps of a run to the brokers of the embedded cluster, and takes back at its end what is left of
 * them.
 */
import { pollUntil } from '../base/retry.ts';
import type { ClusterService } from '../client/clusterService.ts';
import type { ClusterInfo } from '../client/model.ts';
import type { RunStep } from '../kafkaFile/steps.ts';
import type { NodeRequest, NodeStatus } from '../server/control.ts';

export type FaultRequest = Exclude<NodeRequest, { type: 'injectFault' }>;

export interface Brokers {
  nodes(): readonly NodeStatus[];
  changeNode(request: FaultRequest): Promise<void>;
}

type Fault = Exclude<RunStep, { verb: 'wait' }>;

const settleTimeoutMs = 5_000;
const pollIntervalMs = 50;

export class Faults {
  readonly #brokers: Brokers;
  readonly #service: ClusterService;
  readonly #before: readonly NodeStatus[];
  readonly #touched = new Set<number | undefined>();

  constructor(brokers: Brokers, service: ClusterService) {
    this.#brokers = brokers;
    this.#service = service;
    this.#before = brokers.nodes();
  }

  async apply(fault: Fault, signal: AbortSignal): Promise<void> {
    this.#touched.add(fault.broker);
    await this.#brokers.changeNode(requestOf(fault));
    await this.#settle(signal);
  }

  /** A fault that a person had caused before the run stays. */
  async undo(): Promise<void> {
    if (this.#touched.size === 0) return;
    for (const { nodeId, state, drill } of this.#brokers.nodes()) {
      const before = this.#before.find((node) => node.nodeId === nodeId);
      if (!this.#touched.has(nodeId)) continue;
      if (drill !== undefined) await this.#brokers.changeNode(backTo(before?.drill, nodeId));
      if (state !== 'running' && before?.state === 'running')
        await this.#brokers.changeNode({ type: 'startNode', nodeId });
    }
    // The next run needs a settled cluster, even if this one was cancelled.
    await this.#settle(AbortSignal.timeout(settleTimeoutMs));
  }

  /**
   * Waits until leaders have moved and replicas are in sync, so that a file does the same on a fast and on a
   * slow machine. Without a majority nothing will change.
   */
  async #settle(signal: AbortSignal): Promise<void> {
    const nodes = this.#brokers.nodes();
    const well = nodes
      .filter(({ state, drill }) => state === 'running' && drill?.kind !== 'isolated')
      .map(({ nodeId }) => nodeId);
    if (well.length <= nodes.length / 2) return;
    const isSettled = ({ brokers, topics }: ClusterInfo): boolean =>
      brokers.length === well.length &&
      topics
        .flatMap(({ partitions }) => partitions)
        .every(
          ({ leader, replicas, isr }) =>
            leader === -1 || replicas.every((id) => isr.includes(id) === well.includes(id)),
        );
    const poll = () => this.#service.metadata().then(isSettled, () => false);
    await pollUntil(poll, { timeoutMs: settleTimeoutMs, delayMs: pollIntervalMs, signal });
  }
}

function backTo(drill: NodeStatus['drill'], nodeId: number): FaultRequest {
  if (drill?.kind === 'slow') return { type: 'slowNode', nodeId, delayMs: drill.delayMs };
  return { type: drill === undefined ? 'healNode' : 'isolateNode', nodeId };
}

function requestOf(fault: Fault): FaultRequest {
  if (fault.verb === 'slow') return { type: 'slowNode', nodeId: fault.broker, delayMs: fault.ms };
  return fault.broker === undefined
    ? { type: 'healAll' }
    : { type: `${fault.verb}Node`, nodeId: fault.broker };
}
