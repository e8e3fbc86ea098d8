/**
 * A node of a syntax tree, as the syntax readers see it. Punctuation gets an object only if a reader needs
 * it.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import { column, rowLength, type SyntaxTree } from '../syntaxTree.ts';
import type { Expression } from './program.ts';

const none: readonly KnownNode[] = [];

export class KnownNode {
  /** The offset of its row in the tree. */
  readonly id: number;
  readonly type: string;
  readonly isNamed: boolean;
  readonly parent: KnownNode | undefined;
  /** The expression that the node stands for, once `readProgram` has read it. */
  expression: Expression | undefined;
  readonly #tree: SyntaxTree;
  #children: readonly KnownNode[] | undefined;
  #named: readonly KnownNode[] | undefined;

  constructor(tree: SyntaxTree, id = 0, parent?: KnownNode) {
    this.#tree = tree;
    this.id = id;
    this.parent = parent;
    const kind = tree.kinds[this.#cell(column.kind)];
    this.type = kind?.type ?? '';
    this.isNamed = kind?.isNamed ?? false;
  }

  get startIndex(): number {
    return this.#cell(column.start);
  }

  get endIndex(): number {
    return this.#cell(column.end);
  }

  get text(): string {
    return this.#tree.text.slice(this.startIndex, this.endIndex);
  }

  /** Includes keywords and punctuation. */
  get children(): readonly KnownNode[] {
    if (this.#children !== undefined) return this.#children;
    const { named } = this;
    const children: KnownNode[] = [];
    let nextNamed = 0;
    for (let row = this.id + rowLength; row < this.#cell(column.after); row = this.#rowAfter(row)) {
      const child = named[nextNamed];
      if (child?.id === row) nextNamed += 1;
      children.push(child?.id === row ? child : new KnownNode(this.#tree, row, this));
    }
    this.#children = children;
    return children;
  }

  get named(): readonly KnownNode[] {
    if (this.#named !== undefined) return this.#named;
    const { nodes, kinds } = this.#tree;
    const end = this.#cell(column.after);
    if (end <= this.id + rowLength) return none;
    const named: KnownNode[] = [];
    for (let row = this.id + rowLength; row < end; row = this.#rowAfter(row))
      if (kinds[nodes[row + column.kind] ?? 0]?.isNamed === true)
        named.push(new KnownNode(this.#tree, row, this));
    this.#named = named;
    return named;
  }

  get previous(): KnownNode | undefined {
    return this.#sibling(-1);
  }

  get next(): KnownNode | undefined {
    return this.#sibling(1);
  }

  /** The first child in a field. */
  field(name: string): KnownNode | undefined {
    const { nodes, fields } = this.#tree;
    for (let row = this.id + rowLength; row < this.#cell(column.after); row = this.#rowAfter(row)) {
      if (fields[nodes[row + column.field] ?? 0] !== name) continue;
      return this.named.find(({ id }) => id === row) ?? this.children.find(({ id }) => id === row);
    }
    return undefined;
  }

  /** The named children in a field. */
  fields(name: string): readonly KnownNode[] {
    return this.named.filter((child) => this.#tree.fields[child.#cell(column.field)] === name);
  }

  /** The nodes of some types, itself among them, in the order of the text; `closed` ones are not entered. */
  descendants(types: readonly string[], closed?: ReadonlySet<string>): readonly KnownNode[] {
    const found: KnownNode[] = [];
    const waiting: KnownNode[] = [this];
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (types.includes(node.type)) found.push(node);
      if (node !== this && closed?.has(node.type) === true) continue;
      pushReversed(waiting, node.named);
    }
    return found;
  }

  #sibling(distance: number): KnownNode | undefined {
    const siblings = this.parent?.children ?? none;
    return siblings[partitionPoint(siblings, ({ id }) => id < this.id) + distance];
  }

  #rowAfter(row: number): number {
    return this.#tree.nodes[row + column.after] ?? Number.POSITIVE_INFINITY;
  }

  #cell(place: number): number {
    return this.#tree.nodes[this.id + place] ?? 0;
  }
}

/** Pushes one node at a time, because a table of numbers has more children than a call may have arguments. */
export function pushReversed(stack: KnownNode[], nodes: readonly KnownNode[]): void {
  for (let index = nodes.length - 1; index >= 0; index -= 1) stack.push(nodes[index] as KnownNode);
}
