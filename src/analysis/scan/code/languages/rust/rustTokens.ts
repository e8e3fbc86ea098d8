/**
 * Reads the expressions inside Rust macros. The grammar parses the content of `vec![…]` or `select! { … }`
 * only as a list of tokens. Each expression is read backwards, because its last token shows whether it is a
 * call, a path or a list. A `token_tree` is a pair of brackets with its content.
 */

import { type Argument, type Expression, type StringLiteral, unknownValue } from '../../program.ts';
import { createCall, createMember, createReference } from '../../syntax/expressionReaders.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { findChild, textAt } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

/** Reads `name!(…)` as a call of `name`. `concat!` and `format!` build strings. */
export function readMacro(node: SyntaxNode, read: ReadExpression): Expression {
  const name = textAt(node, 0).split('::').at(-1) ?? '';
  return createMacroCall(name, findChild(node, 'token_tree'), node.startIndex, read);
}

function createMacroCall(
  name: string,
  tokenTree: SyntaxNode | undefined,
  offset: number,
  read: ReadExpression,
): Expression {
  const args = tokenTree === undefined ? [] : readArguments(tokenTree, read);
  if (name === 'concat') return { kind: 'concatenation', parts: args.map(({ value }) => value) };
  // `write!(formatter, "orders-{}", self.0)`
  const isWrite = name === 'write';
  if (name !== 'format' && !isWrite) return createCall(createReference(name, offset), args, offset);
  const formatArgs = isWrite ? args.slice(1) : args;
  const template = formatArgs[0]?.value;
  const capturedArguments = template?.kind === 'text' ? findCapturedArguments(template) : [];
  return createCall(createReference('format', offset), [...formatArgs, ...capturedArguments], offset);
}

/** Returns the variables that a format string captures, such as `region` in `format!("orders-{region}")`. */
function findCapturedArguments({ value, start }: StringLiteral): Argument[] {
  const names = [...value.matchAll(/\{([a-z_]\w*)\}/gi)].map(([, name = '']) => name);
  return names.map((name) => ({ name, value: createReference(name, start) }));
}

/** Reads a nested token tree, which is a list or the end of a call such as `consumer.subscribe(…)`. */
export function readTokenTree(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  if (node.parent?.type !== 'token_tree') return undefined;
  const tokens = node.parent.children;
  return readExpressionEndingAt(
    tokens,
    tokens.findIndex((token) => token?.id === node.id),
    read,
  );
}

/** Reads the expression whose last token has the index `end`. */
export function readExpressionEndingAt(
  tokens: readonly SyntaxNode[],
  end: number,
  read: ReadExpression,
): Expression {
  const token = tokens[end];
  const previous = tokens[end - 1];
  if (token === undefined) return unknownValue;
  const offset = token.startIndex;
  switch (token.type) {
    case 'token_tree': {
      if (previous?.type === '!') return createMacroCall(tokens[end - 2]?.text ?? '', token, offset, read);
      if (previous?.type === 'identifier' && token.text.startsWith('{'))
        return readStruct(previous.text, token, read);
      const calleeIndex = skipTypeArguments(tokens, end - 1);
      if (tokens[calleeIndex]?.type === 'identifier' && token.text.startsWith('('))
        return createCall(
          readExpressionEndingAt(tokens, calleeIndex, read),
          readArguments(token, read),
          offset,
        );
      const items = readArguments(token, read).map(({ value }) => value);
      return token.text.startsWith('[') ? { kind: 'sequence', items } : (items[0] ?? unknownValue);
    }
    case 'identifier':
    case 'self': {
      const isMember = previous?.type === '.' || previous?.type === '::';
      if (!isMember) return read(token);
      return createMember(
        readExpressionEndingAt(tokens, skipTypeArguments(tokens, end - 2), read),
        token.text,
        offset,
      );
    }
    case '?':
      return readExpressionEndingAt(tokens, end - 1, read);
    case 'await':
      return readExpressionEndingAt(tokens, end - 2, read);
    default:
      return read(token);
  }
}

/**
 * Returns the index of the token before type arguments such as `::<str, str>`, or `end` if there are none.
 */
function skipTypeArguments(tokens: readonly SyntaxNode[], end: number): number {
  if (tokens[end]?.type !== '>') return end;
  let depth = 0;
  for (let index = end; index >= 0; index -= 1) {
    if (tokens[index]?.type === '>') depth += 1;
    if (tokens[index]?.type === '<') depth -= 1;
    if (depth === 0) return tokens[index - 1]?.type === '::' ? index - 2 : index - 1;
  }
  return -1;
}

/** Reads `NewTopic { name: "orders", num_partitions: 1 }`. */
function readStruct(type: string, body: SyntaxNode, read: ReadExpression): Expression {
  const entries = readArguments(body, read).map(({ name = '', value }) => ({ key: name, value }));
  return { kind: 'mapping', type, entries, offset: body.startIndex };
}

/**
 * Reads the comma-separated items of a token tree. An item may have a name, as in `format!` and in structs.
 */
function readArguments(tokenTree: SyntaxNode, read: ReadExpression): readonly Argument[] {
  const tokens = tokenTree.children;
  const args: Argument[] = [];
  let itemStart = 1;
  for (let index = 1; index < tokens.length; index += 1) {
    const isEnd = index === tokens.length - 1 || tokens[index]?.type === ',';
    if (!isEnd) continue;
    if (index > itemStart) {
      const value = readExpressionEndingAt(tokens, index - 1, read);
      const name = /^[=:]$/.test(tokens[itemStart + 1]?.type ?? '') ? tokens[itemStart]?.text : undefined;
      args.push(name === undefined ? { value } : { name, value });
    }
    itemStart = index + 1;
  }
  return args;
}
