/** Finds the code that runs before and after a statement such as `if (failed) topic += "-dlq"`. */
import { partitionPoint } from '../../../../base/collections/partitionPoint.ts';
import type { AppendFlow } from '../program.ts';
import type { SyntaxNode } from './syntaxNode.ts';

const blockType = /^(?:block|statement_block|statement_list|compound_statement|module|program)$/;
const deferredType = /function(?!_call)|func_literal|lambda|closure|class|anonymous|method_de|generator/;
const maxLookBehindCharacters = 1_000;

/** Returns undefined if the update is the body of a loop, or a part of an expression. */
export function findAppendFlow(update: SyntaxNode): AppendFlow | undefined {
  const condition = findOnlyBranch(toStatement(update));
  const statement = toStatement(condition ?? update);
  const block = statement.parent;
  if (block === undefined || !blockType.test(block.type)) return undefined;
  return {
    blockStart: block.startIndex,
    unchangedFrom: findUnchangedStart(statement, block.named),
    start: statement.startIndex,
    optionalFrom: condition?.endIndex,
  };
}

function toStatement(node: SyntaxNode): SyntaxNode {
  return node.parent?.type === 'expression_statement' ? node.parent : node;
}

/** Returns the `if` without `else` whose body ends with the statement. */
function findOnlyBranch(statement: SyntaxNode): SyntaxNode | undefined {
  const { parent } = statement;
  if (parent?.named.findLast(({ type }) => !type.endsWith('comment')) !== statement) return undefined;
  if (blockType.test(parent.type)) return findOnlyBranch(parent);
  if (!/^if_(?:statement|expression)$/.test(parent.type)) return undefined;
  return parent.children.some(({ type }) => type === 'else') ? undefined : parent;
}

function findUnchangedStart({ startIndex }: SyntaxNode, statements: readonly SyntaxNode[]): number {
  const countBefore = (offset: number) => partitionPoint(statements, (other) => other.startIndex < offset);
  const earlier = statements.slice(
    countBefore(startIndex - maxLookBehindCharacters),
    countBefore(startIndex),
  );
  return earlier.findLast(mayRunLater)?.endIndex ?? earlier[0]?.startIndex ?? startIndex;
}

function mayRunLater(node: SyntaxNode): boolean {
  // A Ruby method, or a block that is passed to a call.
  if (/^(?:method|singleton_method|do_block|block_body)$/.test(node.type)) return true;
  return deferredType.test(node.type) || node.named.some(mayRunLater);
}
