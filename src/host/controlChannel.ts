/**
 * The host's end of the control channel: requests to the worker that holds the cluster, each answered once.
 * It knows no VS Code, and of the server only the types of `control.ts`.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type {
  ClusterEvent,
  ControlEvent,
  ControlRequest,
  MemoryStatus,
  RequestTrace,
  StorageLoss,
} from '../server/control.ts';

/** The part of a `worker_threads` Worker that is used. */
export interface WorkerLike {
  postMessage(message: unknown): void;
  on(event: 'message', listener: (event: ControlEvent) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'exit', listener: (code: number) => void): unknown;
  terminate(): Promise<number>;
}

/**
 * V8 would let the part of the heap for new objects grow to 128 MiB once thousands of topics have been made,
 * and keep it. Requests leave so little behind that they are not slower for it.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 48 };

/** A worker that has not said goodbye by then is ended; one that keeps files has written them long before. */
const stopTimeoutMs = 4_000;

/** @param file the bundle that holds the cluster */
export function createClusterWorker(file: string): Worker {
  return new Worker(file, { name: 'eddy-cluster', resourceLimits });
}

/** What the worker says without having been asked. */
export interface ControlListener {
  /** Called once, when the worker fails or ends without having been asked to by `terminate`. */
  onExit(reason: string): void;
  /** One line for the output channel. */
  onLog(message: string, loss: StorageLoss | undefined): void;
  onMemoryChange(memory: MemoryStatus): void;
  onActivity(events: readonly ClusterEvent[], requests: readonly RequestTrace[]): void;
}

type FailedEvent = Extract<ControlEvent, { readonly type: 'failed' }>;

/** What the worker answered instead of doing it. */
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
  #exitReason: string | undefined;

  constructor(worker: WorkerLike, listener: ControlListener) {
    this.#worker = worker;
    this.#listener = listener;
    worker.on('message', (event) => this.#receive(event));
    worker.on('error', (error) => this.#handleExit(error.message));
    worker.on('exit', (code) => this.#handleExit(`the worker ended with code ${code}`));
  }

  /** @throws {ControlError} when the worker refuses, an Error when it ends before it answers */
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

  /**
   * Lets the cluster stop in order, and ends the thread. With `save` a cluster in memory is kept for the next
   * start.
   */
  async stop(save = false): Promise<void> {
    // If the worker has already ended, `onExit` has reported that.
    const stopped = this.request({ type: 'stop', save }, 'done').then(
      () => undefined,
      (error: unknown) => (error instanceof ControlError ? error.message : undefined),
    );
    const timedOut = sleep(stopTimeoutMs, `no response within ${stopTimeoutMs} ms`, { ref: false });
    const reason = await Promise.race([stopped, timedOut]);
    if (reason !== undefined) {
      const message = `The cluster did not stop cleanly, so recent data may not be saved: ${reason}`;
      this.#listener.onLog(message, undefined);
    }
    await this.terminate();
  }

  /** Ends the thread whatever it is doing; the listener hears nothing more. */
  async terminate(): Promise<void> {
    this.#close('the worker was stopped');
    await this.#worker.terminate();
  }

  #receive(event: ControlEvent): void {
    if (event.type === 'log') this.#listener.onLog(event.message, event.loss);
    if (event.type === 'memory' && this.#exitReason === undefined)
      this.#listener.onMemoryChange(event.memory);
    if (event.type === 'news') this.#listener.onActivity(event.events, event.requests);
    const pending = event.id === undefined ? undefined : this.#pending.get(event.id);
    if (event.id !== undefined) {
      this.#pending.delete(event.id);
    }
    if (event.type === 'failed') {
      if (pending === undefined) {
        this.#handleExit(event.reason);
      }
      pending?.reject(new ControlError(event));
    } else {
      pending?.resolve(event);
    }
  }

  #handleExit(reason: string): void {
    if (this.#close(reason)) {
      this.#listener.onExit(reason);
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
