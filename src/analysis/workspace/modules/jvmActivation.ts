/**
 * Decides whether one application runs a method of a library. It searches backwards for a path to the
 * application's own code: from a method to its callers, from a method that the framework calls to its class,
 * and from a class to the code that scans, imports or creates it. Calls are matched by the names of the
 * method and its type.
 */
import { hashWord, hasWord } from '../../scan/code/wordSet.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { type Activation, evaluateCondition } from './evaluateCondition.ts';
import { type JvmMember, listValues, type MemberAnnotation } from './jvmMembers.ts';
import { listReachable } from './moduleGraph.ts';
import type { ModuleSource } from './moduleSources.ts';

export interface JvmApplication {
  /** The code of the application, followed by that of its libraries. */
  readonly files: readonly ModuleSource[];
  readonly readMembers: (file: ModuleSource) => readonly JvmMember[];
  readonly isOwnFile: (path: string) => boolean;
  readonly isAutoConfiguration: (member: JvmMember) => boolean;
  readonly getSettings: () => ServiceSettings;
}

/** A member that leads to another one, and whether it certainly does. */
type Cause = readonly [member: JvmMember, isCertain: boolean];

/** A longer search has the result `possible`. */
const maxVisitedMembers = 300;
/** Limits the possible callers in all searches of an application. Later results are `possible`. */
const maxPossibleCallers = 2_000_000;
const scanAnnotations = ['SpringBootApplication', 'ComponentScan'];
const entryAnnotation =
  /(?:Listeners?|Handler|Mapping)$|^(?:Scheduled|Bean|PostConstruct|Incoming|Outgoing|Topic|Around|Before|After\w*|GET|POST|PUT|DELETE)$/;
const componentAnnotation =
  /(?:Component|Service|Repository|Controller|Configuration|Advice|Application|Named)$/;
/** Most methods mention these types, so they do not identify an overload. */
const commonType = /^(?:String|Object|Any|Long|Int|Integer|UUID|List|Map)$/;

export class JvmActivation {
  readonly #application: JvmApplication;
  readonly #classesByName = new Map<string, readonly JvmMember[]>();
  readonly #membersByWord = new Map<string, readonly JvmMember[]>();
  readonly #clientsByType = new Map<string, readonly JvmMember[]>();
  /** The searches of a large library visit the same members thousands of times. */
  readonly #causesByMember = new Map<JvmMember, readonly Cause[]>();
  #possibleCallerCount = 0;

  constructor(application: JvmApplication) {
    this.#application = application;
  }

  decide(member: JvmMember): Activation {
    const certain = this.#search(member, true);
    if (certain !== 'inactive') return certain;
    return this.#search(member, false) === 'inactive' ? 'inactive' : 'possible';
  }

  #search(start: JvmMember, mustBeCertain: boolean): Activation {
    const members = new Set([start]);
    let visitedCount = 0;
    for (const member of members) {
      if (++visitedCount > maxVisitedMembers) return 'possible';
      const annotations = [...member.annotations, ...(member.owner?.annotations ?? [])];
      const conditions = annotations.map((annotation) =>
        evaluateCondition(annotation, this.#application.getSettings),
      );
      if (conditions.includes('inactive') || (mustBeCertain && conditions.includes('possible'))) continue;
      if (this.#isRoot(member, mustBeCertain)) return 'active';
      if (this.#possibleCallerCount > maxPossibleCallers) return 'possible';
      const causes = this.#listCauses(member);
      for (const [cause, isCertain] of causes) if (isCertain || !mustBeCertain) members.add(cause);
    }
    return 'inactive';
  }

  #isRoot(member: JvmMember, mustBeCertain: boolean): boolean {
    if (this.#application.isOwnFile(member.path)) return true;
    if (member.owner !== undefined) return false;
    const scans = this.#listScans();
    // Frameworks other than Spring may load any annotated class of a library.
    if (scans.length === 0) return !mustBeCertain && member.annotations.length > 0;
    const isExcluded = scans.some(({ scan }) =>
      listValues(scan, 'exclude', 'excludeName').includes(member.name),
    );
    return !isExcluded && this.#application.isAutoConfiguration(member);
  }

  #listCauses(member: JvmMember): readonly Cause[] {
    const cached = this.#causesByMember.get(member);
    if (cached !== undefined) return cached;
    const causes = member.owner ? this.#listCallers(member, member.owner) : this.#listLoaders(member);
    this.#causesByMember.set(member, causes);
    return causes;
  }

  #listCallers(method: JvmMember, owner: JvmMember): readonly Cause[] {
    const entry = method.annotations.find(({ name }) => entryAnnotation.test(name));
    const [event] = entry?.name.endsWith('EventListener') ? this.#findClasses(method.types) : [];
    if (event !== undefined) {
      const isLoaded = this.#isRoot(owner, false) || this.#listLoaders(owner).length > 0;
      return isLoaded ? this.#listPublishers(event) : [];
    }
    if (entry !== undefined) return [[owner, true]];
    const parents = this.#findClasses(owner.types);
    const supertypes = [...parents, ...this.#findClasses(parents.flatMap(({ types }) => types))];
    const ownTypes = [owner, ...this.#listSubtypes(owner.name)];
    const certainNames = new Set(
      ownTypes.filter((type) => !supertypes.includes(type)).map(({ name }) => name),
    );
    const typeNames = [...ownTypes, ...supertypes].map(({ name }) => name);
    // A repeated name counts each time, because further searches through it would parse most of the library.
    for (const name of typeNames) this.#possibleCallerCount += this.#listClients(name || method.name).length;
    const overloads = this.#listOverloads(method);
    // Hundreds of nested classes can share a name such as `Builder`. They all have the same clients.
    const callers = [...new Set(typeNames)].flatMap((typeName) => {
      // A call through a type with several implementations may reach another one.
      const isCertain = certainNames.has(typeName) || this.#listSubtypes(typeName).length === 1;
      return this.#listClients(typeName || method.name)
        .filter((caller) => caller !== method && (caller.words.has(method.name) || method.name === 'invoke'))
        .flatMap((caller): readonly Cause[] => {
          const match = matchOverload(method, overloads, caller);
          return match === 'inactive' ? [] : [[caller, isCertain && match === 'active']];
        });
    });
    const isCallback =
      method.isOverride &&
      [owner, ...supertypes].some(({ types }) => this.#findClasses(types).length < types.length);
    return isCallback && callers.length === 0 ? [[owner, true]] : callers;
  }

  /** Returns the members that can have a variable of a type, including an inherited field. */
  #listClients(typeName: string): readonly JvmMember[] {
    const cached = this.#clientsByType.get(typeName);
    if (cached !== undefined) return cached;
    const members = this.#findMembers(typeName);
    const holders = members.filter(
      ({ name, owner, words }) => name !== '' && owner === undefined && words.has(typeName),
    );
    const inheriting = holders.flatMap(({ name }) =>
      this.#findMembers(name).filter(({ owner }) => owner?.types.includes(name)),
    );
    const clients = [...new Set([...members, ...inheriting])];
    this.#clientsByType.set(typeName, clients);
    return clients;
  }

  #listOverloads(method: JvmMember): readonly JvmMember[] {
    return this.#findMembers(method.owner?.name || method.name).filter(
      ({ owner, name, types }) =>
        owner === method.owner && name === method.name && types.length === method.types.length,
    );
  }

  /** Returns the code that raises a Spring event. A consumer that only deserializes it does not. */
  #listPublishers(event: JvmMember): readonly Cause[] {
    return listReachable(event, ({ name }) => this.#listSubtypes(name)).flatMap((type) =>
      this.#listUsers(type).flatMap(([user, isCertain]): readonly Cause[] => {
        if (user.createdTypes.has(type.name)) return [[user, isCertain]];
        return user.words.has('publishEvent') ? [[user, false]] : [];
      }),
    );
  }

  #listLoaders(type: JvmMember): readonly Cause[] {
    const custom = this.#findClasses(type.annotations.map(({ name }) => name));
    const isComponent = [type, ...custom].some(({ annotations }) =>
      annotations.some(({ name }) => componentAnnotation.test(name)),
    );
    const scanners = isComponent
      ? this.#listScans().flatMap(({ scanner, scan }) => matchScan(scanner, scan, type))
      : [];
    const outer = this.#findMembers(type.name).filter(
      ({ path, name, firstLine, lastLine }) =>
        isComponent &&
        name !== '' &&
        path === type.path &&
        firstLine < type.firstLine &&
        lastLine >= type.lastLine,
    );
    return [...scanners, ...outer.map((member): Cause => [member, true]), ...this.#listUsers(type)];
  }

  #listUsers({ name, packageName }: JvmMember): readonly Cause[] {
    const members = this.#findMembers(name);
    const sameNamed = members.filter((other) => other.name === name && other.packageName !== packageName);
    return members
      .filter(({ words, types, owner }) => words.has(name) || (owner === undefined && types.includes(name)))
      .filter((user) => !sameNamed.some((other) => other.packageName === user.packageName))
      .map((user) => [user, sameNamed.length === 0]);
  }

  #listScans(): readonly { readonly scanner: JvmMember; readonly scan: MemberAnnotation }[] {
    return scanAnnotations.flatMap((name) =>
      this.#findMembers(name).flatMap((scanner) =>
        scanner.annotations.filter((scan) => scan.name === name).map((scan) => ({ scanner, scan })),
      ),
    );
  }

  #listSubtypes(name: string): readonly JvmMember[] {
    return this.#findMembers(name).filter(({ owner, types }) => owner === undefined && types.includes(name));
  }

  #findClasses(names: readonly string[]): readonly JvmMember[] {
    const { files, readMembers } = this.#application;
    return names.flatMap((name) => {
      const classes =
        this.#classesByName.get(name) ??
        files
          .filter((file) => file.index.outline?.names.includes(name))
          .flatMap(readMembers)
          .filter((member) => member.owner === undefined && member.name === name);
      this.#classesByName.set(name, classes);
      return classes;
    });
  }

  /** Returns all members of the files that contain a word. */
  #findMembers(word: string): readonly JvmMember[] {
    const { files, readMembers } = this.#application;
    const hash = hashWord(word);
    const members =
      this.#membersByWord.get(word) ??
      files.filter(({ index }) => hasWord(index.words, hash)).flatMap(readMembers);
    this.#membersByWord.set(word, members);
    return members;
  }
}

/** A caller selects an overload by mentioning a parameter type that only this overload has. */
function matchOverload(method: JvmMember, overloads: readonly JvmMember[], caller: JvmMember): Activation {
  if (overloads.length < 2) return 'active';
  const mentioned = overloads
    .flatMap(({ types }) => types)
    .filter((type, _, all) => !commonType.test(type) && all.indexOf(type) === all.lastIndexOf(type))
    .filter((type) => caller.words.has(type) || caller.types.includes(type));
  if (mentioned.length === 0) return 'possible';
  return mentioned.some((type) => method.types.includes(type)) ? 'active' : 'inactive';
}

function matchScan(scanner: JvmMember, scan: MemberAnnotation, type: JvmMember): readonly Cause[] {
  const isReplaced =
    scan.name !== 'ComponentScan' && scanner.annotations.some(({ name }) => name === 'ComponentScan');
  const filters = scanner.annotations.flatMap((annotation) => listValues(annotation, 'excludeFilters'));
  if (filters.includes(type.name)) return [];
  const packages = [
    ...listValues(scan, 'value', 'basePackages', 'scanBasePackages').flatMap((list) =>
      list?.split(/[,;\s]+/),
    ),
    ...listValues(scan, 'basePackageClasses', 'scanBasePackageClasses').map((name) =>
      name?.replace(/\.\w+$/, ''),
    ),
  ];
  if (packages.length === 0 && !isReplaced) packages.push(scanner.packageName);
  const contains = (name: string | undefined): boolean =>
    name === '' || `${type.packageName}.`.startsWith(`${name?.replace(/\.\*+$/, '')}.`);
  if (packages.some(contains)) return [[scanner, !filters.includes('pattern')]];
  return packages.some((name) => name === undefined || name.includes('*.')) ? [[scanner, false]] : [];
}
