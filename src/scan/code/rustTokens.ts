/**
 * Expressions in macros. What stands in `vec![…]` or `select! { … }` is tokens to Rust's grammar: here they
 * are read from their end, which tells calls, paths and lists apart. A `token_tree` is a group in brackets
 * with all between them.
 */
import { createCall, createMember, createReference } from './forms.ts';
import type { SyntaxNode } from './knownNode.ts';
import { findChild, textAt } from './nodes.ts';
import { type Argument, type Expression, type StringLiteral, unknownValue } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** `name!(…)` as a call of `name`; `concat!` and `format!` put texts together. */
export function readMacro(node: SyntaxNode, read: ReadExpression): Expression {
  const name = textAt(node, 0).split('::').at(-1) ?? '';
  return createMacroCall(name, findChild(node, 'token_tree'), node.startIndex, read);
}

function createMacroCall(
  name: string,
  tokenTree: SyntaxNode | undefined,
  at: number,
  read: ReadExpression,
): Expression {
  const args = tokenTree === undefined ? [] : readArguments(tokenTree, read);
  if (name === 'concat') return { kind: 'joined', parts: args.map(({ value }) => value) };
  // `write!(formatter, "orders-{}", self.0)`
  const isWrite = name === 'write';
  if (name !== 'format' && !isWrite) return createCall(createReference(name, at), args, at);
  const formatArgs = isWrite ? args.slice(1) : args;
  const template = formatArgs[0]?.value;
  const captured = template?.kind === 'text' ? findCapturedArguments(template) : [];
  return createCall(createReference('format', at), [...formatArgs, ...captured], at);
}

/** `format!("orders-{region}")` takes the variable of that name. */
function findCapturedArguments({ value, start }: StringLiteral): Argument[] {
  const names = [...value.matchAll(/\{([a-z_]\w*)\}/gi)].map(([, name = '']) => name);
  return names.map((name) => ({ name, value: createReference(name, start) }));
}

/** A group among tokens: `consumer.subscribe(…)` up to its closing bracket, or a list. */
export function readTokenTree(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  if (node.parent?.type !== 'token_tree') return undefined;
  const tokens = node.parent.children;
  return readExpressionEndingAt(
    tokens,
    tokens.findIndex((token) => token?.id === node.id),
    read,
  );
}

/** The expression whose last token is that at `end`. */
export function readExpressionEndingAt(
  tokens: readonly SyntaxNode[],
  end: number,
  read: ReadExpression,
): Expression {
  const token = tokens[end];
  const previous = tokens[end - 1];
  if (token === undefined) return unknownValue;
  const at = token.startIndex;
  switch (token.type) {
    case 'token_tree': {
      if (previous?.type === '!') return createMacroCall(tokens[end - 2]?.text ?? '', token, at, read);
      if (previous?.type === 'identifier' && token.text.startsWith('{'))
        return readStruct(previous.text, token, read);
      const callee = skipTypeArguments(tokens, end - 1);
      if (tokens[callee]?.type === 'identifier' && token.text.startsWith('('))
        return createCall(readExpressionEndingAt(tokens, callee, read), readArguments(token, read), at);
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
        at,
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

/** The place before `::<str, str>` and before what stands at `end` otherwise. */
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

/** `NewTopic { name: "orders", num_partitions: 1 }` */
function readStruct(type: string, body: SyntaxNode, read: ReadExpression): Expression {
  const entries = readArguments(body, read).map(({ name = '', value }) => ({ key: name, value }));
  return { kind: 'mapping', type, entries, offset: body.startIndex };
}

/**
 * What stands between the commas of a group; with a name where one is written, as in `format!` and in
 * structs.
 */
function readArguments(tokenTree: SyntaxNode, read: ReadExpression): readonly Argument[] {
  const tokens = tokenTree.children;
  const args: Argument[] = [];
  let first = 1;
  for (let index = 1; index < tokens.length; index += 1) {
    const isEnd = index === tokens.length - 1 || tokens[index]?.type === ',';
    if (!isEnd) continue;
    if (index > first) {
      const value = readExpressionEndingAt(tokens, index - 1, read);
      const name = /^[=:]$/.test(tokens[first + 1]?.type ?? '') ? tokens[first]?.text : undefined;
      args.push(name === undefined ? { value } : { name, value });
    }
    first = index + 1;
  }
  return args;
}
