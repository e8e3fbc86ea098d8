/**
 * Declaration readers and helpers that several languages share. The shared expression readers are in
 * `expressionReaders.ts`.
 */
import { selfReference } from '../callPatterns.ts';
import { createMethodCall, type Expression, type StringLiteral, simpleName } from '../program.ts';
import {
  type ArgumentsReader,
  createCall,
  createChoice,
  createElementAccess,
  createReference,
  type DeclarationReader,
} from './expressionReaders.ts';
import type { ReadExpression } from './languageSyntax.ts';
import { type ChildSelector, childAt, field, textAt } from './nodes.ts';
import type { ScopeFinder } from './scopeFinder.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/** Reads a child as an expression. Returns undefined if the child is absent. */
export function readOptional(
  node: SyntaxNode,
  selector: ChildSelector,
  read: ReadExpression,
): Expression | undefined {
  const value = childAt(node, selector);
  return value === undefined ? undefined : read(value);
}

/** Returns a reader that records `name = …` and `this.name = …` as another value of an existing symbol. */
export function declareAssignment(scopeFinder: ScopeFinder): DeclarationReader {
  return (node, collector, read) => {
    const target = read(field(node, 'left'));
    const value = read(field(node, 'right'));
    if (target.kind === 'member' && selfReference.test(simpleName(target.object) ?? ''))
      collector.declare({ name: target.name, ...scopeFinder.enclosingClass(node), value });
    else if (target.kind === 'member') collector.assignMember(target, value);
    else if (target.kind === 'reference')
      collector.declare({
        name: target.name,
        ...scopeFinder.enclosingFunction(node),
        value,
        isAssignment: true,
      });
  };
}

/**
 * Returns a reader that declares an enum entry such as `ORDERS("orders")` as a call of the enum's
 * constructor.
 */
export function declareEnumEntry(
  scopeFinder: ScopeFinder,
  name: ChildSelector,
  readArguments: ArgumentsReader,
): DeclarationReader {
  return (node, collector, read) => {
    const scope = scopeFinder.enclosingClass(node);
    const { owner = '' } = scope;
    const offset = node.startIndex;
    const entry = textAt(node, name);
    const start = childAt(node, name)?.startIndex ?? offset;
    // The range deliberately omits the last letter of the identifier, so that the text in the range differs
    // from the topic name. This prevents quick fixes from replacing the identifier with a topic name.
    const entryName: StringLiteral = { kind: 'text', value: entry, start, end: start + entry.length - 1 };
    const value = {
      ...createCall(createReference(owner, offset), readArguments(node, read), offset, 'new'),
      entryName,
    };
    collector.declare({ name: entry, ...scope, type: owner, value });
  };
}

/** Reads the return statements of a function, without those of nested functions. */
export function readReturnValues(
  functionNode: SyntaxNode,
  statement: string,
  { functions }: ScopeFinder,
  read: ReadExpression,
): readonly Expression[] {
  return functionNode.descendants([statement], functions).map(read);
}

/** Returns the two values that `for (key, value in map)` binds: any key, and any element. */
export function keysAndValues(list: Expression, offset: number): readonly [Expression, Expression] {
  return [
    createElementAccess(createMethodCall(list, 'keys', [], offset), offset),
    createElementAccess(list, offset),
  ];
}

/**
 * Returns the minimum and maximum number of arguments of a function. `isVariadic` means that the last
 * parameter takes any number of arguments.
 */
export function getArgumentCountRange(
  count: number,
  optionalCount: number,
  isVariadic: boolean,
): readonly [number, number] {
  return [count - optionalCount - Number(isVariadic), isVariadic ? Number.MAX_SAFE_INTEGER : count];
}

export function createOptionalChoice(
  ...options: readonly (Expression | undefined)[]
): Expression | undefined {
  const definedOptions = options.filter((option) => option !== undefined);
  return definedOptions.length === 0 ? undefined : createChoice(definedOptions);
}
