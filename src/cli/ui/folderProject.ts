/** The code and files of the current folder, for the dashboards of all tabs. */

import { basename } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import { readSmallFile } from '../../base/readSmallFile.ts';
import type { DashboardProject } from '../../dashboard/dashboardInputs.ts';
import { IndexedFlowCode } from '../../dashboard/flow/indexedFlowCode.ts';
import { getRulerSegments } from '../../naming/check.ts';
import { checkNewName, explainRejectedName, summarizeViolations } from '../../naming/checkNewName.ts';
import { defaultConvention } from '../../naming/convention.ts';
import { WorkspaceSuggestions, withQualifier } from '../../naming/suggestionIndex.ts';
import { conventionFor } from '../../naming/teamConfig.ts';
import type { CodeReference } from '../../project/locateFinding.ts';
import { readPartitionCounts } from '../../project/readPartitionCounts.ts';
import { TemplateFunctionLoader } from '../../run/templates.ts';
import { scannedFolder, TopicOrigins } from '../../workspace/model/topicOrigins.ts';
import { SchemaFileWatcher } from './folderFiles.ts';
import { FolderIndex, type FolderScanner } from './folderIndex.ts';
import { FolderSettings } from './folderSettings.ts';

export class FolderProject {
  readonly settings: FolderSettings;
  readonly #folder: string;
  readonly #index: FolderIndex;
  readonly #flowCode: IndexedFlowCode;
  readonly #schemaFiles: SchemaFileWatcher;
  readonly templates = new TemplateFunctionLoader();
  /** The services that topic names come from, for suggestions. It is built on first use after each scan. */
  #origins: TopicOrigins | undefined;
  #suggestions: WorkspaceSuggestions | undefined;

  constructor(folder: string, scanner: FolderScanner, warn: (message: string) => void) {
    const index = new FolderIndex(folder, scanner, warn);
    this.#folder = folder;
    this.#index = index;
    this.settings = new FolderSettings(folder, warn);
    this.#schemaFiles = new SchemaFileWatcher(folder);
    this.#flowCode = new IndexedFlowCode({
      getStatus: () => index.status,
      getReferences: () => index.uses.references,
      startScan: () => void index.refresh(),
    });
    index.onDidScan(() => {
      this.#origins = undefined;
      this.#suggestions = undefined;
      this.#flowCode.invalidate();
    });
  }

  async findReferences(): Promise<readonly CodeReference[]> {
    await this.#index.refresh();
    return this.#index.uses.references;
  }

  /** Returns the project for a tab with this language. */
  toDashboardProject(l10n: Localizer): DashboardProject {
    return {
      folders: () => [this.#folder],
      flowCode: {
        read: () => this.#flowCode.read(),
        onDidChange: this.#flowCode.onDidChange,
        readPartitionCounts: (topics) =>
          readPartitionCounts(
            (this.#index.uses.declarations ?? []).filter(({ name }) => topics.includes(name)),
          ),
      },
      nameRules: this.#createNameRules(l10n),
      templates: this.templates,
      findPayloads: (topic, listener) => this.#index.findPayloads(topic, listener),
      findSchemaFiles: () => this.#schemaFiles.list(),
      readText: readSmallFile,
      onDidSaveFile: (listener) => this.#schemaFiles.watch(listener),
    };
  }

  async close(): Promise<void> {
    this.settings.dispose();
    this.#schemaFiles.dispose();
    this.#flowCode.dispose();
    await this.#index.close();
  }

  #createNameRules(l10n: Localizer): DashboardProject['nameRules'] {
    return {
      check: (name, existing) => {
        const { findings, convention, context } = this.#checkName(name, existing);
        const summary = summarizeViolations(name, findings, l10n);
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

  #checkName(name: string, existing: readonly string[]) {
    const config = this.settings.naming;
    const convention = config === undefined ? defaultConvention : conventionFor(config, '');
    const scan = this.#index.result;
    this.#origins ??= new TopicOrigins([scannedFolder(basename(this.#folder), scan)]);
    const origins = this.#origins;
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
