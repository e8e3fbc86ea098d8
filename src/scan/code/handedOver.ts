/** What a call hands to a function that it is given: `topics.forEach((topic) -> …)`, `admin.let { it.… }`. */
import { callOf, elementOf, memberOf } from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { type Call, type Expression, methodCall } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** Calls that hand over the elements of what they are called on, one by one. */
const handsElements =
  /^(?:map|mapTo|mapNotNull|mapToObj|(?:flat|concat|filter)_?[mM]ap|collect|select|reject|for_?[eE]ach|forEachOrdered|try_for_each|each\w*|onEach|peek|filter|filterNot|find|first|firstOrNull|any|all|none|anyMatch|allMatch|noneMatch|some|every|associate\w*|ifPresent|ifPresentOrElse|and_then|doOnNext|Select(?:Many)?|ForEach|Where)$/;

/** Calls that hand over what they are called on; Moq's hand over what a mock stands for. */
const handsItself = /^(?:let|also|use|takeIf|takeUnless|thenApply|thenAccept|thenCompose|Verify|Setup\w*)$/;

/** Functions that take the list beside the function: `array_map(fn ($topic) => …, $topics)`. */
const takesList = /^(?:array_map|map|filter)$/;

/** The call that a function is an argument of. */
export function callWith(function_: KnownNode, of: ReadExpression): Call | undefined {
  let above = function_.parent;
  while (above !== undefined && /argument|annotated_lambda/.test(above.type)) above = above.parent;
  const call = of(above);
  return call.kind === 'call' ? call : undefined;
}

/**
 * What the parameter at `index` of `count` gets; undefined where nobody can tell. A second one is the half of
 * a pair.
 */
export function handedOver(call: Call | undefined, index: number, count = 1): Expression | undefined {
  if (call === undefined) return undefined;
  const { callee, arguments: given, at } = call;
  const [, list] = given;
  if (callee.kind === 'reference' && takesList.test(callee.name) && list !== undefined)
    return index === 0 ? elementOf(list.value, at) : undefined;
  if (callee.kind !== 'member') return undefined;
  if (handsItself.test(callee.name)) return index === 0 ? callee.of : undefined;
  if (!handsElements.test(callee.name)) return undefined;
  // Of a mapping: `topics.forEach((name, partitions) -> …)`.
  if (count === 2) return partOfPair(callee.of, index, callee.at);
  return index === 0 ? elementOf(callee.of, callee.at) : undefined;
}

/** `topics.forEach(publish)` calls `publish` with each of them. */
export function callsByName(call: Call): readonly Call[] {
  const function_ = call.arguments[0]?.value;
  if (function_?.kind !== 'reference' && function_?.kind !== 'member') return [];
  const value = handedOver(call, 0);
  return value === undefined ? [] : [callOf(function_, [{ value }], call.at)];
}

/** The left (0) or right (1) half of an entry of a mapping, or of a pair in a list. */
export function partOfPair(of: Expression, index: number, at: number): Expression {
  const options = [methodCall(of, 'entries', [], at), of].map((list) =>
    memberOf(elementOf(list, at), String(index), at),
  );
  return { kind: 'choice', options };
}
