/**
 * Assigns a line of a library to the applications that run it. Java and Kotlin are decided per method, and
 * other languages per file. Code that no application seems to run is never dropped: its service is inferred.
 */
import { posix } from 'node:path';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { GrammarNotLoaded, type Grammars } from '../analysis/grammars.ts';
import type { LocatedUse } from '../analysis/locatedName.ts';
import type { SourceLine } from '../model/fact.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import type { Activation } from '../modules/evaluateCondition.ts';
import { findReference } from '../modules/findReference.ts';
import { JvmActivation } from '../modules/jvmActivation.ts';
import { type JvmMember, readJvmMembers } from '../modules/jvmMembers.ts';
import { containsFolder, findEnclosingFolder, type ModuleGraph } from '../modules/moduleGraph.ts';
import { groupSources, type ListSources, type ModuleSource } from '../modules/moduleSources.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';

export type ServiceAssignment = Pick<LocatedUse, 'serviceFolder' | 'isServiceInferred'>;
export type AssignServices = (source: SourceLine) => readonly ServiceAssignment[];

interface AssignerInput {
  readonly modules: ModuleGraph;
  readonly build: BuildFiles;
  readonly files: readonly ModuleSource[];
  readonly listeners: readonly SourceLine[];
  readonly grammars: Grammars;
  readonly getSettings: (serviceFolder: string) => ServiceSettings;
}

/** Beyond this limit, the service is inferred. */
const maxParsedFiles = 2_000;
const javaOrKotlin = /\.(?:java|kt)$/;
const autoConfigurationLists = [
  'spring.factories',
  'spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports',
];

export class ServiceAssigner {
  readonly #input: AssignerInput;
  readonly #listSources: ListSources;
  readonly #activations = new Map<string, JvmActivation>();
  readonly #assignments = new Map<string, readonly ServiceAssignment[]>();
  readonly #parsedFiles = new Set<ModuleSource>();
  /** The keys of the library lines that belong to a dead-letter recoverer. */
  readonly #recovererLines = new Set<string>();

  constructor(input: AssignerInput) {
    this.#input = input;
    this.#listSources = groupSources(input.files, new Set(input.modules.folders));
  }

  /** Loads the grammars that `assign` needs for a line. */
  async prepare(source: SourceLine): Promise<void> {
    try {
      this.#assign(source);
    } catch (error) {
      if (!(error instanceof GrammarNotLoaded)) return;
      await this.#input.grammars.load(error.grammar);
      await this.prepare(source);
    }
  }

  /** Returns at least one service. If a file cannot be parsed, all possible services are inferred. */
  readonly assign: AssignServices = (source) => {
    const assignments = this.#assignOrInfer(source);
    if (!this.#recovererLines.has(toKey(source))) return assignments;
    // An application may load a recoverer, but only a failing listener makes it publish.
    const listeners = this.#input.listeners.flatMap(this.#assignOrInfer);
    const consumers = new Set(listeners.map(({ serviceFolder }) => serviceFolder));
    const running = assignments.filter(({ serviceFolder }) => consumers.has(serviceFolder));
    return running.length > 0 ? running : assignments.map(({ serviceFolder }) => infer(serviceFolder));
  };

  /** Like `assign`, for the lines of a text in an editor. They may differ from those of the saved file. */
  forText(path: string, text: string): AssignServices {
    const { modules } = this.#input;
    const module = modules.findModule(path);
    const services = modules.findServices(path);
    if (!javaOrKotlin.test(path) || services.every((service) => service === module)) return this.assign;
    const file = this.#listSources(module).find((source) => source.path === path);
    let members: readonly JvmMember[] | undefined;
    return ({ line }) => {
      members ??= this.#parseMembers(path, text);
      const member = findMemberAt(members, line);
      if (member === undefined) return services.map(infer);
      // Overloads can have the same signature here, because it has only simple type names.
      const isSame = (other: JvmMember) => toSignature(other) === toSignature(member);
      const saved = file?.record.members?.filter(isSame)[members.filter(isSame).indexOf(member)];
      return saved === undefined ? services.map(infer) : this.assign({ path, line: saved.firstLine });
    };
  }

  readonly #assignOrInfer: AssignServices = (source) => {
    try {
      return this.#assign(source);
    } catch {
      return this.#input.modules.findServices(source.path).map(infer);
    }
  };

  #assign(source: SourceLine): readonly ServiceAssignment[] {
    const key = toKey(source);
    const assignments = this.#assignments.get(key) ?? this.#decide(source);
    this.#assignments.set(key, assignments);
    return assignments;
  }

  #decide({ path, line }: SourceLine): readonly ServiceAssignment[] {
    const module = this.#input.modules.findModule(path);
    const services = this.#input.modules.findServices(path);
    const others = services.filter((service) => service !== module);
    const own = services.includes(module) ? [{ serviceFolder: module }] : [];
    if (others.length === 0)
      return javaOrKotlin.test(path) && this.#isUnusedLibrary(module, path) ? [infer(module)] : own;
    const file = this.#listSources(module).find((source) => source.path === path);
    if (file === undefined || !javaOrKotlin.test(path))
      return own.length > 0 ? own : this.#decideByFile(file, module, others);
    const member = findMemberAt(this.#readMembers(file), line);
    if (member?.createdTypes.has('DeadLetterPublishingRecoverer'))
      this.#recovererLines.add(toKey({ path, line }));
    const running = others.flatMap((service) =>
      toAssignments(service, member?.name ? this.#getActivation(service).decide(member) : 'possible'),
    );
    const runsElsewhere = running.some(({ isServiceInferred }) => !isServiceInferred);
    if (own.length > 0 && runsElsewhere && !this.#isDeployed(module)) return running;
    if (own.length + running.length > 0) return [...own, ...running];
    return others.length === 1 ? others.map(infer) : [infer(module)];
  }

  /** Distinguishes a service from a library that still has its generated main class. */
  #isDeployed(module: string): boolean {
    const { build, getSettings } = this.#input;
    return build.has(module, 'Dockerfile') || getSettings(module).get('server.port') !== undefined;
  }

  #isUnusedLibrary(module: string, path: string): boolean {
    const { modules } = this.#input;
    if (module === '.' || isTestPath(path) || modules.isApplication(module)) return false;
    const isJvmModule = (folder: string) =>
      this.#listSources(folder).some((file) => javaOrKotlin.test(file.path));
    return modules.folders.some((folder) => isJvmModule(folder) && modules.isApplication(folder));
  }

  /** @param file undefined for a file that is not a program */
  #decideByFile(
    file: ModuleSource | undefined,
    module: string,
    services: readonly string[],
  ): readonly ServiceAssignment[] {
    // The folder around the programs also holds unrelated scripts.
    const isAround = services.some((service) => containsFolder(module, service));
    const isOnlyUser = services.length === 1 && !isAround;
    const users = services.flatMap((service) => {
      if (file === undefined) return isOnlyUser ? [{ serviceFolder: service }] : [];
      const isOwnFile = (path: string): boolean => this.#input.modules.findModule(path) === service;
      return toAssignments(service, findReference(file, this.#listCode(service), isOwnFile));
    });
    if (users.length === 1 && !isAround) return users;
    // Each service may use a different part of the file.
    if (users.length > 0) return users.map(({ serviceFolder }) => infer(serviceFolder));
    if (isOnlyUser) return services.map(infer);
    if (file?.family === 'go') return [infer(findEnclosingFolder(file.path, this.#input.build.projects))];
    return [isAround ? { serviceFolder: module } : infer(module)];
  }

  #listCode(service: string): readonly ModuleSource[] {
    return [service, ...this.#input.modules.listLibraries(service)].flatMap(this.#listSources);
  }

  #getActivation(service: string): JvmActivation {
    const { modules, build, getSettings } = this.#input;
    const activation =
      this.#activations.get(service) ??
      new JvmActivation({
        files: this.#listCode(service).filter(({ path }) => javaOrKotlin.test(path)),
        readMembers: (file) => this.#readMembers(file),
        isOwnFile: (path) => modules.findModule(path) === service,
        getSettings: () => getSettings(service),
        isAutoConfiguration: ({ path, packageName, name }) =>
          autoConfigurationLists
            .map((list) =>
              build.read(posix.join(modules.findModule(path), 'src/main/resources/META-INF', list)),
            )
            .some((text) => text.match(/#.*|[\w.]+/g)?.includes(`${packageName}.${name}`)),
      });
    this.#activations.set(service, activation);
    return activation;
  }

  #readMembers(file: ModuleSource): readonly JvmMember[] {
    if (this.#parsedFiles.add(file).size > maxParsedFiles) throw new RangeError('too many files to parse');
    file.record.members ??= this.#parseMembers(file.path, file.readText());
    return file.record.members;
  }

  #parseMembers(path: string, text: string): readonly JvmMember[] {
    const grammar = path.endsWith('.java') ? 'java' : 'kotlin';
    return readJvmMembers(path, this.#input.grammars.parseLoaded(grammar, text));
  }
}

function findMemberAt(members: readonly JvmMember[], line: number): JvmMember | undefined {
  return members.findLast(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
}

function toSignature({ owner, name, types }: JvmMember): string {
  return `${owner?.name}.${name}(${types.join()})`;
}

function toKey({ path, line }: SourceLine): string {
  return javaOrKotlin.test(path) ? `${path}:${line}` : path;
}

function infer(serviceFolder: string): ServiceAssignment {
  return { serviceFolder, isServiceInferred: true };
}

function toAssignments(serviceFolder: string, activation: Activation): readonly ServiceAssignment[] {
  if (activation === 'inactive') return [];
  return [activation === 'active' ? { serviceFolder } : infer(serviceFolder)];
}
