/** Finds the Compose files of a project that have a Kafka broker, and the files that belong to each. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { readFolderSync } from '../../base/readFolder.ts';
import { loadServices, readDotEnv } from './loadServices.ts';
import { ComposeError, type ImportNotes, ProjectFolder } from './projectFolder.ts';
import { classifyServices } from './serviceRoles.ts';

const maxFolderDepth = 3;
const maxFolders = 2_000;
const maxFiles = 50;
const skippedFolder = /^(?:node_modules|vendor|target|build|dist)$|^\.(?!docker$|devcontainer$)/;

/** The names that Compose uses without `-f`, in its order of preference. */
const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];

/**
 * Returns paths relative to `folder`, with the best candidate first: files near the root, then files with a
 * default name. A file that cannot be loaded is included if it mentions Kafka, so that its import reports
 * why.
 */
export async function findComposeFiles(folder: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const path of listCandidates(resolve(folder))) {
    const project = new ProjectFolder(folder);
    if (await hasBroker(project, path)) found.push(project.relative(path));
  }
  return found;
}

async function hasBroker(project: ProjectFolder, path: string): Promise<boolean> {
  const notes: ImportNotes = new Set();
  try {
    const services = classifyServices(await loadServices(project, [path], notes), project, notes);
    return services.some(({ role }) => role === 'broker');
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    return /kafka|redpanda/i.test(new ProjectFolder(project.root).tryRead(path, notes) ?? '');
  }
}

function listCandidates(root: string): readonly string[] {
  const files: string[] = [];
  const queue = [{ folder: root, depth: 0 }];
  for (const { folder, depth } of queue) {
    const entries = listFolder(folder);
    const names = entries.map(({ name }) => name).filter((name) => /compose.*\.ya?ml$/.test(name));
    const ordered = new Set([...defaultNames.filter((name) => names.includes(name)), ...names.sort()]);
    files.push(...[...ordered].map((name) => join(folder, name)));
    for (const entry of depth < maxFolderDepth ? entries : []) {
      if (entry.isDirectory() && !skippedFolder.test(entry.name) && queue.length < maxFolders)
        queue.push({ folder: join(folder, entry.name), depth: depth + 1 });
    }
  }
  return files.slice(0, maxFiles);
}

/** A folder without read permission is skipped. */
function listFolder(folder: string) {
  try {
    return readFolderSync(folder);
  } catch {
    return [];
  }
}

/**
 * Returns the files that Compose needs together with the one at `path`. The override requires `-f`, which
 * turns off `COMPOSE_FILE` and the automatic `compose.override.yaml`, so the command must name those files
 * too.
 */
export async function findRelatedFiles(project: ProjectFolder, path: string): Promise<readonly string[]> {
  const folder = dirname(path);
  const listed = readDotEnv(project, folder, new Set()).get('COMPOSE_FILE')?.split(/[:;]/) ?? [];
  const listedPaths = listed.map((name) => resolve(folder, name));
  if (listedPaths.includes(path)) return listedPaths;
  if (defaultNames.includes(basename(path))) {
    const overrides = ['yaml', 'yml'].map((extension) => path.replace(/ya?ml$/, `override.${extension}`));
    return [path, ...overrides.filter(existsSync).slice(0, 1)];
  }
  const services = await loadServices(project, [path], new Set());
  const names = new Set(services.filter(({ isComplete }) => isComplete).map(({ name }) => name));
  const isLayer = services.some(({ name, dependsOn }) =>
    [name, ...dependsOn].some((used) => !names.has(used)),
  );
  const base = defaultNames.map((name) => join(folder, name)).find(existsSync);
  return isLayer && base !== undefined ? [base, path] : [path];
}
