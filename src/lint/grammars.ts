/**
 * The door to tree-sitter: loads a grammar when a file of its language is first met, and parses. The only importer of
 * the parser; what a tree means is `naming/`'s matter.
 */
import { join } from 'node:path';
import type { Language, TreeCursor } from '@vscode/tree-sitter-wasm';
import type { GrammarName } from '../naming/source/recogniser.ts';
import { column, type NodeKind, rowLength, type SyntaxTree } from '../naming/source/syntaxTree.ts';

export interface Parser {
  parse(grammar: GrammarName, text: string): Promise<SyntaxTree>;
}

export class Grammars implements Parser {
  readonly #fileOf: (name: string) => string;
  readonly #languages = new Map<GrammarName, Promise<Language>>();
  #library: Promise<typeof import('@vscode/tree-sitter-wasm')> | undefined;

  /** `fileOf` tells where `tree-sitter.wasm` and `tree-sitter-java.wasm` lie. */
  constructor(fileOf: (name: string) => string) {
    this.#fileOf = fileOf;
  }

  async parse(grammar: GrammarName, source: string): Promise<SyntaxTree> {
    const library = await this.#start();
    const language = await this.#language(grammar);
    const parser = new library.Parser();
    try {
      parser.setLanguage(language);
      // The Kotlin grammar never returns from a text that ends in an annotation: none ends so with a newline added.
      const text = `${source}\n`;
      const tree = parser.parse(text);
      if (tree === null) throw new Error(`the ${grammar} grammar gave no tree`);
      const cursor = tree.walk();
      try {
        return { text, fields: language.fields, ...copyNodes(cursor, tree.rootNode.descendantCount) };
      } finally {
        cursor.delete();
        tree.delete();
      }
    } finally {
      parser.delete();
    }
  }

  #start(): Promise<typeof import('@vscode/tree-sitter-wasm')> {
    this.#library ??= import('@vscode/tree-sitter-wasm').then(async ({ default: library }) => {
      await library.Parser.init({ locateFile: (file) => this.#fileOf(file) });
      return library;
    });
    return this.#library;
  }

  async #language(grammar: GrammarName): Promise<Language> {
    const { Language } = await this.#start();
    const loaded = this.#languages.get(grammar) ?? Language.load(this.#fileOf(`tree-sitter-${grammar}.wasm`));
    this.#languages.set(grammar, loaded);
    return loaded;
  }
}

/** The grammars as they lie in a bundle's folder. */
export function bundledGrammars(): Grammars {
  return new Grammars((file) => join(__dirname, 'grammars', file));
}

/** In one walk: the parser's own nodes are made anew for every question, which costs more than parsing. */
function copyNodes(cursor: TreeCursor, count: number): Pick<SyntaxTree, 'nodes' | 'kinds'> {
  const nodes = new Int32Array(count * rowLength);
  const kinds = new Map<number, NodeKind>();
  const parents: number[] = [];
  for (let next = 0; ; ) {
    const id = cursor.nodeTypeId;
    const kind = kinds.get(id) ?? { type: cursor.nodeType, isNamed: cursor.nodeIsNamed };
    kinds.set(id, kind);
    if (!kind.type.includes('comment')) {
      const row = next;
      next += rowLength;
      nodes[row + column.kind] = id;
      nodes[row + column.field] = cursor.currentFieldId;
      nodes[row + column.start] = cursor.startIndex;
      nodes[row + column.end] = cursor.endIndex;
      nodes[row + column.after] = next;
      if (cursor.gotoFirstChild()) {
        parents.push(row);
        continue;
      }
    }
    while (!cursor.gotoNextSibling()) {
      const parent = parents.pop();
      if (parent === undefined) return { nodes, kinds };
      nodes[parent + column.after] = next;
      cursor.gotoParent();
    }
  }
}
