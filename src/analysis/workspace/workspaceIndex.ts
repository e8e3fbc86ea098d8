/**
 * Holds the model of the user's folders for every front end, and decides when to scan. Nothing runs until a
 * caller needs the code. A caller with a file watcher uses `startScan` and `invalidate`, a view without one
 * uses `refresh`, and a command uses `read`. After a failed scan, the previous model remains.
 */

import { basename } from 'node:path';
import { Emitter } from '../../base/async/emitter.ts';
import { retry } from '../../base/async/retry.ts';
import { withTimeout } from '../../base/async/withTimeout.ts';
import { errorMessage } from '../../base/errors.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import type {
  CodeLocation,
  FileNames,
  FolderScanResult,
  LocatedUse,
  ScanProgress,
  TextScanResult,
  TopicPayloads,
  TypeIdCheck,
} from './control.ts';
import type { ScanOptions } from './folderScan.ts';
import { scannedFolder, TopicOrigins } from './model/topicOrigins.ts';
import { buildWorkspaceModel, emptyModel, type WorkspaceModel } from './model/workspaceModel.ts';

/** The scan thread. See `LintThread`. */
export interface FolderScanner {
  scan(root: string, options?: ScanOptions): Promise<FolderScanResult>;
  findPayloads(root: string, topic: string, options?: PayloadOptions): Promise<TopicPayloads>;
  readonly checkTypeId: TypeIdCheck;
  close(): Promise<void>;
}

interface PayloadOptions extends ScanOptions {
  readonly preferred?: CodeLocation | undefined;
}

interface ReadOptions extends Pick<ScanOptions, 'progress'> {
  readonly timeoutMs?: number;
}

interface IndexHooks {
  /** Returns false for a folder that is not on disk. Only its open documents are indexed. */
  canScan?(root: string): boolean;
  /** Returns the paths for which the result of `setText` remains valid after this scan. */
  listEditedPaths?(root: string, scan: FolderScanResult): readonly string[];
  /** Adds a progress display or a timeout to a background scan. */
  runInBackground?(scan: (options: ScanOptions) => Promise<void>): PromiseLike<void>;
  /** Runs after each successful or failed scan, which waits for it. `previousPaths` had names before. */
  afterScan?(folder: IndexedFolder, previousPaths: readonly string[]): Promise<void> | void;
}

interface FolderState {
  readonly root: string;
  /** The files with names, by path. Like `uses`, they include unsaved changes. */
  files: Map<string, FileNames>;
  uses: readonly LocatedUse[];
  /** The last successful scan, without unsaved changes. */
  lastScan?: FolderScanResult;
  /** Set if the last scan failed. `count` is the number of consecutive failures. */
  failure?: { readonly reason: string; readonly count: number } | undefined;
  /** The last report of the current or last scan. */
  progress?: ScanProgress;
  backgroundScan?: Promise<void> | undefined;
  timer?: NodeJS.Timeout;
  /** The time of the first change since the last background scan started. */
  changedAtMs?: number | undefined;
  nextRefreshAtMs: number;
}

export type IndexedFolder = Readonly<Omit<FolderState, 'timer' | 'changedAtMs' | 'nextRefreshAtMs'>>;

/** The time for which a command or a form waits for the code. */
export const readTimeoutMs = 10_000;
/** The limit for a scan that shows its progress, and that the user can interrupt. */
export const longScanTimeoutMs = 600_000;
/** The delay before a rescan. A checkout changes many files at once. */
const debounceMs = 2_000;
/** A file that is written continuously postpones a rescan by at most this long. */
const maxDebounceMs = 10_000;
/** `refresh` pauses this many times the duration of a scan, which limits the scans to 10% of a core. */
const pauseFactor = 9;
/** After the last retry, only a change or a request starts another scan. */
const retryDelaysMs = [2_000, 8_000, 30_000];
const pauseAfterRetriesMs = 60_000;

export class WorkspaceIndex {
  readonly #openScanner: () => FolderScanner;
  readonly #hooks: IndexHooks;
  readonly #changed = new Emitter();
  #folders = new Map<string, FolderState>();
  #scanner: FolderScanner | undefined;
  #model: WorkspaceModel | undefined;
  #origins: TopicOrigins | undefined;

  /** Fires when the model or the status may have changed. */
  readonly onDidChange = this.#changed.event;

  /** @param roots the absolute paths of the folders */
  constructor(roots: readonly string[], openScanner: () => FolderScanner, hooks: IndexHooks = {}) {
    this.#openScanner = openScanner;
    this.#hooks = hooks;
    this.setFolders(roots);
  }

  /** The same object until `onDidChange` fires. */
  get model(): WorkspaceModel {
    this.#model ??= buildWorkspaceModel(
      this.folders.map(({ root, lastScan, files, uses }) => ({
        ...lastScan,
        root,
        files: [...files.values()],
        uses,
      })),
    );
    return this.#model;
  }

  /** Ignores unsaved changes, so that suggested names do not change during typing. */
  get origins(): TopicOrigins {
    this.#origins ??= new TopicOrigins(
      this.folders.map(({ root, lastScan }) => scannedFolder(basename(root), lastScan)),
    );
    return this.#origins;
  }

  /** `reading` until the first scan of each folder has ended. `unavailable` if none has succeeded. */
  get status(): 'read' | 'reading' | 'unavailable' {
    const folders = this.#listScannable();
    if (folders.some(isUnscanned)) return 'reading';
    return folders.some(({ lastScan }) => lastScan !== undefined) ? 'read' : 'unavailable';
  }

  /** The file counts of all folders while the status is `reading`. They change without `onDidChange`. */
  get progress(): ScanProgress | undefined {
    if (this.status !== 'reading') return undefined;
    const reports = this.#listScannable().map(({ progress }) => progress);
    const finished = reports.reduce((sum, report) => sum + (report?.finished ?? 0), 0);
    if (reports.some((report) => report?.total === undefined)) return { finished };
    return { finished, total: reports.reduce((sum, report) => sum + (report?.total ?? 0), 0) };
  }

  get folders(): readonly IndexedFolder[] {
    return [...this.#folders.values()];
  }

  getFolder(root: string): IndexedFolder | undefined {
    return this.#folders.get(root);
  }

  setFolders(roots: readonly string[]): void {
    const create = (root: string): FolderState => ({ root, files: new Map(), uses: [], nextRefreshAtMs: 0 });
    for (const { root, timer } of this.#folders.values()) if (!roots.includes(root)) clearTimeout(timer);
    this.#folders = new Map(roots.map((root) => [root, this.#folders.get(root) ?? create(root)]));
    this.#origins = undefined;
    this.#fireChange();
  }

  /** Replaces the names and uses of a file with those of its text in an editor. */
  setText(root: string, path: string, { names, uses }: TextScanResult): void {
    const folder = this.#folders.get(root);
    if (folder === undefined) return;
    if (names.length === 0) folder.files.delete(path);
    else folder.files.set(path, { path, names });
    folder.uses = [...folder.uses.filter((use) => use.path !== path), ...uses];
    this.#fireChange();
  }

  /** Starts the first scan of one folder, or of all. */
  startScan(root?: string): void {
    for (const folder of this.#listScannable(root).filter(isUnscanned)) void this.#scanInBackground(folder);
  }

  /** Schedules a scan after a change on disk, unless no caller has needed the folder yet. */
  invalidate(root: string): void {
    const [folder] = this.#listScannable(root);
    if (folder === undefined || (isUnscanned(folder) && folder.backgroundScan === undefined)) return;
    folder.changedAtMs ??= monotonicNow();
    const backoffMs = folder.failure === undefined ? 0 : folder.nextRefreshAtMs - performance.now();
    if (monotonicNow() - folder.changedAtMs < maxDebounceMs)
      this.#schedule(folder, Math.max(debounceMs, backoffMs));
  }

  /** Scans the folders whose last scan is not recent. Never rejects. */
  async refresh(): Promise<void> {
    const due = this.#listScannable().filter(({ nextRefreshAtMs }) => performance.now() >= nextRefreshAtMs);
    await Promise.all(due.map((folder) => this.#scanInBackground(folder)));
  }

  /** Scans now, and leaves no work behind. Never rejects: after a failure, the model is empty. */
  async read({
    timeoutMs = readTimeoutMs,
    ...options
  }: ReadOptions = {}): Promise<WorkspaceModel & { readonly problem?: string }> {
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      for (const { root } of this.folders)
        await this.#tryTwice(root, () => this.scan(root, { ...options, signal }), signal);
      return this.model;
    } catch (error) {
      const problem = signal.aborted
        ? `The code scan did not finish within ${timeoutMs / 1000} s. Repeat the call to continue it. ` +
          'A command continues only if it can write to its cache folder (EDDY_CACHE_DIR).'
        : `The code could not be scanned: ${errorMessage(error)}`;
      return { ...emptyModel, problem };
    }
  }

  /** Scans once. Rejects after a failure or a cancellation. The next scan reuses the finished analyses. */
  async scan(root: string, options: ScanOptions = {}): Promise<void> {
    const [folder] = this.#listScannable(root);
    if (folder === undefined) return;
    const progress = (report: ScanProgress): void => {
      folder.progress = report;
      options.progress?.(report);
    };
    let scan: FolderScanResult;
    try {
      scan = await this.#getScanner().scan(root, { ...options, progress });
    } catch (error) {
      const isTimeout = options.signal?.reason?.name === 'TimeoutError';
      if (options.signal?.aborted && !isTimeout) throw error;
      const reason = isTimeout ? 'the scan took too long' : errorMessage(error);
      folder.failure = { reason, count: (folder.failure?.count ?? 0) + 1 };
      await this.#finishScan(folder);
      throw error;
    }
    await this.#finishScan(folder, scan);
  }

  /** Reads the message types at the uses that the last scan found. Scans only if there was none. */
  async findPayloads(root: string, topic: string, options: PayloadOptions = {}): Promise<TopicPayloads> {
    return await this.#tryTwice(
      root,
      () => this.#getScanner().findPayloads(root, topic, options),
      options.signal,
    );
  }

  /** Never rejects. After a failure, the stall is reported without its cause until the next check. */
  readonly checkTypeId: TypeIdCheck = (query) =>
    this.#getScanner()
      .checkTypeId(query)
      .catch(() => undefined);

  async close(): Promise<void> {
    this.#changed.dispose();
    this.setFolders([]);
    await this.#scanner?.close();
  }

  /** The retry for a caller that is waiting. A thread that has crashed starts again with the next request. */
  #tryTwice<Result>(
    root: string,
    request: () => Promise<Result>,
    signal = new AbortController().signal,
  ): Promise<Result> {
    const isRetriable = () => !signal.aborted && this.#folders.has(root);
    return retry(request, { signal, maxAttempts: 2, delayMs: 200, isRetriable });
  }

  #applyScan(folder: FolderState, scan: FolderScanResult): void {
    const edited = new Set(this.#hooks.listEditedPaths?.(folder.root, scan));
    const merge = <Item extends { readonly path: string }>(
      saved: readonly Item[],
      current: Iterable<Item>,
    ) => [
      ...saved.filter(({ path }) => !edited.has(path)),
      ...[...current].filter(({ path }) => edited.has(path)),
    ];
    folder.files = new Map(merge(scan.files, folder.files.values()).map((file) => [file.path, file]));
    folder.uses = merge(scan.uses, folder.uses);
    folder.lastScan = scan;
    folder.failure = undefined;
    this.#origins = undefined;
  }

  async #finishScan(folder: FolderState, scan?: FolderScanResult): Promise<void> {
    if (this.#folders.get(folder.root) !== folder) return;
    const previousPaths = [...folder.files.keys()];
    if (scan !== undefined) this.#applyScan(folder, scan);
    this.#fireChange();
    await this.#hooks.afterScan?.(folder, previousPaths);
  }

  #scanInBackground(folder: FolderState): Promise<void> {
    folder.backgroundScan ??= this.#runBackgroundScan(folder);
    return folder.backgroundScan;
  }

  async #runBackgroundScan(folder: FolderState): Promise<void> {
    clearTimeout(folder.timer);
    folder.changedAtMs = undefined;
    const startedAtMs = performance.now();
    const isFirst = folder.lastScan === undefined;
    const scan = (options: ScanOptions) => this.scan(folder.root, options);
    // `folder.failure` reports the error.
    await Promise.allSettled([this.#hooks.runInBackground?.(scan) ?? scan({})]);
    folder.backgroundScan = undefined;
    const { failure } = folder;
    const retryMs = failure && retryDelaysMs[failure.count - 1];
    const delayMs = failure === undefined ? debounceMs : (retryMs ?? pauseAfterRetriesMs);
    // The first successful scan parses every file, so its duration does not predict that of the next one.
    const pauseMs = isFirst && failure === undefined ? 0 : (performance.now() - startedAtMs) * pauseFactor;
    folder.nextRefreshAtMs = performance.now() + (retryMs ?? Math.max(delayMs, pauseMs));
    if (retryMs !== undefined || folder.changedAtMs !== undefined) this.#schedule(folder, delayMs);
  }

  #schedule(folder: FolderState, delayMs: number): void {
    clearTimeout(folder.timer);
    if (this.#folders.get(folder.root) !== folder) return;
    folder.timer = setTimeout(() => void this.#scanInBackground(folder), delayMs).unref();
  }

  #listScannable(root?: string): readonly FolderState[] {
    const folders = [...this.#folders.values()].filter(
      (folder) => root === undefined || folder.root === root,
    );
    return folders.filter((folder) => this.#hooks.canScan?.(folder.root) ?? true);
  }

  #getScanner(): FolderScanner {
    this.#scanner ??= this.#openScanner();
    return this.#scanner;
  }

  #fireChange(): void {
    this.#model = undefined;
    this.#changed.fire();
  }
}

function isUnscanned({ lastScan, failure }: IndexedFolder): boolean {
  return lastScan === undefined && failure === undefined;
}

/** Message types are only advice, so a failure or a timeout returns undefined. The scan continues. */
export function waitForPayloads(
  payloads: Promise<TopicPayloads | undefined>,
  warn: (reason: string) => void,
): Promise<TopicPayloads | undefined> {
  const reading = payloads.catch((error) => void warn(errorMessage(error)));
  return withTimeout(reading, readTimeoutMs, () => undefined);
}
