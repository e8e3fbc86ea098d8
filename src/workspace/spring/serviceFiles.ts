/** Reads the sources, configuration and build files of a Maven or Gradle module. */

import { basename, join, relative, sep } from 'node:path';
import { readFolder } from '../../base/readFolder.ts';
import { readSmallFile, readSmallFileSync } from '../../base/readSmallFile.ts';
import { readServiceSettings } from '../settings/readServiceSettings.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { SettingsFiles } from '../settings/settingsFiles.ts';

export interface ServiceFiles {
  /** The Java and Kotlin files, without their comment lines. */
  readonly sources: readonly string[];
  readonly settings: ServiceSettings;
  /** True if an environment or Compose file sets the deserializer, which overrides `settings`. */
  readonly hasOverrides: boolean;
}

const maxEntries = 5_000;
const maxFileBytes = 1_000_000;
const environmentPattern = /^\.env|\.env$|compose.*\.ya?ml$|^Dockerfile/;
const overridePattern = /spring[._]json[._]|consumer[._](?:properties[._])?value[._-]?deserializer/i;

/** Returns undefined if the module is too large to read completely. */
export async function readServiceFiles(folder: string): Promise<ServiceFiles | undefined> {
  const mainFiles = await listTree(join(folder, 'src/main'));
  if (mainFiles === undefined) return undefined;
  const nearbyFolders = ['.', 'config', '..'].map((name) => join(folder, name));
  const [own = [], config = [], parent = []] = await Promise.all(nearbyFolders.map(listFiles));
  const sources = await readFiles(mainFiles, /\.(?:java|kt)$/);
  const environments = await readFiles([...own, ...parent], environmentPattern);
  const paths = [...mainFiles, ...own, ...config].map((path) => relative(folder, path).replaceAll(sep, '/'));
  const files = new SettingsFiles(paths, (path) => readSmallFileSync(join(folder, path), maxFileBytes));
  return {
    sources: sources.map((text) => text.replaceAll(/^[ \t]*(?:\/\/|\/\*|\*).*/gm, '')),
    settings: readServiceSettings(files, '.'),
    hasOverrides: environments.some((text) => overridePattern.test(text)),
  };
}

/**
 * Returns the parts of the build files that can declare dependencies of the module.
 * @returns undefined if the build files are missing, or inherit from one that is not in the parent folder
 */
export async function readDependencies(folder: string): Promise<string | undefined> {
  let text = '';
  for (const path of ['pom.xml', '../pom.xml']) {
    const pom = await readSmallFile(join(folder, path));
    if (pom === '') break;
    const inherited = pom.replaceAll(/<dependencyManagement>.*?<\/dependencyManagement>/gs, '');
    text += (inherited.match(/<dependency>.*?<\/dependency>/gs) ?? []).join('\n');
    const parent = /<parent>.*?<\/parent>/s.exec(pom)?.[0];
    if (parent === undefined || parent.includes('spring-boot-starter-parent')) return text;
  }
  const files = await Promise.all(
    ['.', '..', 'gradle', '../gradle'].map((name) => listFiles(join(folder, name))),
  );
  const scripts = await readFiles(files.flat(), /^build\.gradle(?:\.kts)?$|\.versions\.toml$/);
  if (scripts.length === 0) return undefined;
  // The project's own group is not a dependency.
  return scripts.map((script) => script.replaceAll(/^[ \t]*group\b.*/gm, '')).join('\n');
}

async function readFiles(paths: readonly string[], namePattern: RegExp): Promise<readonly string[]> {
  const files: string[] = [];
  for (const path of paths.filter((candidate) => namePattern.test(basename(candidate))))
    files.push(await readSmallFile(path));
  return files;
}

async function listFiles(folder: string): Promise<readonly string[]> {
  const entries = await readFolder(folder).catch(() => []);
  return entries.filter((entry) => entry.isFile()).map(({ name }) => join(folder, name));
}

async function listTree(root: string): Promise<readonly string[] | undefined> {
  const files: string[] = [];
  const folders = [root];
  for (const folder of folders) {
    for (const entry of await readFolder(folder).catch(() => []))
      (entry.isDirectory() ? folders : files).push(join(folder, entry.name));
    if (files.length + folders.length > maxEntries) return undefined;
  }
  return files;
}
