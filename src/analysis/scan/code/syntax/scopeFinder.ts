/** Finds the scope in which a declaration is visible. */

import { findAncestor, type NodeTypeList, splitNodeTypes, textAt } from './nodes.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/** The offsets of a scope. `owner` is the name of the class, enum or object if it is a member scope. */
export interface ScopeRange {
  readonly from: number;
  readonly to: number;
  readonly owner?: string | undefined;
}

/** The node types that open a scope in a language. */
interface ScopeNodeTypes {
  readonly classes?: NodeTypeList;
  readonly functions: NodeTypeList;
  /** All other scopes, such as blocks, loops and the file. */
  readonly blocks: NodeTypeList;
  /** Returns the name of a class. The default reads its `name` field. */
  readonly getClassName?: (classNode: SyntaxNode) => string | undefined;
}

export class ScopeFinder {
  readonly classes: ReadonlySet<string>;
  readonly functions: ReadonlySet<string>;
  readonly #scopes: ReadonlySet<string>;
  readonly #getClassName: (classNode: SyntaxNode) => string | undefined;

  constructor({
    classes = '',
    functions,
    blocks,
    getClassName = (classNode) => textAt(classNode, 'name'),
  }: ScopeNodeTypes) {
    this.classes = new Set(splitNodeTypes(classes));
    this.functions = new Set(splitNodeTypes(functions));
    this.#scopes = new Set([...this.classes, ...this.functions, ...splitNodeTypes(blocks)]);
    this.#getClassName = getClassName;
  }

  /**
   * Returns the innermost scope around a node. If there is none, returns the range from the start of the file
   * to the end of the node. For a class scope, the result has an `owner`.
   */
  enclosingScope(node: SyntaxNode): ScopeRange {
    const scope = findAncestor(node, this.#scopes);
    if (scope === undefined) return { from: 0, to: node.endIndex };
    return this.classes.has(scope.type) ? this.#toClassScope(scope) : toScopeRange(scope);
  }

  /** Returns the scope of the enclosing class at any depth. Falls back to the nearest scope. */
  enclosingClass(node: SyntaxNode): ScopeRange {
    const classNode = findAncestor(node, this.classes);
    return classNode === undefined ? this.enclosingScope(node) : this.#toClassScope(classNode);
  }

  /** Returns the scope of the enclosing function. Falls back to the nearest scope. */
  enclosingFunction(node: SyntaxNode): ScopeRange {
    const functionNode = findAncestor(node, this.functions);
    return functionNode === undefined ? this.enclosingScope(node) : toScopeRange(functionNode);
  }

  #toClassScope(classNode: SyntaxNode): ScopeRange {
    return { ...toScopeRange(classNode), owner: this.#getClassName(classNode) };
  }
}

/** Returns the scope that covers exactly one node. */
export function toScopeRange(node: SyntaxNode): ScopeRange {
  return { from: node.startIndex, to: node.endIndex };
}

/** The scope of a declaration that is visible in the whole file. */
export const fileScope: ScopeRange = { from: 0, to: Number.MAX_SAFE_INTEGER };
