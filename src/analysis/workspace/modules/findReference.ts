/** Decides by names whether an application refers to a library's file, directly or through other files. */
import { posix } from 'node:path';
import { findExportedNames } from '../../scan/code/resolve/outline.ts';
import type { Activation } from './evaluateCondition.ts';
import { readGoOutline } from './goOutline.ts';
import { type ModuleSource, mentions, mentionsName } from './moduleSources.ts';

/** A longer search has the result `possible`. */
const maxFollowedFiles = 100;

/** @param code the files of the application and its libraries */
export function findReference(
  start: ModuleSource,
  code: readonly ModuleSource[],
  isOwnFile: (path: string) => boolean,
): Activation {
  const candidates = code.filter(({ family }) => family === start.family);
  const files = new Set([start]);
  for (const file of files) {
    const users = listUsers(file, candidates);
    if (users.some(({ path }) => isOwnFile(path))) return 'active';
    for (const user of users) files.add(user);
    if (files.size > maxFollowedFiles) return 'possible';
  }
  return 'inactive';
}

function listUsers(file: ModuleSource, candidates: readonly ModuleSource[]): readonly ModuleSource[] {
  if (file.family === 'go') return listGoUsers(file, candidates);
  const { outline } = file.index;
  const exported = file.family === 'javascript' ? findExportedNames(file.readText()) : undefined;
  const names = (outline?.names ?? []).filter((name) => exported?.has(name) !== false);
  const importName = file.family === 'python' ? (outline?.module.at(-1) ?? '') : '';
  return candidates.filter((other) => mentions(other, names) && mentionsName(other, importName));
}

function listGoUsers(file: ModuleSource, candidates: readonly ModuleSource[]): readonly ModuleSource[] {
  const { names, methods } = readGoOutline(file);
  const folder = posix.dirname(file.path);
  const exportedMethods = methods.filter((name) => /^[A-Z]/.test(name));
  const packageName = file.index.outline?.package ?? '';
  return candidates.filter((other) => {
    if (posix.dirname(other.path) === folder) return mentions(other, [...names, ...methods]);
    if (mentions(other, exportedMethods)) return true;
    const mayImport = mentions(other, [packageName]) || mentionsName(other, posix.basename(folder));
    return mayImport && names.some((name) => readGoOutline(other).selectors.has(name));
  });
}
