/** Walks a syntax tree once and gathers a `Program`, by what a language's syntax says of each node. */
import type { SyntaxTree } from '../syntaxTree.ts';
import { callsByName } from './handedOver.ts';
import { KnownNode, pushReversed } from './knownNode.ts';
import {
  type Call,
  type Declaration,
  type Expression,
  type Import,
  type Mapping,
  type Member,
  methodCall,
  other,
  type Program,
} from './program.ts';
import { namesInStatements } from './statements.ts';

/** How a language's nodes are read. Both functions are asked for every node; most mean nothing to them. */
export interface Syntax {
  /**
   * What a node stands for as an expression, undefined for nodes that are none; `of` reads the nodes below.
   */
  readonly expression: (node: KnownNode, of: ReadExpression) => Expression | undefined;
  /** Tells `notes` what the node declares or imports. */
  readonly note: (node: KnownNode, notes: Notes, of: ReadExpression) => void;
}

export type ReadExpression = (node: KnownNode | undefined) => Expression;

export interface Notes {
  readonly declare: (declaration: Declaration) => void;
  readonly import: (what: Import) => void;
  /** Records `object.name = value` as a call of the method `name=`. */
  readonly assignMember: (target: Member, value: Expression) => void;
  /** The package or namespace of the file; where it has several, the first one counts. */
  readonly package: (name: string) => void;
}

/**
 * Deeper nesting than this is a machine's text, not a program's: it is not read, so that no stack overflows.
 */
const deepestExpression = 150;

export function readProgram(tree: SyntaxTree, { expression, note }: Syntax): Program {
  const imports: Import[] = [];
  const declarations = new Map<string, Declaration[]>();
  const calls: Call[] = [];
  const structs: Mapping[] = [];
  let package_: string | undefined;
  let depth = 0;
  const of: ReadExpression = (node) => {
    if (node === undefined || depth > deepestExpression) return other;
    if (node.expression !== undefined) return node.expression;
    depth += 1;
    node.expression = expression(node, of) ?? other;
    depth -= 1;
    return node.expression;
  };
  const file = new KnownNode(tree);
  let current = file;
  const notes: Notes = {
    declare: ({ name, from, to, owner, type, value, parameter, isFunction, isAbstract, isAssignment }) => {
      const [end, blockEnd] = [current.endIndex, isAssignment && blockEndOf(current)];
      // One shape for all declarations keeps the analysis fast.
      const declaration = {
        name,
        from,
        to,
        owner,
        type,
        value,
        parameter,
        isFunction,
        isAbstract,
        isAssignment,
        end,
        blockEnd,
      };
      const same = declarations.get(declaration.name);
      if (same === undefined) declarations.set(declaration.name, [declaration]);
      else same.push(declaration);
    },
    assignMember: ({ of: object, name, at }, value) => {
      if (value.kind !== 'other') calls.push(methodCall(object, `${name}=`, [value], at));
    },
    import: (what) => imports.push(what),
    package: (name) => {
      package_ ??= name;
    },
  };
  // Visits the named nodes in the order of the text, without recursion.
  const pending = [file];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    pushReversed(pending, node.named);
    current = node;
    note(node, notes, of);
    const read = of(node);
    if (read.kind === 'call' && read.at === node.startIndex) calls.push(read);
    if (read.kind === 'mapping' && read.type !== undefined) structs.push(read);
  }
  return {
    ...(package_ === undefined ? {} : { package: package_ }),
    text: tree.text,
    imports,
    declarations,
    calls: [...new Set(calls)].flatMap((call) => [call, ...callsByName(call)]),
    structs: [...new Set(structs)],
    inStatements: namesInStatements(file),
  };
}

function blockEndOf({ parent }: KnownNode): number | undefined {
  const block = parent?.type === 'expression_statement' ? parent.parent : parent;
  return /block|program|source_file|statement_list/.test(block?.type ?? '') ? block?.endIndex : undefined;
}
