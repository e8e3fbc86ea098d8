/**
 * Connects the index to the editor's folders, documents and file events, and checks the topic names against
 * the convention. A folder is first scanned when one of its documents contains a topic name, when it
 * has a `.eddy/naming.json`, or on request.
 */

import * as vscode from 'vscode';
import type {
  FolderScanResult,
  LocatedName,
  LocatedUse,
  TextScanResult,
} from '../../analysis/workspace/control.ts';
import type { TopicReference } from '../../analysis/workspace/model/workspaceModel.ts';
import { type IndexedFolder, WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { DisposableStore } from '../../base/async/disposable.ts';
import { forEachInSlices } from '../../base/async/slices.ts';
import { omitConventionFindings } from '../../formats/naming/checkNewName.ts';
import type { NamingConvention } from '../../formats/naming/convention.ts';
import { type NameEvaluation, NameLinter } from '../../formats/naming/nameLinter.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { LintThread } from '../../services/threads/lintThread.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { belongsToOtherCheckout } from '../common/findOwnFiles.ts';
import { withStatusProgress } from '../common/progress.ts';
import type { Conventions } from './conventions.ts';
import { OneSidedTopicIndex } from './oneSidedTopicIndex.ts';
import {
  type FileWithTopics,
  findFolder,
  kafkaHintPattern,
  listEditedPaths,
  relativePath,
  toFileUri,
  triggersRescan,
} from './workspaceFiles.ts';

const noNames: TextScanResult = { names: [], uses: [], skipReason: undefined };

const migratingKey = ({ uri }: vscode.WorkspaceFolder): string => `eddy.naming.isMigrating:${uri.fsPath}`;

export class WorkspaceNames implements vscode.Disposable {
  readonly index: WorkspaceIndex;
  readonly #thread: LintThread;
  readonly #conventions: Conventions;
  readonly #log: vscode.LogOutputChannel;
  readonly #workspaceState: vscode.Memento;
  /** The linter of each folder. It holds the names of the last scan, but not a name that is being typed. */
  readonly #linters = new Map<string, NameLinter>();
  /** The result of each folder's last complete check. A linter that is still being filled may differ. */
  readonly #conventionUses = new Map<string, boolean | undefined>();
  /** The reason why each open document was skipped, by URI. */
  readonly #skipReasons = new Map<string, TextScanResult['skipReason']>();
  /** A folder is scanned after every change, but each skipped file is logged only once. */
  readonly #loggedFiles = new Set<string>();
  readonly #changed = new vscode.EventEmitter<readonly vscode.Uri[]>();
  readonly #disposables = new DisposableStore();
  readonly #watch: DocumentWatch;
  readonly #oneSidedTopics = new OneSidedTopicIndex();

  /** Fires with the files whose names or findings may have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(
    thread: LintThread,
    conventions: Conventions,
    log: vscode.LogOutputChannel,
    workspaceState: vscode.Memento,
  ) {
    this.#workspaceState = workspaceState;
    this.#thread = thread;
    this.#conventions = conventions;
    this.#log = log;
    const listRoots = () => (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri.fsPath);
    this.index = new WorkspaceIndex(listRoots(), () => thread, {
      canScan: (root) => findFolder(root)?.uri.scheme === 'file',
      listEditedPaths,
      runInBackground: (scan) =>
        withStatusProgress(vscode.l10n.t('Searching for topic names'), (bar) =>
          scan({
            progress: ({ finished }) => bar.report({ message: vscode.l10n.t('{0} files', finished) }),
          }),
        ),
      afterScan: (folder, previousPaths) => this.#afterScan(folder, previousPaths),
    });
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
      vscode.workspace.onDidChangeWorkspaceFolders(() => this.index.setFolders(listRoots())),
      conventions.onDidChange(() => this.#recheckAll()),
      this.#changed,
    );
    this.#recheckAll();
  }

  /** Returns the topic names that have been found in a file so far. */
  namesIn(uri: vscode.Uri): readonly LocatedName[] {
    const file = this.#locate(uri);
    return file?.indexed.files.get(file.path)?.names ?? [];
  }

  usesIn(uri: vscode.Uri): readonly LocatedUse[] {
    const file = this.#locate(uri);
    return file?.indexed.uses.filter((use) => use.path === file.path) ?? [];
  }

  /** Returns undefined if the document was fully analyzed. */
  getSkipReason(uri: vscode.Uri): TextScanResult['skipReason'] {
    return this.#skipReasons.get(uri.toString());
  }

  check(uri: vscode.Uri, { name, mention, configured }: LocatedName): NameEvaluation {
    const file = this.#locate(uri);
    if (file === undefined) return { verdict: 'ignored', findings: [] };
    const linter = this.#linters.get(file.indexed.root) ?? this.#resetLinter(file.folder);
    const evaluation = linter.evaluate({
      name,
      mention,
      configured,
      oneSided: this.#oneSidedTopics.get(name),
      path: file.path,
    });
    // The cluster file only repeats the names that the project already has.
    const isExempt =
      uri.path.endsWith(`/${clusterFilePath}`) &&
      !linter.usesConvention &&
      !this.#conventions.isConfigured(uri);
    return isExempt ? { ...evaluation, findings: omitConventionFindings(evaluation.findings) } : evaluation;
  }

  /** Whether any folder uses the convention. Undefined if no names have been found. */
  get conventionUse(): boolean | undefined {
    const uses = this.index.folders.flatMap(({ root }) => this.#conventionUses.get(root) ?? []);
    return uses.length === 0 ? undefined : uses.includes(true);
  }

  getConvention(reference: TopicReference): NamingConvention {
    return this.#conventions.get(toFileUri(reference));
  }

  /** Returns the publisher or listener that a `mismatched-topics` finding for this name refers to. */
  getCounterpart(name: string): vscode.Location | undefined {
    return this.#oneSidedTopics.getCounterpart(name);
  }

  /** Returns the folder's files that contain topic names. */
  filesIn(folder: vscode.WorkspaceFolder): readonly FileWithTopics[] {
    const files = [...(this.index.getFolder(folder.uri.fsPath)?.files.values() ?? [])];
    return files.map(({ path, ...file }) => ({ ...file, uri: vscode.Uri.joinPath(folder.uri, path) }));
  }

  /** Whether any file other than documentation contains a topic name. */
  get hasTopics(): boolean {
    const files = this.index.folders.flatMap((folder) => [...folder.files.values()]);
    return files.some(({ names }) => names.some(({ mention }) => !mention));
  }

  /** The producers, consumers and other references of all topics in the workspace. */
  get topicReferences(): readonly (TopicReference & { readonly uri: vscode.Uri })[] {
    return this.index.model.references.map((reference) => ({ ...reference, uri: toFileUri(reference) }));
  }

  /** Starts a background scan of each folder that has not been scanned yet. */
  startScan(): void {
    this.index.startScan();
  }

  /** Scans a folder. Files that have not changed since the last scan are not read again. */
  scan(
    folder: vscode.WorkspaceFolder,
    { signal, progress }: { readonly signal: AbortSignal; readonly progress: (fileCount: number) => void },
  ): Promise<void> {
    return this.index.scan(folder.uri.fsPath, { signal, progress: ({ finished }) => progress(finished) });
  }

  /**
   * Analyzes the open documents, because a scan may not have read their text. A document can be unsaved or
   * excluded, and VS Code can save it during the scan, as it does after a rename.
   */
  async checkOpenDocuments(): Promise<void> {
    await Promise.all(vscode.workspace.textDocuments.map((document) => this.#checkDocument(document)));
  }

  dispose(): void {
    this.#watch.dispose();
    this.#disposables.dispose();
    void this.index.close();
    void this.#thread.close();
  }

  /**
   * Recomputes the topics that have only producers or only consumers, once all folders are scanned. Returns
   * the files whose findings changed.
   */
  #updateOneSidedTopics(): readonly vscode.Uri[] {
    const { folders } = this.index;
    const areAllScanned = folders.every(({ lastScan }) => lastScan !== undefined);
    const isComplete = areAllScanned && this.index.model.unanalyzedPaths.length === 0;
    const allUses = isComplete ? folders.flatMap(({ uses }) => uses) : [];
    const changedTopics = this.#oneSidedTopics.update(allUses, areAllScanned ? this.topicReferences : []);
    if (changedTopics.size === 0) return [];
    const files = (vscode.workspace.workspaceFolders ?? []).flatMap((folder) => this.filesIn(folder));
    return files
      .filter(({ names }) => names.some(({ name }) => changedTopics.has(name)))
      .map(({ uri }) => uri);
  }

  async #afterScan(
    { root, failure, lastScan }: IndexedFolder,
    previousPaths: readonly string[],
  ): Promise<void> {
    const folder = findFolder(root);
    if (failure !== undefined)
      this.#log.warn(`The search for topic names in ${root} failed: ${failure.reason}`);
    else if (folder !== undefined) {
      this.#logSkipped(root, lastScan?.skipped ?? []);
      const problem = lastScan?.unhandled?.problem;
      if (problem) this.#log.warn(`The check of @KafkaHandler methods is incomplete: ${problem}`);
      this.#conventions.setOrigins(this.index.origins);
      await this.#checkFolder(folder);
      // A scan leaves the names of unsaved documents unchanged, but a new correction applies to them too.
      for (const document of vscode.workspace.textDocuments)
        if (document.isDirty) void this.#checkDocument(document);
    }
    this.#changed.fire([
      ...previousPaths.map((path) => toFileUri({ root, path })),
      ...this.#updateOneSidedTopics(),
    ]);
  }

  #logSkipped(root: string, skipped: FolderScanResult['skipped']): void {
    for (const { path, reason, detail = '' } of skipped) {
      const key = `${reason} ${root}/${path}`;
      if (this.#loggedFiles.has(key)) continue;
      this.#loggedFiles.add(key);
      if (reason === 'failed') this.#log.warn(`The linter could not read ${path}: ${detail}`);
      else if (reason === 'incomplete')
        this.#log.warn(`The analysis of ${path} reached a limit. Topic names may be missing.`);
      else if (reason === 'generated' || reason === 'large')
        this.#log.info(`Topic names are not checked in ${path}: ${reason}`);
    }
  }

  async #checkDocument(document: vscode.TextDocument): Promise<void> {
    const file = this.#locate(document.uri);
    if (file === undefined || belongsToOtherCheckout(document.uri)) return;
    const { folder, indexed, path } = file;
    const { version } = document;
    // Before the first scan, analyze only text that looks related to Kafka, so that unrelated files do not
    // start the thread.
    const shouldAnalyze =
      (indexed.lastScan ?? indexed.backgroundScan) !== undefined || kafkaHintPattern.test(document.getText());
    const result = shouldAnalyze ? await this.#analyzeDocument(document, folder) : noNames;
    if (document.isClosed || document.version !== version) return;
    this.#skipReasons.set(document.uri.toString(), result.skipReason);
    this.index.setText(indexed.root, path, result);
    if (indexed.lastScan === undefined) await this.#checkFolder(folder);
    else this.#changed.fire([document.uri, ...this.#updateOneSidedTopics()]);
    if (result.names.length > 0) this.index.startScan(indexed.root);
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
    this.#skipReasons.delete(document.uri.toString());
    this.#scheduleRescan(document.uri);
  }

  #scheduleRescan(uri: vscode.Uri): void {
    const file = this.#locate(uri);
    if (file !== undefined && triggersRescan(file.path) && !belongsToOtherCheckout(uri))
      this.index.invalidate(file.indexed.root);
  }

  /**
   * Checks all known names again after the convention changes. Folders that were already scanned are not
   * scanned again.
   */
  #recheckAll(): void {
    for (const folder of vscode.workspace.workspaceFolders ?? []) {
      if (this.#conventions.teamConfig(folder.uri) !== undefined) this.index.startScan(folder.uri.fsPath);
      void this.#checkFolder(folder);
    }
  }

  /**
   * Checks every name in the folder. There may be thousands, so the work is sliced to keep typing responsive.
   */
  async #checkFolder(folder: vscode.WorkspaceFolder): Promise<void> {
    const files = this.filesIn(folder);
    const isScanned = this.index.getFolder(folder.uri.fsPath)?.lastScan !== undefined;
    const occurrences = files.flatMap(({ uri, names }) =>
      names.map(({ name, mention }) => ({ name, mention, path: relativePath(folder, uri) })),
    );
    const linter = this.#resetLinter(folder);
    const isCurrent = () => this.#linters.get(folder.uri.fsPath) === linter;
    await forEachInSlices(occurrences, (occurrence) => linter.add(occurrence), isCurrent);
    // Fill the linter's cache, so that listeners of the event below get their results immediately.
    await forEachInSlices(occurrences, (occurrence) => linter.evaluate(occurrence), isCurrent);
    if (!isCurrent()) return;
    this.#conventionUses.set(folder.uri.fsPath, linter.conventionUse);
    const isMigrating = linter.conventionUse === false;
    if (isScanned && isMigrating !== this.#isMigrating(folder))
      void this.#workspaceState.update(migratingKey(folder), isMigrating);
    this.#changed.fire(files.map(({ uri }) => uri));
  }

  #isMigrating(folder: vscode.WorkspaceFolder): boolean {
    return this.#workspaceState.get(migratingKey(folder)) === true;
  }

  #resetLinter(folder: vscode.WorkspaceFolder): NameLinter {
    const config = this.#conventions.teamConfig(folder.uri);
    const linter = new NameLinter({
      conventionFor: (path) => this.#conventions.get(vscode.Uri.joinPath(folder.uri, path)),
      baseline: config?.baseline ?? new Set(),
      service: this.#conventions.service(folder.uri),
      originOf: (name) => this.#conventions.getOrigin(name),
      hasTeamConfig: config !== undefined,
      isMigrating: this.#isMigrating(folder),
    });
    this.#linters.set(folder.uri.fsPath, linter);
    return linter;
  }

  #locate(uri: vscode.Uri) {
    const folder = vscode.workspace.getWorkspaceFolder(uri);
    const indexed = folder && this.index.getFolder(folder.uri.fsPath);
    return folder && indexed && { folder, indexed, path: relativePath(folder, uri) };
  }
}
