/**
 * Runs the linter in a thread with memory and time limits, so that workspace files cannot freeze or crash the
 * editor or the command line. The thread starts with the first request. If the analysis of a file exceeds a
 * limit, the scan is repeated in a new thread without that file.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type {
  CodeLocation,
  FolderScanResult,
  LintRequest,
  LintResponse,
  LintSetup,
  ScanProgress,
  TextScanResult,
  TopicPayloads,
  TypeIdQuery,
  TypeIdRejection,
} from '../../analysis/workspace/control.ts';

export interface LintThreadOptions extends LintSetup {
  /** Returns the user's encoding for the files of a folder that are not valid UTF-8. */
  getEncoding?(folder: string): string | undefined;
  readonly maxHeapMb?: number;
  /** The longest time without a message from the thread while a request is pending. */
  readonly timeoutMs?: number;
}

export interface ThreadScanOptions {
  /** Limits the scan to these files, relative to the folder. */
  readonly paths?: readonly string[] | undefined;
  readonly signal?: AbortSignal;
  readonly progress?: (progress: ScanProgress) => void;
}

interface PayloadOptions extends Omit<ThreadScanOptions, 'paths'> {
  /** A use of the topic that is examined first, such as the listener under a lens. */
  readonly preferred?: CodeLocation | undefined;
}

/** This heap is large enough for a scan of the apache/kafka repository. */
const defaultMaxHeapMb = 512;
const defaultTimeoutMs = 60_000;
/** Each restart excludes one more file. */
const maxRestarts = 3;

interface AnalysedFile {
  readonly folder: string;
  readonly path: string;
}

interface PendingRequest {
  resolve(response: LintResponse): void;
  reject(error: Error): void;
  readonly progress: ThreadScanOptions['progress'];
}

/** The thread was stopped because it exceeded a limit. */
class LimitExceededError extends Error {}

export class LintThread {
  readonly #bundle: string;
  readonly #options: LintThreadOptions;
  readonly #pending = new Map<number, PendingRequest>();
  /** The files that made the thread exceed a limit. Each is excluded until it is saved again. */
  #excluded: readonly (AnalysedFile & { readonly modifiedMs: number | undefined })[] = [];
  #worker: Worker | undefined;
  #currentFile: AnalysedFile | undefined;
  #watchdog: NodeJS.Timeout | undefined;
  #lastId = 0;

  /** @param bundle the path of the bundle that the thread runs */
  constructor(bundle: string, options: LintThreadOptions = {}) {
    this.#bundle = bundle;
    this.#options = options;
  }

  /** Finds the topic names in a text. `folder` is a path on disk, and `path` is relative to it. */
  async findNames(folder: string, path: string, text: string): Promise<TextScanResult> {
    if (!this.#getExcludedPaths(folder).includes(path)) {
      const response = await this.#request({ kind: 'text', id: this.#nextId(), folder, path, text });
      if (response.kind === 'found') return response.result;
    }
    return { names: [], uses: [], skipReason: 'incomplete' };
  }

  /**
   * Finds the topic names in the files of a folder. Rejects if the signal is aborted or the thread keeps
   * failing.
   */
  async scan(folder: string, options: ThreadScanOptions = {}): Promise<FolderScanResult> {
    const response = await this.#requestWithRestarts(
      (id, files) => ({ kind: 'scan', id, folder, paths: options.paths, ...files }),
      folder,
      options,
    );
    if (response.kind === 'scanned') return response.result;
    throw new Error(`the linter responded to a scan with "${response.kind}"`);
  }

  /**
   * Reads the message types that the code declares for a topic. It uses the folder's last scan, and scans
   * only if there was none. Rejects like `scan`.
   */
  async findPayloads(folder: string, topic: string, options: PayloadOptions = {}): Promise<TopicPayloads> {
    const response = await this.#requestWithRestarts(
      (id, files) => ({ kind: 'payloads', id, folder, topic, preferred: options.preferred, ...files }),
      folder,
      options,
    );
    if (response.kind === 'payloads') return response.result;
    throw new Error(`the linter responded to a request for types with "${response.kind}"`);
  }

  /** Uses the last scan, like `findPayloads`. */
  async checkTypeId(query: TypeIdQuery): Promise<TypeIdRejection | undefined> {
    const folder = query.root;
    const response = await this.#requestWithRestarts(
      (id, files) => ({ kind: 'typeId', id, folder, query, ...files }),
      folder,
      {},
    );
    if (response.kind === 'typeId') return response.result;
    throw new Error(`the linter responded to a check of a type ID with "${response.kind}"`);
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  async #requestWithRestarts(
    createRequest: (
      id: number,
      files: { excluded: readonly string[]; encoding: string | undefined },
    ) => LintRequest,
    folder: string,
    { signal, progress }: ThreadScanOptions,
  ): Promise<LintResponse> {
    for (let restarts = 0; ; restarts += 1) {
      signal?.throwIfAborted();
      const id = this.#nextId();
      const cancel = () => this.#worker?.postMessage({ kind: 'cancel', id } satisfies LintRequest);
      signal?.addEventListener('abort', cancel, { once: true });
      try {
        const files = {
          excluded: this.#getExcludedPaths(folder),
          encoding: this.#options.getEncoding?.(folder),
        };
        return await this.#request(createRequest(id, files), progress);
      } catch (error) {
        if (!(error instanceof LimitExceededError) || restarts === maxRestarts) throw error;
      } finally {
        signal?.removeEventListener('abort', cancel);
      }
    }
  }

  #getExcludedPaths(folder: string): readonly string[] {
    this.#excluded = this.#excluded.filter((file) => file.modifiedMs === readModifiedMs(file));
    return this.#excluded.filter((file) => file.folder === folder).map(({ path }) => path);
  }

  #nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }

  #request(request: LintRequest, progress?: PendingRequest['progress']): Promise<LintResponse> {
    return new Promise((resolve, reject) => {
      this.#pending.set(request.id, { resolve, reject, progress });
      this.#worker ??= this.#start();
      this.#worker.postMessage(request);
      if (this.#pending.size === 1) this.#resetWatchdog();
    });
  }

  #start(): Worker {
    const { maxHeapMb = defaultMaxHeapMb, cacheDirectory, ownsProcess } = this.#options;
    const worker = new Worker(this.#bundle, {
      workerData: { cacheDirectory, ownsProcess } satisfies LintSetup,
      // V8's default for the young generation would double the memory of a scan.
      resourceLimits: { maxOldGenerationSizeMb: maxHeapMb, maxYoungGenerationSizeMb: 24 },
    });
    worker.on('message', (response: LintResponse) => this.#receive(worker, response));
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      this.#fail(
        worker,
        isOutOfMemory
          ? new LimitExceededError(`the linter needed more than ${maxHeapMb} MiB of memory`)
          : error,
      );
    });
    worker.on('exit', (code) => this.#fail(worker, new Error(`the linter's thread ended with code ${code}`)));
    // The worker does not keep the process alive. While a request is pending, the watchdog timer does that.
    worker.unref();
    return worker;
  }

  #receive(worker: Worker, response: LintResponse): void {
    if (worker !== this.#worker) return;
    const pending = this.#pending.get(response.id);
    if (response.kind === 'progress') {
      const { folder, progress } = response;
      this.#currentFile = progress.path === undefined ? undefined : { folder, path: progress.path };
      pending?.progress?.(progress);
    } else {
      this.#pending.delete(response.id);
      if (response.kind === 'failed') pending?.reject(new Error(response.reason));
      else pending?.resolve(response);
    }
    this.#resetWatchdog();
  }

  #resetWatchdog(): void {
    clearTimeout(this.#watchdog);
    const worker = this.#worker;
    if (worker === undefined || this.#pending.size === 0) return;
    const { timeoutMs = defaultTimeoutMs } = this.#options;
    this.#watchdog = setTimeout(() => {
      this.#fail(worker, new LimitExceededError(`the linter made no progress for ${timeoutMs / 1000} s`));
      void worker.terminate();
    }, timeoutMs);
  }

  #fail(worker: Worker, error: Error): void {
    if (worker !== this.#worker) return;
    clearTimeout(this.#watchdog);
    if (error instanceof LimitExceededError && this.#currentFile !== undefined)
      this.#excluded = [
        ...this.#excluded,
        { ...this.#currentFile, modifiedMs: readModifiedMs(this.#currentFile) },
      ];
    this.#worker = undefined;
    this.#currentFile = undefined;
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    for (const { reject } of pending) reject(error);
  }
}

function readModifiedMs({ folder, path }: AnalysedFile): number | undefined {
  try {
    return statSync(join(folder, path)).mtimeMs;
  } catch {
    return undefined;
  }
}
