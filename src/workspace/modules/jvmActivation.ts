/**
 * Decides whether one application runs a method of a library. It searches backwards for a path to the
 * application's own code: from a method to its callers, from a method that the framework calls to its class,
 * and from a class to the code that scans, imports or creates it. Calls are matched by the names of the
 * method and its type, so overloads are not distinguished.
 */
import type { Fact } from '../model/fact.ts';
import type { JvmMember, MemberAnnotation } from './jvmMembers.ts';
import { type ModuleSource, mentions } from './moduleSources.ts';

export type Activation = 'active' | 'possible' | 'inactive';

export interface JvmApplication {
  /** The code of the application, followed by that of its libraries. */
  readonly files: readonly ModuleSource[];
  readonly readMembers: (file: ModuleSource) => readonly JvmMember[];
  readonly isOwnFile: (path: string) => boolean;
  readonly isAutoConfiguration: (member: JvmMember) => boolean;
  readonly getSetting: (key: string) => Fact<string> | undefined;
}

/** A member that leads to another one, and whether it certainly does. */
type Cause = readonly [member: JvmMember, isCertain: boolean];

/** A longer search has the result `possible`. */
const maxVisitedMembers = 300;
const scanAnnotations = ['SpringBootApplication', 'ComponentScan'];
const entryAnnotation =
  /(?:Listeners?|Handler|Mapping)$|^(?:Scheduled|Bean|PostConstruct|Incoming|Outgoing|Topic|Around|Before|After\w*|GET|POST|PUT|DELETE)$/;
const componentAnnotation =
  /(?:Component|Service|Repository|Controller|Configuration|Advice|Application|Named)$/;
const undecidedCondition = /^(?:Profile|Conditional|ConditionalOn(?:Expression|Bean))$/;

export class JvmActivation {
  readonly #application: JvmApplication;
  readonly #membersByWord = new Map<string, readonly JvmMember[]>();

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
      const conditions = annotations.map((annotation) => this.#evaluateCondition(annotation));
      if (conditions.includes('inactive') || (mustBeCertain && conditions.includes('possible'))) continue;
      if (this.#isRoot(member, mustBeCertain)) return 'active';
      const causes = member.owner ? this.#listCallers(member, member.owner) : this.#listLoaders(member);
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

  #listCallers(method: JvmMember, owner: JvmMember): readonly Cause[] {
    const entry = method.annotations.find(({ name }) => entryAnnotation.test(name));
    const [event] = entry?.name.endsWith('EventListener') ? this.#findClasses(method.types) : [];
    if (event !== undefined) {
      const isLoaded = this.#isRoot(owner, false) || this.#listLoaders(owner).length > 0;
      return isLoaded ? this.#listUsers(event) : [];
    }
    if (entry !== undefined) return [[owner, true]];
    const parents = this.#findClasses(owner.types);
    const supertypes = [...parents, ...this.#findClasses(parents.flatMap(({ types }) => types))];
    const callers = [owner, ...this.#listSubtypes(owner), ...supertypes].flatMap((type) => {
      // A call through a type with several implementations may reach another one.
      const isCertain = !supertypes.includes(type) || this.#listSubtypes(type).length === 1;
      return this.#findMembers(type.name || method.name)
        .filter((caller) => caller !== method && (caller.words.has(method.name) || method.name === 'invoke'))
        .map((caller): Cause => [caller, isCertain]);
    });
    const isCallback =
      method.isOverride &&
      [owner, ...supertypes].some(({ types }) => this.#findClasses(types).length < types.length);
    return isCallback && callers.length === 0 ? [[owner, true]] : callers;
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
    const namesakes = members.filter((other) => other.name === name && other.packageName !== packageName);
    return members
      .filter(({ words, types, owner }) => words.has(name) || (owner === undefined && types.includes(name)))
      .filter((user) => !namesakes.some((other) => other.packageName === user.packageName))
      .map((user) => [user, namesakes.length === 0]);
  }

  #listScans(): readonly { readonly scanner: JvmMember; readonly scan: MemberAnnotation }[] {
    return scanAnnotations.flatMap((name) =>
      this.#findMembers(name).flatMap((scanner) =>
        scanner.annotations.filter((scan) => scan.name === name).map((scan) => ({ scanner, scan })),
      ),
    );
  }

  #listSubtypes({ name }: JvmMember): readonly JvmMember[] {
    return this.#findMembers(name).filter(({ owner, types }) => owner === undefined && types.includes(name));
  }

  #findClasses(names: readonly string[]): readonly JvmMember[] {
    const { files, readMembers } = this.#application;
    return files
      .filter((file) => names.some((name) => file.index.outline?.names.includes(name)))
      .flatMap(readMembers)
      .filter(({ name, owner }) => owner === undefined && names.includes(name));
  }

  /** Returns all members of the files that contain a word. */
  #findMembers(word: string): readonly JvmMember[] {
    const { files, readMembers } = this.#application;
    const members =
      this.#membersByWord.get(word) ?? files.filter((file) => mentions(file, [word])).flatMap(readMembers);
    this.#membersByWord.set(word, members);
    return members;
  }

  #evaluateCondition(annotation: MemberAnnotation): Activation {
    if (undecidedCondition.test(annotation.name)) return 'possible';
    if (!/^ConditionalOn(?:Boolean)?Property$/.test(annotation.name)) return 'active';
    if ([...annotation.attributes.values()].flat().includes(undefined)) return 'possible';
    const [prefix = ''] = listValues(annotation, 'prefix');
    const [expected = ''] = listValues(annotation, 'havingValue');
    let result: Activation = 'active';
    for (const name of listValues(annotation, 'name', 'value')) {
      const setting = this.#application.getSetting(prefix.replace(/[^.]$/, '$&.') + name);
      if (setting === undefined) {
        if (!listValues(annotation, 'matchIfMissing').includes('true')) return 'inactive';
      } else if (setting.kind !== 'known') result = 'possible';
      else if (!matchesValue(setting.value.toLowerCase(), expected.toLowerCase())) return 'inactive';
    }
    return result;
  }
}

function matchesValue(value: string, expected: string): boolean {
  return expected === '' ? value !== 'false' : value === expected;
}

function matchScan(scanner: JvmMember, scan: MemberAnnotation, type: JvmMember): readonly Cause[] {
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
  if (packages.length === 0) packages.push(scanner.packageName);
  const contains = (name: string | undefined): boolean =>
    name === '' || `${type.packageName}.`.startsWith(`${name?.replace(/\.\*+$/, '')}.`);
  if (packages.some(contains)) return [[scanner, !filters.includes('pattern')]];
  return packages.some((name) => name === undefined || name.includes('*.')) ? [[scanner, false]] : [];
}

function listValues({ attributes }: MemberAnnotation, ...names: string[]): readonly (string | undefined)[] {
  return names.flatMap((name) => attributes.get(name) ?? []);
}
