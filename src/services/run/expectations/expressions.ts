/** Validates `@expect` expressions as written, and compiles them after substituting their variables. */

import type { Zone } from '../../../base/time/timeZone.ts';
import {
  createProblem,
  type KafkaFile,
  type KafkaFileProblem,
  shiftProblem,
  type TextSpan,
  type ValueOrProblem,
} from '../../../formats/kafkaFile/syntax.ts';
import type { VariableScope } from '../../../formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../../formats/kafkaFile/variables/substitute.ts';
import { compileConditions, type ExpressionCondition } from '../../../formats/messages/filter/conditions.ts';
import { compileExpression } from '../../../formats/messages/filter/expression.ts';
import type { FilterError } from '../../../formats/messages/filter/filter.ts';

const templatePattern = /\{\{.{1,500}?\}\}/g;

export function expressionProblems(file: KafkaFile): readonly KafkaFileProblem[] {
  if (!file.text.includes('@expect')) return [];
  return file.blocks.flatMap(({ start, block }) =>
    block.pragmas.flatMap(({ name, value }) => {
      if (name.text !== 'expect' || value.text === '') return [];
      // Replace each template with the identifier `value`. Like a template, `value` can have any type, so it
      // causes no type errors.
      const compiled = compileExpression(value.text.replace(templatePattern, 'value'));
      return 'error' in compiled ? [shiftProblem(toProblem(compiled.error, value), start)] : [];
    }),
  );
}

export function readConditions(
  expression: TextSpan,
  scope: VariableScope,
  zone?: Zone,
): ValueOrProblem<readonly ExpressionCondition[]> {
  const substituted = substituteText(expression.text, scope, 'expression');
  if ('problem' in substituted) return substituted;
  const compiled = compileConditions(substituted.value, zone);
  if ('conditions' in compiled) return { value: compiled.conditions };
  const template =
    'With its variables, the condition is {0}, which is not valid. Put text variables in quotes.';
  return { problem: createProblem('pragma', 'error', expression, template, substituted.value) };
}

function toProblem({ kind, detail }: FilterError, expression: TextSpan): KafkaFileProblem {
  const [suggestion, alternative] = correctWithTemplates(expression.text);
  if (suggestion !== undefined && alternative !== undefined) {
    const ambiguityTemplate =
      'The condition is not valid: {0}. Did you mean {1}? For the message itself instead of a field, use {2}';
    return createProblem('pragma', 'error', expression, ambiguityTemplate, detail, suggestion, alternative);
  }
  if (suggestion !== undefined) {
    const suggestionTemplate = 'The condition is not valid: {0}. Did you mean {1}?';
    return createProblem('pragma', 'error', expression, suggestionTemplate, detail, suggestion);
  }
  const template =
    kind === 'result'
      ? 'The condition must be true or false, but its type is {0}.'
      : 'The condition is not valid: {0}';
  return createProblem('pragma', 'error', expression, template, detail);
}

/** Replaces each template with a unique field during the correction, and then restores it. */
function correctWithTemplates(text: string): readonly (string | undefined)[] {
  const templates = new Map<string, string>();
  const compiled = compileExpression(
    text.replace(templatePattern, (template) => {
      const field = `value.eddy${templates.size}Template`;
      templates.set(field, template);
      return field;
    }),
  );
  if (!('error' in compiled)) return [];
  const { suggestion, alternative } = compiled.error;
  return [suggestion, alternative].map((corrected) => restoreTemplates(corrected, templates));
}

function restoreTemplates(
  corrected: string | undefined,
  templates: ReadonlyMap<string, string>,
): string | undefined {
  let suggestion = corrected;
  for (const [field, template] of templates) {
    if (!suggestion?.includes(field)) return undefined;
    suggestion = suggestion.replaceAll(field, () => template);
  }
  return suggestion;
}
