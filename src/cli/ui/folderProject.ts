/** The code and files of the current folder, for the dashboards of all tabs. */

import { homedir } from 'node:os';
import type { CodeLocation, TopicPayloads, TypeIdCheck } from '../../analysis/workspace/control.ts';
import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import { readKeptFile } from '../../analysis/workspace/readKeptFile.ts';
import {
  type FolderScanner,
  longScanTimeoutMs,
  WorkspaceIndex,
  waitForPayloads,
} from '../../analysis/workspace/workspaceIndex.ts';
import { containsPath } from '../../base/files/containsPath.ts';
import { readSmallFile } from '../../base/files/readSmallFile.ts';
import type { Localizer } from '../../base/localizer.ts';
import { findSavedMessages } from '../../formats/messages/shape/findSavedMessages.ts';
import { getRulerSegments } from '../../formats/naming/check.ts';
import {
  checkNewName,
  explainRejectedName,
  omitConventionFindings,
  summarizeViolations,
} from '../../formats/naming/checkNewName.ts';
import { defaultConvention } from '../../formats/naming/convention.ts';
import { clusterUsesConvention, detectConventionUse } from '../../formats/naming/conventionUse.ts';
import { WorkspaceSuggestions, withQualifier } from '../../formats/naming/suggestionIndex.ts';
import { conventionFor } from '../../formats/naming/teamConfig.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { readDeclarations } from '../../services/project/readDeclarations.ts';
import { requireValidEntries } from '../../services/project/topicDeclaration.ts';
import { TemplateFunctionLoader } from '../../services/run/templates.ts';
import type { DashboardProject } from '../../views/dashboard/dashboardInputs.ts';
import { createFlowCode } from '../../views/dashboard/flow/createFlowCode.ts';
import { withCodeProgress } from '../common/withCodeProgress.ts';
import { SchemaFileWatcher } from './folderFiles.ts';
import { FolderSettings } from './folderSettings.ts';

interface ProjectOutput {
  warn(message: string): void;
  /** If true, the first scan shows its progress in the terminal. */
  readonly showsProgress: boolean;
}

export class FolderProject {
  readonly settings: FolderSettings;
  readonly #folder: string;
  readonly #index: WorkspaceIndex;
  readonly #warn: (message: string) => void;
  /** Set until a view first needs the code of a folder that is too large to be a project. */
  #needsHomeWarning: boolean;
  readonly #schemaFiles: SchemaFileWatcher;
  readonly templates = new TemplateFunctionLoader();
  #suggestions: WorkspaceSuggestions | undefined;
  #conventionUse: boolean | undefined;

  constructor(folder: string, scanner: FolderScanner, { warn, showsProgress }: ProjectOutput) {
    this.#warn = warn;
    this.#needsHomeWarning = containsPath(folder, homedir());
    const index = new WorkspaceIndex(this.#needsHomeWarning ? [] : [folder], () => scanner, {
      runInBackground: (scan) => {
        const signal = AbortSignal.timeout(longScanTimeoutMs);
        if (!showsProgress || this.#index.status === 'read') return scan({ signal });
        return withCodeProgress((progress) => scan({ signal, progress }));
      },
      afterScan: ({ failure, lastScan }) => {
        if (failure?.count !== 1) return;
        const reason = `${failure.reason}. Eddy will try again`;
        if (lastScan === undefined) this.#warnUnread(reason);
        else warn(`the latest changes to the code in ${folder} are not read: ${reason}`);
      },
    });
    this.#folder = folder;
    this.#index = index;
    this.settings = new FolderSettings(folder, warn);
    this.#schemaFiles = new SchemaFileWatcher(folder);
    index.onDidChange(() => {
      this.#suggestions = undefined;
      this.#conventionUse = undefined;
    });
  }

  readonly checkTypeId: TypeIdCheck = (query) => this.#index.checkTypeId(query);

  get index(): Pick<WorkspaceIndex, 'model' | 'status' | 'onDidChange'> {
    return this.#index;
  }

  /** Does not wait for the first scan, which would delay the findings that need no code. */
  async readCode(): Promise<WorkspaceModel> {
    const refresh = this.#refresh();
    if (this.#index.status === 'read') await refresh;
    return this.#index.model;
  }

  /** With `once`, reading the code starts only the first scan. The views start later ones. */
  createFlowCode(scans: 'once' | 'repeatedly'): DashboardProject['flowCode'] {
    return createFlowCode(
      this.#index,
      () => {
        if (scans === 'repeatedly' || this.#index.status !== 'read') void this.#refresh();
      },
      ({ file }) => this.settings.getConvention(file),
    );
  }

  /** Returns the project for a tab with this language. */
  toDashboardProject(l10n: Localizer): DashboardProject {
    return {
      folders: () => [this.#folder],
      flowCode: this.createFlowCode('repeatedly'),
      nameRules: this.#createNameRules(l10n),
      templates: this.templates,
      findPayloads: (topic, listener) => this.#findPayloads(topic, listener),
      readClusterFile: async (topic) => {
        const file = await readDeclarations(await findClusterFile(this.#folder, () => {}), l10n);
        return file === undefined ? {} : requireValidEntries(file, topic, l10n);
      },
      findSchemaFiles: () => this.#schemaFiles.list(),
      readText: readSmallFile,
      onDidSaveFile: (listener) => this.#schemaFiles.watch(listener),
    };
  }

  async close(): Promise<void> {
    this.settings.dispose();
    this.#schemaFiles.dispose();
    await this.#index.close();
  }

  /** Repeated scans replace a file watcher, which needs a handle for every folder on Linux. */
  #refresh(): Promise<void> {
    if (this.#needsHomeWarning) this.#warnUnread('it contains your home folder');
    this.#needsHomeWarning = false;
    return this.#index.refresh();
  }

  #warnUnread(reason: string): void {
    this.#warn(
      `the code in ${this.#folder} is not read: ${reason}. To see your services in Flow, run the command in a project's folder`,
    );
  }

  #findPayloads(topic: string, preferred: CodeLocation | undefined): Promise<TopicPayloads | undefined> {
    const isRead = () => this.#index.status === 'read';
    const find = () =>
      isRead() ? this.#index.findPayloads(this.#folder, topic, { preferred }) : this.#findTestMessages(topic);
    return waitForPayloads(this.#refresh().then(find), (reason) => {
      if (isRead()) this.#warn(`the message types of ${topic} could not be read: ${reason}`);
    });
  }

  /** Test messages also work in a folder whose code is not read, such as the home folder. */
  async #findTestMessages(topic: string): Promise<TopicPayloads | undefined> {
    const found = findSavedMessages(topic, [await readKeptFile(this.#folder)]);
    if (!found.saved?.length) return undefined;
    return { payloads: [], useCount: 0, unreadCount: 0, ...found };
  }

  #createNameRules(l10n: Localizer): DashboardProject['nameRules'] {
    return {
      check: (name, existing) => {
        const { findings, convention, context } = this.#checkName(name, existing);
        const reported = this.#usesConvention(existing) ? findings : omitConventionFindings(findings);
        const summary = summarizeViolations(name, reported, l10n);
        if (summary === undefined) return null;
        return { ...summary, segments: withQualifier(getRulerSegments(name, convention, context), findings) };
      },
      rules: () => ({
        enforce: this.settings.naming?.enforce === true,
        check: (name, existing) => this.#checkName(name, existing).findings,
      }),
      validateCreation: (name, existing) =>
        explainRejectedName(
          this.#checkName(name, existing).findings,
          this.settings.naming?.enforce === true,
          l10n,
        ),
    };
  }

  #usesConvention(topics: readonly string[]): boolean {
    if (this.settings.naming !== undefined) return true;
    const files = this.#index.getFolder(this.#folder)?.lastScan?.files ?? [];
    this.#conventionUse ??= detectConventionUse(
      files.flatMap(({ path, names }) => names.map(({ name, mention }) => ({ name, mention, path }))),
    );
    return this.#conventionUse ?? clusterUsesConvention(topics);
  }

  #checkName(name: string, existing: readonly string[]) {
    const config = this.settings.naming;
    const convention = config === undefined ? defaultConvention : conventionFor(config, '');
    const scan = this.#index.getFolder(this.#folder)?.lastScan;
    const { origins } = this.#index;
    const getContext = (other: string) => ({
      service: this.settings.naming?.service || undefined,
      origin: origins.getOrigin(other),
    });
    this.#suggestions ??= new WorkspaceSuggestions(
      scan?.files.flatMap(({ names }) => names.map((located) => located.name)) ?? [],
      getContext,
    );
    const context = { ...getContext(name), existing };
    const findings = checkNewName(name, convention, context, config?.baseline);
    return {
      convention,
      context,
      findings: this.#suggestions.makeUnique(name, findings, convention, existing),
    };
  }
}
