/**
 * Collects the information that analysed files provide to other files, such as functions that take a topic.
 * For each file, it selects the relevant part, which is called the file's context. Nothing is removed from
 * the index during a scan.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import type { ExternalUse, FileContext, FileExports } from '../../scan/code/findNames.ts';
import { expressionKey } from '../../scan/code/resolve/crossFileResolver.ts';
import { getLanguageFamily, type LanguageFamily } from '../../scan/code/resolve/outline.ts';
import { formatChain } from '../../scan/code/rules.ts';
import { getRequiredWords, type Sink, sinkId } from '../../scan/code/sinks.ts';
import { hashWord, hasWord, type WordSet } from '../../scan/code/wordSet.ts';
import { type FileRecord, hashContent, type SourceFile } from './sourceFile.ts';

/** The file to build a context for. Its text may be unsaved. */
export interface ContextRequest {
  readonly path: string;
  readonly words: () => WordSet;
  readonly projectWide: FileRecord['projectWide'];
}

export interface KeyedContext extends FileContext {
  /** A hash that is equal for equal contexts, even across scans. It is empty for an empty context. */
  readonly key: string;
}

interface IndexedSink {
  readonly sink: Sink;
  readonly key: string;
  readonly alternatives: readonly (readonly number[])[];
}

export class CrossFileIndex {
  /**
   * The sinks, which are places that receive a topic, such as a parameter of a wrapper function (see
   * `scan/code/sinks.ts`). The outer key is the language family. The inner key is the hash of a word that
   * every file that uses the sink must contain.
   */
  readonly #sinks = new Map<LanguageFamily | undefined, Map<number, IndexedSink[]>>();
  /** A prefilter for `#sinks`, indexed by the low 16 bits of the word hash. */
  readonly #mayHaveSink = new Uint8Array(0x10000);
  readonly #sinkIds = new Set<string>();
  /**
   * The uses of symbols that are declared in another file. The outer key is the path of the declaring file,
   * and the inner key identifies the expression.
   */
  readonly #externalUses = new Map<string, Map<string, ExternalUse>>();
  /**
   * The library modules that count as imported in those files of an application that have `needsBroker`. The
   * key is the application's source folder.
   */
  readonly #modules = new Map<string, Set<string>>();
  readonly #pathsWithOtherBroker: readonly string[];

  constructor(files: readonly SourceFile[] = []) {
    this.#pathsWithOtherBroker = files
      .filter(({ record }) => record.projectWide?.namesOtherBroker)
      .map(({ path }) => path);
  }

  add(path: string, { sinks, projectWideModules }: FileExports): void {
    for (const sink of sinks) this.#addSink(sink);
    const folder = findApplicationFolder(path);
    // Skip the modules if the application also uses another messaging system. Its message handlers could then
    // belong to that system instead of Kafka.
    if (
      projectWideModules.length === 0 ||
      this.#pathsWithOtherBroker.some((other) => other.startsWith(folder))
    )
      return;
    this.#modules.set(folder, new Set([...(this.#modules.get(folder) ?? []), ...projectWideModules]));
  }

  /**
   * Records the file's uses of symbols from other files. This is separate from `add`, so that a file of
   * constants is analysed once for all files that use it.
   */
  addExternalUses(path: string, { externalLiterals }: FileExports): void {
    for (const { path: declaringPath, expression, tentative } of externalLiterals) {
      const uses = this.#externalUses.get(declaringPath) ?? new Map<string, ExternalUse>();
      this.#externalUses.set(declaringPath, uses);
      const key = `${expressionKey(expression)} ${tentative}`;
      uses.set(key, { expression, tentative, through: { name: formatChain(expression), path } });
    }
  }

  getContext(request: ContextRequest): KeyedContext {
    const { path, projectWide } = request;
    const sinks = this.#findSinks(request);
    const externalUses = [...(this.#externalUses.get(path) ?? [])];
    const folders = projectWide?.needsBroker === true ? [...this.#modules] : [];
    const modules = folders.flatMap(([folder, names]) => (path.startsWith(folder) ? [...names] : []));
    const keys = [
      ...sinks.map(({ key }) => key),
      ...externalUses.map(([key, { through }]) => `${key} ${through.path}`),
      ...modules,
    ];
    return {
      key: keys.length === 0 ? '' : hashContent(keys.join('\n')),
      sinks: sinks.map(({ sink }) => sink),
      externalUses: externalUses.map(([, use]) => use),
      modules,
    };
  }

  #addSink(sink: Sink): void {
    const id = sinkId(sink);
    if (this.#sinkIds.has(id)) return;
    this.#sinkIds.add(id);
    const family = getLanguageFamily(sink.path);
    const byWord = this.#sinks.get(family) ?? new Map<number, IndexedSink[]>();
    this.#sinks.set(family, byWord);
    const { word, alternatives } = getRequiredWords(sink);
    this.#mayHaveSink[hashWord(word) & 0xffff] = 1;
    addTo(byWord, hashWord(word), {
      sink,
      key: hashContent(JSON.stringify(sink)),
      alternatives: alternatives.map((requiredWords) => requiredWords.map(hashWord)),
    });
  }

  #findSinks({ path, words: readWords }: ContextRequest): readonly IndexedSink[] {
    const byWord = this.#sinks.get(getLanguageFamily(path));
    if (byWord === undefined) return [];
    const words = readWords();
    const matches: IndexedSink[] = [];
    for (const word of words) {
      // Testing one bit is much faster than a lookup, and most words belong to no sink.
      if (this.#mayHaveSink[word & 0xffff] === 0) continue;
      for (const indexed of byWord.get(word) ?? noSinks) {
        const { sink, alternatives } = indexed;
        // Calls in the file that declares the sink are resolved without the index.
        if (sink.path === path && sink.kind !== 'property') continue;
        if (alternatives.some((requiredWords) => requiredWords.every((hash) => hasWord(words, hash))))
          matches.push(indexed);
      }
    }
    return matches;
  }
}

const noSinks: readonly IndexedSink[] = [];

/**
 * Returns the source root of the file's application, such as `apps/shop/src/`. Falls back to the file's
 * folder.
 */
function findApplicationFolder(path: string): string {
  return /^.*\bsrc\//.exec(path)?.[0] ?? path.slice(0, path.lastIndexOf('/') + 1);
}
