/** Maps Go import paths to folders, by the `module` and `replace` directives of the `go.mod` files. */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { nearestFiles } from '../../../base/files/projectPaths.ts';
import type { BuildFiles } from './buildFiles.ts';
import { findEnclosingFolder } from './moduleGraph.ts';

const localReplacement = /^[ \t]*(?:replace[ \t]+)?(\S+)(?:[ \t]+v\S+)?[ \t]+=>[ \t]+(\.\S*)/gm;

export class GoImportPaths {
  readonly #manifestsByModule = new Map<string, { readonly path: string }[]>();
  readonly #moduleFolders = new Set<string>();
  /** The target folders, by the folder of the `go.mod` and the replaced module. */
  readonly #replacements = new Map<string, string>();

  constructor(build: BuildFiles) {
    for (const path of build.list(/^go\.mod$/)) {
      const text = build.read(path);
      const folder = posix.dirname(path);
      this.#moduleFolders.add(folder);
      addTo(this.#manifestsByModule, readModulePath(text), { path });
      for (const [, module, target = ''] of text.matchAll(localReplacement))
        this.#replacements.set(`${folder} ${module}`, posix.join(folder, target));
    }
  }

  /** A text that changes whenever an import path may lead to another folder. */
  get cacheKey(): string {
    return JSON.stringify([...this.#manifestsByModule, ...this.#replacements]);
  }

  /** Returns no folder if the package belongs to none of the modules. The longest module path applies. */
  findFolders(importPath: string, importer: string): readonly string[] {
    const parts = importPath.split('/');
    for (let length = parts.length; length > 0; length--) {
      const roots = this.#findModule(parts.slice(0, length).join('/'), importer);
      if (roots.length > 0) return roots.map((root) => posix.join(root, ...parts.slice(length), '.'));
    }
    return [];
  }

  #findModule(module: string, importer: string): readonly string[] {
    const replacement = this.#replacements.get(
      `${findEnclosingFolder(importer, this.#moduleFolders)} ${module}`,
    );
    if (replacement !== undefined) return [replacement];
    // Services that started as copies of each other often have the same module path.
    const manifests = nearestFiles(importer, this.#manifestsByModule.get(module) ?? []);
    return manifests.map(({ path }) => posix.dirname(path));
  }
}

export function readModulePath(manifest: string): string {
  return /^module\s+"?([^\s"]+)/m.exec(manifest)?.[1] ?? '';
}
