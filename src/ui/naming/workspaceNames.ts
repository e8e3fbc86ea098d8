/**
 * The topic names of the workspace: what the linter's thread finds in open documents as they are typed, and
 * in all other files. A folder is looked through once something in it names a topic, a team config says so,
 * or somebody asks.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import { forEachInSlices } from '../../base/slices.ts';
import type { LintThread } from '../../host/lintThread.ts';
import type { FileNames, FolderNames, PlacedName, PlacedUse, TextNames } from '../../lint/control.ts';
import { type NameEvaluation, NameLinter } from '../../naming/nameLinter.ts';
import { ServiceResolver } from '../../naming/services.ts';
import { type TopicLocation, topicLocations } from '../../naming/topicMap.ts';
import { type ScannedFolder, TopicOrigins } from '../../naming/topicOrigins.ts';
import { unresolvedLocations } from '../../naming/unresolvedLocations.ts';
import { oneSidedTopics } from '../../naming/usage.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import type { Conventions } from './conventions.ts';
import { scannedFolder } from './scannedFolder.ts';
import { ScanReport } from './scanReport.ts';

/** After a file has changed on disk; a checkout changes many. */
const rescanPause = 2_000;
/** After the first of changes that do not end. */
const longestWait = 10_000;
/** What stands in nearly every text that names a topic. */
const mayName = /kafka|topic|stream|messaging|destination|kcat|racecar|kaffe|\bbrod\b|\brpk\b/i;
/** Files that name no topic, however often they change. */
const never =
  /\/(?:node_modules|\.git|target|dist|build)\/|\.(?:log|lock|tmp|class|png|jpe?g|gif|svg|zip|jar|map)$/;

const nothing: TextNames = { names: [], uses: [], skipReason: undefined };

export interface NamedFile extends Omit<FileNames, 'path'> {
  readonly uri: vscode.Uri;
}

/** What a file of the workspace has to do with a topic, and for which service. */
export interface PlaceInWorkspace extends TopicLocation {
  readonly uri: vscode.Uri;
  readonly service: string;
  /** Relative to the service's folder. */
  readonly pathInService: string;
}

/** What is known of one workspace folder. */
interface KnownFolder {
  readonly folder: vscode.WorkspaceFolder;
  /** By the file's URI: open documents as they are in the editor, others as they are on disk. */
  files: Map<string, NamedFile>;
  /** What programs do with topics. */
  uses: readonly PlacedUse[];
  projects: readonly string[];
  /** The last scan, without unsaved changes, so that suggestions do not change during typing. */
  lastScan?: ScannedFolder;
  /** Open documents that were not looked at, by their URI, and why. */
  readonly unchecked: Map<string, TextNames['skipReason']>;
  readonly report: ScanReport;
  /**
   * Knows the names of the last scan; one that is being typed is judged beside them, and not remembered
   * half-typed.
   */
  judge: NameLinter | undefined;
  /** It has been looked through. */
  isScanned: boolean;
  scanning: Promise<void> | undefined;
  /** Something in it has changed since its last scan began. */
  isStale: boolean;
}

export class WorkspaceNames implements vscode.Disposable {
  readonly #thread: LintThread;
  readonly #conventions: Conventions;
  readonly #log: vscode.LogOutputChannel;
  readonly #folders = new Map<string, KnownFolder>();
  readonly #changed = new vscode.EventEmitter<readonly vscode.Uri[]>();
  readonly #disposables = new DisposableStore();
  readonly #watch: DocumentWatch;
  /** Of all folders: one may publish what another one reads. */
  #oneSided: ReturnType<typeof oneSidedTopics> = new Map();
  #timer: NodeJS.Timeout | undefined;
  #waitingSince: number | undefined;

  /** Fires with the files whose names, or whose judgement, may have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(thread: LintThread, conventions: Conventions, log: vscode.LogOutputChannel) {
    this.#thread = thread;
    this.#conventions = conventions;
    this.#log = log;
    this.#watch = new DocumentWatch({
      appliesTo: (document) => vscode.workspace.getWorkspaceFolder(document.uri) !== undefined,
      check: (document) => void this.#look(document),
      onClose: (document) => this.#forget(document),
    });
    const files = vscode.workspace.createFileSystemWatcher('**/*');
    const changed = (uri: vscode.Uri) => this.#changedOnDisk(uri);
    this.#disposables.addAll(
      files,
      files.onDidChange(changed),
      files.onDidCreate(changed),
      files.onDidDelete(changed),
      conventions.onDidChange(() => this.#judgeAnew()),
      this.#changed,
    );
    this.#judgeAnew();
  }

  /** The names in a file as far as it has been looked at. */
  namesIn(uri: vscode.Uri): readonly PlacedName[] {
    return this.#folderOf(uri)?.files.get(uri.toString())?.names ?? [];
  }

  /** Undefined for a document that is looked at. */
  whyUnchecked(uri: vscode.Uri): TextNames['skipReason'] {
    return this.#folderOf(uri)?.unchecked.get(uri.toString());
  }

  judge(uri: vscode.Uri, { name, mention, configured }: PlacedName): NameEvaluation {
    const known = this.#folderOf(uri);
    if (known === undefined) return { verdict: 'ignored', findings: [] };
    known.judge ??= this.#newJudge(known.folder);
    const oneSided = this.#oneSided.get(name);
    return known.judge.evaluate({ name, mention, configured, oneSided, path: pathIn(known.folder, uri) });
  }

  /** Every file of the folder that holds names. */
  filesOf(folder: vscode.WorkspaceFolder): readonly NamedFile[] {
    return [...(this.#folders.get(folder.uri.toString())?.files.values() ?? [])];
  }

  /** The report of the last scan of each folder. */
  get reports(): readonly ScanReport[] {
    return [...this.#folders.values()].map(({ report }) => report);
  }

  /** Some file, that is no documentation, names a topic. */
  get haveTopics(): boolean {
    const files = [...this.#folders.values()].flatMap((folder) => [...folder.files.values()]);
    return files.some(({ names }) => names.some(({ mention }) => !mention));
  }

  /** Who writes to the topics of the workspace, who reads them, and what else names them. */
  get topicPlaces(): readonly PlaceInWorkspace[] {
    const folders = (vscode.workspace.workspaceFolders ?? []).map((folder) => this.#knownOf(folder));
    const services = new ServiceResolver(
      folders.flatMap(({ folder, projects }) =>
        ['.', ...projects].map((path) => vscode.Uri.joinPath(folder.uri, path).path),
      ),
    );
    return folders.flatMap(({ folder, files, uses }) => {
      const names = [...files.values()].flatMap(({ uri, names: found }) => {
        const path = pathIn(folder, uri);
        return found.map(({ name, line, mention }) => ({ name, line, mention, path }));
      });
      return [...topicLocations(names, uses), ...unresolvedLocations(uses)].map((place) => {
        const uri = vscode.Uri.joinPath(folder.uri, place.path);
        const pathInService = services.pathWithin(uri.path);
        return { ...place, uri, service: services.serviceForFile(uri.path), pathInService };
      });
    });
  }

  /** Looks through all folders in the background, unless they have been looked through. */
  begin(): void {
    for (const folder of vscode.workspace.workspaceFolders ?? []) this.#scanOnce(this.#knownOf(folder));
  }

  /** Looks through the folder; files that have not changed since the last time are not read again. */
  async scan(
    folder: vscode.WorkspaceFolder,
    { signal, progress }: { readonly signal: AbortSignal; readonly progress: (looked: number) => void },
  ): Promise<void> {
    if (folder.uri.scheme !== 'file') return;
    const known = this.#knownOf(folder);
    const result = await this.#scanInThread(known, signal, progress);
    known.report.succeeded(result.skipped);
    const before = [...known.files.values()].map(({ uri }) => uri);
    known.isScanned = true;
    const files = new Map(found(folder, result.files));
    const shown = shownOtherwise(files);
    const onDisk = [...files].filter(([uri]) => !shown.has(uri));
    known.files = new Map([...onDisk, ...[...known.files].filter(([uri]) => shown.has(uri))]);
    const isShown = ({ path }: PlacedUse) => shown.has(vscode.Uri.joinPath(folder.uri, path).toString());
    known.uses = [...result.uses.filter((use) => !isShown(use)), ...known.uses.filter(isShown)];
    known.projects = result.projects;
    known.lastScan = { origins: result.origins, uses: result.uses };
    const folders = vscode.workspace.workspaceFolders ?? [];
    this.#conventions.setOrigins(
      new TopicOrigins(folders.map((each) => scannedFolder(each, this.#knownOf(each).lastScan))),
    );
    await this.#judgeAll(known);
    this.#changed.fire([...before, ...this.#compareUses()]);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#watch.dispose();
    this.#disposables.dispose();
    void this.#thread.close();
  }

  /**
   * Looks at who publishes and who reads, once all folders are known.
   * @returns the files of which something else is to be said
   */
  #compareUses(): readonly vscode.Uri[] {
    const folders = (vscode.workspace.workspaceFolders ?? []).map((folder) => this.#knownOf(folder));
    const isWhole = folders.every(({ isScanned }) => isScanned);
    const before = this.#oneSided;
    this.#oneSided = oneSidedTopics(isWhole ? folders.flatMap(({ uses }) => uses) : []);
    const now = this.#oneSided;
    const changed = new Set(
      [...before.keys(), ...now.keys()].filter((name) => before.get(name) !== now.get(name)),
    );
    if (changed.size === 0) return [];
    const files = folders.flatMap((folder) => [...folder.files.values()]);
    return files.filter(({ names }) => names.some(({ name }) => changed.has(name))).map(({ uri }) => uri);
  }

  async #scanInThread(
    { folder, report }: KnownFolder,
    signal: AbortSignal,
    progress: (looked: number) => void,
  ): Promise<FolderNames> {
    try {
      return await this.#thread.scan(folder.uri.fsPath, {
        signal,
        progress: ({ finished }) => progress(finished),
      });
    } catch (error) {
      if (!signal.aborted) report.failed(error);
      this.#changed.fire([]);
      throw error;
    }
  }

  async #look(document: vscode.TextDocument): Promise<void> {
    const folder = vscode.workspace.getWorkspaceFolder(document.uri);
    if (folder === undefined) return;
    const { version } = document;
    const known = this.#knownOf(folder);
    // Until something has led to a scan there is nothing to lose, and no thread to be started for every text.
    const isAsked = known.isScanned || known.scanning !== undefined || mayName.test(document.getText());
    const { names, uses, skipReason } = isAsked ? await this.#namesIn(document, folder) : nothing;
    if (document.isClosed || document.version !== version) return;
    if (skipReason === undefined) known.unchecked.delete(document.uri.toString());
    else known.unchecked.set(document.uri.toString(), skipReason);
    if (names.length === 0) known.files.delete(document.uri.toString());
    else known.files.set(document.uri.toString(), { uri: document.uri, names });
    const path = pathIn(folder, document.uri);
    known.uses = [...known.uses.filter((use) => use.path !== path), ...uses];
    if (known.isScanned) this.#changed.fire([document.uri, ...this.#compareUses()]);
    else await this.#judgeAll(known);
    if (names.length > 0) this.#scanOnce(known);
  }

  async #namesIn(document: vscode.TextDocument, folder: vscode.WorkspaceFolder): Promise<TextNames> {
    try {
      return await this.#thread.namesIn(folder.uri.fsPath, pathIn(folder, document.uri), document.getText());
    } catch (error) {
      this.#log.warn(`The linter could not read ${document.uri.path}: ${String(error)}`);
      return nothing;
    }
  }

  /** A closed document is what is on disk again. */
  #forget(document: vscode.TextDocument): void {
    this.#folderOf(document.uri)?.unchecked.delete(document.uri.toString());
    if (this.#folderOf(document.uri) !== undefined) this.#changedOnDisk(document.uri);
  }

  #scanOnce(known: KnownFolder): void {
    if (!known.isScanned) void this.#scanQuietly(known);
  }

  /** In the background; the status bar says so. One at a time for a folder. */
  #scanQuietly(known: KnownFolder): Promise<void> {
    if (known.scanning !== undefined) return known.scanning;
    known.isStale = false;
    known.scanning = this.#withProgress(known).finally(() => {
      known.scanning = undefined;
      // Something has changed behind the scan's back.
      if (known.isStale) this.#changedOnDisk(known.folder.uri);
    });
    return known.scanning;
  }

  async #withProgress({ folder }: KnownFolder): Promise<void> {
    const title = vscode.l10n.t('Searching for topic names');
    try {
      await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title }, (progress) =>
        this.scan(folder, {
          signal: new AbortController().signal,
          progress: (looked) => progress.report({ message: vscode.l10n.t('{0} files', looked) }),
        }),
      );
    } catch {
      // The status bar and the log show the failure.
    }
  }

  #changedOnDisk(uri: vscode.Uri): void {
    const known = this.#folderOf(uri);
    if (known === undefined || never.test(`/${pathIn(known.folder, uri)}`)) return;
    known.isStale = true;
    if (!known.isScanned && known.scanning === undefined) return;
    // Whoever writes without a pause, such as a log, must not put it off for ever.
    this.#waitingSince ??= Date.now();
    if (Date.now() - this.#waitingSince < longestWait) clearTimeout(this.#timer);
    else if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => this.#rescan(), rescanPause);
  }

  #rescan(): void {
    this.#timer = undefined;
    this.#waitingSince = undefined;
    for (const folder of this.#folders.values()) {
      if (folder.isStale && folder.isScanned) void this.#scanQuietly(folder);
    }
  }

  /** Another convention holds: nothing is found anew, all is judged anew. */
  #judgeAnew(): void {
    for (const folder of vscode.workspace.workspaceFolders ?? []) {
      const known = this.#knownOf(folder);
      if (this.#conventions.teamConfig(folder.uri) !== undefined) this.#scanOnce(known);
      void this.#judgeAll(known);
    }
  }

  /** Judges every name of the folder, in slices: there may be thousands, and somebody may be typing. */
  async #judgeAll(known: KnownFolder): Promise<void> {
    const { folder } = known;
    const files = [...known.files.values()];
    const used = files.flatMap(({ uri, names }) =>
      names.map(({ name, mention }) => ({ name, mention, path: pathIn(folder, uri) })),
    );
    const judge = this.#newJudge(folder);
    known.judge = judge;
    const isWanted = () => known.judge === judge;
    await forEachInSlices(used, (one) => judge.add(one), isWanted);
    // The judge remembers what it has said: whoever hears of the change below is answered at once.
    await forEachInSlices(used, (one) => judge.evaluate(one), isWanted);
    if (isWanted()) this.#changed.fire(files.map(({ uri }) => uri));
  }

  #newJudge(folder: vscode.WorkspaceFolder): NameLinter {
    const config = this.#conventions.teamConfig(folder.uri);
    return new NameLinter({
      conventionFor: (path) => this.#conventions.of(vscode.Uri.joinPath(folder.uri, path)),
      baseline: config?.baseline ?? new Set(),
      service: this.#conventions.service(folder.uri),
      originOf: (name) => this.#conventions.originOf(name),
      hasTeamConfig: config !== undefined,
    });
  }

  #folderOf(uri: vscode.Uri): KnownFolder | undefined {
    const folder = vscode.workspace.getWorkspaceFolder(uri);
    return folder === undefined ? undefined : this.#folders.get(folder.uri.toString());
  }

  #knownOf(folder: vscode.WorkspaceFolder): KnownFolder {
    const key = folder.uri.toString();
    const known = this.#folders.get(key);
    if (known !== undefined) return known;
    const made: KnownFolder = {
      folder,
      files: new Map(),
      uses: [],
      projects: [],
      unchecked: new Map(),
      report: new ScanReport(folder.uri, this.#log),
      judge: undefined,
      isScanned: false,
      scanning: undefined,
      isStale: false,
    };
    this.#folders.set(key, made);
    return made;
  }
}

function pathIn(folder: vscode.WorkspaceFolder, uri: vscode.Uri): string {
  return uri.path.slice(folder.uri.path.length + 1);
}

function found(
  folder: vscode.WorkspaceFolder,
  files: readonly FileNames[],
): readonly (readonly [string, NamedFile])[] {
  return files.map(({ path, ...names }) => {
    const uri = vscode.Uri.joinPath(folder.uri, path);
    return [uri.toString(), { uri, ...names }];
  });
}

/**
 * Documents that are not what is on disk: unsaved ones, and those whose letters the editor may have read in
 * its own way.
 */
function shownOtherwise(files: ReadonlyMap<string, NamedFile>): ReadonlySet<string> {
  const shown = vscode.workspace.textDocuments.filter(
    ({ isDirty, uri }) => isDirty || files.get(uri.toString())?.encoding !== undefined,
  );
  return new Set(shown.map(({ uri }) => uri.toString()));
}
