/**
 * Splits a project whose programs have a Dockerfile but no build manifest, which is common in Python, into
 * one service per program. The scan has already split Go modules.
 */
import { readdir } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { addTo } from '../base/multimap.ts';
import { isManifest } from '../workspace/model/services.ts';
import { type CodeReference, getServiceFolder } from './locateFinding.ts';

type ListFolder = (folder: string) => Promise<readonly string[]>;

/** Returns the references with the `service` and `pathInService` of their program. */
export async function splitPrograms<Reference extends CodeReference>(
  references: readonly Reference[],
): Promise<readonly Reference[]> {
  const byProject = new Map<string, Reference[]>();
  for (const reference of references) addTo(byProject, getServiceFolder(reference), reference);
  const usedNames = new Set(references.map(({ service }) => service));
  const result: (readonly Reference[])[] = [];
  for (const folder of [...byProject.keys()].sort()) {
    const own = byProject.get(folder) ?? [];
    const isProject = ({ service }: Reference) => folder.replaceAll('\\', '/').endsWith(`/${service}/`);
    const project = own.find(isProject)?.service;
    const isSplit = own.some(({ service }) => service !== project);
    const split = isSplit ? own : await splitProject(own, createLister(folder), usedNames);
    result.push(shareUnknownTopics(split, project));
  }
  return result.flat();
}

async function splitProject<Reference extends CodeReference>(
  references: readonly Reference[],
  list: ListFolder,
  usedNames: Set<string>,
): Promise<readonly Reference[]> {
  const programs = new Map<Reference, string>();
  for (const use of references.filter(({ act }) => act !== 'named')) {
    const folder = await findProgramFolder(use.pathInService, list);
    if (folder !== undefined) programs.set(use, folder);
  }
  const minPrograms = (await list('.')).some(isManifest) ? 2 : 1;
  if (new Set(programs.values()).size < minPrograms) return references;
  const services = new Map<string, string>();
  for (const [{ service: project }, folder] of programs) {
    if (services.has(folder)) continue;
    const name = posix.basename(folder);
    services.set(folder, usedNames.has(name) ? `${project}/${folder}` : name);
    usedNames.add(name);
  }
  return references.map((reference) => {
    const folder = programs.get(reference);
    if (folder === undefined) return reference;
    const pathInService = reference.pathInService.slice(folder.length + 1);
    return { ...reference, service: services.get(folder) ?? reference.service, pathInService };
  });
}

/** Any program of a project may call shared code whose topic is unknown. That code is not a service. */
function shareUnknownTopics<Reference extends CodeReference>(
  references: readonly Reference[],
  project: string | undefined,
): readonly Reference[] {
  const programs = new Set(references.map(({ service }) => service).filter((name) => name !== project));
  if (programs.size === 0) return references;
  const isShared = ({ service, name }: Reference) => service === project && name === '';
  const shared = references.filter(isShared);
  return [
    ...references.filter((reference) => !isShared(reference)),
    ...[...programs].flatMap((service) => shared.map((use) => ({ ...use, service }))),
  ];
}

/** Returns a path that is relative to the project. */
async function findProgramFolder(path: string, list: ListFolder): Promise<string | undefined> {
  for (let folder = posix.dirname(path); !['.', '/'].includes(folder); folder = posix.dirname(folder)) {
    if ((await list(folder)).includes('Dockerfile')) return folder;
  }
  return undefined;
}

/** Lists each folder once. A folder that cannot be read is empty. */
function createLister(project: string): ListFolder {
  const cache = new Map<string, readonly string[]>();
  return async (folder) => {
    const names = cache.get(folder) ?? (await readdir(join(project, folder)).catch(() => []));
    cache.set(folder, names);
    return names;
  };
}
