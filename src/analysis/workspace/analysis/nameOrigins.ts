/**
 * Reads the files that show where the topic names of a folder come from: manifests, Spring configuration and
 * connectors.
 */

import { existsSync, readdirSync } from 'node:fs';
import { basename, join, posix, resolve } from 'node:path';
import { listAncestors } from '../../../base/files/listAncestors.ts';
import { readSmallFileSync } from '../../../base/files/readSmallFile.ts';
import { findConnectorRules, mayDefineConnector } from '../../../formats/naming/derivedNames.ts';
import { asLiteralName, readManifestName } from '../../scan/declaredNames.ts';
import { getValue } from '../model/fact.ts';
import { isManifest } from '../model/services.ts';
import type { NameOrigins } from '../model/topicOrigins.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import { readServiceSettings } from '../settings/readServiceSettings.ts';
import { SettingsFiles } from '../settings/settingsFiles.ts';
import { listConnectStorageTopics } from './connectStorage.ts';
import type { FileAnalysis } from './fileAnalysis.ts';
import type { SourceFile } from './sourceFile.ts';

export type { NameOrigins };

const maxFileBytes = 256 * 1024;
const resources = 'src/main/resources';
const springConfigPattern = /\/(?:application|bootstrap)\.(?:properties|ya?ml)$/;

interface ListedFolder {
  readonly build: BuildFiles;
  readonly paths: readonly string[];
  readonly files: readonly SourceFile[];
}

/** `paths` are relative to `folder`. Files that cannot be read are skipped. */
export function readNameOrigins(
  folder: string,
  { build, paths, files }: ListedFolder,
  analyses: readonly FileAnalysis[],
): NameOrigins {
  const modules = [...build.projects].map((project) => {
    const read = (name: string): string => build.read(posix.join(project, name));
    return [project, readDeclaredNames(join(folder, project), read)] as const;
  });
  // If the folder contains several modules, use its name as a project name, even if it has no build manifest
  // and is not a Git repository.
  const rootNames = [
    ...findRootNames(resolve(folder)),
    ...(build.projects.size > 1 ? [basename(resolve(folder))] : []),
  ];
  return {
    serviceNames: { ...Object.fromEntries(modules), '.': rootNames },
    productNames: listRepositoryFolders(resolve(folder)).toReversed().flatMap(readProductNames),
    connectStorageTopics: listConnectStorageTopics(
      new Set(files.flatMap(({ record }) => record.connectStorageValues)),
      analyses.flatMap(({ settings }) => settings),
    ),
    connectorRules: paths
      .filter(mayDefineConnector)
      .flatMap((path) => findConnectorRules(path, readText(join(folder, path)))),
  };
}

/**
 * Returns the names of the module that contains the folder, followed by the names of its parent modules in
 * the repository.
 */
function findRootNames(folder: string): readonly string[] {
  return listRepositoryFolders(folder).flatMap(readModuleNames);
}

function readProductNames(folder: string): readonly string[] {
  const settings = readText(join(folder, 'settings.gradle')) || readText(join(folder, 'settings.gradle.kts'));
  const name = asLiteralName(/^[ \t]*rootProject\.name\s*=\s*["']([^"']*)/m.exec(settings)?.[1]);
  const names = readModuleNames(folder);
  return name === undefined ? names : [name, ...names];
}

/** Returns the folder and its parents in the repository. Outside of a repository, returns only the folder. */
function listRepositoryFolders(folder: string): readonly string[] {
  const ancestors = listAncestors(folder);
  return ancestors.slice(0, Math.max(0, ancestors.findIndex(isRepository)) + 1);
}

function readModuleNames(folder: string): readonly string[] {
  const isModule = isRepository(folder) || listFileNames(folder).some(isManifest);
  return isModule ? [...readDeclaredNames(folder), basename(folder)] : [];
}

function isRepository(folder: string): boolean {
  return existsSync(join(folder, '.git'));
}

function readDeclaredNames(
  module: string,
  read = (name: string) => readText(join(module, name)),
): readonly string[] {
  return [
    asLiteralName(readApplicationName(module)),
    ...listFileNames(module)
      .filter(isManifest)
      .map((name) => readManifestName(name, () => read(name))),
  ].filter((name) => name !== undefined);
}

/** The module can be above the scanned folder, so the scan's settings do not cover it. */
function readApplicationName(module: string): string | undefined {
  const read = (path: string): string => readText(join(module, path));
  const paths = listFileNames(join(module, resources)).map((name) => `${resources}/${name}`);
  if (!paths.some((path) => springConfigPattern.test(path) && /application(?:\.name|:)/.test(read(path))))
    return undefined;
  return getValue(readServiceSettings(new SettingsFiles(paths, read), '.').get('spring.application.name'));
}

function listFileNames(folder: string): readonly string[] {
  try {
    return existsSync(folder) ? readdirSync(folder).sort() : [];
  } catch {
    return [];
  }
}

/** Returns '' for a file that is too large or cannot be read. */
export function readText(file: string): string {
  return readSmallFileSync(file, maxFileBytes);
}
