/** Reads the files that the plan of a rename needs, and returns the plan. */
import { join } from 'node:path';
import { readSmallFile } from '../../base/files/readSmallFile.ts';
import { listSearchTerms, planRename } from './planRename.ts';
import {
  type OutsideClient,
  type RenameFile,
  type RenameFolder,
  type RenamePlan,
  type Renames,
  type RenameText,
  toFileKey,
} from './renamePlan.ts';
import { type SearchedText, searchText } from './searchText.ts';

interface RenameOptions {
  /** The texts of an editor, which replace the files on disk. */
  readonly unsaved?: readonly (RenameFile & { readonly text: string })[];
  readonly outsideClients?: readonly OutsideClient[];
  readonly signal?: AbortSignal;
  /** It must match the encoding of the scan. */
  readonly getEncoding?: (root: string) => string | undefined;
}

export async function prepareRename(
  renames: Renames,
  folders: readonly RenameFolder[],
  { unsaved = [], outsideClients = [], signal, getEncoding }: RenameOptions = {},
): Promise<RenamePlan<SearchedText>> {
  const buffers = unsaved.map(
    (file): SearchedText => ({ ...file, isIgnored: false, encoding: 'utf8', isFallback: false }),
  );
  const declaringFiles = await readDeclaringFiles(renames, folders);
  const terms = listSearchTerms({ renames, folders, texts: [...declaringFiles, ...buffers] });
  const roots = folders.map(({ root }) => root);
  const found = await searchText(roots, terms, signal, getEncoding);
  const texts = new Map(found.texts.map((file) => [toFileKey(file), file]));
  const ignoredKeys = new Set(found.listed.filter(({ isIgnored }) => isIgnored).map(toFileKey));
  for (const buffer of buffers) {
    const key = toFileKey(buffer);
    texts.set(key, { ...(texts.get(key) ?? buffer), text: buffer.text, isIgnored: ignoredKeys.has(key) });
  }
  return planRename({ ...found, renames, folders, texts: [...texts.values()], outsideClients });
}

/** The constants in these files become search terms, so that one pass over the folders is enough. */
async function readDeclaringFiles(
  renames: Renames,
  folders: readonly RenameFolder[],
): Promise<readonly RenameText[]> {
  const oldNames = [...renames.keys()];
  const texts: RenameText[] = [];
  for (const { root, files } of folders) {
    for (const { path, names } of files) {
      if (!names.some(({ name }) => oldNames.some((oldName) => name.includes(oldName)))) continue;
      texts.push({ root, path, text: await readSmallFile(join(root, path)), isIgnored: false });
    }
  }
  return texts;
}
