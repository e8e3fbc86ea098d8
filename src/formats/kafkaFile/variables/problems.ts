/**
 * Reports the variable problems that can be detected before a file runs. Offsets are relative to the file.
 */

import { findSimilarName } from '../../../base/text/findSimilarName.ts';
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
import { definitionsAt, pragmasAt, producerBlockStartsByName, readDefinition } from './definitions.ts';
import { mayBeText, mayHaveVariables, type VariableReference } from './reference.ts';
import { findRowFile } from './rows.ts';
import { unknownReferenceProblem } from './substitute.ts';

interface VariableUse extends VariableReference {
  /** The block that contains the use. Undefined at the top of the file. */
  readonly positionedBlock: PositionedBlock | undefined;
  readonly usage: 'definition' | 'withRow' | 'other';
}

/** Returns the problems that do not depend on the cluster. */
export function variableProblems(
  file: KafkaFile,
  functions?: TemplateFunctions,
): readonly KafkaFileProblem[] {
  if (!mayHaveVariables(file.text)) return [];
  const definitionProblems = sectionsWithVariables(file)
    .flatMap((positionedBlock) => ownDefinitions(file, positionedBlock))
    .flatMap((result) => {
      if ('problem' in result) return [result.problem];
      const { text, start } = result.value.value;
      const template = parseTemplate(text, true);
      return [...template.problems, ...(functions ? unknownCallProblems(template, functions) : [])].map(
        (item) => shiftProblem(item, start),
      );
    });
  const useProblems = usesIn(file).flatMap((use) => {
    const { name, path, usage } = use;
    if (name === 'row') return usage === 'withRow' ? [] : [unknownReferenceProblem(use)];
    if (name === 'env') return path.length === 1 ? [] : [unknownReferenceProblem(use)];
    if (path.length === 0 || producerBlockStartsByName(file).has(name)) return [];
    const problem = withFix(unknownReferenceProblem(use), use, name, [
      ...producerBlockStartsByName(file).keys(),
    ]);
    return [mayBeText(use) ? { ...problem, severity: 'warning' as const } : problem];
  });
  return [...definitionProblems, ...useProblems];
}

/**
 * Reports undefined variables. They are only warnings, because another cluster or `--var` may define them.
 * @param externalNames The variables that are defined outside the file.
 */
export function undefinedVariableProblems(
  file: KafkaFile,
  externalNames: readonly string[],
): readonly KafkaFileProblem[] {
  return usesIn(file).flatMap((use) => {
    const { name, path, positionedBlock, usage, start } = use;
    if (path.length > 0 || name === 'row' || name === 'env') return [];
    const visibleDefinitions = definitionsAt(file, positionedBlock).filter(
      ({ value }) => usage !== 'definition' || value.end <= start,
    );
    const names = [...externalNames, ...visibleDefinitions.map((item) => item.name.text)];
    if (names.includes(name)) return [];
    const template = '"{0}" is not a defined variable, so it is published as plain text.';
    const problem = mayBeText(use)
      ? createProblem('variable', 'warning', use, template, name)
      : unknownReferenceProblem(use);
    return [withFix({ ...problem, severity: 'warning' }, use, name, names)];
  });
}

/** Reports `{{row.x}}` if the block's data file has no such column. */
export function unknownColumnProblems(
  positionedBlock: PositionedBlock,
  columns: readonly string[],
): readonly KafkaFileProblem[] {
  return usesInBlock(positionedBlock).flatMap((use) => {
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
  problem: KafkaFileProblem,
  { start, end, source }: VariableReference,
  typed: string,
  names: readonly string[],
): KafkaFileProblem {
  const intended = findSimilarName(typed, names)?.name;
  if (intended === undefined || /\s/.test(intended) || end - start !== `{{${source}}}`.length) return problem;
  const newText = `{{${source.replace(typed, () => intended)}}}`;
  return { ...problem, fix: replacementFix({ start, end }, newText) };
}

/**
 * Returns the sections of the file that may define or use variables. A section is a block, or undefined for
 * the text above the first block.
 */
function sectionsWithVariables({ text, blocks }: KafkaFile): readonly (PositionedBlock | undefined)[] {
  return [
    undefined,
    ...blocks.filter(({ end }, index) => mayHaveVariables(text.slice(blocks[index - 1]?.end, end))),
  ];
}

function ownDefinitions(file: KafkaFile, positionedBlock: PositionedBlock | undefined) {
  const inheritedCount = positionedBlock === undefined ? 0 : pragmasAt(file, undefined, 'var').length;
  return pragmasAt(file, positionedBlock, 'var').slice(inheritedCount).map(readDefinition);
}

function usesIn(file: KafkaFile): readonly VariableUse[] {
  if (!mayHaveVariables(file.text)) return [];
  return sectionsWithVariables(file).flatMap((positionedBlock) => [
    ...ownDefinitions(file, positionedBlock).flatMap((result) =>
      'value' in result ? usesInText(result.value.value, positionedBlock, 'definition') : [],
    ),
    ...(positionedBlock === undefined ? [] : usesInBlock(positionedBlock)),
  ]);
}

function usesInBlock(positionedBlock: PositionedBlock): readonly VariableUse[] {
  const { block, start } = positionedBlock;
  const uses = (usage: VariableUse['usage'], texts: readonly (TextSpan | undefined)[]) =>
    texts.flatMap((text) =>
      text === undefined ? [] : usesInText(shiftSpan(text, start), positionedBlock, usage),
    );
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
    ...uses(findRowFile(block) ? 'withRow' : 'other', [value]),
  ];
}

function usesInText(
  text: TextSpan,
  positionedBlock: PositionedBlock | undefined,
  usage: VariableUse['usage'],
): readonly VariableUse[] {
  return parseTemplate(text.text, true).calls.flatMap((call) => {
    if (call.kind !== 'reference') return [];
    const { start, end } = isVerbatim(text) ? shiftSpan(call, text.start) : text;
    return [{ ...call, start, end, positionedBlock, usage }];
  });
}
