/** Gives the readers of payload types bounded access to the files of a scan. It serves one request. */

import { isTestPath } from '../../../base/files/projectPaths.ts';
import { LineIndex } from '../../../base/text/lineIndex.ts';
import type { DeclaredPayload } from '../../../formats/messages/shape/declaredPayload.ts';
import { SyntaxNode } from '../../scan/code/syntax/syntaxNode.ts';
import { hashWord, hasWord } from '../../scan/code/wordSet.ts';
import { findPayloads } from '../../scan/payload/findPayloads.ts';
import type { SourceWorkspace, TopicSite } from '../../scan/payload/payloadType.ts';
import { ModuleGraph } from '../modules/moduleGraph.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { GrammarNotLoaded, type Grammars } from './grammars.ts';
import { toSiteSettings } from './siteSettings.ts';
import type { SourceFile } from './sourceFile.ts';

/** The limits for one use of a topic. */
const maxReadFiles = 400;
const maxParsedFiles = 80;
const maxParsedLength = 256 * 1024;

export type TextFile = Pick<SourceFile, 'path' | 'readText'>;

export interface ScannedFiles {
  readonly files: readonly SourceFile[];
  /** The `.avsc` files. The scan only lists them. */
  readonly schemaFiles?: readonly TextFile[];
  readonly projects: readonly string[];
  readonly modules?: ModuleGraph;
  readonly settings?: { listCandidates(path: string): readonly ServiceSettings[] };
}

export function readPayloads(
  site: TopicSite,
  scanned: ScannedFiles,
  grammars: Grammars,
): Promise<readonly DeclaredPayload[]> {
  return readSources(scanned, grammars, (workspace) => findPayloads(site, workspace));
}

/** Loads each grammar when the reader first needs it. */
export async function readSources<Result>(
  scanned: ScannedFiles,
  grammars: Grammars,
  read: (workspace: SourceWorkspace) => Result,
): Promise<Result> {
  const workspace = new PayloadWorkspace(scanned, grammars);
  for (;;) {
    try {
      return read(workspace);
    } catch (error) {
      if (!(error instanceof GrammarNotLoaded)) throw error;
      await grammars.load(error.grammar);
    }
  }
}

class PayloadWorkspace implements SourceWorkspace {
  readonly projects: readonly string[];
  readonly getSettings: SourceWorkspace['getSettings'];
  isExhausted = false;
  readonly #files: ReadonlyMap<string, SourceFile>;
  readonly #schemaFiles: ReadonlyMap<string, TextFile>;
  readonly #modules: ModuleGraph;
  readonly #grammars: Grammars;
  readonly #texts = new Map<string, string>();
  readonly #trees = new Map<string, { readonly root: SyntaxNode; readonly lines: LineIndex }>();

  constructor({ files, schemaFiles = [], projects, modules, settings }: ScannedFiles, grammars: Grammars) {
    this.projects = projects;
    this.getSettings = (site) => toSiteSettings(site, settings?.listCandidates(site.path) ?? []);
    this.#files = new Map(files.map((file) => [file.path, file]));
    this.#schemaFiles = new Map(schemaFiles.map((file) => [file.path, file]));
    this.#modules = modules ?? new ModuleGraph();
    this.#grammars = grammars;
  }

  listClasspath(path: string): readonly string[] {
    const owner = this.#modules.findOwner(path);
    return [owner, ...this.#modules.listLibraries(owner)];
  }

  findFiles(near: string, pathPattern: RegExp): readonly string[] {
    return sortByDistance(
      near,
      [...this.#files.keys(), ...this.#schemaFiles.keys()].filter((path) => pathPattern.test(path)),
    );
  }

  findMentions(near: string, pathPattern: RegExp, identifier: string): readonly string[] {
    const hash = hashWord(identifier);
    const files = [...this.#files.values()].filter(
      (file) => pathPattern.test(file.path) && file.isProgram() && hasWord(file.index.words, hash),
    );
    return sortByDistance(
      near,
      files.map(({ path }) => path),
    );
  }

  read(path: string): string | undefined {
    const file = this.#files.get(path) ?? this.#schemaFiles.get(path);
    if (file === undefined || this.#texts.has(path)) return this.#texts.get(path);
    if (this.#texts.size >= maxReadFiles) return this.#reachLimit();
    this.#texts.set(path, file.readText());
    return this.#texts.get(path);
  }

  parse(path: string): SyntaxNode | undefined {
    const grammar = this.#files.get(path)?.language?.grammar;
    const text = this.read(path);
    if (grammar === undefined || text === undefined || this.#trees.has(path))
      return this.#trees.get(path)?.root;
    if (this.#trees.size >= maxParsedFiles || text.length > maxParsedLength) return this.#reachLimit();
    const root = new SyntaxNode(this.#grammars.parseLoaded(grammar, text));
    this.#trees.set(path, { root, lines: new LineIndex(text) });
    return root;
  }

  getLine(path: string, node: SyntaxNode): number {
    return this.#trees.get(path)?.lines.positionAt(node.startIndex).line ?? 0;
  }

  #reachLimit(): undefined {
    this.isExhausted = true;
    return undefined;
  }
}

/**
 * Puts the paths that share the most leading folders with `near` first. For production code, tests are last.
 */
function sortByDistance(near: string, paths: readonly string[]): readonly string[] {
  const folders = near.split('/');
  const countShared = (path: string): number =>
    path === near ? folders.length : path.split('/').findIndex((part, index) => part !== folders[index]);
  const isProduction = !isTestPath(near);
  return paths
    .map((path) => ({ path, shared: countShared(path), isLast: isProduction && isTestPath(path) }))
    .sort((a, b) => Number(a.isLast) - Number(b.isLast) || b.shared - a.shared)
    .map(({ path }) => path);
}
