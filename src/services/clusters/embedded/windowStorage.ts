/**
 * Finds a window's files, also after Add Folder to Workspace or Save Workspace As. Both commands restart the
 * extension with a new, empty storage folder.
 *
 * On the desktop, VS Code copies the workspace state, so the state names the previous folder. In a browser,
 * the state starts empty. There, a closing workspace writes its state to a transfer file, and a new workspace
 * with the same first folder reads it. The closing window already is a workspace, but can have no folders.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { readdir, rm, stat, utimes } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { rmSync } from '../../../base/files/retryingFs.ts';
import type { StateStorage } from '../../../base/storedData/stateStorage.ts';
import { type CopyOutcome, copyWindowFiles, type WindowFiles } from './copyWindowFiles.ts';
import { listCandidateDirectories } from './dataPaths.ts';

export interface WindowContext {
  /** Undefined in an empty window. */
  readonly workspaceDirectory: string | undefined;
  readonly globalDirectory: string;
  readonly isBrowser: boolean;
  readonly workspaceState: StateStorage & { keys(): readonly string[] };
  /** The URI of the first folder at activation. */
  readonly firstFolder: string | undefined;
  /** Returns true if the window has a workspace file now, which may be untitled. */
  isWorkspace(): boolean;
  warn(message: string): void;
}

const filesKey = 'eddy.window.files';
/** A new workspace reads a transfer file only within this time. After that, the next window deletes it. */
const maxTransferAgeMs = 2 * 60_000;
/** VS Code does not report that an empty window has closed permanently. */
const maxUnusedDraftAgeMs = 30 * 24 * 60 * 60_000;

export class WindowStorage {
  readonly files: WindowFiles;
  readonly #context: WindowContext;

  constructor(context: WindowContext) {
    this.#context = context;
    const directory = context.workspaceDirectory ?? context.globalDirectory;
    this.files = { directory, draftFile: this.#selectDraftFile(directory) };
  }

  /**
   * Call this before anything reads the workspace state.
   * @returns the previous files if the window has become this workspace. Pass them to `copyFrom`.
   */
  open(): WindowFiles | undefined {
    this.#readTransferFile(this.#context.firstFolder);
    // The previous window may have been empty.
    this.#readTransferFile(undefined);
    const stored = this.#storedFiles;
    const isWorkspace = this.#context.isWorkspace();
    if (isWorkspace && stored !== undefined && getStorageId(stored) !== getStorageId(this.files))
      return stored;
    if (stored?.draftFile !== this.files.draftFile) this.#storeFiles();
    return undefined;
  }

  /** Only an interrupted copy runs again. Otherwise, a later copy could bring deleted data back. */
  copyFrom(previous: WindowFiles): Promise<CopyOutcome> {
    return copyWindowFiles(previous, this.files).finally(() => this.#storeFiles());
  }

  /** Writes synchronously, because the next extension host is already starting. Never throws. */
  close(): void {
    const path = this.#findTransferFile(this.#context.firstFolder);
    if (path === undefined) return;
    const { workspaceState } = this.#context;
    const entries = workspaceState.keys().map((key) => [key, workspaceState.get(key)]);
    try {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, JSON.stringify(entries), { mode: 0o600 });
    } catch (error) {
      this.#context.warn(`could not store the state for a new workspace: ${error}`);
    }
  }

  /** Deletes the files that closed windows have left. Never rejects, because the next window tries again. */
  async removeExpiredFiles(): Promise<void> {
    const { globalDirectory } = this.#context;
    const now = new Date();
    await utimes(this.files.draftFile, now, now).catch(() => {});
    await Promise.allSettled([
      removeOlderFiles(join(globalDirectory, 'transfers'), maxTransferAgeMs),
      removeOlderFiles(join(globalDirectory, 'drafts'), maxUnusedDraftAgeMs),
    ]);
  }

  get #storedFiles(): WindowFiles | undefined {
    return this.#context.workspaceState.get(filesKey);
  }

  #storeFiles(): void {
    void this.#context.workspaceState.update(filesKey, this.files);
  }

  /** Empty windows share one folder. A lock protects their cluster, and each has its own draft file. */
  #selectDraftFile(directory: string): string {
    const { workspaceDirectory, workspaceState } = this.#context;
    const defaultFile = join(directory, 'value.txt');
    if (workspaceDirectory !== undefined) return defaultFile;
    const stored = this.#storedFiles;
    if (stored?.directory === directory) return stored.draftFile;
    const isFromEarlierVersion = stored === undefined && workspaceState.keys().length > 0;
    return isFromEarlierVersion ? defaultFile : join(directory, 'drafts', `${randomUUID()}.txt`);
  }

  #findTransferFile(firstFolder = ''): string | undefined {
    if (!this.#context.isBrowser || !this.#context.isWorkspace()) return undefined;
    const name = createHash('sha256').update(firstFolder).digest('hex');
    return join(this.#context.globalDirectory, 'transfers', `${name}.json`);
  }

  #readTransferFile(firstFolder: string | undefined): void {
    const path = this.#findTransferFile(firstFolder);
    if (path === undefined) return;
    const { workspaceState } = this.#context;
    try {
      const isRecent = Date.now() - statSync(path).mtimeMs < maxTransferAgeMs;
      if (isRecent && workspaceState.keys().length === 0) {
        const entries: readonly [string, unknown][] = JSON.parse(readFileSync(path, 'utf8'));
        // An update is readable immediately.
        for (const [key, value] of entries) void workspaceState.update(key, value);
      }
      rmSync(path);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT')
        this.#context.warn(`could not read the previous window's state: ${error}`);
    }
  }
}

/** Returns VS Code's name for the storage. It survives a reconnection and a move of the user data. */
function getStorageId({ directory }: WindowFiles): string {
  const [clusterDirectory] = listCandidateDirectories(join(directory, 'cluster'));
  return basename(dirname(dirname(clusterDirectory)));
}

async function removeOlderFiles(directory: string, maxAgeMs: number): Promise<void> {
  for (const name of await readdir(directory)) {
    const path = join(directory, name);
    if (Date.now() - (await stat(path)).mtimeMs > maxAgeMs) await rm(path, { force: true });
  }
}
