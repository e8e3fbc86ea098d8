/**
 * A node of a syntax tree, for the syntax readers. Objects for punctuation nodes are created only on demand.
 */
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import { nodeColumn, nodeRowLength, type SyntaxTree } from '../../syntaxTree.ts';
import type { Expression } from '../program.ts';

const noNodes: readonly SyntaxNode[] = [];

export class SyntaxNode {
  /** The offset of the node's row in `SyntaxTree.nodes`. */
  readonly id: number;
  readonly type: string;
  readonly parent: SyntaxNode | undefined;
  /** The node's expression, cached by `readProgram`. */
  expression: Expression | undefined;
  readonly #tree: SyntaxTree;
  #children: readonly SyntaxNode[] | undefined;
  #named: readonly SyntaxNode[] | undefined;

  constructor(tree: SyntaxTree, id = 0, parent?: SyntaxNode) {
    this.#tree = tree;
    this.id = id;
    this.parent = parent;
    const kind = tree.kinds[this.#cell(nodeColumn.kind)];
    this.type = kind?.type ?? '';
  }

  get startIndex(): number {
    return this.#cell(nodeColumn.start);
  }

  get endIndex(): number {
    return this.#cell(nodeColumn.end);
  }

  get text(): string {
    return this.#tree.text.slice(this.startIndex, this.endIndex);
  }

  /** All children, including keywords and punctuation. */
  get children(): readonly SyntaxNode[] {
    if (this.#children !== undefined) return this.#children;
    const { named } = this;
    const children: SyntaxNode[] = [];
    let nextNamed = 0;
    for (let row = this.id + nodeRowLength; row < this.#cell(nodeColumn.after); row = this.#rowAfter(row)) {
      const child = named[nextNamed];
      if (child?.id === row) nextNamed += 1;
      children.push(child?.id === row ? child : new SyntaxNode(this.#tree, row, this));
    }
    this.#children = children;
    return children;
  }

  get named(): readonly SyntaxNode[] {
    if (this.#named !== undefined) return this.#named;
    const { nodes, kinds } = this.#tree;
    const end = this.#cell(nodeColumn.after);
    if (end <= this.id + nodeRowLength) return noNodes;
    const named: SyntaxNode[] = [];
    for (let row = this.id + nodeRowLength; row < end; row = this.#rowAfter(row))
      if (kinds[nodes[row + nodeColumn.kind] ?? 0]?.isNamed === true)
        named.push(new SyntaxNode(this.#tree, row, this));
    this.#named = named;
    return named;
  }

  get previous(): SyntaxNode | undefined {
    return this.#sibling(-1);
  }

  get next(): SyntaxNode | undefined {
    return this.#sibling(1);
  }

  /** Returns the first child that has the given field name in the grammar. */
  field(name: string): SyntaxNode | undefined {
    const { nodes, fields } = this.#tree;
    for (let row = this.id + nodeRowLength; row < this.#cell(nodeColumn.after); row = this.#rowAfter(row)) {
      if (fields[nodes[row + nodeColumn.field] ?? 0] !== name) continue;
      return this.named.find(({ id }) => id === row) ?? this.children.find(({ id }) => id === row);
    }
    return undefined;
  }

  /** Returns all named children that have the given field name in the grammar. */
  fields(name: string): readonly SyntaxNode[] {
    return this.named.filter((child) => this.#tree.fields[child.#cell(nodeColumn.field)] === name);
  }

  /**
   * Returns the nodes of the given types in source order, including this node. It does not descend into the
   * types in `boundaries`.
   */
  descendants(types: readonly string[], boundaries?: ReadonlySet<string>): readonly SyntaxNode[] {
    const matches: SyntaxNode[] = [];
    const pending: SyntaxNode[] = [this];
    for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
      if (types.includes(node.type)) matches.push(node);
      if (node !== this && boundaries?.has(node.type) === true) continue;
      pushReversed(pending, node.named);
    }
    return matches;
  }

  #sibling(distance: number): SyntaxNode | undefined {
    const siblings = this.parent?.children ?? noNodes;
    return siblings[partitionPoint(siblings, ({ id }) => id < this.id) + distance];
  }

  #rowAfter(row: number): number {
    return this.#tree.nodes[row + nodeColumn.after] ?? Number.POSITIVE_INFINITY;
  }

  #cell(columnIndex: number): number {
    return this.#tree.nodes[this.id + columnIndex] ?? 0;
  }
}

/**
 * Pushes the nodes in reverse order. Avoids `push(...nodes)`, because a large array literal can have enough
 * children to exceed JavaScript's argument limit.
 */
export function pushReversed(stack: SyntaxNode[], nodes: readonly SyntaxNode[]): void {
  for (let index = nodes.length - 1; index >= 0; index -= 1) stack.push(nodes[index] as SyntaxNode);
}
