/** The `.env` files of a Compose project, and the Compose files that they select. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { containsPath } from '../../../base/files/containsPath.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { findTaskCommand } from './taskCommands.ts';
import { parseEnvFile, type Variables } from './variables.ts';

/** The value of `COMPOSE_FILE`. */
export interface FileList {
  readonly envFile: string;
  /** Absolute paths. */
  readonly paths: readonly string[];
}

/** Later files have precedence, and missing ones are skipped. The process's environment is not used. */
export function readEnvFiles(
  project: ProjectFolder,
  paths: readonly string[],
  notes: ImportNotes,
): Variables {
  const texts = paths.filter(existsSync).map((path) => project.tryRead(path, notes) ?? '');
  const variables = new Map<string, string>();
  for (const text of texts)
    for (const [name, value] of parseEnvFile(text, variables)) variables.set(name, value);
  return variables;
}

/** Returns the nearest `COMPOSE_FILE` that lists the file, from its folder up to the project's root. */
export function findFileList(project: ProjectFolder, path: string): FileList | undefined {
  for (let folder = dirname(path); containsPath(project.root, folder); folder = dirname(folder)) {
    const envFile = join(folder, '.env');
    const variables = readEnvFiles(project, [envFile], new Set());
    // The default separator depends on the system on which the file was written.
    const separator = variables.get('COMPOSE_PATH_SEPARATOR') || /[:;]/;
    const names = variables.get('COMPOSE_FILE')?.split(separator) ?? [];
    const paths = names.filter(Boolean).map((name) => resolve(folder, name));
    if (paths.includes(path)) return { envFile, paths };
    if (folder === project.root || folder === dirname(folder)) break;
  }
  return undefined;
}

/**
 * Returns the env files of a project, with the highest precedence last. Compose reads `.env` next to the
 * first file, and also the one that contains `COMPOSE_FILE`. A task's `--env-file` replaces both.
 */
export function findEnvFiles(project: ProjectFolder, paths: readonly string[]): readonly string[] {
  const { envFiles = [] } = findTaskCommand(project.root, paths) ?? {};
  if (envFiles.length > 0) return envFiles;
  const [first = ''] = paths;
  const nearest = join(dirname(first), '.env');
  const outer = findFileList(project, first)?.envFile ?? nearest;
  if (outer === nearest || !existsSync(nearest)) return [outer].filter(existsSync);
  // Compose reads the outer file first, so the nearest one can refer to its variables.
  const hasReferences = project.tryRead(nearest, new Set())?.includes('$');
  return hasReferences ? [outer, nearest, outer] : [nearest, outer];
}
