/**
 * What is known of the schema files that are shown. A file's own problems follow the typing; the registry is
 * asked only about saved text.
 */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { type Standing, standingOf } from '../../client/schemas/standing.ts';
import { chosenSubjects, SubjectSearch } from '../../client/schemas/subjectSearch.ts';
import type { SchemaProblem, SchemaSource } from '../../schema/schema.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { isNamedAsSchema, maybeSchema, schemaIn } from './schemaDocument.ts';

export const setting = 'eddy.code.schemaFiles';

export interface FileFacts {
  readonly problems: readonly SchemaProblem[];
  readonly subjects: readonly string[];
  /** Of the present text; absent when the registry has not been asked about it. */
  readonly standings?: readonly Standing[];
  readonly failure?: string;
}

const memoryKey = 'schemaFiles.subjects';
const mostSubjects = 3;
/** Milliseconds for which the names of a registry's types are kept. */
const searchAge = 30_000;

export class SchemaFiles {
  readonly #clusters: ClusterAccess;
  readonly #memory: vscode.Memento;
  readonly #changed: (document: vscode.TextDocument) => void;
  readonly #facts = new WeakMap<vscode.TextDocument, FileFacts | undefined>();
  /** The newest look at each: what an older one finds is dropped. */
  readonly #looks = new WeakMap<vscode.TextDocument, object>();
  /** The subject that a command was given, until the file closes. */
  readonly #asked = new WeakMap<vscode.TextDocument, readonly string[]>();
  #search: { readonly at: number; readonly subjects: SubjectSearch } | undefined;

  constructor(
    clusters: ClusterAccess,
    memory: vscode.Memento,
    changed: (document: vscode.TextDocument) => void,
  ) {
    this.#clusters = clusters;
    this.#memory = memory;
    this.#changed = changed;
  }

  factsOf(document: vscode.TextDocument): FileFacts | undefined {
    return this.#facts.get(document);
  }

  /** A command is about this file: it counts as a schema, whatever its name. */
  async ask(document: vscode.TextDocument, subject?: string): Promise<void> {
    this.#asked.set(document, subject === undefined ? [] : [subject]);
    await this.look(document);
  }

  /** Where a file was registered: a schema without a name would not be found again. */
  async remember({ uri }: vscode.TextDocument, subject: string): Promise<void> {
    await this.#memory.update(memoryKey, { ...this.#remembered, [uri.toString()]: subject });
  }

  registryChanged(): void {
    this.#search = undefined;
    this.lookAtShown();
  }

  /** Those in an editor, and those in the Problems panel. */
  lookAtShown(): void {
    const visible = new Set(vscode.window.visibleTextEditors.map(({ document }) => document));
    for (const document of vscode.workspace.textDocuments) {
      const { problems = [], standings = [] } = this.factsOf(document) ?? {};
      const isMarked = problems.length > 0 || standings.some(({ state }) => state === 'incompatible');
      if (isMarked || visible.has(document)) void this.look(document);
    }
  }

  /** Never rejects. */
  async look(document: vscode.TextDocument): Promise<void> {
    if (!maybeSchema(document) && !this.#asked.has(document)) return;
    const look = { version: document.version };
    this.#looks.set(document, look);
    const facts = await this.#read(document).catch(({ message }: Error) => ({
      problems: [],
      subjects: this.factsOf(document)?.subjects ?? [],
      failure: message,
    }));
    if (this.#looks.get(document) !== look || document.version !== look.version || document.isClosed) return;
    if (facts === this.factsOf(document)) return;
    this.#facts.set(document, facts);
    this.#changed(document);
  }

  get #remembered(): Readonly<Record<string, string>> {
    return this.#memory.get(memoryKey, {});
  }

  async #read(document: vscode.TextDocument): Promise<FileFacts | undefined> {
    const { uri } = document;
    const asked = this.#asked.get(document);
    if (!asked && !vscode.workspace.getConfiguration(undefined, uri).get(setting, true)) return undefined;
    const choices = await readWorkspaceSchemaChoices();
    const ties = [asked, chosenSubjects(choices, uri.fsPath), this.#remembered[uri.toString()]];
    const isTied = ties.some((tie) => tie !== undefined);
    if (!isTied && !isNamedAsSchema(document)) return undefined;
    const { source, problems, isComplete } = await schemaIn(document, choices);
    const named = [...new Set(ties.flatMap((tie) => tie ?? []))].slice(0, mostSubjects);
    const registry = this.#clusters.current?.registry;
    if (registry && problems.length === 0 && !document.isDirty)
      return await this.#compare(registry, named, source, uri);
    const subjects = named.length > 0 ? named : (this.factsOf(document)?.subjects ?? []);
    // Many such files have nothing to do with Kafka, and get their imports from a build tool.
    const isOurs = isTied || subjects.length > 0 || (isComplete && source.kind !== 'JSON');
    return isOurs ? { problems, subjects } : undefined;
  }

  async #compare(
    registry: RegistryAdmin,
    named: readonly string[],
    source: SchemaSource,
    uri: vscode.Uri,
  ): Promise<FileFacts> {
    if (this.#search === undefined || Date.now() - this.#search.at > searchAge) {
      this.#search = { at: Date.now(), subjects: new SubjectSearch(registry) };
    }
    let subjects = named;
    try {
      if (named.length === 0)
        subjects = (await this.#search.subjects.find(source, uri.fsPath)).slice(0, mostSubjects);
      const standings = await Promise.all(subjects.map((subject) => standingOf(registry, subject, source)));
      return { problems: [], subjects, standings };
    } catch (error) {
      this.#search = undefined;
      return { problems: [], subjects, failure: errorMessage(error) };
    }
  }
}
