/** Reads C# attributes, and the constraints of System.ComponentModel.DataAnnotations. */
import { readName } from '../../code/languages/csharp/csharpNodes.ts';
import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import type { Constraints } from '../dynamic/typeAlgebra.ts';
import type { PayloadType } from '../payloadType.ts';
import { readCsharpString } from './readCsharpConstruct.ts';

export function findAttribute(declaration: SyntaxNode, name: string): SyntaxNode | undefined {
  return declaration.named
    .flatMap((child) => (child.type === 'attribute_list' ? child.named : []))
    .find((attribute) => readName(attribute.field('name')).replace(/Attribute$/, '') === name);
}

/** Returns a positional or a named argument. A string is returned without its quotes. */
export function readArgument(
  attribute: SyntaxNode | undefined,
  selector: number | string,
): string | undefined {
  const args = listChildren(findChild(attribute, 'attribute_argument_list')).map((argument) =>
    argument.named.at(-1),
  );
  const value =
    typeof selector === 'number'
      ? args.filter((argument) => argument?.type !== 'assignment_expression')[selector]
      : args.find((argument) => textAt(argument, 'left') === selector)?.field('right');
  return value?.type.endsWith('string_literal') ? readCsharpString(value) : value?.text;
}

export function readConstraints(member: SyntaxNode, { kind }: PayloadType): Constraints {
  const constraints: Constraints = {};
  const addNumber = (keyword: string, name: string, selector: number | string) => {
    const number = Number.parseFloat(readArgument(findAttribute(member, name), selector) ?? '');
    if (Number.isFinite(number)) constraints[keyword] = number;
  };
  if (kind === 'integer' || kind === 'number') {
    const offset = /^typeof/.test(readArgument(findAttribute(member, 'Range'), 0) ?? '') ? 1 : 0;
    addNumber('minimum', 'Range', offset);
    addNumber('maximum', 'Range', offset + 1);
  }
  if (kind !== 'string' && kind !== 'list') return constraints;
  const unit = kind === 'list' ? 'Items' : 'Length';
  addNumber(`min${unit}`, 'MinLength', 0);
  addNumber(`max${unit}`, 'MaxLength', 0);
  addNumber(`min${unit}`, 'Length', 0);
  addNumber(`max${unit}`, 'Length', 1);
  addNumber('minLength', 'StringLength', 'MinimumLength');
  addNumber('maxLength', 'StringLength', 0);
  if (findAttribute(member, 'EmailAddress')) constraints.format = 'email';
  if (findAttribute(member, 'Url')) constraints.format = 'uri';
  const pattern = findAttribute(member, 'RegularExpression');
  if (pattern?.text.includes('"')) constraints.pattern = readArgument(pattern, 0) ?? '';
  return constraints;
}
