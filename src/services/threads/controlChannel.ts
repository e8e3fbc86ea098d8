/**
 * The main thread's side of the control channel to the cluster's worker thread. It sends requests and matches
 * the responses to them. It does not depend on VS Code, and imports only types from the server's
 * `control.ts`.
 */
import { Worker } from 'node:worker_threads';
import type {
  ClusterEvent,
  ControlEvent,
  ControlRequest,
  RequestTrace,
  StorageLoss,
  UsageStatus,
} from '../../cluster/server/control.ts';

/** The subset of a `worker_threads` Worker that the channel uses. */
export interface WorkerLike {
  postMessage(message: unknown): void;
  on(event: 'message', listener: (event: ControlEvent) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'exit', listener: (code: number) => void): unknown;
  terminate(): Promise<number>;
}

/**
 * Limits the young generation of V8's heap. Without the limit, creating thousands of topics would grow it to
 * 128 MiB, and V8 would never shrink it. Requests create little garbage, so the limit does not slow them
 * down.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 48 };

/**
 * A stopping worker is terminated if it reports no progress for this long. A cluster on disk with thousands
 * of replicas needs more time in total.
 */
const stopTimeoutMs = 4_000;

/** @param file the path of the cluster's bundle */
export function createClusterWorker(file: string): Worker {
  return new Worker(file, { name: 'eddy-cluster', resourceLimits });
}

/** Receives the worker's notifications. */
export interface ControlListener {
  /** Called once if the worker fails or exits, except after `terminate`. */
  onExit(reason: string, isStorageError: boolean): void;
  /** Receives one line for the output channel. */
  onLog(message: string, loss: StorageLoss | undefined): void;
  onMemoryChange(memory: UsageStatus): void;
  onActivity(events: readonly ClusterEvent[], requests: readonly RequestTrace[]): void;
}

type FailedEvent = Extract<ControlEvent, { readonly type: 'failed' }>;

/** The worker rejected or failed a request. */
export class ControlError extends Error {
  readonly failure: FailedEvent;

  constructor(failure: FailedEvent) {
    super(failure.reason);
    this.failure = failure;
  }
}

export class ControlChannel {
  readonly #worker: WorkerLike;
  readonly #pending = new Map<number, { resolve(event: ControlEvent): void; reject(error: Error): void }>();
  readonly #listener: ControlListener;
  #nextId = 1;
  #restartStopTimer: (() => void) | undefined;
  #exitReason: string | undefined;

  constructor(worker: WorkerLike, listener: ControlListener) {
    this.#worker = worker;
    this.#listener = listener;
    worker.on('message', (event) => this.#receive(event));
    worker.on('error', (error) => this.#handleExit(error.message));
    worker.on('exit', (code) => this.#handleExit(`the worker ended with code ${code}`));
  }

  /**
   * Sends a request and returns its response.
   * @throws {ControlError} if the worker rejects it; a plain Error if the worker exits first
   */
  request<Type extends ControlEvent['type']>(
    request: ControlRequest,
    expected: Type,
  ): Promise<Extract<ControlEvent, { readonly type: Type }>> {
    if (this.#exitReason !== undefined) {
      return Promise.reject(new Error(this.#exitReason));
    }
    const id = this.#nextId++;
    const response = new Promise<ControlEvent>((resolve, reject) =>
      this.#pending.set(id, { resolve, reject }),
    );
    this.#worker.postMessage({ ...request, id });
    return response.then((event) => {
      if (event.type !== expected) {
        throw new Error(`expected ${expected} from the worker and got ${event.type}`);
      }
      return event as Extract<ControlEvent, { readonly type: Type }>;
    });
  }

  /** Stops the cluster gracefully and terminates the thread. It does not wait for a stalled worker. */
  async stop(): Promise<void> {
    // If the worker has already exited, `onExit` has reported that.
    const stopped = this.request({ type: 'stop', cause: 'close' }, 'done').then(
      () => undefined,
      (error: unknown) => (error instanceof ControlError ? error.message : undefined),
    );
    const reason = await Promise.race([stopped, this.#waitForStalledStop()]);
    if (reason !== undefined) this.#listener.onLog(`the cluster did not stop cleanly: ${reason}`, undefined);
    await this.terminate();
  }

  /** Terminates the thread immediately, without calling `onExit`. */
  async terminate(): Promise<void> {
    this.#close('the worker was stopped');
    await this.#worker.terminate();
  }

  /** Resolves with the reason for terminating the worker. */
  #waitForStalledStop(): Promise<string> {
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      this.#restartStopTimer = () => {
        clearTimeout(timer);
        timer = setTimeout(() => resolve(`no response within ${stopTimeoutMs} ms`), stopTimeoutMs);
        timer.unref();
      };
      this.#restartStopTimer();
    });
  }

  #receive(event: ControlEvent): void {
    if (event.type === 'stopProgress') this.#restartStopTimer?.();
    if (event.type === 'log') this.#listener.onLog(event.message, event.loss);
    if (event.type === 'memory' && this.#exitReason === undefined)
      this.#listener.onMemoryChange(event.memory);
    if (event.type === 'activity') this.#listener.onActivity(event.events, event.requests);
    const pending = event.id === undefined ? undefined : this.#pending.get(event.id);
    if (event.id !== undefined) {
      this.#pending.delete(event.id);
    }
    if (event.type === 'failed') {
      if (pending === undefined) {
        this.#handleExit(event.reason, event.code === 'STORAGE');
      }
      pending?.reject(new ControlError(event));
    } else {
      pending?.resolve(event);
    }
  }

  #handleExit(reason: string, isStorageError = false): void {
    if (this.#close(reason)) {
      this.#listener.onExit(reason, isStorageError);
    }
  }

  #close(reason: string): boolean {
    if (this.#exitReason !== undefined) {
      return false;
    }
    this.#exitReason = reason;
    for (const pending of this.#pending.values()) {
      pending.reject(new Error(reason));
    }
    this.#pending.clear();
    return true;
  }
}
