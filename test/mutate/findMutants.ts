/** Lists the possible mutants of a source file, with the mutators of Stryker. */
import { Instrumenter } from '@stryker-mutator/instrumenter';

/** One replacement in one file. */
export interface Mutant {
  readonly file: string;
  /** The first line of the replaced text. Line numbers start at 1. */
  readonly line: number;
  /** The offset of the replaced text, in UTF-16 code units. */
  readonly start: number;
  readonly original: string;
  readonly replacement: string;
}

interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly expression?: SyntaxNode;
}

/** Their replacements need parentheses, because an operator can change its precedence. */
const operatorMutators = ['ArithmeticOperator', 'EqualityOperator', 'LogicalOperator'];
const usedMutators = [
  ...operatorMutators,
  'AssignmentOperator',
  'BooleanLiteral',
  'CallExpression',
  'ConditionalExpression',
  'MethodExpression',
  'UnaryOperator',
  'UpdateOperator',
];
/** The type check or almost any test detects most of these, or they only change a text. */
const unusedMutators = [
  'ArrayDeclaration',
  'ArrowFunction',
  'BlockStatement',
  'ObjectLiteral',
  'OptionalChaining',
  'Regex',
  'StringLiteral',
];
/** Stryker removes only calls. A lost update of some state is an equally common bug. */
const removedExpressionTypes = ['AssignmentExpression', 'AwaitExpression', 'OptionalCallExpression'];

type Logger = ConstructorParameters<typeof Instrumenter>[0];
const silentLogger = new Proxy({} as Logger, { get: () => () => false });

export async function findMutants(file: string, source: string): Promise<readonly Mutant[]> {
  const lineStarts = [0, ...[...source.matchAll(/\n/g)].map((match) => match.index + 1)];
  const toOffset = ({ line, column }: { line: number; column: number }): number =>
    (lineStarts[line] ?? 0) + column;
  const mutants: Mutant[] = [];
  const add = (start: number, end: number, replacement: string): void => {
    const line = lineStarts.findLastIndex((lineStart) => lineStart <= start) + 1;
    mutants.push({ file, line, start, original: source.slice(start, end), replacement });
  };
  const visit = (path: object): undefined => {
    const { node } = path as { readonly node: SyntaxNode };
    if (node.type !== 'ExpressionStatement') return;
    if (removedExpressionTypes.includes(node.expression?.type ?? '')) add(node.start, node.end, ';');
  };
  const result = await new Instrumenter(silentLogger).instrument(
    [{ name: file, content: source, mutate: true }],
    {
      plugins: null,
      legacyDecorators: false,
      // Stryker still lists an excluded mutant, but it does not spend time on inserting it into the code.
      excludedMutations: [...usedMutators, ...unusedMutators],
      // An ignorer receives every node of the syntax tree.
      ignorers: [{ shouldIgnore: visit }],
    },
  );
  for (const { mutatorName, location, replacement } of result.mutants) {
    if (!usedMutators.includes(mutatorName)) continue;
    const text = operatorMutators.includes(mutatorName) ? `(${replacement})` : replacement;
    add(toOffset(location.start), toOffset(location.end), text);
  }
  return mutants;
}

export function applyMutant(source: string, { start, original, replacement }: Mutant): string {
  return source.slice(0, start) + replacement + source.slice(start + original.length);
}
