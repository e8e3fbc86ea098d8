/**
 * The declarations of one name in a file, indexed by scope and by class. The same query returns the same
 * array, so callers can use it as a cache key.
 */
import { addTo } from '../../../../base/collections/multimap.ts';
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import type { Declaration } from '../program.ts';
import { type Scope, ScopeTree } from './scopeTree.ts';

type Declarations = readonly Declaration[];
type DeclarationScope = Scope<Declaration>;

const noDeclarations: Declarations = [];
/**
 * Normally, a reference resolves to all assignments in its scope. If there are more than this number, it
 * resolves only to the last preceding assignment, provided that this assignment has certainly run.
 */
const maxMergedAssignments = 16;

export class SymbolDeclarations {
  /** The declarations that are members of a class, enum or object. */
  readonly members: Declarations;
  #implementations: Declarations | undefined;
  readonly #declarationScopes: ScopeTree<Declaration>;
  readonly #assignmentScopes: ScopeTree<Declaration>;
  readonly #functions: ScopeTree<Declaration>;
  readonly #membersByScope: ScopeTree<Declaration>;
  readonly #membersByOwner = new Map<string, Declaration[]>();
  /**
   * Caches the lists that combine declarations and assignments. The first key is the scope of the
   * declaration, and the second is the scope of the assignment.
   */
  readonly #merged = new Map<DeclarationScope, Map<DeclarationScope, Declarations>>();

  constructor(declarations: Declarations) {
    this.#declarationScopes = new ScopeTree(declarations.filter(({ isAssignment }) => isAssignment !== true));
    const scopedDeclarations = declarations.map((declaration) =>
      declaration.isAssignment === true ? this.#withDeclaredScope(declaration) : declaration,
    );
    this.members = scopedDeclarations.filter(({ owner }) => owner !== undefined);
    this.#assignmentScopes = new ScopeTree(
      scopedDeclarations.filter(({ isAssignment }) => isAssignment === true),
    );
    this.#functions = new ScopeTree(scopedDeclarations.filter(({ isFunction }) => isFunction === true));
    this.#membersByScope = new ScopeTree(this.members);
    for (const member of this.members) addTo(this.#membersByOwner, member.owner ?? '', member);
  }

  /**
   * Gives an assignment the scope of the field or outer variable that it assigns. For example,
   * `init { topic = "orders" }` applies to the whole class.
   */
  #withDeclaredScope(assignment: Declaration): Declaration {
    if (this.#declarationScopes.hasWithin(assignment)) return assignment;
    const scope = this.#declarationScopes.findInnermost(assignment.from, assignment.to);
    if (scope === undefined) return assignment;
    const owner = scope.items.find((declaration) => declaration.owner !== undefined)?.owner;
    return { ...assignment, from: scope.from, to: scope.to, owner };
  }

  /** The members with a value, which may implement an abstract member. */
  get implementations(): Declarations {
    this.#implementations ??= this.members.filter(
      (member) => member.isAbstract !== true && member.value !== undefined,
    );
    return this.#implementations;
  }

  /**
   * Returns the declarations in the innermost scope that has any, and the assignments in all scopes around
   * the offset.
   */
  resolveAt(offset: number): Declarations {
    const declarationScope = this.#declarationScopes.findInnermost(offset);
    const assignmentScope = this.#assignmentScopes.findInnermost(offset);
    const manyAssignments =
      assignmentScope !== undefined && assignmentScope.items.length > maxMergedAssignments
        ? assignmentScope.items
        : noDeclarations;
    const lastAssignment =
      manyAssignments[partitionPoint(manyAssignments, ({ end = 0 }) => end <= offset) - 1];
    if (lastAssignment !== undefined && offset < (lastAssignment.blockEnd ?? 0)) return [lastAssignment];
    if (declarationScope === undefined || assignmentScope === undefined)
      return (declarationScope ?? assignmentScope)?.items ?? noDeclarations;
    const byAssignedScope = this.#merged.get(declarationScope) ?? new Map<DeclarationScope, Declarations>();
    this.#merged.set(declarationScope, byAssignedScope);
    const merged = byAssignedScope.get(assignmentScope) ?? [
      ...declarationScope.items,
      ...withOuterDeclarations(assignmentScope),
    ];
    byAssignedScope.set(assignmentScope, merged);
    return merged;
  }

  getMembers(owner: string): Declarations {
    return this.#membersByOwner.get(owner) ?? noDeclarations;
  }

  /** Returns the members of the classes that enclose an offset. */
  getMembersAt(offset: number): Declarations {
    const scope = this.#membersByScope.findInnermost(offset);
    return scope === undefined ? noDeclarations : withOuterDeclarations(scope);
  }

  /** Returns the innermost function with this name whose scope covers the whole declaration. */
  findEnclosingFunction({ from, to }: Declaration): Declaration | undefined {
    return this.#functions.findInnermost(from, to)?.items[0];
  }
}

/**
 * Returns the declarations of a scope and its outer scopes. Without an outer scope, it returns the scope's
 * own array.
 */
function withOuterDeclarations(scope: DeclarationScope): Declarations {
  if (scope.outer === undefined) return scope.items;
  const lists: Declarations[] = [];
  for (let current: DeclarationScope | undefined = scope; current !== undefined; current = current.outer)
    lists.push(current.items);
  return lists.flat();
}
