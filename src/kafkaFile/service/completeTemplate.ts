/**
 * What may stand between `{{` and `}}`: variables, columns of rows, results of earlier blocks, and functions
 * with an example.
 */
import { type ProducerBlock, propertyOf, shortened } from '../syntax.ts';
import { readHeaders } from '../values.ts';
import { definitionsAt } from '../variables/definitions.ts';
import { isVariableName, resultParts } from '../variables/reference.ts';
import { hiddenSecret } from '../variables/scope.ts';
import { clocks } from '../vocabulary.ts';
import { type Context, sliceOf, textBefore } from './context.ts';
import { exampleOf, examplesOf, sampleArguments } from './examples.ts';
import type { Facts } from './facts.ts';
import { jsonWords } from './looseJson.ts';
import type { Suggestion } from './suggestion.ts';

type Entry = Omit<Suggestion, 'span'>;

export function completeTemplate(context: Context, facts: Facts): readonly Suggestion[] {
  const { line, part } = context;
  const rest = sliceOf(line, part.end).text;
  const goesOn = /^[([]/.test(rest);
  const closing = goesOn || rest.startsWith('}}') ? '' : '}}';
  const entries: readonly Entry[] = [
    ...variables(context, facts),
    ...(facts.columns ?? []).map((name): Entry => ({ label: `row${stepTo(name)}`, kind: 'field' })),
    ...results(context),
    ...calls(facts, goesOn),
  ];
  return entries.map((entry) => ({
    ...entry,
    span: part,
    insert: (entry.insert ?? entry.label) + (entry.continues ? '' : closing),
  }));
}

/** The one that counts comes first. */
function variables({ file, index, line }: Context, { environment }: Facts): readonly Entry[] {
  const defined = definitionsAt(file, file.blocks[index])
    .filter(({ name }) => name.start < line.start || name.start > line.end)
    .map(({ name, value }) => [name.text, value.text] as const);
  return [...defined.reverse(), ...(environment ?? [])].map(([label, value = hiddenSecret]) => ({
    label,
    kind: 'variable',
    detail: shortened(value),
  }));
}

/** The names of the producers above; behind the dot, the parts of that one's message. */
function results({ file, index, part, offset }: Context): readonly Entry[] {
  return file.blocks.slice(0, index).flatMap(({ block }): readonly Entry[] => {
    if (block.kind !== 'producer' || !isVariableName(block.label.text)) return [];
    const label = `${block.label.text}.`;
    return textBefore(part, offset).startsWith(label)
      ? partsOf(block).map((path) => ({ label: label + path, kind: 'field' }))
      : [{ label, kind: 'variable', detail: 'PRODUCER', continues: true }];
  });
}

function partsOf(block: ProducerBlock): readonly string[] {
  const words = jsonWords(block.value?.text ?? '');
  const arrays = words.filter(({ text }) => text === '[').map(({ path }) => `${path.map(stepTo).join('')}.`);
  const fields = words.map(({ path }) => path.map(stepTo).join(''));
  const { headers } = readHeaders(propertyOf(block, 'headers')?.value.text ?? '');
  return [
    ...resultParts,
    ...[...new Set(fields)]
      .filter((path) => !arrays.some((array) => path.startsWith(array)))
      .map((path) => `value${path}`),
    ...headers.map(({ key }) => `headers${stepTo(key.text)}`),
  ];
}

function stepTo(name: string): string {
  return /^[\p{L}\p{N}_-]+$/u.test(name) ? `.${name}` : `['${name}']`;
}

function calls(facts: Facts, hasArguments: boolean): readonly Entry[] {
  const entry = (label: string, example: string | undefined): Entry => ({
    label,
    kind: 'function',
    insert: hasArguments ? label : label + (sampleArguments[label] ?? ''),
    detail: example && shortened(example),
  });
  return [
    ...clocks.map(
      ({ text, meaning }): Entry => ({ ...entry(text, exampleOf(`{{${text}}}`, facts)), meaning: [meaning] }),
    ),
    ...Array.from(facts.functions ? examplesOf(facts.functions) : [], ([name, example]) =>
      entry(name, example),
    ),
  ];
}
