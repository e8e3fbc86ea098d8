/** Inlines a function call by replacing the parameters in the function's result with the call's arguments. */
import { type Argument, type Expression, type Reference, unknownValue } from '../program.ts';

/** Expressions that are nested more deeply become unknown. */
const maxDepth = 12;

/**
 * Returns the expression with its parameters replaced. `getArgument` returns the argument for a parameter,
 * and undefined for any other reference.
 */
export function substituteArguments(
  expression: Expression,
  getArgument: (reference: Reference) => Expression | undefined,
  depth = 0,
): Expression {
  if (depth > maxDepth) return unknownValue;
  const substitute = (child: Expression) => substituteArguments(child, getArgument, depth + 1);
  const substituteInArgument = (argument: Argument) => ({ ...argument, value: substitute(argument.value) });
  switch (expression.kind) {
    case 'reference': {
      const argument = getArgument(expression);
      return argument ?? expression;
    }
    case 'choice':
      return { kind: 'choice', options: expression.options.map(substitute) };
    case 'concatenation':
      return { kind: 'concatenation', parts: expression.parts.map(substitute) };
    case 'sequence':
      return { kind: 'sequence', items: expression.items.map(substitute) };
    case 'member':
      return { ...expression, object: substitute(expression.object) };
    case 'mapping': {
      const entries = expression.entries.map((entry) => ({ ...entry, value: substitute(entry.value) }));
      return { ...expression, entries };
    }
    case 'call': {
      const { callee } = expression;
      const newCallee = callee.kind === 'member' ? { ...callee, object: substitute(callee.object) } : callee;
      return { ...expression, callee: newCallee, arguments: expression.arguments.map(substituteInArgument) };
    }
    default:
      return expression;
  }
}
