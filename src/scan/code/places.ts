/** Where a declaration is known: the offsets of the scope or class around it. */
import type { KnownNode } from './knownNode.ts';
import { around, type TypeList, textAt, typesIn } from './nodes.ts';

/** `owner` is the class or the like that a member belongs to. */
export interface Place {
  readonly from: number;
  readonly to: number;
  readonly owner?: string | undefined;
}

/** The nodes of a language in which names are known. */
interface Kinds {
  readonly classes?: TypeList;
  readonly functions: TypeList;
  /** Whatever else has names of its own: blocks, loops, the file. */
  readonly blocks: TypeList;
  /** The name of a class, where it is not its `name`. */
  readonly nameOf?: (class_: KnownNode) => string | undefined;
}

export class Places {
  readonly classes: ReadonlySet<string>;
  readonly functions: ReadonlySet<string>;
  readonly #scopes: ReadonlySet<string>;
  readonly #nameOf: (class_: KnownNode) => string | undefined;

  constructor({ classes = '', functions, blocks, nameOf = (one) => textAt(one, 'name') }: Kinds) {
    this.classes = new Set(typesIn(classes));
    this.functions = new Set(typesIn(functions));
    this.#scopes = new Set([...this.classes, ...this.functions, ...typesIn(blocks)]);
    this.#nameOf = nameOf;
  }

  /** The nearest scope, or the rest of the file. Where it is a class, what stands in it is a member. */
  scopeOf(node: KnownNode): Place {
    const scope = around(node, this.#scopes);
    if (scope === undefined) return { from: 0, to: node.endIndex };
    return this.classes.has(scope.type) ? this.#in(scope) : extent(scope);
  }

  /** The class around, wherever in it the node stands; the scope where there is none. */
  classOf(node: KnownNode): Place {
    const class_ = around(node, this.classes);
    return class_ === undefined ? this.scopeOf(node) : this.#in(class_);
  }

  /** The whole function around, the scope where there is none. */
  functionOf(node: KnownNode): Place {
    const function_ = around(node, this.functions);
    return function_ === undefined ? this.scopeOf(node) : extent(function_);
  }

  #in(class_: KnownNode): Place {
    return { ...extent(class_), owner: this.#nameOf(class_) };
  }
}

/** What is known all over a node and nowhere else. */
export function extent(node: KnownNode): Place {
  return { from: node.startIndex, to: node.endIndex };
}

/** For what is known wherever the file says it. */
export const wholeFile: Place = { from: 0, to: Number.MAX_SAFE_INTEGER };
