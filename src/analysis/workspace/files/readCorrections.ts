/**
 * Collects the corrections that apply to a scanned folder. The files of its parent folders count too, so that
 * a scan of one service agrees with a scan of its repository.
 */
import { readdir, stat } from 'node:fs/promises';
import { dirname, join, posix, relative, resolve, sep } from 'node:path';
import type { Denial } from '../model/denial.ts';
import { isManifest } from '../model/services.ts';
import { type ServicesFile, type StatedService, servicesFilePath } from '../model/servicesFile.ts';
import { findWorkTree } from './ignoreRules.ts';
import { readServicesFile } from './readServicesFile.ts';

/** All paths are relative to the scanned folder. The folders of services and assignments exist. */
export interface Corrections {
  /** `path` is the file that states the service. The nearest file is first. */
  readonly services: readonly (StatedService & { readonly path: string })[];
  readonly assignedFolders: readonly string[];
  readonly denials: readonly Denial[];
  /** Each message is in English, and starts with the line number. */
  readonly problems: readonly { readonly path: string; readonly message: string }[];
}

/** Never rejects. `servicesFile` is the file of the scanned folder itself. */
export async function readCorrections(
  scannedFolder: string,
): Promise<{ readonly corrections: Corrections; readonly servicesFile: ServicesFile }> {
  const root = resolve(scannedFolder);
  const parents = await listParents(root);
  const projectFolders = await listProjectFolders([root, ...parents]);
  const read = async (base: string) => {
    const file = await readServicesFile(base);
    const existing = await listExistingFolders(base, file);
    const missing = file.services
      .filter(({ folder }) => !existing.has(folder))
      .map(
        ({ folder, line }) =>
          `${line + 1}: The project has no folder "${folder}". Change or remove the entry.`,
      );
    const problems = [...file.problems, ...missing];
    const path = toRelativePath(root, join(base, servicesFilePath));
    const rebase = <Item extends { readonly folder: string }>(item: Item): readonly Item[] => {
      if (!existing.has(item.folder)) return [];
      const target = join(base, item.folder);
      const folder = projectFolders.includes(target) ? '.' : toRelativePath(root, target);
      return isInside(folder) ? [{ ...item, folder }] : [];
    };
    return {
      file: { ...file, problems },
      services: file.services.flatMap((service) => rebase({ ...service, path })),
      assignedFolders: file.entries.flatMap(rebase).map(({ folder }) => folder),
      denials: file.denials.flatMap<Denial>((denial) => (denial.kind === 'topic' ? denial : rebase(denial))),
      problems: problems.map((message) => ({ path, message })),
    };
  };
  const parts = await Promise.all([read(root), ...parents.map(read)]);
  return {
    servicesFile: parts[0].file,
    corrections: {
      services: parts.flatMap(({ services }) => services),
      assignedFolders: parts.flatMap(({ assignedFolders }) => assignedFolders),
      denials: parts.flatMap(({ denials }) => denials),
      problems: parts.flatMap(({ problems }) => problems),
    },
  };
}

/** Lists the nearest parent first, and stops at the root of the repository. */
async function listParents(root: string): Promise<readonly string[]> {
  const workTree = await findWorkTree(root);
  const parents: string[] = [];
  for (let folder = root; folder !== workTree && dirname(folder) !== folder; folder = dirname(folder))
    parents.push(dirname(folder));
  return parents;
}

/** Returns the folders up to the first with a build file. A scan of `shop/src` belongs to `shop`. */
async function listProjectFolders(folders: readonly string[]): Promise<readonly string[]> {
  for (const [index, folder] of folders.entries()) {
    const names = await readdir(folder).catch(() => []);
    if (names.some(isManifest)) return folders.slice(0, index + 1);
  }
  return folders;
}

async function listExistingFolders(
  base: string,
  { entries, services, denials }: ServicesFile,
): Promise<ReadonlySet<string>> {
  const folders = [...entries, ...services, ...denials].flatMap((item) =>
    'folder' in item ? item.folder : [],
  );
  const existing = new Set<string>();
  for (const folder of new Set(folders.filter(isInside))) {
    const stats = await stat(join(base, folder)).catch(() => undefined);
    if (stats?.isDirectory()) existing.add(folder);
  }
  return existing;
}

function isInside(folder: string): boolean {
  return !posix.isAbsolute(folder) && !folder.split('/').includes('..');
}

function toRelativePath(root: string, path: string): string {
  return relative(root, path).replaceAll(sep, '/');
}
