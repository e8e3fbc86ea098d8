/** Finds the service of the workspace that a program runs. */
import type { FlowInput } from './flowInput.ts';
import { toServicePath } from './memory/observation.ts';
import { findOnly } from './owner.ts';
import { isInFolder, type Program, toForwardSlashes } from './program.ts';

export interface ServiceFolder {
  readonly name: string;
  /** The absolute paths of the scanned folder and of the service. */
  readonly root: string;
  readonly path: string;
  readonly mainClasses: readonly string[];
  readonly locations: FlowInput['locations'];
}

const dependencyFolder = /\/(?:node_modules|site-packages|\.?venv)\//;

export class ServiceLocator {
  /** A nested folder precedes its parent. */
  readonly #services: readonly ServiceFolder[];
  readonly #deniedPaths: readonly string[];

  constructor({ services = [], locations, denials = [] }: FlowInput) {
    this.#deniedPaths = denials.filter((denial) => denial.kind === 'service').map(toServicePath);
    const uses = locations.filter(({ act }) => act !== 'named');
    const byService = Map.groupBy(uses, ({ service }) => service);
    this.#services = services
      .map(({ name, root, folder, mainClasses = [] }) => ({
        name,
        mainClasses,
        root: toForwardSlashes(root),
        path: toServicePath({ root, folder }),
        locations: byService.get(name) ?? [],
      }))
      .sort((a, b) => b.path.length - a.path.length);
  }

  /** The program of a denied service does not belong to the service around it. */
  find(program: Program, topics: ReadonlySet<string>): ServiceFolder | undefined {
    const service = this.#findCandidate(program, topics);
    if (service === undefined) return undefined;
    const isDenied = this.#deniedPaths.some(
      (path) => isInFolder(program.path, path) && isInFolder(path, service.path),
    );
    return isDenied ? undefined : service;
  }

  /** Any program can be started in a service's folder, so the folder counts only with one of its topics. */
  #findCandidate(program: Program, topics: ReadonlySet<string>): ServiceFolder | undefined {
    const containing = program.kind === 'class' ? this.#findByClass(program) : this.#findByFile(program);
    if (containing !== undefined) return containing;
    const nearby = this.#listNearby(program);
    const named = findOnly(nearby.filter(({ path }) => path.endsWith(`/${program.name}`)));
    const service = named ?? nearby.find(({ path }) => isInFolder(program.folder, path));
    if (service === undefined || topics.size === 0) return undefined;
    const isUsed = (topic: string): boolean => service.locations.some(({ name }) => name === topic);
    // A program in a parent folder may run several of the nested services.
    const isConfirmed = this.#hasNested(service) ? [...topics].every(isUsed) : [...topics].some(isUsed);
    return isConfirmed ? service : undefined;
  }

  #findByFile(program: Program): ServiceFolder | undefined {
    const service = this.#services.find(({ path }) => isInFolder(program.path, path));
    if (service === undefined || isDependency(program) || this.#hasNested(service)) return undefined;
    return service;
  }

  #findByClass(program: Program): ServiceFolder | undefined {
    const className = program.path.slice(1).replaceAll('/', '.');
    const declaring = this.#listNearby(program).filter(({ mainClasses }) => mainClasses.includes(className));
    return findOnly(declaring) ?? this.#findByPackage(program);
  }

  /** The Kafka code of a service is normally in the package of its main class, or below it. */
  #findByPackage(program: Program): ServiceFolder | undefined {
    const packagePath = program.path.slice(0, program.path.lastIndexOf('/') + 1);
    const candidates = this.#listNearby(program).filter(({ locations }) =>
      locations.some(({ path }) => path.includes(packagePath)),
    );
    return findOnly(candidates);
  }

  #listNearby({ folder }: Program): readonly ServiceFolder[] {
    return this.#services.filter(({ root }) => isInFolder(folder, root));
  }

  #hasNested(service: ServiceFolder): boolean {
    return this.#services.some((other) => other !== service && isInFolder(other.path, service.path));
  }
}

/** Returns true for an installed launcher, such as `uvicorn` or `ts-node`. */
export function isDependency({ path }: Program): boolean {
  return dependencyFolder.test(path);
}
