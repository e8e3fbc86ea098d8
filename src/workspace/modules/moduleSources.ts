/** Finds the production code of modules by the identifiers that it contains, without parsing it. */
import { posix } from 'node:path';
import { addTo } from '../../base/multimap.ts';
import { isTestPath } from '../../base/projectPaths.ts';
import { hashWord, hasWord } from '../../scan/code/wordSet.ts';
import type { SourceFile } from '../analysis/sourceFile.ts';
import { findEnclosingFolder } from './moduleGraph.ts';

export type ListSources = (module: string) => readonly SourceFile[];

/** Groups the files on the first call. */
export function groupSources(files: readonly SourceFile[], modules: ReadonlySet<string>): ListSources {
  const all = new Map<string, SourceFile[]>();
  const production = new Map<string, readonly SourceFile[]>();
  const group = (): void => {
    const byFolder = new Map<string, SourceFile[]>();
    for (const file of files) if (file.family !== undefined) addTo(byFolder, posix.dirname(file.path), file);
    for (const [folder, sources] of byFolder) {
      const module = findEnclosingFolder(`${folder}/*`, modules);
      for (const file of sources) addTo(all, module, file);
    }
  };
  return (module) => {
    if (production.size === 0) group();
    const sources = production.get(module) ?? (all.get(module) ?? []).filter(({ path }) => !isTestPath(path));
    production.set(module, sources);
    return sources;
  };
}

/** Returns true if the file contains one of the words, possibly in a comment. */
export function mentions(file: SourceFile, words: readonly string[]): boolean {
  return words.some((word) => hasWord(file.index.words, hashWord(word)));
}

/** Returns true if the file contains all words of a name such as `event-bus`. */
export function mentionsName(file: SourceFile, name: string): boolean {
  return (name.match(/\w+/g) ?? []).every((word) => mentions(file, [word]));
}
