/** Reads the IDs that each service declares, so that the Flow view can assign groups and clients to it. */

import { join } from 'node:path';
import { addTo } from '../base/multimap.ts';
import { isTestPath } from '../base/projectPaths.ts';
import { readFolder } from '../base/readFolder.ts';
import { readSmallFile } from '../base/readSmallFile.ts';
import type { ServiceIds } from '../flow/flowInput.ts';
import { isManifest } from '../workspace/model/services.ts';
import { findServiceIds } from './findServiceIds.ts';
import { type CodeReference, getServiceFolder, listConfigFiles } from './locateFinding.ts';

const maxFilesPerService = 200;
const maxFoldersPerService = 300;
const sourceFile = /\.(?:java|kt|scala|[cm]?[jt]s|py|go|cs|rs|rb|php)$/;
/** Clients are often configured in a file that names no topic. */
const setupFile =
  /kafka|config|setting|constant|consumer|producer|module|^(?:main|index|app|server|program|startup)\./i;
const skippedFolder = /^\.|^(?:node_modules|vendor|target|build|dist|out|bin|obj|venv|__pycache__)$/;

/**
 * Returns the IDs of the services that publish or read. It reads files, so call it once per scan.
 * @param readText returns the text of a file, so that an editor can supply unsaved changes
 */
export async function readServiceIds(
  references: readonly CodeReference[],
  readText: (file: string) => Promise<string> = readSmallFile,
): Promise<readonly ServiceIds[]> {
  const byService = new Map<string, CodeReference[]>();
  for (const reference of references)
    if (!isTestPath(reference.path)) addTo(byService, reference.service, reference);
  const result: ServiceIds[] = [];
  for (const [service, own] of byService) {
    const firstUse = own.find(({ act }) => act !== 'named');
    if (firstUse === undefined) continue;
    const folder = getServiceFolder(firstUse);
    // A source file that only names topics often has the constants for the groups too.
    const uses = own.filter(({ act, file }) => act !== 'named' || sourceFile.test(file));
    const configs = (await listConfigFiles(folder)).filter((file) => !isTestPath(file.slice(folder.length)));
    const files = new Set([...configs, ...uses.map(({ file }) => file), ...(await listSetupFiles(folder))]);
    const sources: string[] = [];
    const settings: string[] = [];
    for (const file of [...files].slice(0, maxFilesPerService))
      (sourceFile.test(file) ? sources : settings).push(await readText(file));
    result.push({ service, ...findServiceIds(sources, settings) });
  }
  return result;
}

/** Skips tests, and the folders of other services. */
async function listSetupFiles(serviceFolder: string): Promise<readonly string[]> {
  const files: string[] = [];
  const folders = [''];
  for (const folder of folders) {
    const entries = await readFolder(join(serviceFolder, folder)).catch(() => []);
    if (folder !== '' && entries.some(({ name }) => isManifest(name))) continue;
    for (const entry of entries) {
      const path = entry.isDirectory() ? `${folder}${entry.name}/` : `${folder}${entry.name}`;
      if (isTestPath(path)) continue;
      if (entry.isFile() && sourceFile.test(entry.name) && setupFile.test(entry.name))
        files.push(join(serviceFolder, path));
      if (entry.isDirectory() && !skippedFolder.test(entry.name) && folders.length < maxFoldersPerService)
        folders.push(path);
    }
  }
  return files;
}
