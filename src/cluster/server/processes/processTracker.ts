/** Looks up the processes of new connections in batches, and reports their debuggers and their exits. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { errorMessage } from '../../../base/errors.ts';
import type { ClientProcess } from '../../diagnosis/connections/clientProcess.ts';
import type { ClientActivity, ObservedClient } from '../../diagnosis/events.ts';
import { DebuggerWatcher } from './debuggerWatcher.ts';
import { detectDebugger } from './detectDebugger.ts';
import { findProgram } from './findProgram.ts';
import { isForwarder } from './isForwarder.ts';
import { LookupBudget } from './lookupBudget.ts';
import { type DebuggerCheck, getSocketKey, type ProcessSource, type SocketPorts } from './processSource.ts';

const maxProcesses = 1_000;

interface TrackerHost {
  readonly source: ProcessSource;
  isRunning(pid: number): boolean;
  /** Returns false while the cluster does not use the results of debugger checks. */
  needsDebuggers(): boolean;
  now(): number;
  emit(activity: ClientActivity): void;
  log(message: string): void;
}

interface TrackedProcess {
  readonly owner: ClientProcess;
  readonly checkDebugger: DebuggerCheck;
}

export class ProcessTracker {
  readonly #host: TrackerHost;
  readonly #budget = new LookupBudget();
  readonly #pending = new Map<ObservedClient, SocketPorts>();
  readonly #owners = new Map<ObservedClient, ClientProcess>();
  /** The running processes by PID. The value is undefined for a forwarder. */
  readonly #processes = new BoundedMap<number, TrackedProcess | undefined>(maxProcesses);
  readonly #debuggers = new DebuggerWatcher(maxProcesses, (process, mayHaveDebugger) =>
    this.#host.emit({ type: 'debuggerChanged', at: this.#host.now(), process, mayHaveDebugger }),
  );
  /** Set until the batch is complete, so that batches never overlap. */
  #timer: NodeJS.Timeout | undefined;
  #processCount = 0;
  #hasLoggedFailure = false;

  constructor(host: TrackerHost) {
    this.#host = host;
  }

  addConnection(client: ObservedClient, ports: SocketPorts): void {
    this.#pending.set(client, ports);
    this.#schedule();
  }

  removeConnection(client: ObservedClient): void {
    this.#pending.delete(client);
    this.#owners.delete(client);
  }

  /** Checks the processes without a connection. Call it regularly, so that a reused PID is a new process. */
  reportExits(): void {
    const connected = new Set<ClientProcess | undefined>(this.#owners.values());
    for (const [pid, tracked] of this.#processes) {
      const owner = tracked?.owner;
      if (connected.has(owner) || this.#host.isRunning(pid)) continue;
      this.#processes.delete(pid);
      if (owner === undefined) continue;
      this.#debuggers.remove(owner);
      this.#host.emit({ type: 'processExited', at: this.#host.now(), process: owner });
    }
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#pending.clear();
    this.#debuggers.close();
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#pending.size === 0) return;
    const delayMs = this.#budget.getDelayMs(performance.now());
    this.#timer = setTimeout(() => void this.#runBatch(), delayMs).unref();
  }

  async #runBatch(): Promise<void> {
    const batch = new Map(this.#pending);
    const startedAt = performance.now();
    if (batch.size > 0) {
      await this.#lookUp(batch).catch((error: unknown) => this.#logFailure(error));
      this.#budget.addBatch(startedAt, performance.now());
    }
    for (const client of batch.keys()) this.#pending.delete(client);
    this.#timer = undefined;
    this.#schedule();
  }

  async #lookUp(batch: ReadonlyMap<ObservedClient, SocketPorts>): Promise<void> {
    const pids = await this.#host.source.findOwners([...batch.values()]);
    for (const [client, ports] of batch) {
      const pid = pids.get(getSocketKey(ports));
      // The cluster's own process is an editor or a test runner, which can contain many unrelated clients.
      if (pid === undefined || pid === process.pid || !this.#pending.has(client)) continue;
      if (!this.#processes.has(pid)) await this.#addProcess(pid);
      const tracked = this.#processes.get(pid);
      if (tracked === undefined || !this.#pending.has(client)) continue;
      const { owner, checkDebugger } = tracked;
      this.#owners.set(client, owner);
      this.#host.emit({ type: 'processFound', at: this.#host.now(), client, process: owner });
      this.#debuggers.add(owner, () => (this.#host.needsDebuggers() ? checkDebugger() : undefined));
    }
  }

  async #addProcess(pid: number): Promise<void> {
    const launch = await this.#host.source.readLaunch(pid);
    if (launch === undefined) return;
    const program = await findProgram(launch);
    if (isForwarder(launch, program)) {
      this.#processes.set(pid, undefined);
      return;
    }
    const atLaunch = await detectDebugger(launch);
    this.#processes.set(pid, {
      owner: { id: ++this.#processCount, pid, program, folder: launch.folder },
      checkDebugger: this.#host.source.createDebuggerCheck?.(pid, launch, atLaunch) ?? (() => atLaunch),
    });
  }

  #logFailure(error: unknown): void {
    if (this.#hasLoggedFailure) return;
    this.#hasLoggedFailure = true;
    this.#host.log(
      `the process look-up failed, so clients are identified by their IDs: ${errorMessage(error)}`,
    );
  }
}
