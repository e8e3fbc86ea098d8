/** Finds the constructor argument that an enum constant stores in a field. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { getVariableName } from './expressions.ts';
import type { EnumConstant, JvmClass } from './jvmClass.ts';

/** Returns undefined if the constructor computes the field's value. */
export function findEnumArgument(
  { fields, constructors }: JvmClass,
  constant: EnumConstant,
  fieldName: string,
): SyntaxNode | undefined {
  const called =
    constructors.find(({ parameters }) => parameters.length === constant.arguments.length) ?? constructors[0];
  const assigned =
    called?.body
      ?.descendants(['assignment_expression'])
      .findLast((assignment) => getVariableName(assignment.field('left')) === fieldName)
      ?.field('right') ?? fields.find(({ name }) => name === fieldName)?.initializer;
  if (assigned?.type === 'binary_expression') return undefined;
  // Lombok generates a constructor in the order of the fields.
  const parameters = called?.parameters ?? fields.filter(({ modifiers }) => !modifiers.includes('static'));
  const parameterName = parameters.find(({ name }) => name === assigned?.text)?.name ?? fieldName;
  return constant.arguments[parameters.findIndex(({ name }) => name === parameterName)];
}
