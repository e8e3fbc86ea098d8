/**
 * Reads the files that show where the topic names of a folder come from: manifests, Spring configuration and
 * connectors.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { decodeText } from '../base/decodeText.ts';
import { connectorRulesIn, mayDefineConnector } from '../naming/derivedNames.ts';
import { isManifest } from '../naming/services.ts';
import type { NameOrigins } from '../naming/topicOrigins.ts';
import { manifestName, springApplicationName } from '../scan/declaredNames.ts';

export type { NameOrigins };

const maxFileBytes = 256 * 1024;
const springConfig = /^(?:application|bootstrap)\.(?:properties|ya?ml)$/;

/** `projects` and `paths` are relative to `folder`. Files that cannot be read are skipped. */
export function readNameOrigins(
  folder: string,
  { projects, paths }: { readonly projects: readonly string[]; readonly paths: readonly string[] },
): NameOrigins {
  const modules = projects.map((project) => [project, declaredNames(join(folder, project))] as const);
  // A folder that contains several modules is a project, even without a manifest or a repository.
  const root = [...rootNames(resolve(folder)), ...(projects.length > 1 ? [basename(resolve(folder))] : [])];
  return {
    serviceNames: { ...Object.fromEntries(modules), '.': root },
    connectorRules: paths
      .filter(mayDefineConnector)
      .flatMap((path) => connectorRulesIn(path, readText(join(folder, path)))),
  };
}

/**
 * Returns the names of the module that contains the folder, then those of the modules above it in the
 * repository.
 */
function rootNames(folder: string): readonly string[] {
  const ancestors = [folder];
  for (let current = folder; !isRepository(current); current = dirname(current)) {
    if (dirname(current) === current) return moduleNames(folder);
    ancestors.push(dirname(current));
  }
  return ancestors.flatMap(moduleNames);
}

function moduleNames(folder: string): readonly string[] {
  const isModule = isRepository(folder) || fileNames(folder).some(isManifest);
  return isModule ? [...declaredNames(folder), basename(folder)] : [];
}

function isRepository(folder: string): boolean {
  return existsSync(join(folder, '.git'));
}

function declaredNames(module: string): readonly string[] {
  const resources = join(module, 'src', 'main', 'resources');
  return [
    ...fileNames(resources)
      .filter((name) => springConfig.test(name))
      .map((name) => springApplicationName(name, readText(join(resources, name)))),
    ...fileNames(module)
      .filter(isManifest)
      .map((name) => manifestName(name, () => readText(join(module, name)))),
  ].filter((name) => name !== undefined);
}

function fileNames(folder: string): readonly string[] {
  try {
    return existsSync(folder) ? readdirSync(folder).sort() : [];
  } catch {
    return [];
  }
}

function readText(file: string): string {
  try {
    const stats = statSync(file);
    return stats.isFile() && stats.size <= maxFileBytes ? (decodeText(readFileSync(file))?.text ?? '') : '';
  } catch {
    return '';
  }
}
