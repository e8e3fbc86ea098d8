/**
 * What is wrong with the variables of a file, as far as that can be told before it runs. Offsets count in the
 * file.
 */
import { readProducerFields } from '../producerFields.ts';
import {
  createProblem,
  findPragma,
  isVerbatim,
  type KafkaFile,
  type KafkaFileProblem,
  type PositionedBlock,
  replacementFix,
  shiftProblem,
  shiftSpan,
  type TextSpan,
} from '../syntax.ts';
import { parseTemplate, type TemplateFunctions, unknownCallProblems } from '../template.ts';
import { findSimilarName } from '../typos.ts';
import { definitionsAt, pragmasAt, producerOffsetsByName, readDefinition } from './definitions.ts';
import { unknownName } from './fill.ts';
import { mayBeText, mayHaveVariables, type Reference } from './reference.ts';
import { rowFileOf } from './rows.ts';

interface Use extends Reference {
  /** undefined at the top of the file. */
  readonly at: PositionedBlock | undefined;
  readonly place: 'definition' | 'withRow' | 'other';
}

/** What is wrong on every cluster. */
export function variableProblems(
  file: KafkaFile,
  functions?: TemplateFunctions,
): readonly KafkaFileProblem[] {
  if (!mayHaveVariables(file.text)) return [];
  const ofDefinitions = partsOf(file)
    .flatMap((at) => ownDefinitions(file, at))
    .flatMap((read) => {
      if ('problem' in read) return [read.problem];
      const { text, start } = read.value.value;
      const template = parseTemplate(text, true);
      return [...template.problems, ...(functions ? unknownCallProblems(template, functions) : [])].map(
        (one) => shiftProblem(one, start),
      );
    });
  const ofUses = usesIn(file).flatMap((use) => {
    const { name, path, place } = use;
    if (name === 'row') return place === 'withRow' ? [] : [unknownName(use)];
    if (name === 'env') return path.length === 1 ? [] : [unknownName(use)];
    if (path.length === 0 || producerOffsetsByName(file).has(name)) return [];
    const found = withFix(unknownName(use), use, name, [...producerOffsetsByName(file).keys()]);
    return [mayBeText(use) ? { ...found, severity: 'warning' as const } : found];
  });
  return [...ofDefinitions, ...ofUses];
}

/**
 * Warnings, since another cluster or `--var` may define them.
 * @param given the names that come from outside the file
 */
export function undefinedVariables(file: KafkaFile, given: readonly string[]): readonly KafkaFileProblem[] {
  return usesIn(file).flatMap((use) => {
    const { name, path, at, place, start } = use;
    if (path.length > 0 || name === 'row' || name === 'env') return [];
    const visible = definitionsAt(file, at).filter(
      ({ value }) => place !== 'definition' || value.end <= start,
    );
    const names = [...given, ...visible.map((one) => one.name.text)];
    if (names.includes(name)) return [];
    const template = '"{0}" is not a defined variable, so it is published as plain text.';
    const found = mayBeText(use)
      ? createProblem('variable', 'warning', use, template, name)
      : unknownName(use);
    return [withFix({ ...found, severity: 'warning' }, use, name, names)];
  });
}

/** `{{row.x}}` in a block whose file has no such column. */
export function unknownColumns(at: PositionedBlock, columns: readonly string[]): readonly KafkaFileProblem[] {
  return usesInBlock(at).flatMap((use) => {
    const [column] = use.path;
    if (use.name !== 'row' || column === undefined || columns.length === 0 || columns.includes(column))
      return [];
    const template = 'The first row has no column "{0}". Columns: {1}.';
    return [
      withFix(
        createProblem('variable', 'error', use, template, column, columns.join(', ')),
        use,
        column,
        columns,
      ),
    ];
  });
}

function withFix(
  found: KafkaFileProblem,
  { start, end, written }: Reference,
  typed: string,
  names: readonly string[],
): KafkaFileProblem {
  const meant = findSimilarName(typed, names)?.name;
  if (meant === undefined || /\s/.test(meant) || end - start !== `{{${written}}}`.length) return found;
  const newText = `{{${written.replace(typed, () => meant)}}}`;
  return { ...found, fix: replacementFix({ start, end }, newText) };
}

/** The top of the file, and the blocks that are worth reading. */
function partsOf({ text, blocks }: KafkaFile): readonly (PositionedBlock | undefined)[] {
  return [
    undefined,
    ...blocks.filter(({ end }, index) => mayHaveVariables(text.slice(blocks[index - 1]?.end, end))),
  ];
}

function ownDefinitions(file: KafkaFile, at: PositionedBlock | undefined) {
  const inherited = at === undefined ? 0 : pragmasAt(file, undefined, 'var').length;
  return pragmasAt(file, at, 'var').slice(inherited).map(readDefinition);
}

function usesIn(file: KafkaFile): readonly Use[] {
  if (!mayHaveVariables(file.text)) return [];
  return partsOf(file).flatMap((at) => [
    ...ownDefinitions(file, at).flatMap((read) =>
      'value' in read ? usesInText(read.value.value, at, 'definition') : [],
    ),
    ...(at === undefined ? [] : usesInBlock(at)),
  ]);
}

function usesInBlock(at: PositionedBlock): readonly Use[] {
  const { block, start } = at;
  const uses = (place: Use['place'], texts: readonly (TextSpan | undefined)[]) =>
    texts.flatMap((text) => (text === undefined ? [] : usesInText(shiftSpan(text, start), at, place)));
  if (block.kind === 'consumer') {
    const lines = [
      ...block.properties,
      ...block.pragmas.filter(({ name }) => ['expect', 'group'].includes(name.text)),
    ];
    return uses('other', [block.label, ...lines.map(({ value }) => value)]);
  }
  const { topic, partition, timestamp, key, headers, value } = readProducerFields(block, () => undefined);
  return [
    ...uses('other', [topic, partition, timestamp]),
    ...uses(findPragma(block, 'messages') ? 'withRow' : 'other', [
      key,
      ...headers.map((header) => header.value),
    ]),
    ...uses(rowFileOf(block) ? 'withRow' : 'other', [value]),
  ];
}

function usesInText(text: TextSpan, at: PositionedBlock | undefined, place: Use['place']): readonly Use[] {
  return parseTemplate(text.text, true).calls.flatMap((call) => {
    if (call.kind !== 'reference') return [];
    const { start, end } = isVerbatim(text) ? shiftSpan(call, text.start) : text;
    return [{ ...call, start, end, at, place }];
  });
}
