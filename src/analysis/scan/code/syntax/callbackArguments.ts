/**
 * Models the values that a call passes to its callback, as in `topics.forEach((topic) -> …)` and
 * `admin.let { it.… }`.
 */
import { equalsAny } from '../../patterns.ts';
import { type Call, createMethodCall, type Expression } from '../program.ts';
import { createCall, createElementAccess, createMember } from './expressionReaders.ts';
import type { ReadExpression } from './languageSyntax.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/** Calls that pass each element of their receiver to the callback. */
const elementCallbackCall = equalsAny({
  mapping: /map|mapTo|mapNotNull|mapToObj|(?:flat|concat|filter)_?[mM]ap|collect/,
  selection: /select|reject/,
  iteration: /for_?[eE]ach|forEachOrdered|try_for_each|each\w*|onEach|peek/,
  search: /filter|filterNot|find|first|firstOrNull/,
  predicates: /any|all|none|anyMatch|allMatch|noneMatch|some|every/,
  grouping: /associate\w*/,
  optionalsAndStreams: /ifPresent|ifPresentOrElse|and_then|doOnNext/,
  linq: /Select(?:Many)?|ForEach|Where/,
});

/** Calls that pass their receiver to the callback. Moq's calls pass the mocked object. */
const receiverCallbackCall =
  /^(?:let|also|use|takeIf|takeUnless|thenApply|thenAccept|thenCompose|Verify|Setup\w*)$/;

/** Functions that take the list as their second argument: `array_map(fn ($topic) => …, $topics)`. */
const listArgumentCall = /^(?:array_map|map|filter)$/;

/** Returns the call that a callback is an argument of. */
export function findEnclosingCall(callback: SyntaxNode, read: ReadExpression): Call | undefined {
  let ancestor = callback.parent;
  while (ancestor !== undefined && /argument|annotated_lambda/.test(ancestor.type))
    ancestor = ancestor.parent;
  const call = read(ancestor);
  return call.kind === 'call' ? call : undefined;
}

/**
 * Returns the value of the callback parameter at `index`, or undefined if it is unknown. `count` is the
 * number of parameters. Two parameters are treated as a key and a value.
 */
export function getCallbackArgument(
  call: Call | undefined,
  index: number,
  count = 1,
): Expression | undefined {
  if (call === undefined) return undefined;
  const { callee, arguments: args, offset } = call;
  const [, list] = args;
  if (callee.kind === 'reference' && listArgumentCall.test(callee.name) && list !== undefined)
    return index === 0 ? createElementAccess(list.value, offset) : undefined;
  if (callee.kind !== 'member') return undefined;
  if (receiverCallbackCall.test(callee.name)) return index === 0 ? callee.object : undefined;
  if (!elementCallbackCall.test(callee.name)) return undefined;
  // The receiver is a mapping: `topics.forEach((name, partitions) -> …)`.
  if (count === 2) return createPairAccess(callee.object, index, callee.offset);
  return index === 0 ? createElementAccess(callee.object, callee.offset) : undefined;
}

/** Expands `topics.forEach(publish)` to a call of `publish` with any element of `topics`. */
export function expandFunctionReference(call: Call): readonly Call[] {
  const callback = call.arguments[0]?.value;
  if (callback?.kind !== 'reference' && callback?.kind !== 'member') return [];
  const value = getCallbackArgument(call, 0);
  return value === undefined ? [] : [createCall(callback, [{ value }], call.offset)];
}

/**
 * Creates an access to the key (index 0) or the value (index 1) of any map entry, or of any pair in a list.
 */
export function createPairAccess(collection: Expression, index: number, offset: number): Expression {
  const options = [createMethodCall(collection, 'entries', [], offset), collection].map((list) =>
    createMember(createElementAccess(list, offset), String(index), offset),
  );
  return { kind: 'choice', options };
}
