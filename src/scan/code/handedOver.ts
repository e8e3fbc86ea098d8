/** What a call hands to a function that it is given: `topics.forEach((topic) -> …)`, `admin.let { it.… }`. */
import { createCall, createElementAccess, createMember } from './forms.ts';
import type { SyntaxNode } from './knownNode.ts';
import { type Call, createMethodCall, type Expression } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** Calls that hand over the elements of what they are called on, one by one. */
const elementCallbackCall =
  /^(?:map|mapTo|mapNotNull|mapToObj|(?:flat|concat|filter)_?[mM]ap|collect|select|reject|for_?[eE]ach|forEachOrdered|try_for_each|each\w*|onEach|peek|filter|filterNot|find|first|firstOrNull|any|all|none|anyMatch|allMatch|noneMatch|some|every|associate\w*|ifPresent|ifPresentOrElse|and_then|doOnNext|Select(?:Many)?|ForEach|Where)$/;

/** Calls that hand over what they are called on; Moq's hand over what a mock stands for. */
const receiverCallbackCall =
  /^(?:let|also|use|takeIf|takeUnless|thenApply|thenAccept|thenCompose|Verify|Setup\w*)$/;

/** Functions that take the list beside the function: `array_map(fn ($topic) => …, $topics)`. */
const listArgumentCall = /^(?:array_map|map|filter)$/;

/** The call that a function is an argument of. */
export function findEnclosingCall(callback: SyntaxNode, read: ReadExpression): Call | undefined {
  let ancestor = callback.parent;
  while (ancestor !== undefined && /argument|annotated_lambda/.test(ancestor.type))
    ancestor = ancestor.parent;
  const call = read(ancestor);
  return call.kind === 'call' ? call : undefined;
}

/**
 * What the parameter at `index` of `count` gets; undefined where nobody can tell. A second one is the half of
 * a pair.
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
  // Of a mapping: `topics.forEach((name, partitions) -> …)`.
  if (count === 2) return createPairAccess(callee.object, index, callee.offset);
  return index === 0 ? createElementAccess(callee.object, callee.offset) : undefined;
}

/** `topics.forEach(publish)` calls `publish` with each of them. */
export function expandFunctionReference(call: Call): readonly Call[] {
  const callback = call.arguments[0]?.value;
  if (callback?.kind !== 'reference' && callback?.kind !== 'member') return [];
  const value = getCallbackArgument(call, 0);
  return value === undefined ? [] : [createCall(callback, [{ value }], call.offset)];
}

/** The left (0) or right (1) half of an entry of a mapping, or of a pair in a list. */
export function createPairAccess(read: Expression, index: number, at: number): Expression {
  const options = [createMethodCall(read, 'entries', [], at), read].map((list) =>
    createMember(createElementAccess(list, at), String(index), at),
  );
  return { kind: 'choice', options };
}
