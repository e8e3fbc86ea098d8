/**
 * Computes the diagnostics of a `.kafka` file: errors that prevent a block from running, and warnings about
 * text that does not do what it appears to do. The linter checks topic names separately.
 */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { expectationProblems } from './expectation.ts';
import { findCutValue } from './findCutValue.ts';
import { findMergeConflicts } from './findMergeConflicts.ts';
import { misattachedGuardProblems, trailingGuardProblems } from './guards.ts';
import { jsonFormatProblems } from './jsonFormatProblems.ts';
import { checkMistypedHeader, orphanLineProblems } from './orphanLines.ts';
import { type PlanResult, planConsumer, planProducer } from './plan.ts';
import { checkMalformedPragma } from './pragmaProblems.ts';
import { stepProblems } from './steps.ts';
import { strayLineProblems } from './strayLines.ts';
import {
  type BlockDiagnostics,
  type BlockProperty,
  type ConsumerBlock,
  createProblem,
  findProperty,
  type KafkaFile,
  type KafkaFileBlock,
  type KafkaFileProblem,
  type ProblemCode,
  type ProducerBlock,
  replacementFix,
  shiftProblem,
  type TextSpan,
} from './syntax.ts';
import type { TemplateFunctions } from './template.ts';
import { readNamedLine } from './typos.ts';
import { valueProblems } from './valueProblems.ts';
import { readHeaders, readPartitions } from './values.ts';
import { variableProblems } from './variables/problems.ts';
import { consumerProperties } from './vocabulary.ts';

/**
 * Returns all problems in text order. If `functions` is passed, calls to unknown template functions are also
 * reported.
 */
export function findFileProblems(
  file: KafkaFile,
  functions?: TemplateFunctions,
): readonly KafkaFileProblem[] {
  const problems: KafkaFileProblem[] = [];
  for (const { start, block } of file.blocks) {
    for (const problem of findBlockProblems(block, functions)) problems.push(shiftProblem(problem, start));
  }
  const fileProblems = [
    ...findMergeConflicts(file.text),
    ...file.blocks.flatMap((block) => findCutValue(file, block) ?? []),
    ...orphanLineProblems(file),
    ...misattachedGuardProblems(file),
    ...trailingGuardProblems(file),
    ...stepProblems(file),
    ...variableProblems(file, functions),
  ];
  return fileProblems.length === 0 ? problems : sortByPosition([...problems, ...fileProblems]);
}

/** A shared empty result. All blocks without problems use it, which saves allocations. */
let noProblems: BlockDiagnostics = { functions: undefined, problems: [] };

/**
 * Returns the problems of one block, with offsets relative to the block. The result is cached on the block
 * object, which is reused after an edit elsewhere in the file. The cache also lets the editor check a large
 * file incrementally.
 */
export function findBlockProblems(
  block: KafkaFileBlock,
  functions?: TemplateFunctions,
): readonly KafkaFileProblem[] {
  const name = block.diagnostics;
  if (name !== undefined && name.functions === functions) {
    return name.problems;
  }
  const unsorted = block.kind === 'producer' ? producerProblems(block, functions) : consumerProblems(block);
  if (unsorted.length === 0) {
    if (noProblems.functions !== functions) noProblems = { functions, problems: [] };
    block.diagnostics = noProblems;
    return noProblems.problems;
  }
  const problems = unsorted.length < 2 ? unsorted : sortByPosition(unsorted);
  block.diagnostics = { functions, problems };
  return problems;
}

/**
 * Returns the warnings about text that is probably sent with the message by accident. The user should see
 * them before running the block.
 */
export function findAccidentalContent(block: KafkaFileBlock): readonly KafkaFileProblem[] {
  const problems = block.diagnostics?.problems ?? findBlockProblems(block);
  return problems.filter(({ code }) => accidentalContentCodes.has(code));
}

const accidentalContentCodes: ReadonlySet<ProblemCode> = new Set([
  'block-not-separated',
  'comment-misplaced',
  'pragma-in-value',
  'property-misplaced',
  'value-quotes',
]);

function sortByPosition(problems: readonly KafkaFileProblem[]): readonly KafkaFileProblem[] {
  return problems.toSorted((a, b) => a.start - b.start || a.end - b.end);
}

/**
 * Returns true if a template in the file calls a function. Callers load the template functions only in that
 * case.
 */
export function callsFunctions(file: KafkaFile): boolean {
  return /\{\{[a-z]\w{0,99}\./.test(file.text);
}

function producerProblems(
  block: ProducerBlock,
  functions: TemplateFunctions | undefined,
): readonly KafkaFileProblem[] {
  return [
    // An invalid interval is only reported when the block runs, as in "Tools for Apache Kafka".
    ...planProblems(planProducer(block, functions)).filter(({ code }) => code !== 'interval'),
    ...duplicateProblems(block.properties),
    ...headerProblems(findProperty(block, 'headers')?.value),
    ...strayLineProblems(block),
    ...valueProblems(block),
    ...jsonFormatProblems(block, functions),
  ];
}

function consumerProblems(block: ConsumerBlock): readonly KafkaFileProblem[] {
  return [
    ...planProblems(planConsumer(block)),
    ...block.properties.flatMap(checkConsumerProperty),
    ...duplicateProblems(block.properties),
    ...expectationProblems(block),
    ...emptyPartitionProblems(findProperty(block, 'partitions')?.value),
  ];
}

function planProblems(planResult: PlanResult<unknown>): readonly KafkaFileProblem[] {
  return 'plan' in planResult ? planResult.warnings : planResult.problems;
}

function checkConsumerProperty(property: BlockProperty): readonly KafkaFileProblem[] {
  const { name, colon } = property;
  const malformed = checkMalformedPragma({
    start: property.start,
    end: name.end,
    text: ' '.repeat(name.start - property.start) + name.text,
  });
  if (malformed !== undefined) return [malformed];
  if (colon === undefined) {
    const header = checkMistypedHeader(name);
    const template = 'Missing ":" after "{0}".';
    return [
      header ?? {
        ...createProblem('property-colon', 'error', name, template, name.text),
        ...colonFix(name),
        ...(readNamedLine(name.text) && propertyNameFix(name)),
      },
    ];
  }
  if (name.text === '') {
    return [createProblem('property-name', 'error', property, 'Write the name of a property before ":".')];
  }
  return consumerProperties.some((propertyName) => propertyName === name.text)
    ? []
    : [
        {
          ...createProblem('property-unknown', 'warning', name, 'Unknown property "{0}".', name.text),
          ...propertyNameFix(name),
        },
      ];
}

/** Returns a fix for a mistyped property name, such as `Topic`, `topic：a` or `form = latest`. */
function propertyNameFix({ text, start, end }: TextSpan): Pick<KafkaFileProblem, 'fix'> {
  const namedLine = readNamedLine(text);
  const intended = findSimilarName(namedLine?.name ?? text, consumerProperties)?.name;
  if (intended === undefined) return {};
  const newText = namedLine === undefined ? intended : `${intended}:`;
  const span = { start, end: namedLine === undefined ? end : start + namedLine.end };
  return { fix: replacementFix(span, newText) };
}

/** Returns a fix that adds the missing colon in lines such as `from` and `from earliest`. */
function colonFix({ text, start }: TextSpan): Pick<KafkaFileProblem, 'fix'> {
  const [word = ''] = text.split(/\s/, 1);
  const intended = findSimilarName(word, consumerProperties)?.name;
  return intended === undefined
    ? {}
    : { fix: replacementFix({ start, end: start + word.length }, `${intended}:`) };
}

function duplicateProblems(properties: readonly BlockProperty[]): readonly KafkaFileProblem[] {
  if (properties.length < 2 || new Set(properties.map(({ name }) => name.text)).size === properties.length) {
    return [];
  }
  const counts = new Map<string, number>();
  for (const { name } of properties) {
    counts.set(name.text, (counts.get(name.text) ?? 0) + 1);
  }
  return properties
    .filter(({ name }) => name.text !== '' && (counts.get(name.text) ?? 0) > 1)
    .map(({ name }) =>
      createProblem(
        'property-duplicate',
        'warning',
        name,
        'Duplicate property "{0}". Remove all but one.',
        name.text,
      ),
    );
}

function headerProblems(headers: TextSpan | undefined): readonly KafkaFileProblem[] {
  if (headers === undefined) {
    return [];
  }
  const template = 'Header "{0}" is ignored because it has no "=". Write it as name=value.';
  return readHeaders(headers.text).dropped.map((text) =>
    shiftProblem(createProblem('header', 'warning', text, template, text.text), headers.start),
  );
}

function emptyPartitionProblems(partitions: TextSpan | undefined): readonly KafkaFileProblem[] {
  const parsed =
    partitions === undefined || partitions.text === '' ? undefined : readPartitions(partitions.text);
  return partitions !== undefined && parsed !== undefined && 'value' in parsed && parsed.value.length === 0
    ? [
        createProblem(
          'partitions',
          'warning',
          partitions,
          '"{0}" does not select any partition. Write ranges from low to high, such as 0-2.',
          partitions.text,
        ),
      ]
    : [];
}
