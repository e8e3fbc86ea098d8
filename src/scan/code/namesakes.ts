/**
 * The declarations of one name in a file: which of them are meant in a place, and which belong to a class.
 * The same question gets the same list, so that what is found out of a list can be remembered by it.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { Declaration } from './program.ts';
import { type Scope, ScopeTree } from './scopeTree.ts';

type Declarations = readonly Declaration[];
type DeclarationScope = Scope<Declaration>;

const none: Declarations = [];
/**
 * Above this number of assignments, a use gets only the last assignment before it, if that one has certainly
 * run.
 */
const maxMergedAssignments = 16;

export class Namesakes {
  /** Those that are members of a class or the like. */
  readonly members: Declarations;
  #implementations: Declarations | undefined;
  readonly #declared: ScopeTree<Declaration>;
  readonly #assigned: ScopeTree<Declaration>;
  readonly #functions: ScopeTree<Declaration>;
  readonly #membersByPlace: ScopeTree<Declaration>;
  readonly #membersByOwner = new Map<string, Declaration[]>();
  /** What was declared in one scope and assigned in another, by both. */
  readonly #together = new Map<DeclarationScope, Map<DeclarationScope, Declarations>>();

  constructor(written: Declarations) {
    this.#declared = new ScopeTree(written.filter(({ isAssignment }) => isAssignment !== true));
    const all = written.map((one) => (one.isAssignment === true ? this.#atHome(one) : one));
    this.members = all.filter(({ owner }) => owner !== undefined);
    this.#assigned = new ScopeTree(all.filter(({ isAssignment }) => isAssignment === true));
    this.#functions = new ScopeTree(all.filter(({ isFunction }) => isFunction === true));
    this.#membersByPlace = new ScopeTree(this.members);
    for (const member of this.members) {
      const same = this.#membersByOwner.get(member.owner ?? '');
      if (same === undefined) this.#membersByOwner.set(member.owner ?? '', [member]);
      else same.push(member);
    }
  }

  /**
   * What a function gives a field, or a variable around it, is known wherever that is:
   * `init { topic = "orders" }`.
   */
  #atHome(assignment: Declaration): Declaration {
    if (this.#declared.hasWithin(assignment)) return assignment;
    const home = this.#declared.around(assignment.from, assignment.to);
    if (home === undefined) return assignment;
    const owner = home.own.find((one) => one.owner !== undefined)?.owner;
    return { ...assignment, from: home.from, to: home.to, owner };
  }

  /** What classes have where the one above them has something abstract. */
  get implementations(): Declarations {
    this.#implementations ??= this.members.filter(
      (one) => one.isAbstract !== true && one.value !== undefined,
    );
    return this.#implementations;
  }

  /** Those of the innermost scope that has any, and what the name is given anywhere around the place. */
  meantAt(at: number): Declarations {
    const declared = this.#declared.around(at);
    const assigned = this.#assigned.around(at);
    const many = assigned !== undefined && assigned.own.length > maxMergedAssignments ? assigned.own : none;
    const last = many[partitionPoint(many, ({ end = 0 }) => end <= at) - 1];
    if (last !== undefined && at < (last.blockEnd ?? 0)) return [last];
    if (declared === undefined || assigned === undefined) return (declared ?? assigned)?.own ?? none;
    const known = this.#together.get(declared) ?? new Map<DeclarationScope, Declarations>();
    this.#together.set(declared, known);
    const meant = known.get(assigned) ?? [...declared.own, ...outwards(assigned)];
    known.set(assigned, meant);
    return meant;
  }

  membersOf(owner: string): Declarations {
    return this.#membersByOwner.get(owner) ?? none;
  }

  /** Members of the classes around a place. */
  membersAt(at: number): Declarations {
    const scope = this.#membersByPlace.around(at);
    return scope === undefined ? none : outwards(scope);
  }

  /** The innermost function of the name that is known in all of the range. */
  functionAround({ from, to }: Declaration): Declaration | undefined {
    return this.#functions.around(from, to)?.own[0];
  }
}

/**
 * The declarations of the scope and of those around it. Returns the scope's own list if there is no outer
 * scope.
 */
function outwards(scope: DeclarationScope): Declarations {
  if (scope.outer === undefined) return scope.own;
  const lists: Declarations[] = [];
  for (let one: DeclarationScope | undefined = scope; one !== undefined; one = one.outer) lists.push(one.own);
  return lists.flat();
}
