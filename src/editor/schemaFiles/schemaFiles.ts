/**
 * Tracks the state of the visible schema files. Syntax problems are updated as the user types. Only saved
 * text is compared with the registry.
 */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { getRegistrationStatus, type RegistrationStatus } from '../../client/schemas/registrationStatus.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { chosenSubjects, SubjectSearch } from '../../client/schemas/subjectSearch.ts';
import type { SchemaProblem, SchemaSource } from '../../formats/schema/schema.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { hasSchemaExtension, mayBeSchemaFile, readDocumentSchema } from './schemaDocument.ts';

export const schemaFilesSetting = 'eddy.code.schemaFiles';

export interface SchemaFileState {
  readonly problems: readonly SchemaProblem[];
  readonly subjects: readonly string[];
  /**
   * The registration status for each subject. Undefined if the current text has not been compared with the
   * registry.
   */
  readonly statuses?: readonly RegistrationStatus[];
  readonly failure?: string;
}

const storageKey = 'schemaFiles.subjects';
const maxSubjects = 3;
/** How long the type names from a registry are cached. */
const searchCacheTtlMs = 30_000;

export class SchemaFiles {
  readonly #clusters: ClusterAccess;
  readonly #workspaceState: vscode.Memento;
  readonly #onChange: (document: vscode.TextDocument) => void;
  readonly #states = new WeakMap<vscode.TextDocument, SchemaFileState | undefined>();
  /** A token for the latest check of each document. Results of earlier checks are discarded. */
  readonly #latestChecks = new WeakMap<vscode.TextDocument, object>();
  /** The subject that was passed to a command. It applies until the document closes. */
  readonly #commandSubjects = new WeakMap<vscode.TextDocument, readonly string[]>();
  #search: { readonly createdAtMs: number; readonly subjects: SubjectSearch } | undefined;

  constructor(
    clusters: ClusterAccess,
    workspaceState: vscode.Memento,
    onChange: (document: vscode.TextDocument) => void,
  ) {
    this.#clusters = clusters;
    this.#workspaceState = workspaceState;
    this.#onChange = onChange;
  }

  getState(document: vscode.TextDocument): SchemaFileState | undefined {
    return this.#states.get(document);
  }

  /** Treats the document as a schema regardless of its name, because a command was run on it. */
  async checkAsSchema(document: vscode.TextDocument, subject?: string): Promise<void> {
    this.#commandSubjects.set(document, subject === undefined ? [] : [subject]);
    await this.#check(document);
  }

  /**
   * Stores the subject under which a file was registered, because a registry search cannot match a schema
   * that has no type name to its subject.
   */
  async saveSubject({ uri }: vscode.TextDocument, subject: string): Promise<void> {
    await this.#workspaceState.update(storageKey, { ...this.#savedSubjects, [uri.toString()]: subject });
  }

  registryChanged(): void {
    this.#search = undefined;
    this.checkVisible();
  }

  /** Checks the documents that are visible or have entries in the Problems panel. */
  checkVisible(): void {
    const visible = new Set(vscode.window.visibleTextEditors.map(({ document }) => document));
    for (const document of vscode.workspace.textDocuments) {
      const { problems = [], statuses = [] } = this.getState(document) ?? {};
      const hasDiagnostics = problems.length > 0 || statuses.some(({ state }) => state === 'incompatible');
      if (hasDiagnostics || visible.has(document)) void this.check(document);
    }
  }

  /** Never rejects. */
  check(document: vscode.TextDocument): Promise<void> {
    return inBackground(() => this.#check(document));
  }

  async #check(document: vscode.TextDocument): Promise<void> {
    if (!mayBeSchemaFile(document) && !this.#commandSubjects.has(document)) return;
    const token = { version: document.version };
    this.#latestChecks.set(document, token);
    const state = await this.#read(document).catch(({ message }: Error) => ({
      problems: [],
      subjects: this.getState(document)?.subjects ?? [],
      failure: message,
    }));
    if (this.#latestChecks.get(document) !== token || document.version !== token.version || document.isClosed)
      return;
    if (state === this.getState(document)) return;
    this.#states.set(document, state);
    this.#onChange(document);
  }

  get #savedSubjects(): Readonly<Record<string, string>> {
    return this.#workspaceState.get(storageKey, {});
  }

  async #read(document: vscode.TextDocument): Promise<SchemaFileState | undefined> {
    const { uri } = document;
    const commandSubjects = this.#commandSubjects.get(document);
    if (!commandSubjects && !vscode.workspace.getConfiguration(undefined, uri).get(schemaFilesSetting, true))
      return undefined;
    const choices = await readWorkspaceSchemaChoices();
    const associations = [
      commandSubjects,
      chosenSubjects(choices, uri.fsPath),
      this.#savedSubjects[uri.toString()],
    ];
    const isAssociated = associations.some((association) => association !== undefined);
    if (!isAssociated && !hasSchemaExtension(document)) return undefined;
    const { source, problems, isComplete } = await readDocumentSchema(document, choices);
    const explicitSubjects = [...new Set(associations.flatMap((association) => association ?? []))].slice(
      0,
      maxSubjects,
    );
    const registry = this.#clusters.current?.registry;
    if (registry && problems.every(({ onlyIfNew }) => onlyIfNew) && !document.isDirty) {
      // The registry may already have this schema, or may apply fewer rules to a new one.
      const state = await this.#compare(registry, explicitSubjects, source, uri);
      const isRejected = problems.length > 0 && state.failure !== undefined;
      return isRejected ? { problems, subjects: state.subjects } : { ...state, problems };
    }
    const subjects =
      explicitSubjects.length > 0 ? explicitSubjects : (this.getState(document)?.subjects ?? []);
    // Many schema files are unrelated to Kafka, and only a build tool can resolve their imports. They must
    // not get diagnostics.
    const isRelevant = isAssociated || subjects.length > 0 || (isComplete && source.kind !== 'JSON');
    return isRelevant ? { problems, subjects } : undefined;
  }

  async #compare(
    registry: RegistryAdmin,
    explicitSubjects: readonly string[],
    source: SchemaSource,
    uri: vscode.Uri,
  ): Promise<SchemaFileState> {
    if (this.#search === undefined || monotonicNow() - this.#search.createdAtMs > searchCacheTtlMs) {
      this.#search = { createdAtMs: monotonicNow(), subjects: new SubjectSearch(registry) };
    }
    let subjects = explicitSubjects;
    try {
      if (explicitSubjects.length === 0)
        subjects = (await this.#search.subjects.find(source, uri.fsPath)).slice(0, maxSubjects);
      const statuses = await Promise.all(
        subjects.map((subject) => getRegistrationStatus(registry, subject, source)),
      );
      return { problems: [], subjects, statuses };
    } catch (error) {
      this.#search = undefined;
      return { problems: [], subjects, failure: errorMessage(error) };
    }
  }
}
