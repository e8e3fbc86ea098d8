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
import {
  definitionsAt,
  ownDefinitions,
  ownPragmas,
  producerBlockStartsByName,
  readDefinition,
} from './definitions.ts';
import { mayBeText, mayHaveVariables, type VariableReference } from './reference.ts';
import { findRowFile } from './rows.ts';
import { unknownReferenceProblem } from './substitute.ts';

interface VariableUse extends VariableReference {
  /** The block that contains the use. Undefined at the top of the file. */
  readonly positionedBlock: PositionedBlock | undefined;
  readonly usage: 'definition' | 'withRow' | 'other';
}

/** Only this many unknown names of a file get a quick fix, because each is compared with all known names. */
const maxFixes = 100;

/** Returns the problems that do not depend on the cluster. */
export function variableProblems(
  file: KafkaFile,
  functions?: TemplateFunctions,
): readonly KafkaFileProblem[] {
  if (!mayHaveVariables(file.text)) return [];
  const definitionProblems = sectionsWithVariables(file)
    .flatMap((positionedBlock) => ownPragmas(file, positionedBlock, 'var').map(readDefinition))
    .flatMap((result) => {
      if ('problem' in result) return [result.problem];
      const { text, start } = result.value.value;
      const template = parseTemplate(text, true);
      return [...template.problems, ...(functions ? unknownCallProblems(template, functions) : [])].map(
        (item) => shiftProblem(item, start),
      );
    });
  const producers = producerBlockStartsByName(file);
  const invalidUses = sectionsWithVariables(file)
    .flatMap((positionedBlock) => usesInSection(file, positionedBlock))
    .filter(({ name, path, usage }) => {
      if (name === 'row') return usage !== 'withRow';
      if (name === 'env') return path.length !== 1;
      return path.length > 0 && !producers.has(name);
    });
  const useProblems = invalidUses.map((use, index): KafkaFileProblem => {
    const problem = unknownReferenceProblem(use);
    if (use.name === 'row' || use.name === 'env') return problem;
    const fixable = index < maxFixes ? withFix(problem, use, use.name, [...producers.keys()]) : problem;
    return mayBeText(use) ? { ...fixable, severity: 'warning' } : fixable;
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
  if (!mayHaveVariables(file.text)) return [];
  const external = new Set([...externalNames, 'row', 'env']);
  const inherited = findDefinitionEnds(file, undefined);
  const undefinedUses = sectionsWithVariables(file).flatMap((positionedBlock) => {
    const own = findDefinitionEnds(file, positionedBlock);
    return usesInSection(file, positionedBlock).filter((use) => {
      if (use.path.length > 0 || external.has(use.name)) return false;
      const end = inherited.get(use.name) ?? own.get(use.name);
      return end === undefined || !canSee(use, end);
    });
  });
  return undefinedUses.map((use, index) => {
    const template = '"{0}" is not a defined variable, so it is published as plain text.';
    const problem: KafkaFileProblem = mayBeText(use)
      ? createProblem('variable', 'warning', use, template, use.name)
      : { ...unknownReferenceProblem(use), severity: 'warning' };
    if (index >= maxFixes) return problem;
    const visible = definitionsAt(file, use.positionedBlock).filter(({ value }) => canSee(use, value.end));
    return withFix(problem, use, use.name, [...externalNames, ...visible.map(({ name }) => name.text)]);
  });
}

/** Maps each name that a section defines to the end of its first definition. */
function findDefinitionEnds(
  file: KafkaFile,
  positionedBlock: PositionedBlock | undefined,
): ReadonlyMap<string, number> {
  const definitions = ownDefinitions(file, positionedBlock);
  return new Map(definitions.toReversed().map(({ name, value }) => [name.text, value.end]));
}

/** A definition can only use earlier definitions. */
function canSee({ usage, start }: VariableUse, definitionEnd: number): boolean {
  return usage !== 'definition' || definitionEnd <= start;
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

function usesInSection(
  file: KafkaFile,
  positionedBlock: PositionedBlock | undefined,
): readonly VariableUse[] {
  return [
    ...ownDefinitions(file, positionedBlock).flatMap(({ value }) =>
      usesInText(value, positionedBlock, 'definition'),
    ),
    ...(positionedBlock === undefined ? [] : usesInBlock(positionedBlock)),
  ];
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
