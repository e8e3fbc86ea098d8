/**
 * What declarations have in common in many languages: the forms of `forms.ts` are expressions, these are
 * notes.
 */
import { selfReference } from './callWords.ts';
import {
  type ArgumentsReader,
  createCall,
  createChoice,
  createElementAccess,
  createReference,
  type DeclarationReader,
} from './forms.ts';
import type { SyntaxNode } from './knownNode.ts';
import { type ChildSelector, childAt, field, textAt } from './nodes.ts';
import type { ScopeFinder } from './places.ts';
import { createMethodCall, type Expression, type StringLiteral, simpleName } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** What a part says, undefined where nothing is written. */
export function readOptional(
  node: SyntaxNode,
  selector: ChildSelector,
  read: ReadExpression,
): Expression | undefined {
  const value = childAt(node, selector);
  return value === undefined ? undefined : read(value);
}

/** `name = …` and `this.name = …`: another value for what is declared elsewhere. */
export function declareAssignment(scopeFinder: ScopeFinder): DeclarationReader {
  return (node, collector, read) => {
    const target = read(field(node, 'left'));
    const value = read(field(node, 'right'));
    if (target.kind === 'member' && selfReference.test(simpleName(target.object) ?? ''))
      collector.declare({ name: target.name, ...scopeFinder.enclosingClass(node), value });
    else if (target.kind === 'member') collector.assignMember(target, value);
    else if (target.kind === 'reference' && value.kind !== 'other')
      collector.declare({
        name: target.name,
        ...scopeFinder.enclosingFunction(node),
        value,
        isAssignment: true,
      });
  };
}

/** `ORDERS("orders")`: an entry of an enum is made by the enum's own constructor. */
export function declareEnumEntry(
  scopeFinder: ScopeFinder,
  name: ChildSelector,
  readArguments: ArgumentsReader,
): DeclarationReader {
  return (node, collector, read) => {
    const scope = scopeFinder.enclosingClass(node);
    const { owner = '' } = scope;
    const at = node.startIndex;
    const entry = textAt(node, name);
    const start = childAt(node, name)?.startIndex ?? at;
    // The range ends before the identifier's last letter, so that no fix replaces the identifier by a topic
    // name.
    const entryName: StringLiteral = { kind: 'text', value: entry, start, end: start + entry.length - 1 };
    const value = {
      ...createCall(createReference(owner, at), readArguments(node, read), at, 'new'),
      entryName,
    };
    collector.declare({ name: entry, ...scope, type: owner, value });
  };
}

/** What a function gives back by statements of its own, not by those of functions in it. */
export function readReturnValues(
  functionNode: SyntaxNode,
  statement: string,
  { functions }: ScopeFinder,
  read: ReadExpression,
): readonly Expression[] {
  return functionNode.descendants([statement], functions).map(read);
}

/** What `for (key, value in map)` binds: the keys, and the elements of a list or a map. */
export function keysAndValues(list: Expression, at: number): readonly [Expression, Expression] {
  return [createElementAccess(createMethodCall(list, 'keys', [], at), at), createElementAccess(list, at)];
}

/**
 * See `Parameter.argumentCount`. `isVariadic` means that the last parameter takes any number of arguments.
 */
export function getArgumentCountRange(
  count: number,
  optionalCount: number,
  isVariadic: boolean,
): readonly [number, number] {
  return [count - optionalCount - Number(isVariadic), isVariadic ? Number.MAX_SAFE_INTEGER : count];
}

export function anyOf(...options: readonly (Expression | undefined)[]): Expression | undefined {
  const definedOptions = options.filter((option) => option !== undefined);
  return definedOptions.length === 0 ? undefined : createChoice(definedOptions);
}
