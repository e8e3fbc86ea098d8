/**
 * The modules of a folder and their dependencies. A service is an application, or a module that no
 * application uses. All paths are relative to the scanned folder, which is itself the module `.`.
 */
import { posix } from 'node:path';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';

export interface Module {
  readonly folder: string;
  /** The folders of the direct run-time dependencies, in the order of their declaration. */
  readonly dependencies: readonly string[];
  /** Returns true if the module starts a process. It may read source files, so it is called on demand. */
  readonly isApplication: () => boolean;
}

export class ModuleGraph {
  readonly #modules: ReadonlyMap<string, Module>;
  readonly #dependants = new Map<string, string[]>();
  readonly #services = new Map<string, readonly string[]>();
  readonly #isApplication = new Map<string, boolean>();

  /** A later module replaces an earlier one with the same folder. */
  constructor(modules: readonly Module[] = []) {
    this.#modules = new Map(modules.map((module) => [module.folder, module]));
    for (const { folder, dependencies } of this.#modules.values())
      for (const dependency of dependencies) addTo(this.#dependants, dependency, folder);
  }

  get folders(): readonly string[] {
    return [...this.#modules.keys()];
  }

  /** Returns the folder of the innermost module that contains a file. */
  findModule(path: string): string {
    return findEnclosingFolder(path, this.#modules);
  }

  /** Returns the services that contain a file's code. There is at least one. A test stays in its module. */
  findServices(path: string): readonly string[] {
    const module = this.findModule(path);
    if (!this.#dependants.has(module) || isTestPath(path)) return [module];
    const services =
      this.#services.get(module) ??
      listReachable(module, (folder) => this.#dependants.get(folder)).filter((folder) =>
        this.isApplication(folder),
      );
    this.#services.set(module, services);
    return services.length === 0 ? [module] : services;
  }

  /** Returns the only service that contains a file, or else the file's module. */
  findOwner(path: string): string {
    const module = this.findModule(path);
    const [service = module, other] = this.findServices(path);
    return other === undefined && !containsFolder(module, service) ? service : module;
  }

  /** Returns the direct and indirect dependencies of a service, in classpath order. */
  listLibraries(serviceFolder: string): readonly string[] {
    return listReachable(serviceFolder, (folder) => this.#modules.get(folder)?.dependencies).slice(1);
  }

  isApplication(folder: string): boolean {
    const result = this.#isApplication.get(folder) ?? this.#modules.get(folder)?.isApplication() === true;
    this.#isApplication.set(folder, result);
    return result;
  }
}

/** Returns the innermost of the folders that contains a path, or `.`. */
export function findEnclosingFolder(path: string, folders: { has(folder: string): boolean }): string {
  for (let folder = posix.dirname(path); folder !== '.' && folder !== '/'; folder = posix.dirname(folder))
    if (folders.has(folder)) return folder;
  return '.';
}

export function containsFolder(outer: string, inner: string): boolean {
  return outer === '.' || `${inner}/`.startsWith(`${outer}/`);
}

/** Searches breadth-first. The result begins with `start`. */
export function listReachable<Node>(
  start: Node,
  getNext: (node: Node) => Iterable<Node> | undefined,
): readonly Node[] {
  // The loop also visits the nodes that it adds.
  const nodes = new Set([start]);
  for (const node of nodes) for (const next of getNext(node) ?? []) nodes.add(next);
  return [...nodes];
}
