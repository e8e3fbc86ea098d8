/** Finds the Compose files that form one project. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findDevContainers } from './devContainers.ts';
import { findFileList } from './dotEnv.ts';
import { defaultNames } from './fileNames.ts';
import { loadServices } from './loadServices.ts';
import type { ProjectFolder } from './projectFolder.ts';
import { findTaskCommand } from './taskCommands.ts';

/** Compose uses the first that exists, whatever the name of the base file is. */
const overrideNames = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

/**
 * Returns the files that Compose needs together with the one at `path`. The override requires `-f`, which
 * turns off `COMPOSE_FILE` and the automatic `compose.override.yaml`, so the command must name those files
 * too.
 */
export async function findRelatedFiles(project: ProjectFolder, path: string): Promise<readonly string[]> {
  const list = findFileList(project, path);
  if (list !== undefined) return list.paths.filter((file) => !isGenerated(project, file));
  const task = findTaskCommand(project.root, [path]);
  if (task !== undefined) return task.paths;
  const findFirst = (names: readonly string[]) =>
    names.map((name) => join(dirname(path), name)).find(existsSync);
  const base = findFirst(defaultNames);
  const automatic = [base, findFirst(overrideNames)].filter((file) => file !== undefined);
  if (project.relative(path).startsWith('.devcontainer/')) {
    const container = findDevContainers(project).find(({ composeFiles }) => composeFiles.includes(path));
    if (container !== undefined) return container.composeFiles.filter((file) => !isGenerated(project, file));
  }
  if (base === undefined) return [path];
  if (automatic.includes(path)) return automatic;
  const services = await loadServices(project, [path], new Set());
  const names = new Set(services.filter(({ isComplete }) => isComplete).map(({ name }) => name));
  const isLayer = services.some(({ name, dependsOn }) =>
    [name, ...dependsOn].some((used) => !names.has(used)),
  );
  return isLayer ? [base, path] : [path];
}

/** Users add Eddy's override to `COMPOSE_FILE` or `dockerComposeFile`. It is not an input of the import. */
function isGenerated(project: ProjectFolder, path: string): boolean {
  return project.relative(path).startsWith('.eddy/');
}
