/** A node of a syntax tree as languages' readers have it. Each is made once, when its parent is first asked for its children. */
import { column, rowLength, type SyntaxTree } from '../syntaxTree.ts';

export class KnownNode {
  /** Where its row begins in the tree. */
  readonly id: number;
  readonly type: string;
  readonly isNamed: boolean;
  readonly parent: KnownNode | undefined;
  readonly #tree: SyntaxTree;
  /** Its place among its parent's children. */
  readonly #index: number;
  #children: readonly KnownNode[] | undefined;
  #named: readonly KnownNode[] | undefined;

  constructor(tree: SyntaxTree, id = 0, parent?: KnownNode, index = 0) {
    this.#tree = tree;
    this.#index = index;
    this.id = id;
    this.parent = parent;
    const kind = tree.kinds.get(this.#cell(column.kind));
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

  /** With the words and signs between those that have a name in the grammar. */
  get children(): readonly KnownNode[] {
    if (this.#children !== undefined) return this.#children;
    const children: KnownNode[] = [];
    for (let row = this.id + rowLength; row < this.#cell(column.after); ) {
      const child = new KnownNode(this.#tree, row, this, children.length);
      children.push(child);
      row = child.#cell(column.after);
    }
    this.#children = children;
    return children;
  }

  get named(): readonly KnownNode[] {
    this.#named ??= this.children.filter(({ isNamed }) => isNamed);
    return this.#named;
  }

  get previous(): KnownNode | undefined {
    return this.parent?.children[this.#index - 1];
  }

  get next(): KnownNode | undefined {
    return this.parent?.children[this.#index + 1];
  }

  fields(name: string): readonly KnownNode[] {
    return this.children.filter((child) => this.#tree.fields[child.#cell(column.field)] === name);
  }

  /** The nodes of some types, itself among them, in the order of the text; `closed` ones are not entered. */
  descendants(types: readonly string[], closed?: ReadonlySet<string>): readonly KnownNode[] {
    const found: KnownNode[] = [];
    const waiting: KnownNode[] = [this];
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (types.includes(node.type)) found.push(node);
      if (node !== this && closed?.has(node.type) === true) continue;
      for (const child of node.named.toReversed()) waiting.push(child);
    }
    return found;
  }

  #cell(place: number): number {
    return this.#tree.nodes[this.id + place] ?? 0;
  }
}
