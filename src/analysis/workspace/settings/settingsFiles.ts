/** The configuration files of a folder. Each is parsed on first use, and is never cached on disk. */
import { addTo } from '../../../base/collections/multimap.ts';
import { isComposePath, isTestPath } from '../../../base/files/projectPaths.ts';
import type { SettingsDocument } from './serviceSettings.ts';
import { parseSettingsFile } from './settingsFile.ts';

/** Parsed files by path. The next scan reuses an entry if its text is unchanged. */
export type ParsedSettings = Map<string, { text: string; documents: readonly SettingsDocument[] }>;

const settingsPath = /\.(?:ya?ml|properties|json|ini|env)$|(?:^|\/)\.env[\w.-]*$/;

export class SettingsFiles {
  readonly paths: readonly string[];
  readonly composePaths: readonly string[];
  /** The `src/main/resources` folders that contain any of the files. */
  readonly resourceFolders: ReadonlySet<string>;
  /** Returns '' for a missing file. */
  readonly readText: (path: string) => string;
  readonly #byFolder = new Map<string, string[]>();
  readonly #endings = new Map<string, readonly string[]>();
  readonly #parsed: ParsedSettings;
  readonly #currentPaths = new Set<string>();

  constructor(
    paths: readonly string[],
    readText: (path: string) => string,
    parsed: ParsedSettings = new Map(),
  ) {
    this.paths = paths.filter((path) => settingsPath.test(path));
    this.composePaths = this.paths.filter((path) => isComposePath(path) && !isTestPath(path));
    this.resourceFolders = new Set(
      this.paths.flatMap((path) => /^.*?src\/main\/resources/.exec(path)?.[0] ?? []),
    );
    this.readText = readText;
    this.#parsed = parsed;
    for (const path of this.paths) addTo(this.#byFolder, joinPath(path, '..'), path);
  }

  /** Returns a copy in which one file has another text. */
  withText(path: string, text: string): SettingsFiles {
    const readText = (other: string): string => (other === path ? text : this.readText(other));
    return new SettingsFiles(this.paths, readText, new Map(this.#parsed));
  }

  listFolder(folder: string): readonly string[] {
    return this.#byFolder.get(folder) ?? [];
  }

  /** Returns the rest of each file name that begins with a stem, such as `-dev.yml` for `a/application`. */
  listEndings(stem: string): readonly string[] {
    const cached = this.#endings.get(stem);
    if (cached !== undefined) return cached;
    const start = joinPath(stem);
    const endings = this.listFolder(joinPath(stem, '..')).flatMap((path) =>
      path.startsWith(start) ? path.slice(start.length) : [],
    );
    this.#endings.set(stem, endings);
    return endings;
  }

  has(path: string): boolean {
    return this.listFolder(joinPath(path, '..')).includes(path);
  }

  read(path: string): readonly SettingsDocument[] {
    if (!this.has(path)) return [];
    if (!this.#currentPaths.has(path)) {
      this.#currentPaths.add(path);
      const text = this.readText(path);
      if (this.#parsed.get(path)?.text !== text)
        this.#parsed.set(path, { text, documents: parseSettingsFile(path, text) });
    }
    return this.#parsed.get(path)?.documents ?? [];
  }
}

/** Joins and normalises relative paths. The root is `.`. */
export function joinPath(...paths: readonly string[]): string {
  const parts: string[] = [];
  for (const part of paths.join('/').split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/') || '.';
}

export function getBaseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
