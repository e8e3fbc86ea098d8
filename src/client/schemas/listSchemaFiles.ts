/** Lists the schema files of a folder tree, with a limit on the number of folders. */
import { join } from 'node:path';
import { readFolder } from '../../base/readFolder.ts';

/**
 * Returns the files closest to `top` first. Hidden folders, `node_modules` and unreadable folders are
 * skipped.
 * @param maxFolders includes `top`
 */
export async function listSchemaFiles(
  top: string,
  extension: string,
  maxFolders: number,
): Promise<readonly string[]> {
  const files: string[] = [];
  const folders = [top];
  for (const folder of folders) {
    for (const entry of await readFolder(folder).catch(() => [])) {
      if (!entry.isDirectory()) {
        if (entry.name.endsWith(extension)) files.push(join(folder, entry.name));
      } else if (folders.length < maxFolders && !/^(\.|node_modules$)/.test(entry.name)) {
        folders.push(join(folder, entry.name));
      }
    }
  }
  return files;
}
