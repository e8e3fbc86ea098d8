/**
 * Resolves the naming convention for a resource. `.eddy/naming.json` overrides the settings. If that file is
 * invalid, it gets diagnostics and its last valid version stays in effect.
 */

import { posix } from 'node:path';
import * as vscode from 'vscode';
import { scannedFolder, TopicOrigins } from '../../analysis/workspace/model/topicOrigins.ts';
import { DisposableStore } from '../../base/async/disposable.ts';
import { LineIndex } from '../../base/text/lineIndex.ts';
import { checkNewName, explainRejectedName } from '../../formats/naming/checkNewName.ts';
import type {
  NameContext,
  NamingConvention,
  NamingFinding,
  TopicOrigin,
} from '../../formats/naming/convention.ts';
import type { NamingPolicy } from '../../formats/naming/policy.ts';
import { WorkspaceSuggestions } from '../../formats/naming/suggestionIndex.ts';
import {
  conventionFor,
  readTeamConfig,
  type TeamConfig,
  teamConfigPath,
} from '../../formats/naming/teamConfig.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { hasConventionSettings, isEnforced, namingSection, readConvention, readService } from './settings.ts';
import { findConfigRoot, watchTeamConfig } from './teamConfigFile.ts';
import { readWorkspaceText } from './workspaceText.ts';

const serviceWordKey = 'naming.serviceWord';

/** The state of one workspace folder's `.eddy/naming.json`. */
interface FolderConfig {
  readonly folder: vscode.WorkspaceFolder;
  /** The folder that contains `.eddy`. It can be above the workspace folder. */
  root: vscode.Uri;
  file: vscode.Uri;
  readonly watcher: vscode.Disposable;
  /** The last valid config. Undefined if there is none. */
  config: TeamConfig | undefined;
}

export class Conventions implements vscode.Disposable {
  readonly #workspaceState: vscode.Memento;
  readonly #folders = new Map<string, FolderConfig>();
  /** The convention from the settings, by folder. The same object is returned until the settings change. */
  readonly #settingsCache = new Map<string, NamingConvention>();
  readonly #diagnostics = new FileDiagnostics('eddy.naming.config');
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();
  /**
   * The services and files that topic names come from, used for suggestions. Until the first scan, only the
   * name of each workspace folder is known.
   */
  #origins = new TopicOrigins(
    (vscode.workspace.workspaceFolders ?? []).map((folder) => scannedFolder(folder.name, undefined)),
  );
  /**
   * Caches the findings by topic name, for the most recently checked resource. A large file repeats the same
   * names, and is checked after every edit.
   */
  #findingsCache:
    | {
        readonly resourceKey: string | undefined;
        readonly existing: readonly string[];
        readonly findings: Map<string, readonly NamingFinding[]>;
      }
    | undefined;

  #workspaceNames: readonly string[] = [];
  #similarTopics: ReadonlyMap<string, string> = new Map();
  /** The suggestions by configured service. */
  readonly #suggestions = new Map<string | undefined, WorkspaceSuggestions>();

  /** Fires when the findings for any name may have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(workspaceState: vscode.Memento) {
    this.#workspaceState = workspaceState;
    this.#disposables.addAll(
      this.#changed.event(() => {
        this.#findingsCache = undefined;
        this.#suggestions.clear();
      }),
      vscode.workspace.onDidChangeWorkspaceFolders(() => this.#syncFolders()),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (!event.affectsConfiguration(namingSection)) return;
        this.#settingsCache.clear();
        void this.refresh();
        this.#changed.fire();
      }),
      // Not every file system reports changes, so also follow the text in the editor.
      vscode.workspace.onDidOpenTextDocument((document) => this.#onDocumentText(document)),
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#onDocumentText(document)),
    );
    this.#syncFolders();
  }

  /**
   * Returns the convention for a resource. Without a resource, uses the first workspace folder, or else the
   * user settings.
   */
  get(resource?: vscode.Uri): NamingConvention {
    const folderConfig = this.#findFolder(resource);
    if (folderConfig?.config === undefined) return this.#fromSettings(folderConfig?.folder.uri ?? resource);
    const path = resource === undefined ? '' : posix.relative(folderConfig.root.path, resource.path);
    return conventionFor(folderConfig.config, path);
  }

  #fromSettings(resource: vscode.Uri | undefined): NamingConvention {
    const key = resource?.toString() ?? '';
    const convention = this.#settingsCache.get(key) ?? readConvention(resource);
    this.#settingsCache.set(key, convention);
    return convention;
  }

  /** Returns the folder's last valid `.eddy/naming.json`, if any. */
  teamConfig(resource?: vscode.Uri): TeamConfig | undefined {
    return this.#findFolder(resource)?.config;
  }

  /** Returns whether topics that violate the convention are rejected. Illegal names are always rejected. */
  isEnforced(resource?: vscode.Uri): boolean {
    return this.teamConfig(resource)?.enforce === true || isEnforced(resource);
  }

  /** Returns whether `.eddy/naming.json` or the settings select a convention. */
  isConfigured(resource = vscode.workspace.workspaceFolders?.[0]?.uri): boolean {
    return this.teamConfig(resource) !== undefined || isEnforced(resource) || hasConventionSettings(resource);
  }

  /** Returns the service name to use in suggestions, from `.eddy/naming.json` or the settings. */
  service(resource?: vscode.Uri): string | undefined {
    return (this.teamConfig(resource)?.service ?? readService(resource)) || undefined;
  }

  /** Stores the result of a scan, so that every view suggests the same name for a topic. */
  setOrigins(origins: TopicOrigins): void {
    if (origins.fingerprint === this.#origins.fingerprint) return;
    this.#origins = origins;
    this.#changed.fire();
  }

  /** Stores the names that no suggestion may equal. No event fires, because they change during typing. */
  setWorkspaceNames(names: readonly string[]): void {
    const distinctNames = [...new Set(names)];
    if (distinctNames.join('\n') === this.#workspaceNames.join('\n')) return;
    this.#workspaceNames = distinctNames;
    this.#findingsCache = undefined;
    this.#suggestions.clear();
  }

  /** Stores the topics that running clients probably meant, by the name that they use. */
  setSimilarTopics(similarTopics: ReadonlyMap<string, string>): void {
    if ([...similarTopics].join() === [...this.#similarTopics].join()) return;
    this.#similarTopics = similarTopics;
    this.#changed.fire();
  }

  getOrigin(name: string): TopicOrigin {
    const origin = { ...this.#origins.getOrigin(name), similarTopic: this.#similarTopics.get(name) };
    if (origin.project === undefined || origin.project.isServiceEstablished) return origin;
    const service = this.#workspaceState.get<string>(serviceWordKey);
    if (service === undefined) return origin;
    return { ...origin, project: { ...origin.project, service, isServiceEstablished: true } };
  }

  /** The word is not stored in the settings or in `.eddy/naming.json`, because both enable the convention. */
  async saveServiceWord(word: string): Promise<void> {
    await this.#workspaceState.update(serviceWordKey, word);
    this.#changed.fire();
  }

  /** Returns the context for checking a name in a resource. */
  context(name: string, existing: readonly string[], resource?: vscode.Uri): NameContext {
    const originOf = (topic: string): TopicOrigin => this.getOrigin(topic);
    return { service: this.service(resource), origin: originOf(name), originOf, existing };
  }

  /**
   * Returns the findings for a name. Names in the baseline are exempt from the convention. The baseline lists
   * the names that existed when the convention was adopted.
   */
  check(name: string, existing: readonly string[], resource?: vscode.Uri): readonly NamingFinding[] {
    const resourceKey = resource?.toString();
    if (this.#findingsCache?.resourceKey !== resourceKey || this.#findingsCache?.existing !== existing) {
      this.#findingsCache = { resourceKey, existing, findings: new Map() };
    }
    const { findings } = this.#findingsCache;
    const cached = findings.get(name) ?? this.#checkUncached(name, existing, resource);
    findings.set(name, cached);
    return cached;
  }

  #checkUncached(
    name: string,
    existing: readonly string[],
    resource: vscode.Uri | undefined,
  ): readonly NamingFinding[] {
    const context = this.context(name, existing, resource);
    const findings = checkNewName(name, this.get(resource), context, this.teamConfig(resource)?.baseline);
    return this.makeUnique(name, findings, existing, resource);
  }

  /** Makes the suggestions distinct from the names and suggestions of the workspace and of `topics`. */
  makeUnique(
    name: string,
    findings: readonly NamingFinding[],
    topics: readonly string[],
    resource?: vscode.Uri,
  ): readonly NamingFinding[] {
    const service = this.service(resource);
    const suggestions =
      this.#suggestions.get(service) ??
      new WorkspaceSuggestions(this.#workspaceNames, (other) => ({ service, origin: this.getOrigin(other) }));
    this.#suggestions.set(service, suggestions);
    return suggestions.makeUnique(name, findings, this.get(resource), topics);
  }

  /** Returns an error message if a topic with this name must not be created. */
  validateNewName(name: string, existing: readonly string[]): string | undefined {
    return explainRejectedName(this.check(name, existing), this.isEnforced(), vscode.l10n);
  }

  /** The policy that the embedded cluster enforces. Undefined if enforcement is off. */
  get policy(): NamingPolicy | undefined {
    return this.isEnforced() ? this.topicRules : undefined;
  }

  /** The rules for topics, whether or not they are enforced. */
  get topicRules(): NamingPolicy {
    return { convention: this.get(), service: this.service(), baseline: this.teamConfig()?.baseline };
  }

  /** Reloads `.eddy/naming.json` after it has been written. */
  async refresh(): Promise<void> {
    for (const folderConfig of this.#folders.values()) await this.#read(folderConfig);
  }

  dispose(): void {
    this.#disposables.dispose();
    for (const { watcher } of this.#folders.values()) watcher.dispose();
    this.#diagnostics.dispose();
    this.#changed.dispose();
  }

  #findFolder(resource: vscode.Uri | undefined): FolderConfig | undefined {
    const folder =
      resource === undefined
        ? vscode.workspace.workspaceFolders?.[0]
        : vscode.workspace.getWorkspaceFolder(resource);
    return folder === undefined ? undefined : this.#folders.get(folder.uri.toString());
  }

  #syncFolders(): void {
    const folders = vscode.workspace.workspaceFolders ?? [];
    const currentKeys = new Set(folders.map(({ uri }) => uri.toString()));
    for (const [key, { watcher }] of this.#folders) {
      if (currentKeys.has(key)) continue;
      watcher.dispose();
      this.#folders.delete(key);
    }
    for (const folder of folders) {
      if (!this.#folders.has(folder.uri.toString())) this.#watch(folder);
    }
  }

  #watch(folder: vscode.WorkspaceFolder): void {
    const watcher = watchTeamConfig(folder, () => void this.#read(folderConfig));
    const file = vscode.Uri.joinPath(folder.uri, teamConfigPath);
    const folderConfig: FolderConfig = { folder, root: folder.uri, file, watcher, config: undefined };
    this.#folders.set(folder.uri.toString(), folderConfig);
    void this.#read(folderConfig);
  }

  #onDocumentText(document: vscode.TextDocument): void {
    for (const folderConfig of this.#folders.values()) {
      if (folderConfig.file.toString() === document.uri.toString()) void this.#read(folderConfig);
    }
  }

  async #read(folderConfig: FolderConfig): Promise<void> {
    const root = findConfigRoot(folderConfig.folder);
    if (root.path !== folderConfig.root.path) this.#applyConfigText(folderConfig, undefined);
    const file = vscode.Uri.joinPath(root, teamConfigPath);
    folderConfig.root = root;
    folderConfig.file = file;
    const text = await readWorkspaceText(file);
    // A later read has its own URI object, and its result takes precedence.
    if (folderConfig.file === file) this.#applyConfigText(folderConfig, text);
  }

  /** Applies the text of `.eddy/naming.json`, or reports its problems as diagnostics. */
  #applyConfigText(folderConfig: FolderConfig, text: string | undefined): void {
    if (text === undefined) {
      this.#diagnostics.delete(folderConfig.file);
      if (folderConfig.config === undefined) return;
      folderConfig.config = undefined;
      this.#changed.fire();
      return;
    }
    const parsed = readTeamConfig(text, readConvention(folderConfig.folder.uri));
    if ('problems' in parsed) {
      const toPosition = createPositionLookup(text);
      const diagnostics = parsed.problems.map(({ start, end, message }) => {
        const diagnostic = new vscode.Diagnostic(
          new vscode.Range(toPosition(start), toPosition(end)),
          message(vscode.l10n),
        );
        diagnostic.source = 'Eddy naming';
        return diagnostic;
      });
      this.#diagnostics.set(folderConfig.file, diagnostics);
      return;
    }
    this.#diagnostics.delete(folderConfig.file);
    folderConfig.config = parsed.config;
    this.#changed.fire();
  }
}

function createPositionLookup(text: string): (offset: number) => vscode.Position {
  const lines = new LineIndex(text);
  return (offset) => {
    const { line, column } = lines.positionAt(offset);
    return new vscode.Position(line, column);
  };
}
