/** Walks a syntax tree once and gathers a `Program`, by what a language's syntax says of each node. */
import type { SyntaxTree } from '../syntaxTree.ts';
import { callsByName } from './handedOver.ts';
import { KnownNode } from './knownNode.ts';
import { named } from './nodes.ts';
import {
  type Call,
  type Declaration,
  type Expression,
  type Import,
  type Mapping,
  other,
  type Program,
} from './program.ts';
import { namesInStatements } from './statements.ts';

/** How a language's nodes are read. Both functions are asked for every node; most mean nothing to them. */
export interface Syntax {
  /** What a node stands for as an expression, undefined for nodes that are none; `of` reads the nodes below. */
  readonly expression: (node: KnownNode, of: ReadExpression) => Expression | undefined;
  /** Tells `notes` what the node declares or imports. */
  readonly note: (node: KnownNode, notes: Notes, of: ReadExpression) => void;
}

export type ReadExpression = (node: KnownNode | undefined) => Expression;

export interface Notes {
  readonly declare: (declaration: Declaration) => void;
  readonly import: (what: Import) => void;
  /** The package or namespace of the file; where it has several, the first one counts. */
  readonly package: (name: string) => void;
}

/** Deeper nesting than this is a machine's text, not a program's: it is not read, so that no stack overflows. */
const deepestExpression = 150;

export function readProgram(tree: SyntaxTree, { expression, note }: Syntax): Program {
  const imports: Import[] = [];
  const declarations = new Map<string, Declaration[]>();
  const calls: Call[] = [];
  const structs: Mapping[] = [];
  const known = new Map<number, Expression>();
  let package_: string | undefined;
  let depth = 0;
  const of: ReadExpression = (node) => {
    if (node === undefined || depth > deepestExpression) return other;
    const before = known.get(node.id);
    if (before !== undefined) return before;
    depth += 1;
    const read = expression(node, of) ?? other;
    depth -= 1;
    known.set(node.id, read);
    return read;
  };
  const notes: Notes = {
    declare: (declaration) => {
      const same = declarations.get(declaration.name);
      if (same === undefined) declarations.set(declaration.name, [declaration]);
      else same.push(declaration);
    },
    import: (what) => imports.push(what),
    package: (name) => {
      package_ ??= name;
    },
  };
  const file = new KnownNode(tree);
  for (const node of nodesBelow(file)) {
    note(node, notes, of);
    const read = of(node);
    if (read.kind === 'call' && read.at === node.startIndex) calls.push(read);
    if (read.kind === 'mapping' && read.type !== undefined) structs.push(read);
  }
  return {
    ...(package_ === undefined ? {} : { package: package_ }),
    imports,
    declarations,
    calls: [...new Set(calls)].flatMap((call) => [call, ...callsByName(call)]),
    structs: [...new Set(structs)],
    inStatements: namesInStatements(file),
  };
}

/** All named nodes in the order of the text, without recursion. */
function* nodesBelow(root: KnownNode): Generator<KnownNode> {
  const waiting: KnownNode[] = [root];
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    yield node;
    // One by one: a table of numbers has more children than a call may have arguments.
    for (const child of named(node).toReversed()) waiting.push(child);
  }
}
