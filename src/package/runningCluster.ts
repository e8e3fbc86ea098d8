/**
 * Implements the package's `Cluster`. The brokers run in a worker thread, so they respond even while a test
 * blocks. The thread keeps the process alive only while a call is pending.
 */

import { resolve } from 'node:path';
import type { Worker } from 'node:worker_threads';
import type { WorkspaceIndex } from '../analysis/workspace/workspaceIndex.ts';
import { withTimeout } from '../base/async/withTimeout.ts';
import { englishLocalizer } from '../base/localizer.ts';
import type { DiagnosisReport } from '../cluster/diagnosis/report.ts';
import type {
  ControlEvent,
  ControlRequest,
  GroupCondition,
  NodeStatus,
  ServerOptions,
} from '../cluster/server/control.ts';
import { waitForBroker } from '../cluster/server/requests/waitForBroker.ts';
import { ControlChannel } from '../services/threads/controlChannel.ts';
import { waitForGroup } from '../services/threads/waitForGroup.ts';
import { toFaultRequest, toHealRequest } from './faultRequests.ts';
import type { Cluster, Fault, Finding, RegistryFault, WaitForGroupOptions } from './index.d.cts';

/**
 * The default delay of `slow`. It is long enough to be noticeable in every acknowledgement, but shorter than
 * the timeouts that detect a failed broker.
 */
const defaultDelayMs = 200;
/**
 * The timeout only ends a start that hangs. A start usually takes less than a second, but it needs the CPU,
 * for which parallel test processes compete on a CI machine.
 */
const defaultStartTimeoutMs = 60_000;
/**
 * The minimum time to wait for a restarted broker, even if `startTimeoutMs` is lower. The broker may have to
 * wait until its previous session expires.
 */
const minBrokerTimeoutMs = 10_000;

/** Runs `removeMessages`, and publishes the seed messages if there are any. */
type Reset = (removeMessages: () => Promise<void>) => Promise<void>;

export class RunningCluster implements Cluster {
  readonly #worker: Worker;
  readonly #channel: ControlChannel;
  /** The number of pending calls to the worker. */
  #pendingCount = 0;
  #isStopped = false;
  #brokerTimeoutMs = minBrokerTimeoutMs;
  #schemaRegistryUrl: string | undefined;
  #options: ServerOptions | undefined;
  #projectIndex: WorkspaceIndex | undefined;
  #reset: Reset = (removeMessages) => removeMessages();
  brokers: string[] = [];

  constructor(worker: Worker, log: (line: string) => void) {
    this.#worker = worker;
    this.#channel = new ControlChannel(worker, {
      onExit: (reason) => {
        if (this.brokers.length > 0) process.emitWarning(`The Kafka cluster has failed: ${reason}`);
      },
      onLog: log,
      onMemoryChange: () => {},
      onActivity: () => {},
    });
  }

  /** Starts the cluster. On failure, it terminates the worker and throws the reason. */
  async open(options: ServerOptions, startTimeoutMs: number | undefined): Promise<void> {
    this.#options = options;
    this.#brokerTimeoutMs = Math.max(minBrokerTimeoutMs, startTimeoutMs ?? 0);
    const timeoutMs = startTimeoutMs ?? defaultStartTimeoutMs;
    try {
      const started = this.#request({ type: 'start', options }, 'listening');
      const { brokers, schemaRegistry } = await withTimeout(started, timeoutMs, () => {
        throw new Error(`The cluster did not start within ${timeoutMs} ms.`);
      });
      this.#schemaRegistryUrl = schemaRegistry?.url;
      this.brokers = brokers.map(({ host, port }) => `${options.advertisedHost ?? host}:${port}`);
    } catch (error) {
      // This rejects a pending start request, which then no longer keeps the process alive.
      await this.#keepProcessAlive(() => this.#channel.terminate());
      throw error;
    }
  }

  seedAfterReset(reset: Reset): void {
    this.#reset = reset;
  }

  get bootstrapServers(): string {
    return this.brokers.join(',');
  }

  get schemaRegistryUrl(): string {
    if (this.#schemaRegistryUrl !== undefined) return this.#schemaRegistryUrl;
    throw new Error('The cluster has no schema registry. Start it with { schemaRegistry: true }.');
  }

  async kill(broker: number): Promise<void> {
    await this.#request({ type: 'killNode', nodeId: broker }, 'done');
  }

  async start(broker: number): Promise<void> {
    await this.#request({ type: 'startNode', nodeId: broker }, 'done');
    const status = () => this.#request({ type: 'status' }, 'status');
    const timeoutMs = this.#brokerTimeoutMs;
    const { nodes, isReady } = await waitForBroker(status, broker, timeoutMs);
    if (!isReady) throw notReadyError(broker, timeoutMs, nodes);
  }

  async stop(broker?: number): Promise<void> {
    if (broker !== undefined) {
      await this.#request({ type: 'stopNode', nodeId: broker }, 'done');
      return;
    }
    if (this.#isStopped) return;
    this.#isStopped = true;
    await this.#keepProcessAlive(() => Promise.all([this.#channel.stop(), this.#projectIndex?.close()]));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async isolate(broker: number): Promise<void> {
    await this.#request({ type: 'isolateNode', nodeId: broker }, 'done');
  }

  async slow(broker: number, delayMs: number = defaultDelayMs): Promise<void> {
    await this.#request({ type: 'slowNode', nodeId: broker, delayMs }, 'done');
  }

  async fault(options: Fault | RegistryFault): Promise<void> {
    await this.#request(toFaultRequest(options), 'done');
  }

  async heal(target?: number | 'registry'): Promise<void> {
    await this.#request(toHealRequest(target), 'done');
  }

  async advance(duration: string | number): Promise<void> {
    await this.#request({ type: 'advance', by: duration }, 'done');
  }

  async reset(): Promise<void> {
    await this.#reset(async () => {
      await this.#request({ type: 'reset' }, 'done');
    });
  }

  async saveSnapshot(path: string): Promise<void> {
    await this.#request({ type: 'saveSnapshot', path: resolveSnapshotPath(path) }, 'done');
  }

  async restoreSnapshot(path: string): Promise<void> {
    await this.#request(
      { type: 'restoreSnapshot', path: resolveSnapshotPath(path), expiringMessages: 'expire' },
      'done',
    );
  }

  async waitForGroup(name: string, options: WaitForGroupOptions = {}): Promise<void> {
    const findObstacle = async (condition: GroupCondition): Promise<string | undefined> =>
      (await this.#request({ type: 'checkGroup', condition }, 'groupChecked')).obstacle;
    await this.#keepProcessAlive(() =>
      waitForGroup(findObstacle, name, options, () => this.#listCauses(name)),
    );
  }

  async findings(): Promise<Finding[]> {
    const findings = await this.#diagnose();
    if (findings.length === 0) return [];
    return findings.map((await import('./clientBundle.ts')).toPlainFinding);
  }

  /** Scans the project only if a group is stalled at a message without the usual type header. */
  async #diagnose(): Promise<DiagnosisReport['findings']> {
    const { findings, stalls = [] } = (await this.#request({ type: 'diagnose' }, 'diagnosis')).report;
    const untyped = stalls.filter(({ evidence }) => evidence?.outlier !== undefined);
    if (untyped.length === 0 || this.#options?.disabledRules?.includes('stuck-consumer')) return findings;
    const { confirmStalls, openProjectIndex } = await import('./clientBundle.ts');
    const index = this.#projectIndex ?? openProjectIndex(this.#options?.clusterFile);
    this.#projectIndex = index;
    return await this.#keepProcessAlive(() => confirmStalls(findings, untyped, index));
  }

  async #listCauses(groupId: string): Promise<readonly string[]> {
    const findings = await this.#diagnose();
    if (findings.length === 0) return [];
    const { topics } = await this.#request({ type: 'listGroupTopics', groupId }, 'groupTopics');
    const { describeRelatedFindings } = await import('./clientBundle.ts');
    return describeRelatedFindings(findings, { groupId, topics }, englishLocalizer);
  }

  #request<Type extends ControlEvent['type']>(
    request: ControlRequest,
    expected: Type,
  ): Promise<Extract<ControlEvent, { readonly type: Type }>> {
    return this.#keepProcessAlive(() => this.#channel.request(request, expected));
  }

  async #keepProcessAlive<Result>(action: () => Promise<Result>): Promise<Result> {
    this.#worker.ref();
    this.#pendingCount += 1;
    try {
      return await action();
    } finally {
      this.#pendingCount -= 1;
      if (this.#pendingCount === 0) this.#worker.unref();
    }
  }
}

function resolveSnapshotPath(path: string): string {
  if (typeof path === 'string' && path !== '') return resolve(path);
  throw new RangeError('A snapshot needs the path of a file, such as "snapshots/paid-orders".');
}

function notReadyError(broker: number, timeoutMs: number, nodes: readonly NodeStatus[]): Error {
  const slow = nodes.filter(({ networkFault }) => networkFault?.kind === 'slow').map(({ nodeId }) => nodeId);
  const advice =
    slow.length > 0
      ? `Brokers with network latency: ${slow.join(', ')}. Call heal() first, or use a shorter delay in slow().`
      : 'Use the log option to find the cause, or increase startTimeoutMs.';
  return new Error(
    `Broker ${broker} was not ready within ${timeoutMs} ms. It is running, but has not completed its registration with the controller. ${advice}`,
  );
}
