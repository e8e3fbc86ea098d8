/** Where a declaration is known: the offsets of the scope or class around it. */
import type { SyntaxNode } from './knownNode.ts';
import { findAncestor, type NodeTypeList, splitNodeTypes, textAt } from './nodes.ts';

/** `owner` is the class or the like that a member belongs to. */
export interface ScopeRange {
  readonly from: number;
  readonly to: number;
  readonly owner?: string | undefined;
}

/** The nodes of a language in which names are known. */
interface ScopeNodeTypes {
  readonly classes?: NodeTypeList;
  readonly functions: NodeTypeList;
  /** Whatever else has names of its own: blocks, loops, the file. */
  readonly blocks: NodeTypeList;
  /** The name of a class, where it is not its `name`. */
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

  /** The nearest scope, or the rest of the file. Where it is a class, what stands in it is a member. */
  enclosingScope(node: SyntaxNode): ScopeRange {
    const scope = findAncestor(node, this.#scopes);
    if (scope === undefined) return { from: 0, to: node.endIndex };
    return this.classes.has(scope.type) ? this.#toClassScope(scope) : toScopeRange(scope);
  }

  /** The class around, wherever in it the node stands; the scope where there is none. */
  enclosingClass(node: SyntaxNode): ScopeRange {
    const classNode = findAncestor(node, this.classes);
    return classNode === undefined ? this.enclosingScope(node) : this.#toClassScope(classNode);
  }

  /** The whole function around, the scope where there is none. */
  enclosingFunction(node: SyntaxNode): ScopeRange {
    const functionNode = findAncestor(node, this.functions);
    return functionNode === undefined ? this.enclosingScope(node) : toScopeRange(functionNode);
  }

  #toClassScope(classNode: SyntaxNode): ScopeRange {
    return { ...toScopeRange(classNode), owner: this.#getClassName(classNode) };
  }
}

/** What is known all over a node and nowhere else. */
export function toScopeRange(node: SyntaxNode): ScopeRange {
  return { from: node.startIndex, to: node.endIndex };
}

/** For what is known wherever the file says it. */
export const fileScope: ScopeRange = { from: 0, to: Number.MAX_SAFE_INTEGER };
