/**
 * What declarations have in common in many languages: the forms of `forms.ts` are expressions, these are
 * notes.
 */
import { isItself } from './callWords.ts';
import { callOf, choiceOf, elementOf, type Given, type Note, reference } from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { field, type Part, part, textAt } from './nodes.ts';
import type { Places } from './places.ts';
import { type Expression, lastName, methodCall, type Text } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** What a part says, undefined where nothing is written. */
export function written(node: KnownNode, which: Part, of: ReadExpression): Expression | undefined {
  const value = part(node, which);
  return value === undefined ? undefined : of(value);
}

/** `name = …` and `this.name = …`: another value for what is declared elsewhere. */
export function assignment(places: Places): Note {
  return (node, to, of) => {
    const target = of(field(node, 'left'));
    const value = of(field(node, 'right'));
    if (target.kind === 'member' && isItself.test(lastName(target.of) ?? ''))
      to.declare({ name: target.name, ...places.classOf(node), value });
    else if (target.kind === 'member') to.assignMember(target, value);
    else if (target.kind === 'reference' && value.kind !== 'other')
      to.declare({ name: target.name, ...places.functionOf(node), value, isAssignment: true });
  };
}

/** `ORDERS("orders")`: an entry of an enum is made by the enum's own constructor. */
export function enumEntry(places: Places, name: Part, argumentsOf: Given): Note {
  return (node, to, of) => {
    const place = places.classOf(node);
    const { owner = '' } = place;
    const at = node.startIndex;
    const entry = textAt(node, name);
    const start = part(node, name)?.startIndex ?? at;
    // The range ends before the identifier's last letter, so that no fix replaces the identifier by a topic
    // name.
    const entryName: Text = { kind: 'text', value: entry, start, end: start + entry.length - 1 };
    const value = { ...callOf(reference(owner, at), argumentsOf(node, of), at, 'new'), entryName };
    to.declare({ name: entry, ...place, type: owner, value });
  };
}

/** What a function gives back by statements of its own, not by those of functions in it. */
export function returned(
  function_: KnownNode,
  statement: string,
  { functions }: Places,
  of: ReadExpression,
): readonly Expression[] {
  return function_.descendants([statement], functions).map(of);
}

/** What `for (key, value in map)` binds: the keys, and the elements of a list or a map. */
export function keysAndValues(list: Expression, at: number): readonly [Expression, Expression] {
  return [elementOf(methodCall(list, 'keys', [], at), at), elementOf(list, at)];
}

/**
 * See `Parameter.argumentCount`. `isVariadic` means that the last parameter takes any number of arguments.
 */
export function argumentCountOf(
  count: number,
  optionalCount: number,
  isVariadic: boolean,
): readonly [number, number] {
  return [count - optionalCount - Number(isVariadic), isVariadic ? Number.MAX_SAFE_INTEGER : count];
}

export function anyOf(...options: readonly (Expression | undefined)[]): Expression | undefined {
  const known = options.filter((one) => one !== undefined);
  return known.length === 0 ? undefined : choiceOf(known);
}
