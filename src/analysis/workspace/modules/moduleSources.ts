/** Finds the production code of modules by the identifiers that it contains, without parsing it. */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import type { LanguageFamily, Outline } from '../../scan/code/resolve/outline.ts';
import { hashWord, hasWord, type WordSet } from '../../scan/code/wordSet.ts';
import type { JvmMember } from './jvmMembers.ts';
import { findEnclosingFolder } from './moduleGraph.ts';

/** The part of a `SourceFile` that this folder needs. */
export interface ModuleSource {
  readonly path: string;
  readonly family: LanguageFamily | undefined;
  readonly index: { readonly outline: Outline | undefined; readonly words: WordSet };
  readonly record: { members?: readonly JvmMember[] };
  readText(): string;
}

export type ListSources = (module: string) => readonly ModuleSource[];

/** Groups the files on the first call. */
export function groupSources(files: readonly ModuleSource[], modules: ReadonlySet<string>): ListSources {
  const all = new Map<string, ModuleSource[]>();
  const production = new Map<string, readonly ModuleSource[]>();
  const group = (): void => {
    const byFolder = new Map<string, ModuleSource[]>();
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
export function mentions(file: ModuleSource, words: readonly string[]): boolean {
  return words.some((word) => hasWord(file.index.words, hashWord(word)));
}

/** Returns true if the file contains all words of a name such as `event-bus`. */
export function mentionsName(file: ModuleSource, name: string): boolean {
  return (name.match(/\w+/g) ?? []).every((word) => mentions(file, [word]));
}

/** Returns true if one of the files mentions a class of a JVM library together with its package. */
export function importsClass(files: readonly ModuleSource[], library: readonly ModuleSource[]): boolean {
  const classesByPackage = new Map<string, string[]>();
  for (const {
    index: { outline },
  } of library)
    if (outline?.package !== undefined)
      for (const name of outline.names)
        if (/^[A-Z]/.test(name)) addTo(classesByPackage, outline.package, name);
  return [...classesByPackage].some(([packageName, classes]) =>
    files.some((file) => mentionsName(file, packageName) && mentions(file, classes)),
  );
}
