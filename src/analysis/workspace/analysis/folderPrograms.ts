/**
 * Gives the cross-file analysis access to the programs of one scan. A program is parsed when an analysis
 * first refers to it.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import type { Excerpt } from '../../scan/code/excerpt.ts';
import type { Language } from '../../scan/code/language.ts';
import { aliasKeyPrefix, fileKeyPrefix, wholeProjectKey } from '../../scan/code/resolve/dependencies.ts';
import { installedPackage, type OutlineIndex } from '../../scan/code/resolve/imports.ts';
import { getLanguageFamily, type LanguageFamily, type Outline } from '../../scan/code/resolve/outline.ts';
import type { ParsedFile, Project, Resolution } from '../../scan/code/resolve/project.ts';
import { SymbolTable } from '../../scan/code/resolve/symbolTable.ts';
import { readProgram } from '../../scan/code/syntax/readProgram.ts';
import { isGenerated } from '../../scan/generated.ts';
import { TypescriptModules } from '../../scan/payload/typescript/typescriptModules.ts';
import type { SyntaxTree } from '../../scan/syntaxTree.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import { GoImportPaths } from '../modules/goImportPaths.ts';
import { GrammarNotLoaded, type Grammars } from './grammars.ts';
import { hashContent, type SourceFile } from './sourceFile.ts';

/**
 * The maximum total source length of the parsed programs that are kept in memory. A parsed program takes
 * about ten times as much memory as its source.
 */
const maxRetainedLength = 1_500_000;

export class FolderPrograms implements Project {
  readonly resolutions = new Map<string, Resolution>();
  readonly outlines: OutlineIndex = {
    findDeclaring: (name, family) => this.#findDeclaringFiles(family, name),
    expandAlias: (specifier, importer) => this.#expandAlias(specifier, importer),
    findReExporting: (family) => this.#findDeclaringFiles(family, ''),
  };
  /** The total length of the sources that `read` has parsed. */
  parsedLength = 0;
  readonly #files: ReadonlyMap<string, SourceFile>;
  readonly #modules: TypescriptModules;
  readonly #goImports: GoImportPaths;
  readonly #grammars: Grammars;
  /** The outlines (the declared names of each file) by name. Each family is indexed on first use. */
  readonly #outlinesByFamily = new Map<LanguageFamily, ReadonlyMap<string, readonly Outline[]>>();
  /** The parsed files that are kept in memory, from the least to the most recently used. */
  readonly #retainedFiles = new Map<string, ParsedFile>();
  #retainedLength = 0;
  readonly #unparsablePaths = new Set<string>();
  readonly #fingerprints = new Map<string, string>();

  constructor(files: readonly SourceFile[], grammars: Grammars, build: BuildFiles) {
    this.#goImports = new GoImportPaths(build);
    this.#files = new Map(
      files.flatMap((file) =>
        file.family !== undefined || file.path.endsWith('.json') ? [[file.path, file]] : [],
      ),
    );
    const manifests = [...this.#files.keys()].filter((path) => /(?:^|\/)package\.json$/.test(path));
    this.#modules = new TypescriptModules({
      read: (path) => this.#files.get(path)?.readText(),
      findFiles: () => manifests,
    });
    this.#grammars = grammars;
  }

  /** @throws GrammarNotLoaded if the file is in a language that has not been needed yet */
  read(path: string): ParsedFile | undefined {
    const parsed = this.#retainedFiles.get(path) ?? this.#parse(path);
    if (parsed !== undefined) this.retain(parsed);
    return parsed;
  }

  /**
   * Returns the file's program if it is in memory and was parsed from the whole file, not from an excerpt.
   */
  getRetained(path: string): ParsedFile | undefined {
    const parsed = this.#retainedFiles.get(path);
    return parsed !== undefined && isFullyParsed(parsed) ? parsed : undefined;
  }

  retain(parsed: ParsedFile): void {
    const { path } = parsed.importContext;
    if (!this.#retainedFiles.delete(path)) this.#retainedLength += parsed.parsedLength;
    this.#retainedFiles.set(path, parsed);
    for (const [oldestPath, { parsedLength }] of this.#retainedFiles) {
      if (this.#retainedLength <= maxRetainedLength || oldestPath === path) break;
      this.#retainedFiles.delete(oldestPath);
      this.#retainedLength -= parsedLength;
    }
  }

  /** Returns a hash that changes when any of the dependencies changes. See `Dependencies` for the keys. */
  fingerprint(dependencies: readonly string[]): string {
    const parts = dependencies.map((key) => {
      const fingerprint = this.#fingerprints.get(key) ?? this.#computeFingerprint(key);
      this.#fingerprints.set(key, fingerprint);
      return fingerprint;
    });
    return parts.length === 0 ? '' : hashContent(parts.join('\n'));
  }

  #computeFingerprint(key: string): string {
    if (key === wholeProjectKey) {
      const files = Array.from(this.#files, ([path, { record }]) => `${path} ${record.hash}`);
      return hashContent([...files, this.#goImports.cacheKey].join('\n'));
    }
    if (key.startsWith(fileKeyPrefix))
      return this.#files.get(key.slice(fileKeyPrefix.length))?.record.hash ?? '';
    if (key.startsWith(aliasKeyPrefix)) {
      const [specifier = '', importer = ''] = key.slice(aliasKeyPrefix.length).split('\n');
      return this.#expandAlias(specifier, importer).join();
    }
    const [family, name = ''] = key.split(' ') as [LanguageFamily, string?];
    const outlines = this.#findDeclaringFiles(family, name);
    if (outlines.length === 0) return '';
    return hashContent(
      outlines.map((outline) => `${outline.path} ${outline.package} ${outline.reExports.join()}`).join('\n'),
    );
  }

  #expandAlias(specifier: string, importer: string): readonly string[] {
    if (getLanguageFamily(importer) === 'go') return this.#goImports.findFolders(specifier, importer);
    const aliases = this.#modules.expandAlias(specifier, importer);
    const packages = this.#modules.findInPackages(specifier, importer);
    const isInstalled = packages.length === 0 && this.#modules.isDependency(specifier, importer);
    return isInstalled ? [...aliases, installedPackage] : [...aliases, ...packages];
  }

  #parse(path: string): ParsedFile | undefined {
    const file = this.#files.get(path);
    const language = file?.language;
    if (file === undefined || language === undefined || this.#unparsablePaths.has(path)) return undefined;
    const text = file.readText();
    try {
      if (!isGenerated(text)) {
        const excerpt = language.excerpt(text, undefined);
        const tree = this.#grammars.parseLoaded(language.grammar, excerpt?.text ?? text);
        this.parsedLength += tree.text.length;
        return toParsedFile(path, tree, language, excerpt);
      }
    } catch (error) {
      if (error instanceof GrammarNotLoaded) throw error;
    }
    this.#unparsablePaths.add(path);
    return undefined;
  }

  #findDeclaringFiles(family: LanguageFamily, name: string): readonly Outline[] {
    const outlinesByName = this.#outlinesByFamily.get(family) ?? this.#indexOutlines(family);
    this.#outlinesByFamily.set(family, outlinesByName);
    return outlinesByName.get(name) ?? [];
  }

  #indexOutlines(family: LanguageFamily): ReadonlyMap<string, readonly Outline[]> {
    const outlinesByName = new Map<string, Outline[]>();
    for (const file of this.#files.values()) {
      const outline = file.family === family ? file.index.outline : undefined;
      if (outline === undefined) continue;
      for (const name of outline.names) addTo(outlinesByName, name, outline);
      if (outline.reExports.length > 0) addTo(outlinesByName, '', outline);
    }
    return outlinesByName;
  }
}

export function isFullyParsed({ parsedLength, program }: ParsedFile): boolean {
  return parsedLength === program.text.length;
}

export function toParsedFile(
  path: string,
  tree: SyntaxTree,
  { syntax }: Language,
  excerpt?: Excerpt,
): ParsedFile {
  const treeProgram = readProgram(excerpt?.restore(tree) ?? tree, syntax);
  const program = { ...treeProgram, imports: [...(excerpt?.imports ?? []), ...treeProgram.imports] };
  const importContext = {
    path,
    family: getLanguageFamily(path) ?? 'javascript',
    package: program.package,
    imports: program.imports,
  };
  return { importContext, program, scopes: new SymbolTable(program), parsedLength: tree.text.length };
}
