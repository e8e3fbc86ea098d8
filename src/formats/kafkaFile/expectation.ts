/**
 * Reads the expectation of a CONSUMER block from pragmas such as `-- @expect:`. Expressions are returned as
 * text. The code in `run/` compiles them.
 */
import { readDuration } from './steps.ts';
import {
  createProblem,
  findPragma,
  type KafkaFileBlock,
  type KafkaFileProblem,
  type Pragma,
  shiftProblem,
  type TextSpan,
} from './syntax.ts';

export interface Expectation {
  /** A message matches if all expressions are true for it. */
  readonly expressions: readonly TextSpan[];
  /** The exact number of messages that must match. Undefined means at least one. */
  readonly count: number | undefined;
  readonly withinMs: number;
  readonly group: TextSpan | undefined;
}

const defaultWithinMs = 5_000;
const countPragmas: readonly string[] = ['expect-count', 'expect-none'];

export function isExpectation({ name }: Pragma): boolean {
  return name.text === 'expect' || countPragmas.includes(name.text);
}

export function hasExpectation(block: KafkaFileBlock): boolean {
  return block.kind === 'consumer' && block.pragmas.some(isExpectation);
}

/**
 * Reads the expectation of a block. The caller must first check that the block has an expectation and that
 * `expectationProblems` reports nothing.
 */
export function readExpectation(block: KafkaFileBlock): Expectation {
  const countPragma = block.pragmas.find(({ name }) => countPragmas.includes(name.text));
  const within = readDuration(findPragma(block, 'within')?.value.text ?? '');
  const group = findPragma(block, 'group')?.value;
  return {
    expressions: block.pragmas.filter(({ name }) => name.text === 'expect').map(({ value }) => value),
    count: countPragma && (countPragma.name.text === 'expect-none' ? 0 : Number(countPragma.value.text)),
    withinMs: 'value' in within ? within.value : defaultWithinMs,
    group: group?.text === '' ? block.label : group,
  };
}

export function expectationProblems(block: KafkaFileBlock): readonly KafkaFileProblem[] {
  const template = '"@{0}" is the second count in this block. Keep one @expect-count or @expect-none.';
  const [, ...duplicates] = block.pragmas.filter(({ name }) => countPragmas.includes(name.text));
  return [
    ...block.pragmas.flatMap((pragma) => checkPragma(pragma, block) ?? []),
    ...duplicates.map((pragma) => createProblem('pragma', 'error', pragma, template, pragma.name.text)),
  ];
}

function checkPragma(pragma: Pragma, block: KafkaFileBlock): KafkaFileProblem | undefined {
  const { name, value } = pragma;
  const errorUnless = (isValid: boolean, template: string, text: string): KafkaFileProblem | undefined =>
    isValid ? undefined : createProblem('pragma', 'error', pragma, template, text);
  switch (name.text) {
    case 'expect':
      return errorUnless(
        value.text !== '',
        'Write a condition after "@expect:", such as {0}.',
        'value.status == "PAID"',
      );
    case 'expect-count':
      return errorUnless(
        /^\d{1,9}$/.test(value.text),
        '"{0}" is not a valid count. Use 0 or a higher whole number.',
        value.text,
      );
    case 'expect-none':
      return errorUnless(
        value.text === '',
        '"@expect-none" takes no value. Write "-- @expect: {0}" on its own line.',
        value.text,
      );
    case 'group':
      return errorUnless(
        value.text !== '' || block.label.text !== '',
        'Write the name of a consumer group after "@{0}:".',
        name.text,
      );
    case 'within': {
      const duration = readDuration(value.text);
      if ('problem' in duration) return shiftProblem(duration.problem, value.start);
      const template =
        '"@{0}" has no effect because the block has no expectation. Add "-- @expect:", or remove the line.';
      return hasExpectation(block)
        ? undefined
        : createProblem('pragma-unused', 'warning', name, template, name.text);
    }
    default:
      return undefined;
  }
}
