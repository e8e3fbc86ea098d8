/**
 * What is to be said about a `.kafka` file: what keeps a block from running, and what silently does
 * something else than it looks like. Topic names are the linter's business.
 */
import { expectationProblems } from './expectation.ts';
import { takenGuards, trailingGuards } from './guards.ts';
import { looseLines, meantHeader } from './looseLines.ts';
import { lostPragma } from './pragmaProblems.ts';
import { type Plan, planConsumer, planProducer } from './record.ts';
import { stepProblems } from './steps.ts';
import { strayLines } from './strayLines.ts';
import {
  type ConsumerBlock,
  changeTo,
  type Examined,
  type KafkaFile,
  type KafkaFileBlock,
  type Problem,
  type ProblemCode,
  type ProducerBlock,
  type Property,
  problem,
  propertyOf,
  shifted,
  type Text,
} from './syntax.ts';
import type { TemplateFunctions } from './template.ts';
import { meantName, readNamedLine } from './typed.ts';
import { valueProblems } from './valueProblems.ts';
import { readHeaders, readPartitions } from './values.ts';
import { variableProblems } from './variables/problems.ts';
import { consumerProperties } from './vocabulary.ts';

/** Problems in the order of the text. With template functions, calls of functions that do not exist, too. */
export function diagnose(file: KafkaFile, functions?: TemplateFunctions): readonly Problem[] {
  const problems: Problem[] = [];
  for (const { start, block } of file.blocks) {
    for (const found of examine(block, functions)) problems.push(shifted(found, start));
  }
  const loose = [
    ...looseLines(file),
    ...takenGuards(file),
    ...trailingGuards(file),
    ...stepProblems(file),
    ...variableProblems(file, functions),
  ];
  return loose.length === 0 ? problems : inOrder([...problems, ...loose]);
}

/** One object for all blocks without problems, which are most. */
let faultless: Examined = { functions: undefined, problems: [] };

/**
 * Problems of a block alone, at their places in it. They are remembered: a block that an edit has not touched
 * is the same object after it, and a large file may be gone through beforehand, piece by piece.
 */
export function examine(block: KafkaFileBlock, functions?: TemplateFunctions): readonly Problem[] {
  const known = block.examined;
  if (known !== undefined && known.functions === functions) {
    return known.problems;
  }
  const found = block.kind === 'producer' ? producerProblems(block, functions) : consumerProblems(block);
  if (found.length === 0) {
    if (faultless.functions !== functions) faultless = { functions, problems: [] };
    block.examined = faultless;
    return faultless.problems;
  }
  const problems = found.length < 2 ? found : inOrder(found);
  block.examined = { functions, problems };
  return problems;
}

/**
 * What goes out with the message, though it looks as if it were not meant to: to be seen before the block is
 * run.
 */
export function sentByMistake(block: KafkaFileBlock): readonly Problem[] {
  const problems = block.examined?.problems ?? examine(block);
  return problems.filter(({ code }) => mistakes.has(code));
}

const mistakes: ReadonlySet<ProblemCode> = new Set([
  'block-not-separated',
  'comment-misplaced',
  'pragma-in-value',
  'property-misplaced',
  'value-quotes',
]);

function inOrder(problems: readonly Problem[]): readonly Problem[] {
  return problems.toSorted((a, b) => a.start - b.start || a.end - b.end);
}

/** True when some template of the file calls a function: only then is loading the functions worth while. */
export function callsFunctions(file: KafkaFile): boolean {
  return /\{\{[a-z]\w{0,99}\./.test(file.text);
}

function producerProblems(
  block: ProducerBlock,
  functions: TemplateFunctions | undefined,
): readonly Problem[] {
  return [
    // A wrong interval only shows when the block is run, as in "Tools for Apache Kafka".
    ...problemsOfPlan(planProducer(block, functions)).filter(({ code }) => code !== 'interval'),
    ...duplicates(block.properties),
    ...headerProblems(propertyOf(block, 'headers')?.value),
    ...strayLines(block),
    ...valueProblems(block),
  ];
}

function consumerProblems(block: ConsumerBlock): readonly Problem[] {
  return [
    ...problemsOfPlan(planConsumer(block)),
    ...block.properties.flatMap(consumerProperty),
    ...duplicates(block.properties),
    ...expectationProblems(block),
    ...emptyPartitions(propertyOf(block, 'partitions')?.value),
  ];
}

function problemsOfPlan(planned: Plan<unknown>): readonly Problem[] {
  return 'plan' in planned ? planned.warnings : planned.problems;
}

function consumerProperty(property: Property): readonly Problem[] {
  const { name, colon } = property;
  const lost = lostPragma({
    start: property.start,
    end: name.end,
    text: ' '.repeat(name.start - property.start) + name.text,
  });
  if (lost !== undefined) return [lost];
  if (colon === undefined) {
    const header = meantHeader(name);
    const template = 'Missing ":" after "{0}".';
    return [
      header ?? {
        ...problem('property-colon', 'error', name, template, name.text),
        ...colonFix(name),
        ...(readNamedLine(name.text) && fixOf(name)),
      },
    ];
  }
  if (name.text === '') {
    return [problem('property-name', 'error', property, 'Write the name of a property before ":".')];
  }
  return consumerProperties.some((known) => known === name.text)
    ? []
    : [
        {
          ...problem('property-unknown', 'warning', name, 'Unknown property "{0}".', name.text),
          ...fixOf(name),
        },
      ];
}

/** The property that is meant by `Topic`, `topic：a` or `form = latest`. */
function fixOf({ text, start, end }: Text): Pick<Problem, 'fix'> {
  const named = readNamedLine(text);
  const meant = meantName(named?.name ?? text, consumerProperties)?.name;
  if (meant === undefined) return {};
  const newText = named === undefined ? meant : `${meant}:`;
  const span = { start, end: named === undefined ? end : start + named.end };
  return { fix: changeTo(span, newText) };
}

/** For `from` and `from earliest`. */
function colonFix({ text, start }: Text): Pick<Problem, 'fix'> {
  const [word = ''] = text.split(/\s/, 1);
  const meant = meantName(word, consumerProperties)?.name;
  return meant === undefined ? {} : { fix: changeTo({ start, end: start + word.length }, `${meant}:`) };
}

function duplicates(properties: readonly Property[]): readonly Problem[] {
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
      problem(
        'property-duplicate',
        'warning',
        name,
        'Duplicate property "{0}": the last one is used.',
        name.text,
      ),
    );
}

function headerProblems(headers: Text | undefined): readonly Problem[] {
  if (headers === undefined) {
    return [];
  }
  const template = 'Header "{0}" is ignored because it has no "=". Write it as name=value.';
  return readHeaders(headers.text).dropped.map((text) =>
    shifted(problem('header', 'warning', text, template, text.text), headers.start),
  );
}

function emptyPartitions(partitions: Text | undefined): readonly Problem[] {
  const read =
    partitions === undefined || partitions.text === '' ? undefined : readPartitions(partitions.text);
  return partitions !== undefined && read !== undefined && 'value' in read && read.value.length === 0
    ? [
        problem(
          'partitions',
          'warning',
          partitions,
          '"{0}" does not select any partition. Write ranges from low to high, such as 0-2.',
          partitions.text,
        ),
      ]
    : [];
}
