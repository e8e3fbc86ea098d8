/** Finds the Compose files of a project that have a Kafka broker. */
import { basename, dirname, join, resolve } from 'node:path';
import { listFiles, listFolder } from '../../../base/files/listFiles.ts';
import { buildFolders, containerFolders, packageFolders } from '../../../base/files/skippedFolders.ts';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { findFileList } from './dotEnv.ts';
import { defaultNames, developmentName, isProductionName, testName } from './fileNames.ts';
import { loadProject } from './loadServices.ts';
import { ComposeError, type ImportNotes, ProjectFolder } from './projectFolder.ts';
import { findRelatedFiles } from './relatedFiles.ts';
import { classifyServices } from './serviceRoles.ts';

const searchOptions = {
  maxDepth: 3,
  maxFolders: 2_000,
  skippedFolders: [...packageFolders, 'vendor', ...buildFolders],
  hiddenFolders: containerFolders,
};
/** The limit for YAML files without "compose" in their name, which are read to recognise them. */
const maxOtherFiles = 1_000;
const maxCandidates = 100;

const composeContent = /^["']?(?:services|include)["']?:/m;
const brokerContent = /image:.{0,200}\b(?:kafka(?:-native)?|cp-server|redpanda)(?![\w/-])/;

/**
 * Returns one path for each Compose project, relative to `folder` and with the best candidate first. A file
 * that cannot be loaded is included if it mentions Kafka, so that its import reports why.
 */
export async function findComposeFiles(folder: string): Promise<readonly string[]> {
  const found: string[] = [];
  const coveredPaths = new Set<string>();
  for (const path of listCandidates(resolve(folder))) {
    const project = new ProjectFolder(folder);
    if (coveredPaths.has(path)) continue;
    const paths = await listFilesIfKafka(project, path);
    if (paths.length > 0) found.push(project.relative(path));
    for (const covered of paths) coveredPaths.add(covered);
  }
  return found;
}

/** Returns the limits of a search that found no file, and the reason for each unreadable Compose file. */
export function describeComposeSearch(folder: string, l10n: Localizer = englishLocalizer): readonly string[] {
  const notes: ImportNotes = new Set();
  for (const path of listCandidates(resolve(folder))) new ProjectFolder(folder).tryRead(path, notes);
  const limits = l10n.t(
    'The search for Compose files covers {0} folder levels and {1} folders, and skips most hidden folders.',
    searchOptions.maxDepth,
    searchOptions.maxFolders,
  );
  return [...[...notes].map((note) => note(l10n)), limits];
}

/** Returns all files of the project to which the file belongs, or none if the file has no broker. */
async function listFilesIfKafka(project: ProjectFolder, path: string): Promise<readonly string[]> {
  const notes: ImportNotes = new Set();
  try {
    const { services } = await loadProject(project, [path], notes);
    if (!classifyServices(services, project, notes).some(({ role }) => role === 'broker')) return [];
    return (await loadProject(project, await findRelatedFiles(project, path), notes)).paths;
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    const text = readText(project.root, path);
    const isCompose = hasComposeName(path) || brokerContent.test(text);
    return isCompose && /kafka|redpanda/i.test(text) ? [path] : [];
  }
}

/**
 * Returns the Compose files without a broker that are next to the imported ones. Projects that have a file
 * for each part combine them with `-f`. A file with a default name is a complete project.
 */
export function findCompanionFiles(project: ProjectFolder, files: readonly string[]): readonly string[] {
  const [first = ''] = files;
  if (defaultNames.includes(basename(first))) return [];
  const folder = dirname(resolve(project.root, first));
  return listFolder(folder)
    .map(({ name }) => project.relative(join(folder, name)))
    .filter((file) => /\.ya?ml$/.test(file) && !files.includes(file) && !isProductionName(file))
    .slice(0, maxCandidates)
    .filter((file) => hasServicesWithoutBroker(project.root, file));
}

/**
 * Returns true if any other Compose file of the project has services but no broker. Such services can join
 * the network of the imported project, and then need its forwarders.
 */
export function hasOtherServices(project: ProjectFolder, files: readonly string[]): boolean {
  return listCandidates(project.root).some(
    (path) => !files.includes(project.relative(path)) && hasServicesWithoutBroker(project.root, path),
  );
}

function hasServicesWithoutBroker(root: string, path: string): boolean {
  const text = readText(root, path);
  return composeContent.test(text) && !brokerContent.test(text) && !basename(path).startsWith('.');
}

const hasComposeName = (path: string) => basename(path).includes('compose');
/** Each file has its own read limits, so that large unrelated files cannot hide a Compose file. */
const readText = (root: string, path: string) => new ProjectFolder(root).tryRead(path, new Set()) ?? '';

function listCandidates(root: string): readonly string[] {
  const paths = listFiles(root, searchOptions).filter((path) => /\.ya?ml$/.test(path));
  const recognised = paths
    .filter((path) => !hasComposeName(path))
    .slice(0, maxOtherFiles)
    .filter((path) => composeContent.test(readText(root, path)));
  return [...paths.filter(hasComposeName), ...recognised]
    .map((path) => ({ path, rank: rankFile(new ProjectFolder(root), path) }))
    .sort((a, b) => a.rank - b.rank || (a.path < b.path ? -1 : 1))
    .slice(0, maxCandidates)
    .map(({ path }) => path);
}

/** Lower ranks are better. The purpose of a file counts first, then its depth, then its name. */
function rankFile(project: ProjectFolder, path: string): number {
  const name = project.relative(path);
  const depth = name.split('/').length;
  return rankPurpose(project, path) * 100 + depth * 10 + rankName(name);
}

function rankPurpose(project: ProjectFolder, path: string): number {
  const name = project.relative(path);
  if (findFileList(project, path)?.envFile === join(project.root, '.env')) return 0;
  if (isProductionName(name)) return 3;
  return testName.test(name) ? 2 : 1;
}

function rankName(name: string): number {
  const index = defaultNames.indexOf(basename(name));
  const isDevelopment = developmentName.test(name);
  if (index >= 0) return isDevelopment ? index : index + 1;
  if (isDevelopment) return defaultNames.length + 1;
  return defaultNames.length + (hasComposeName(name) ? 2 : 3);
}
