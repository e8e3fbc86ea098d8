/**
 * Parses with tree-sitter. A grammar is loaded when the first file of its language is parsed. No other file
 * imports the parser.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type TreeSitter from '@vscode/tree-sitter-wasm';
import { setV8Flags } from '../../../base/process/setV8Flags.ts';
import type { GrammarName } from '../../scan/syntaxTree.ts';
import { type NodeKind, nodeColumn, nodeRowLength, type SyntaxTree } from '../../scan/syntaxTree.ts';

/**
 * The number of characters that tree-sitter reads at once. The parser copies a chunk each time it moves
 * backwards in the text. With the default of 5,000 characters, parsing Scala takes twice as long.
 */
const chunkLength = 256;

export interface Parser {
  parse(grammar: GrammarName, text: string): Promise<SyntaxTree>;
}

export class GrammarNotLoaded extends Error {
  readonly grammar: GrammarName;

  constructor(grammar: GrammarName) {
    super(`the ${grammar} grammar is not loaded`);
    this.grammar = grammar;
  }
}

export class Grammars implements Parser {
  readonly #locateFile: (name: string) => string;
  readonly #loading = new Map<GrammarName, Promise<void>>();
  /** The parser of each grammar, or the error if the grammar could not be loaded. */
  readonly #parsers = new Map<GrammarName, TreeSitter.Parser | Error>();
  #library: Promise<typeof TreeSitter> | undefined;

  /** @param locateFile returns the path of a file such as `tree-sitter.wasm` or `tree-sitter-java.wasm` */
  constructor(locateFile: (name: string) => string) {
    this.#locateFile = locateFile;
  }

  async parse(grammar: GrammarName, source: string): Promise<SyntaxTree> {
    await this.load(grammar);
    return this.parseLoaded(grammar, source);
  }

  /** Loads a grammar. The promise never rejects. If loading fails, `parseLoaded` throws the error. */
  load(grammar: GrammarName): Promise<void> {
    const loading =
      this.#loading.get(grammar) ??
      this.#createParser(grammar)
        .catch((error: unknown) => (error instanceof Error ? error : new Error(String(error))))
        .then((parser) => void this.#parsers.set(grammar, parser));
    this.#loading.set(grammar, loading);
    return loading;
  }

  /** @throws GrammarNotLoaded before `load` has finished */
  parseLoaded(grammar: GrammarName, source: string): SyntaxTree {
    const parser = this.#parsers.get(grammar) ?? new GrammarNotLoaded(grammar);
    if (parser instanceof Error) throw parser;
    // The Kotlin grammar hangs on a text that ends in an annotation. The newline prevents that.
    const text = `${source}\n`;
    const tree = parser.parse((index) => readChunk(text, index));
    if (tree === null) throw new Error(`the ${grammar} grammar returned no tree`);
    const cursor = tree.walk();
    try {
      return {
        text: source,
        fields: tree.language.fields,
        ...copyNodes(cursor, tree.rootNode.descendantCount),
      };
    } finally {
      cursor.delete();
      tree.delete();
    }
  }

  async #createParser(grammar: GrammarName): Promise<TreeSitter.Parser> {
    this.#library ??= import('@vscode/tree-sitter-wasm').then(async ({ default: library }) => {
      await library.Parser.init({ locateFile: (file) => this.#locateFile(file) });
      return library;
    });
    const library = await this.#library;
    const language = await library.Language.load(
      readGrammar(this.#locateFile(`tree-sitter-${grammar}.wasm`)),
    );
    return new library.Parser().setLanguage(language);
  }
}

/** The shipped grammars are compressed, and those in `node_modules` are not. */
function readGrammar(path: string): Buffer {
  const bytes = readFileSync(path);
  return path.endsWith('.br') ? brotliDecompressSync(bytes, { chunkSize: 1024 * 1024 }) : bytes;
}

/** Returns the chunk that starts at `index`. It never ends in the middle of a surrogate pair. */
function readChunk(text: string, index: number): string {
  const end = index + chunkLength;
  return text.slice(index, (text.codePointAt(end - 1) ?? 0) > 0xffff ? end + 1 : end);
}

/**
 * Uses the grammars next to the bundle. `ownsProcess` allows changing V8 flags, which apply to the whole
 * process.
 */
export function createBundledGrammars(ownsProcess: boolean): Grammars {
  return new Grammars((file) => {
    // Turn off WebAssembly optimisation for the Kotlin grammar. V8 needs half a gigabyte of memory to
    // optimise its one huge function, and the optimised code is not faster.
    if (ownsProcess && file.includes('kotlin')) setV8Flags('--no-wasm-dynamic-tiering --no-wasm-tier-up');
    return join(__dirname, 'grammars', file === 'tree-sitter.wasm' ? file : `${file}.br`);
  });
}

/**
 * Copies the tree into a flat array in one traversal. Tree-sitter's own API creates a new node object on
 * every access, which takes more time than the parsing itself.
 */
function copyNodes(cursor: TreeSitter.TreeCursor, count: number): Pick<SyntaxTree, 'nodes' | 'kinds'> {
  const nodes = new Int32Array(count * nodeRowLength);
  const kinds: Record<number, NodeKind | undefined> = {};
  const parents: number[] = [];
  for (let next = 0; ;) {
    const id = cursor.nodeTypeId;
    kinds[id] ??= { type: cursor.nodeType, isNamed: cursor.nodeIsNamed };
    if (!kinds[id].type.includes('comment')) {
      const row = next;
      next += nodeRowLength;
      nodes[row + nodeColumn.kind] = id;
      nodes[row + nodeColumn.field] = cursor.currentFieldId;
      nodes[row + nodeColumn.start] = cursor.startIndex;
      nodes[row + nodeColumn.end] = cursor.endIndex;
      nodes[row + nodeColumn.after] = next;
      if (cursor.gotoFirstChild()) {
        parents.push(row);
        continue;
      }
    }
    while (!cursor.gotoNextSibling()) {
      const parent = parents.pop();
      if (parent === undefined) return { nodes, kinds };
      nodes[parent + nodeColumn.after] = next;
      cursor.gotoParent();
    }
  }
}
