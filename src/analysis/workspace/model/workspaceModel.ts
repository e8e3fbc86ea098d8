/**
 * Joins the scans of one or more folders into the model that every feature queries. It adds only service
 * names and absolute paths, and passes all other fields through. Service names are unique across the folders.
 */

import { type AssignmentModel, linkAssignments } from './assignment.ts';
import type { DeclaredTopic } from './declaredTopic.ts';
import type { WorkspaceDenial } from './denial.ts';
import { listUnanalyzedPaths, type SkippedEntry } from './scanGap.ts';
import type { Service } from './service.ts';
import { uniquePathSuffixes } from './services.ts';
import type { ServicesFile } from './servicesFile.ts';
import { type NameOccurrence, type ServiceLocation, topicLocations, type UsedTopic } from './topicMap.ts';
import { unresolvedLocations } from './unresolvedLocations.ts';

export interface WorkspaceModel extends AssignmentModel {
  /** A publisher or listener with an unresolved topic has the name ''. */
  readonly references: readonly TopicReference[];
  readonly services: readonly WorkspaceService[];
  readonly declaredTopics: readonly (DeclaredTopic & ServiceFile)[];
  /** The topics in which Kafka Connect and Debezium store their state. */
  readonly connectStorageTopics: readonly string[];
  /** The other fields already omit the denied items. */
  readonly denials: readonly WorkspaceDenial[];
  /** The files whose facts may be missing. See `describeScanGap`. */
  readonly unanalyzedPaths: readonly string[];
}

export type TopicReference = ServiceLocation & ServiceFile;

export interface WorkspaceService extends Service {
  readonly name: string;
  /** The absolute path of the scanned folder. */
  readonly root: string;
}

interface ServiceFile {
  /** The absolute path of the scanned folder. Every `path`, also in a fact, is relative to it. */
  readonly root: string;
  /** The absolute path, with the platform's separator. */
  readonly file: string;
  readonly service: string;
  readonly serviceFolder: string;
  /** The path relative to the nearest folder with a build file. */
  readonly pathInService: string;
}

/** The scan of the folder `root`. See `FolderScanResult`. */
export interface FolderFacts {
  readonly root: string;
  readonly files: readonly {
    readonly path: string;
    readonly names: readonly Omit<NameOccurrence, 'path'>[];
  }[];
  readonly uses: readonly UsedTopic[];
  readonly skipped?: readonly SkippedEntry[];
  readonly servicesFile?: ServicesFile;
  readonly enclosingProject?: string | undefined;
  readonly projects?: readonly string[];
  readonly folderServices?: readonly (readonly [folder: string, service: string])[];
  readonly services?: readonly Service[];
  readonly declaredTopics?: readonly DeclaredTopic[];
  readonly origins?: { readonly connectStorageTopics?: readonly string[] };
}

export const emptyModel: WorkspaceModel = {
  references: [],
  services: [],
  declaredTopics: [],
  connectStorageTopics: [],
  denials: [],
  unanalyzedPaths: [],
  assignments: [],
  assignmentProblems: [],
};

export function buildWorkspaceModel(scans: readonly FolderFacts[]): WorkspaceModel {
  const names = uniquePathSuffixes([...new Set(scans.flatMap(listServicePaths))]);
  const models = scans.map((scan) => buildFolderModel(scan, names));
  const servicesFiles = scans.flatMap(({ root, servicesFile }) =>
    servicesFile === undefined ? [] : { ...servicesFile, root },
  );
  return {
    ...linkAssignments(
      servicesFiles,
      models.flatMap(({ services }) => services),
    ),
    denials: models.flatMap(({ denials }) => denials),
    connectStorageTopics: scans.flatMap(({ origins }) => origins?.connectStorageTopics ?? []),
    unanalyzedPaths: scans.flatMap(({ skipped = [] }) => listUnanalyzedPaths(skipped)),
    references: mergeScans(
      models.map(({ references }) => references),
      ({ file, line, act, name }) => `${file}:${line} ${act} ${name}`,
    ),
    services: mergeScans(
      models.map(({ services }) => services),
      ({ name }) => name,
    ),
    declaredTopics: mergeScans(
      models.map(({ declaredTopics }) => declaredTopics),
      ({ file, line, name }) => `${file}:${line} ${name}`,
    ),
  };
}

/** Converts a path of the model to an absolute one, with the separator that `root` uses. */
export function toAbsolutePath(root: string, path: string): string {
  if (path === '.') return root;
  if (root.startsWith('/')) return `${root.replace(/\/$/, '')}/${path}`;
  return `${root.replace(/\\$/, '')}/${path}`.replaceAll('/', '\\');
}

function buildFolderModel(
  scan: FolderFacts,
  names: ReadonlyMap<string, string>,
): Omit<WorkspaceModel, 'assignments' | 'assignmentProblems' | 'connectStorageTopics' | 'unanalyzedPaths'> {
  const { root, files, uses, services = [], declaredTopics = [] } = scan;
  const projects = new Set(scan.projects);
  const owners = new Map(scan.folderServices);
  const getName = (folder: string): string => names.get(toServicePath(scan, folder)) ?? '';
  const locate = <Item extends Pick<UsedTopic, 'path' | 'serviceFolder'>>(item: Item): Item & ServiceFile => {
    let project = getParent(item.path);
    while (project !== '.' && !projects.has(project)) project = getParent(project);
    const serviceFolder = item.serviceFolder ?? owners.get(getParent(item.path)) ?? project;
    const pathInService = toServicePath(scan, item.path).slice(toServicePath(scan, project).length + 1);
    const file = toAbsolutePath(root, item.path);
    return { ...item, root, file, service: getName(serviceFolder), serviceFolder, pathInService };
  };
  const occurrences = files.flatMap((file) => file.names.map((name) => ({ ...name, path: file.path })));
  return {
    references: [...topicLocations(occurrences, uses), ...unresolvedLocations(uses)].map(locate),
    services: services.map((service) => ({ ...service, root, name: getName(service.folder) })),
    declaredTopics: declaredTopics.map(locate),
    denials: (scan.servicesFile?.denials ?? []).map((denial) =>
      denial.kind === 'topic' ? { ...denial, root } : { ...denial, root, service: getName(denial.folder) },
    ),
  };
}

function listServicePaths(scan: FolderFacts): readonly string[] {
  const { projects = [], folderServices = [], services = [], declaredTopics = [], uses } = scan;
  const folders = new Set([
    '.',
    ...projects,
    ...(scan.servicesFile?.denials ?? []).flatMap((denial) => (denial.kind === 'topic' ? [] : denial.folder)),
    ...folderServices.map(([, service]) => service),
    ...services.map(({ folder }) => folder),
    ...[...uses, ...declaredTopics].flatMap(({ serviceFolder }) => serviceFolder ?? []),
  ]);
  return [...folders].map((folder) => toServicePath(scan, folder));
}

/** Returns an absolute path with forward slashes. The path `.` maps to the enclosing project. */
function toServicePath({ root, enclosingProject = root }: FolderFacts, path: string): string {
  return (path === '.' ? enclosingProject : toAbsolutePath(root, path)).replaceAll('\\', '/');
}

function getParent(path: string): string {
  return path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.';
}

/** One scanned folder may contain another. For each key, the items of the last scan that has any remain. */
function mergeScans<Item>(scans: readonly (readonly Item[])[], toKey: (item: Item) => string): Item[] {
  if (scans.length === 1) return scans.flat();
  const entries = scans.flatMap((items) => {
    const itemsByKey = Map.groupBy(items, toKey);
    return [...itemsByKey];
  });
  return [...new Map(entries).values()].flat();
}
