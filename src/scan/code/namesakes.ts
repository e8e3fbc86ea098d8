/**
 * The declarations of one name in a file: which of them are meant in a place, and which belong to a class.
 * The same question gets the same list, so that what is found out of a list can be remembered by it.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { Declaration } from './program.ts';
import { type Scope, ScopeTree } from './scopeTree.ts';

type Declarations = readonly Declaration[];
type DeclarationScope = Scope<Declaration>;

const noDeclarations: Declarations = [];
/**
 * Above this number of assignments, a use gets only the last assignment before it, if that one has certainly
 * run.
 */
const maxMergedAssignments = 16;

export class SymbolDeclarations {
  /** Those that are members of a class or the like. */
  readonly members: Declarations;
  #implementations: Declarations | undefined;
  readonly #declared: ScopeTree<Declaration>;
  readonly #assigned: ScopeTree<Declaration>;
  readonly #functions: ScopeTree<Declaration>;
  readonly #membersByScope: ScopeTree<Declaration>;
  readonly #membersByOwner = new Map<string, Declaration[]>();
  /** What was declared in one scope and assigned in another, by both. */
  readonly #merged = new Map<DeclarationScope, Map<DeclarationScope, Declarations>>();

  constructor(declarations: Declarations) {
    this.#declared = new ScopeTree(declarations.filter(({ isAssignment }) => isAssignment !== true));
    const scoped = declarations.map((declaration) =>
      declaration.isAssignment === true ? this.#withDeclaredScope(declaration) : declaration,
    );
    this.members = scoped.filter(({ owner }) => owner !== undefined);
    this.#assigned = new ScopeTree(scoped.filter(({ isAssignment }) => isAssignment === true));
    this.#functions = new ScopeTree(scoped.filter(({ isFunction }) => isFunction === true));
    this.#membersByScope = new ScopeTree(this.members);
    for (const member of this.members) {
      const existing = this.#membersByOwner.get(member.owner ?? '');
      if (existing === undefined) this.#membersByOwner.set(member.owner ?? '', [member]);
      else existing.push(member);
    }
  }

  /**
   * What a function gives a field, or a variable around it, is known wherever that is:
   * `init { topic = "orders" }`.
   */
  #withDeclaredScope(assignment: Declaration): Declaration {
    if (this.#declared.hasWithin(assignment)) return assignment;
    const scope = this.#declared.findInnermost(assignment.from, assignment.to);
    if (scope === undefined) return assignment;
    const owner = scope.items.find((declaration) => declaration.owner !== undefined)?.owner;
    return { ...assignment, from: scope.from, to: scope.to, owner };
  }

  /** What classes have where the one above them has something abstract. */
  get implementations(): Declarations {
    this.#implementations ??= this.members.filter(
      (member) => member.isAbstract !== true && member.value !== undefined,
    );
    return this.#implementations;
  }

  /** Those of the innermost scope that has any, and what the name is given anywhere around the place. */
  resolveAt(at: number): Declarations {
    const declared = this.#declared.findInnermost(at);
    const assigned = this.#assigned.findInnermost(at);
    const manyAssignments =
      assigned !== undefined && assigned.items.length > maxMergedAssignments
        ? assigned.items
        : noDeclarations;
    const last = manyAssignments[partitionPoint(manyAssignments, ({ end = 0 }) => end <= at) - 1];
    if (last !== undefined && at < (last.blockEnd ?? 0)) return [last];
    if (declared === undefined || assigned === undefined)
      return (declared ?? assigned)?.items ?? noDeclarations;
    const byAssignedScope = this.#merged.get(declared) ?? new Map<DeclarationScope, Declarations>();
    this.#merged.set(declared, byAssignedScope);
    const merged = byAssignedScope.get(assigned) ?? [...declared.items, ...withOuterDeclarations(assigned)];
    byAssignedScope.set(assigned, merged);
    return merged;
  }

  getMembers(owner: string): Declarations {
    return this.#membersByOwner.get(owner) ?? noDeclarations;
  }

  /** Members of the classes around a place. */
  getMembersAt(at: number): Declarations {
    const scope = this.#membersByScope.findInnermost(at);
    return scope === undefined ? noDeclarations : withOuterDeclarations(scope);
  }

  /** The innermost function of the name that is known in all of the range. */
  findEnclosingFunction({ from, to }: Declaration): Declaration | undefined {
    return this.#functions.findInnermost(from, to)?.items[0];
  }
}

/**
 * The declarations of the scope and of those around it. Returns the scope's own list if there is no outer
 * scope.
 */
function withOuterDeclarations(scope: DeclarationScope): Declarations {
  if (scope.outer === undefined) return scope.items;
  const lists: Declarations[] = [];
  for (let current: DeclarationScope | undefined = scope; current !== undefined; current = current.outer)
    lists.push(current.items);
  return lists.flat();
}
