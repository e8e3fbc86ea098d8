/**
 * Applies the user's services, arrows and denials to linked facts. A use changes its service only after it is
 * resolved, so a folder inside a module still gets that module's settings.
 */
import type { LocatedName, LocatedUse } from '../analysis/locatedName.ts';
import type { Corrections } from '../files/readCorrections.ts';
import type { DeclaredTopic } from '../model/declaredTopic.ts';
import { type Fact, getValue } from '../model/fact.ts';
import type { Service } from '../model/service.ts';
import { containsFolder, findEnclosingFolder, type ModuleGraph } from '../modules/moduleGraph.ts';
import type { IdLinker } from './idLinker.ts';

export class Corrector {
  /** The corrected uses of the whole folder. */
  readonly uses: readonly LocatedUse[];
  /** Includes the denied uses. A service without arrows still matches its groups and processes. */
  readonly #movedUses: readonly LocatedUse[];
  readonly #serviceFolders: ReadonlySet<string>;
  readonly #modules: ModuleGraph;
  readonly #statedUses: readonly LocatedUse[];
  readonly #usedTopics: ReadonlySet<string>;
  /** The folders that own their files only because of a correction. An assignment moves no file. */
  readonly #newServices: ReadonlySet<string>;
  readonly #deniedTopics = new Set<string>();
  readonly #deniedServices = new Set<string>();
  readonly #deniedArrows = new Set<string>();

  constructor(
    { services, assignedFolders, denials }: Corrections,
    modules: ModuleGraph,
    uses: readonly LocatedUse[],
  ) {
    this.#modules = modules;
    for (const denial of denials) {
      if (denial.kind === 'topic') this.#deniedTopics.add(denial.topic);
      else if (denial.kind === 'service') this.#deniedServices.add(denial.folder);
      // Otherwise, a use without a direction would appear in place of the arrow.
      else
        for (const role of [denial.role, undefined])
          this.#deniedArrows.add(toArrowKey(denial.folder, role, denial.topic));
    }
    const foundFolders = new Set(uses.map(({ serviceFolder }) => serviceFolder));
    const statedFolders = services.map(({ folder }) => folder);
    const moduleFolders = new Set(['.', ...modules.folders]);
    this.#newServices = new Set([
      ...statedFolders.filter((folder) => !foundFolders.has(folder) || !modules.isApplication(folder)),
      // The code of a denied library still runs in its applications.
      ...[...this.#deniedServices].filter((folder) => !moduleFolders.has(folder)),
    ]);
    this.#statedUses = services.flatMap(toUses);
    this.#movedUses = this.#moveUses(uses);
    this.uses = [...this.#movedUses, ...this.#statedUses].filter((use) => !this.#isDeniedUse(use));
    this.#usedTopics = new Set(this.uses.map(({ name }) => name));
    const owners = this.#movedUses.map(({ serviceFolder }) => serviceFolder);
    this.#serviceFolders = new Set([...owners, ...statedFolders, ...assignedFolders]);
  }

  listServices(ids: IdLinker): readonly Service[] {
    const folders = [...this.#serviceFolders].filter((folder) => !this.#deniedServices.has(folder));
    return folders.map((folder) => {
      const isOwn = (id: Fact<string>): boolean => {
        if (id.kind !== 'known' || this.#newServices.has(folder)) return true;
        return this.#findNewService({ path: id.source.path, serviceFolder: folder }) === undefined;
      };
      const { groupIds, clientIds, transactionalIds } = ids.listIds(folder, this.#movedUses);
      return {
        folder,
        groupIds: groupIds.filter(isOwn),
        clientIds: [...clientIds.filter(isOwn), ...this.#listMovedClientIds(folder)],
        transactionalIds: transactionalIds.filter(isOwn),
      };
    });
  }

  correctFileUses(path: string, uses: readonly LocatedUse[]): readonly LocatedUse[] {
    const stated = this.#statedUses.filter((use) => use.path === path);
    return [...this.#moveUses(uses), ...stated].filter((use) => !this.#isDeniedUse(use));
  }

  correctNames(path: string, names: readonly LocatedName[]): readonly LocatedName[] {
    const remaining = names.filter(({ name }) => !this.#deniedTopics.has(name));
    if (!this.#deniedServices.has(this.findOwner(path))) return remaining;
    // The folder may declare the constants of other services.
    return remaining.filter(({ name }) => this.#usedTopics.has(name));
  }

  correctDeclarations(topics: readonly DeclaredTopic[]): readonly DeclaredTopic[] {
    return topics
      .map((topic) => ({ ...topic, serviceFolder: this.#findNewService(topic) ?? topic.serviceFolder }))
      .filter((topic) => !this.#isDenied(topic));
  }

  /** Like `ModuleGraph.findOwner`, with the user's services. */
  findOwner(path: string): string {
    const serviceFolder = this.#modules.findOwner(path);
    return this.#findNewService({ path, serviceFolder }) ?? serviceFolder;
  }

  /** `IdLinker` lists the client IDs only of modules. */
  #listMovedClientIds(folder: string): readonly Fact<string>[] {
    if (!this.#newServices.has(folder) || this.#modules.folders.includes(folder)) return [];
    const uses = this.#movedUses.filter(({ serviceFolder }) => serviceFolder === folder);
    const ids = uses.flatMap(({ clientId }) => clientId ?? []);
    return [...new Map(ids.map((id) => [getValue(id), id])).values()];
  }

  #moveUses(uses: readonly LocatedUse[]): readonly LocatedUse[] {
    // The code of a library has one use for each application, which can now be equal.
    const movedKeys = new Set<string>();
    return uses.flatMap((use): readonly LocatedUse[] => {
      const serviceFolder = this.#findNewService(use);
      if (serviceFolder === undefined) return [use];
      const key = `${use.path}:${use.line} ${use.role} ${use.name}`;
      if (movedKeys.has(key)) return [];
      movedKeys.add(key);
      const { isServiceInferred: _, ...certainUse } = use;
      return [{ ...certainUse, serviceFolder }];
    });
  }

  #findNewService({ path, serviceFolder }: Pick<LocatedUse, 'path' | 'serviceFolder'>): string | undefined {
    if (this.#newServices.size === 0) return undefined;
    const folder = findEnclosingFolder(path, this.#newServices);
    if (!this.#newServices.has(folder)) return undefined;
    const isNested = folder !== serviceFolder && containsFolder(folder, serviceFolder);
    if (!isNested) return folder;
    const isSeparate = this.#modules.isApplication(serviceFolder) || this.#deniedServices.has(serviceFolder);
    return isSeparate ? undefined : folder;
  }

  #isDenied({ name, serviceFolder }: LocatedUse | DeclaredTopic): boolean {
    return this.#deniedTopics.has(name) || this.#deniedServices.has(serviceFolder);
  }

  #isDeniedUse(use: LocatedUse): boolean {
    return this.#isDenied(use) || this.#deniedArrows.has(toArrowKey(use.serviceFolder, use.role, use.name));
  }
}

function toUses({ folder, path, arrows }: Corrections['services'][number]): readonly LocatedUse[] {
  return arrows.map(({ role, topic, line }) => {
    const use: LocatedUse = { name: topic, role, serviceFolder: folder, path, line };
    return role === 'reads' ? { ...use, groupId: { kind: 'unknown' } } : use;
  });
}

function toArrowKey(folder: string, role: LocatedUse['role'], topic: string): string {
  return `${folder}\n${role}\n${topic}`;
}
