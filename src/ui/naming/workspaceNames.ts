/**
 * The index of topic names in the workspace. The lint thread analyzes open documents as they are edited, and
 * all other files on disk. A folder is first scanned when one of its documents contains a topic name, when it
 * has a `.eddy/naming.json`, or on request.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import { forEachInSlices } from '../../base/slices.ts';
import type { LintThread } from '../../host/lintThread.ts';
import { type NameEvaluation, NameLinter } from '../../naming/nameLinter.ts';
import type { FolderScanResult, LocatedName, LocatedUse, TextScanResult } from '../../workspace/control.ts';
import { type TopicLocation, topicLocations } from '../../workspace/model/topicMap.ts';
import { type ScannedFolder, scannedFolder, TopicOrigins } from '../../workspace/model/topicOrigins.ts';
import { unresolvedLocations } from '../../workspace/model/unresolvedLocations.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import type { Conventions } from './conventions.ts';
import { createServiceResolver } from './createServiceResolver.ts';
import { OneSidedTopicIndex } from './oneSidedTopicIndex.ts';
import { ScanReport } from './scanReport.ts';
import {
  documentsDifferingFromDisk,
  type FileWithTopics,
  ignoredPathPattern,
  kafkaHintPattern,
  relativePath,
  toFileEntries,
} from './workspaceFiles.ts';

/** The delay before a rescan after a change on disk. A checkout changes many files at once. */
const rescanDebounceMs = 2_000;
/** Continuous changes postpone a rescan by at most this long. */
const maxRescanDelayMs = 10_000;

const noNames: TextScanResult = { names: [], uses: [], skipReason: undefined };

/** A reference to a topic in a workspace file, with the service that the file belongs to. */
export interface WorkspaceTopicReference extends TopicLocation {
  readonly uri: vscode.Uri;
  readonly service: string;
  /** The path relative to the service's folder. */
  readonly pathInService: string;
}

/** The scan results for one workspace folder. */
interface FolderState {
  readonly folder: vscode.WorkspaceFolder;
  /** Files by URI. Open documents reflect the editor's text, and other files the text on disk. */
  files: Map<string, FileWithTopics>;
  /** The locations where code publishes to or consumes from topics. */
  uses: readonly LocatedUse[];
  projects: readonly string[];
  programPackages?: FolderScanResult['programPackages'];
  /** The last scan, without unsaved changes, so that suggestions do not change during typing. */
  lastScan?: ScannedFolder;
  /** The reason why each open document was skipped, by URI. */
  readonly skipReasons: Map<string, TextScanResult['skipReason']>;
  readonly report: ScanReport;
  /**
   * The linter, which holds the topic names from the last scan. While the user types a name, the linter
   * compares it with those names but does not store it.
   */
  linter: NameLinter | undefined;
  /** Whether a scan has completed. */
  isScanned: boolean;
  pendingScan: Promise<void> | undefined;
  /** Whether a file has changed since the last scan started. */
  isStale: boolean;
}

export class WorkspaceNames implements vscode.Disposable {
  readonly #thread: LintThread;
  readonly #conventions: Conventions;
  readonly #log: vscode.LogOutputChannel;
  readonly #folders = new Map<string, FolderState>();
  readonly #changed = new vscode.EventEmitter<readonly vscode.Uri[]>();
  readonly #disposables = new DisposableStore();
  readonly #watch: DocumentWatch;
  readonly #oneSidedTopics = new OneSidedTopicIndex();
  #timer: NodeJS.Timeout | undefined;
  #rescanPendingSinceMs: number | undefined;

  /** Fires with the files whose names or findings may have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(thread: LintThread, conventions: Conventions, log: vscode.LogOutputChannel) {
    this.#thread = thread;
    this.#conventions = conventions;
    this.#log = log;
    this.#watch = new DocumentWatch({
      appliesTo: (document) => vscode.workspace.getWorkspaceFolder(document.uri) !== undefined,
      check: (document) => void this.#checkDocument(document),
      onClose: (document) => this.#onClose(document),
    });
    const files = vscode.workspace.createFileSystemWatcher('**/*');
    const changed = (uri: vscode.Uri) => this.#scheduleRescan(uri);
    this.#disposables.addAll(
      files,
      files.onDidChange(changed),
      files.onDidCreate(changed),
      files.onDidDelete(changed),
      conventions.onDidChange(() => this.#recheckAll()),
      this.#changed,
    );
    this.#recheckAll();
  }

  /** Returns the topic names that have been found in a file so far. */
  namesIn(uri: vscode.Uri): readonly LocatedName[] {
    return this.#findState(uri)?.files.get(uri.toString())?.names ?? [];
  }

  usesIn(uri: vscode.Uri): readonly LocatedUse[] {
    const state = this.#findState(uri);
    const path = state && relativePath(state.folder, uri);
    return state?.uses.filter((use) => use.path === path) ?? [];
  }

  /** Returns undefined if the document was fully analyzed. */
  getSkipReason(uri: vscode.Uri): TextScanResult['skipReason'] {
    return this.#findState(uri)?.skipReasons.get(uri.toString());
  }

  check(uri: vscode.Uri, { name, mention, configured }: LocatedName): NameEvaluation {
    const state = this.#findState(uri);
    if (state === undefined) return { verdict: 'ignored', findings: [] };
    state.linter ??= this.#createLinter(state.folder);
    return state.linter.evaluate({
      name,
      mention,
      configured,
      oneSided: this.#oneSidedTopics.get(name),
      path: relativePath(state.folder, uri),
    });
  }

  /** Returns the publisher or listener that a `mismatched-topics` finding for this name refers to. */
  getCounterpart(name: string): vscode.Location | undefined {
    return this.#oneSidedTopics.getCounterpart(name);
  }

  /** Returns the folder's files that contain topic names. */
  filesIn(folder: vscode.WorkspaceFolder): readonly FileWithTopics[] {
    return [...(this.#folders.get(folder.uri.toString())?.files.values() ?? [])];
  }

  /** The report of the last scan of each folder. */
  get reports(): readonly ScanReport[] {
    return [...this.#folders.values()].map(({ report }) => report);
  }

  /** Whether any file other than documentation contains a topic name. */
  get hasTopics(): boolean {
    const files = [...this.#folders.values()].flatMap((folder) => [...folder.files.values()]);
    return files.some(({ names }) => names.some(({ mention }) => !mention));
  }

  /** The producers, consumers and other references of all topics in the workspace. */
  get topicReferences(): readonly WorkspaceTopicReference[] {
    const folders = (vscode.workspace.workspaceFolders ?? []).map((folder) => this.#getOrCreateState(folder));
    const services = createServiceResolver(folders);
    return folders.flatMap(({ folder, files, uses }) => {
      const names = [...files.values()].flatMap(({ uri, names: fileNames }) => {
        const path = relativePath(folder, uri);
        return fileNames.map(({ name, line, mention }) => ({ name, line, mention, path }));
      });
      return [...topicLocations(names, uses), ...unresolvedLocations(uses)].map((reference) => {
        const uri = vscode.Uri.joinPath(folder.uri, reference.path);
        const pathInService = services.pathWithin(uri.path);
        return { ...reference, uri, service: services.serviceForFile(uri.path), pathInService };
      });
    });
  }

  /** Starts a background scan of each folder that has not been scanned yet. */
  startScan(): void {
    for (const folder of vscode.workspace.workspaceFolders ?? [])
      this.#scanOnce(this.#getOrCreateState(folder));
  }

  /** Scans a folder. Files that have not changed since the last scan are not read again. */
  async scan(
    folder: vscode.WorkspaceFolder,
    { signal, progress }: { readonly signal: AbortSignal; readonly progress: (fileCount: number) => void },
  ): Promise<void> {
    if (folder.uri.scheme !== 'file') return;
    const state = this.#getOrCreateState(folder);
    const result = await this.#scanInThread(state, signal, progress);
    state.report.recordSuccess(result.skipped);
    const previousUris = [...state.files.values()].map(({ uri }) => uri);
    state.isScanned = true;
    const files = new Map(toFileEntries(folder, result.files));
    const editorUris = documentsDifferingFromDisk(files);
    const filesFromDisk = [...files].filter(([uri]) => !editorUris.has(uri));
    state.files = new Map([...filesFromDisk, ...[...state.files].filter(([uri]) => editorUris.has(uri))]);
    const isFromEditor = ({ path }: LocatedUse) =>
      editorUris.has(vscode.Uri.joinPath(folder.uri, path).toString());
    state.uses = [...result.uses.filter((use) => !isFromEditor(use)), ...state.uses.filter(isFromEditor)];
    state.projects = result.projects;
    state.programPackages = result.programPackages;
    state.lastScan = { origins: result.origins, uses: result.uses };
    const folders = vscode.workspace.workspaceFolders ?? [];
    this.#conventions.setOrigins(
      new TopicOrigins(
        folders.map((other) => scannedFolder(other.name, this.#getOrCreateState(other).lastScan)),
      ),
    );
    await this.#checkFolder(state);
    this.#changed.fire([...previousUris, ...this.#updateOneSidedTopics()]);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#watch.dispose();
    this.#disposables.dispose();
    void this.#thread.close();
  }

  /**
   * Recomputes the topics that have only producers or only consumers, once all folders are scanned. Returns
   * the files whose findings changed.
   */
  #updateOneSidedTopics(): readonly vscode.Uri[] {
    const folders = (vscode.workspace.workspaceFolders ?? []).map((folder) => this.#getOrCreateState(folder));
    const areAllScanned = folders.every(({ isScanned }) => isScanned);
    const allUses = areAllScanned ? folders.flatMap(({ uses }) => uses) : [];
    const changedTopics = this.#oneSidedTopics.update(allUses, areAllScanned ? this.topicReferences : []);
    if (changedTopics.size === 0) return [];
    const files = folders.flatMap((folder) => [...folder.files.values()]);
    return files
      .filter(({ names }) => names.some(({ name }) => changedTopics.has(name)))
      .map(({ uri }) => uri);
  }

  async #scanInThread(
    { folder, report }: FolderState,
    signal: AbortSignal,
    progress: (fileCount: number) => void,
  ): Promise<FolderScanResult> {
    try {
      return await this.#thread.scan(folder.uri.fsPath, {
        signal,
        progress: ({ finished }) => progress(finished),
      });
    } catch (error) {
      if (!signal.aborted) report.recordFailure(error);
      this.#changed.fire([]);
      throw error;
    }
  }

  async #checkDocument(document: vscode.TextDocument): Promise<void> {
    const folder = vscode.workspace.getWorkspaceFolder(document.uri);
    if (folder === undefined) return;
    const { version } = document;
    const state = this.#getOrCreateState(folder);
    // Before the first scan, analyze only text that looks related to Kafka, so that unrelated files do not
    // start the thread.
    const shouldAnalyze =
      state.isScanned || state.pendingScan !== undefined || kafkaHintPattern.test(document.getText());
    const { names, uses, skipReason } = shouldAnalyze
      ? await this.#analyzeDocument(document, folder)
      : noNames;
    if (document.isClosed || document.version !== version) return;
    if (skipReason === undefined) state.skipReasons.delete(document.uri.toString());
    else state.skipReasons.set(document.uri.toString(), skipReason);
    if (names.length === 0) state.files.delete(document.uri.toString());
    else state.files.set(document.uri.toString(), { uri: document.uri, names });
    const path = relativePath(folder, document.uri);
    state.uses = [...state.uses.filter((use) => use.path !== path), ...uses];
    if (state.isScanned) this.#changed.fire([document.uri, ...this.#updateOneSidedTopics()]);
    else await this.#checkFolder(state);
    if (names.length > 0) this.#scanOnce(state);
  }

  async #analyzeDocument(
    document: vscode.TextDocument,
    folder: vscode.WorkspaceFolder,
  ): Promise<TextScanResult> {
    try {
      return await this.#thread.findNames(
        folder.uri.fsPath,
        relativePath(folder, document.uri),
        document.getText(),
      );
    } catch (error) {
      this.#log.warn(`The linter could not read ${document.uri.path}: ${String(error)}`);
      return noNames;
    }
  }

  /** After a document closes, the text on disk applies again. */
  #onClose(document: vscode.TextDocument): void {
    this.#findState(document.uri)?.skipReasons.delete(document.uri.toString());
    if (this.#findState(document.uri) !== undefined) this.#scheduleRescan(document.uri);
  }

  #scanOnce(state: FolderState): void {
    if (!state.isScanned) void this.#scanInBackground(state);
  }

  /** Shows its progress in the status bar. Each folder has at most one background scan at a time. */
  #scanInBackground(state: FolderState): Promise<void> {
    if (state.pendingScan !== undefined) return state.pendingScan;
    state.isStale = false;
    state.pendingScan = this.#scanWithStatusBar(state).finally(() => {
      state.pendingScan = undefined;
      // Files changed while the scan was running.
      if (state.isStale) this.#scheduleRescan(state.folder.uri);
    });
    return state.pendingScan;
  }

  async #scanWithStatusBar({ folder }: FolderState): Promise<void> {
    const title = vscode.l10n.t('Searching for topic names');
    try {
      await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title }, (progress) =>
        this.scan(folder, {
          signal: new AbortController().signal,
          progress: (fileCount) => progress.report({ message: vscode.l10n.t('{0} files', fileCount) }),
        }),
      );
    } catch {
      // The status bar and the log show the failure.
    }
  }

  #scheduleRescan(uri: vscode.Uri): void {
    const state = this.#findState(uri);
    if (state === undefined || ignoredPathPattern.test(`/${relativePath(state.folder, uri)}`)) return;
    state.isStale = true;
    if (!state.isScanned && state.pendingScan === undefined) return;
    // A file that is written continuously, such as a log, must not postpone the rescan forever.
    this.#rescanPendingSinceMs ??= Date.now();
    if (Date.now() - this.#rescanPendingSinceMs < maxRescanDelayMs) clearTimeout(this.#timer);
    else if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => this.#rescan(), rescanDebounceMs);
  }

  #rescan(): void {
    this.#timer = undefined;
    this.#rescanPendingSinceMs = undefined;
    for (const folder of this.#folders.values()) {
      if (folder.isStale && folder.isScanned) void this.#scanInBackground(folder);
    }
  }

  /**
   * Checks all known names again after the convention changes. Folders that were already scanned are not
   * scanned again.
   */
  #recheckAll(): void {
    for (const folder of vscode.workspace.workspaceFolders ?? []) {
      const state = this.#getOrCreateState(folder);
      if (this.#conventions.teamConfig(folder.uri) !== undefined) this.#scanOnce(state);
      void this.#checkFolder(state);
    }
  }

  /**
   * Checks every name in the folder. There may be thousands, so the work is sliced to keep typing responsive.
   */
  async #checkFolder(state: FolderState): Promise<void> {
    const { folder } = state;
    const files = [...state.files.values()];
    const occurrences = files.flatMap(({ uri, names }) =>
      names.map(({ name, mention }) => ({ name, mention, path: relativePath(folder, uri) })),
    );
    const linter = this.#createLinter(folder);
    state.linter = linter;
    const isCurrent = () => state.linter === linter;
    await forEachInSlices(occurrences, (occurrence) => linter.add(occurrence), isCurrent);
    // Fill the linter's cache, so that listeners of the event below get their results immediately.
    await forEachInSlices(occurrences, (occurrence) => linter.evaluate(occurrence), isCurrent);
    if (isCurrent()) this.#changed.fire(files.map(({ uri }) => uri));
  }

  #createLinter(folder: vscode.WorkspaceFolder): NameLinter {
    const config = this.#conventions.teamConfig(folder.uri);
    return new NameLinter({
      conventionFor: (path) => this.#conventions.get(vscode.Uri.joinPath(folder.uri, path)),
      baseline: config?.baseline ?? new Set(),
      service: this.#conventions.service(folder.uri),
      originOf: (name) => this.#conventions.getOrigin(name),
      hasTeamConfig: config !== undefined,
    });
  }

  #findState(uri: vscode.Uri): FolderState | undefined {
    const folder = vscode.workspace.getWorkspaceFolder(uri);
    return folder === undefined ? undefined : this.#folders.get(folder.uri.toString());
  }

  #getOrCreateState(folder: vscode.WorkspaceFolder): FolderState {
    const key = folder.uri.toString();
    const state = this.#folders.get(key);
    if (state !== undefined) return state;
    const newState: FolderState = {
      folder,
      files: new Map(),
      uses: [],
      projects: [],
      skipReasons: new Map(),
      report: new ScanReport(folder.uri, this.#log),
      linter: undefined,
      isScanned: false,
      pendingScan: undefined,
      isStale: false,
    };
    this.#folders.set(key, newState);
    return newState;
  }
}
