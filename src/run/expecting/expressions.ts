/** The expressions of `@expect`: checked as they are written, and compiled with their variables. Pure. */
import {
  type KafkaFile,
  type Problem,
  problem,
  type Read,
  shifted,
  type Text,
} from '../../kafkaFile/syntax.ts';
import { fillText } from '../../kafkaFile/variables/fill.ts';
import type { Scope } from '../../kafkaFile/variables/scope.ts';
import { type Condition, compileConditions } from '../../messages/conditions.ts';
import { compileExpression } from '../../messages/expression.ts';
import type { FilterError } from '../../messages/filter.ts';

export function expressionProblems(file: KafkaFile): readonly Problem[] {
  if (!file.text.includes('@expect')) return [];
  return file.blocks.flatMap(({ start, block }) =>
    block.pragmas.flatMap(({ name, value }) => {
      if (name.text !== 'expect' || value.text === '') return [];
      // A template can give any type, as `value` can.
      const compiled = compileExpression(value.text.replace(/\{\{.{1,500}?\}\}/g, 'value'));
      return 'error' in compiled ? [shifted(problemOf(compiled.error, value), start)] : [];
    }),
  );
}

export function readConditions(expression: Text, scope: Scope): Read<readonly Condition[]> {
  const filled = fillText(expression.text, scope, 'expression');
  if ('problem' in filled) return filled;
  const compiled = compileConditions(filled.value);
  if ('conditions' in compiled) return { value: compiled.conditions };
  const template =
    'With its variables, the condition is {0}, which is not valid. Put text variables in quotes.';
  return { problem: problem('pragma', 'error', expression, template, filled.value) };
}

function problemOf({ kind, detail }: FilterError, expression: Text): Problem {
  const template =
    kind === 'result'
      ? 'The condition must be true or false, but its type is {0}.'
      : 'The condition is not valid: {0}';
  return problem('pragma', 'error', expression, template, detail);
}
