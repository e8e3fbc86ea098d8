/**
 * Completes the text between `{{` and `}}`. It suggests variables, data file columns, results of earlier
 * blocks, and functions. Each function is shown with an example result.
 */
import { findProperty, type ProducerBlock, truncateText } from '../syntax.ts';
import { readHeaders } from '../values.ts';
import { definitionsAt } from '../variables/definitions.ts';
import { isVariableName, resultParts } from '../variables/reference.ts';
import { secretMask } from '../variables/scope.ts';
import { clockVariables } from '../vocabulary.ts';
import { type CursorContext, sliceSpan, textBefore } from './cursorContext.ts';
import { getFunctionExamples, renderExample, sampleArguments } from './examples.ts';
import { tokenizeJson } from './looseJson.ts';
import type { ServiceData } from './serviceData.ts';
import type { CompletionSuggestion } from './suggestion.ts';

type TemplateSuggestion = Omit<CompletionSuggestion, 'span'>;

export function completeTemplate(context: CursorContext, data: ServiceData): readonly CompletionSuggestion[] {
  return completeFunctions(context, data, [
    ...completeVariables(context, data),
    ...(data.columns ?? []).map(
      (name): TemplateSuggestion => ({ label: `row${pathSegment(name)}`, kind: 'field' }),
    ),
    ...completeResults(context),
  ]);
}

/** Suggests the functions, after the given names that a file defines. */
export function completeFunctions(
  { line, part }: Pick<CursorContext, 'line' | 'part'>,
  data: ServiceData,
  names: readonly TemplateSuggestion[] = [],
): readonly CompletionSuggestion[] {
  const rest = sliceSpan(line, part.end).text;
  const hasArgumentsOrIndex = /^[([]/.test(rest);
  const closingBraces = hasArgumentsOrIndex || rest.startsWith('}}') ? '' : '}}';
  const suggestions = [...names, ...completeCalls(data, hasArgumentsOrIndex)];
  return suggestions.map((suggestion) => ({
    ...suggestion,
    span: part,
    insertText: (suggestion.insertText ?? suggestion.label) + (suggestion.retriggers ? '' : closingBraces),
  }));
}

/** Suggests variables. If a name is defined more than once, the effective definition comes first. */
function completeVariables(
  { file, index, line }: CursorContext,
  { environment }: ServiceData,
): readonly TemplateSuggestion[] {
  const fileVariables = definitionsAt(file, file.blocks[index])
    .filter(({ name }) => name.start < line.start || name.start > line.end)
    .map(({ name, value }) => [name.text, value.text] as const);
  return [...fileVariables.reverse(), ...(environment ?? [])].map(([label, value = secretMask]) => ({
    label,
    kind: 'variable',
    detail: truncateText(value),
  }));
}

/**
 * Suggests the names of earlier PRODUCER blocks. After a name and a dot, it suggests the parts of that
 * block's message, such as `key`.
 */
function completeResults({ file, index, part, offset }: CursorContext): readonly TemplateSuggestion[] {
  return file.blocks.slice(0, index).flatMap(({ block }): readonly TemplateSuggestion[] => {
    if (block.kind !== 'producer' || !isVariableName(block.label.text)) return [];
    const label = `${block.label.text}.`;
    return textBefore(part, offset).startsWith(label)
      ? resultPaths(block).map((path) => ({ label: label + path, kind: 'field' }))
      : [{ label, kind: 'variable', detail: 'PRODUCER', retriggers: true }];
  });
}

function resultPaths(block: ProducerBlock): readonly string[] {
  const tokens = tokenizeJson(block.value?.text ?? '');
  const arrays = tokens
    .filter(({ text }) => text === '[')
    .map(({ path }) => `${path.map(pathSegment).join('')}.`);
  const fields = tokens.map(({ path }) => path.map(pathSegment).join(''));
  const { headers } = readHeaders(findProperty(block, 'headers')?.value.text ?? '');
  return [
    ...resultParts,
    ...[...new Set(fields)]
      .filter((path) => !arrays.some((array) => path.startsWith(array)))
      .map((path) => `value${path}`),
    ...headers.map(({ key }) => `headers${pathSegment(key.text)}`),
  ];
}

function pathSegment(name: string): string {
  return /^[\p{L}\p{N}_-]+$/u.test(name) ? `.${name}` : `['${name}']`;
}

function completeCalls(data: ServiceData, hasArguments: boolean): readonly TemplateSuggestion[] {
  const createSuggestion = (label: string, example: string | undefined): TemplateSuggestion => ({
    label,
    kind: 'function',
    insertText: hasArguments ? label : label + (sampleArguments[label] ?? ''),
    detail: example && truncateText(example),
  });
  return [
    ...clockVariables.map(
      ({ text, description }): TemplateSuggestion => ({
        ...createSuggestion(text, renderExample(`{{${text}}}`, data)),
        documentation: [description],
      }),
    ),
    ...Array.from(data.functions ? getFunctionExamples(data.functions) : [], ([name, example]) =>
      createSuggestion(name, example),
    ),
  ];
}
