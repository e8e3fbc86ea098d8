/**
 * What a CONSUMER block expects, as its pragmas say it. The expressions stay text here: `run/` compiles them.
 */
import { readDuration } from './steps.ts';
import {
  type KafkaFileBlock,
  type Pragma,
  type Problem,
  pragmaOf,
  problem,
  shifted,
  type Text,
} from './syntax.ts';

export interface Expectation {
  /** A message matches when all are true of it. */
  readonly expressions: readonly Text[];
  /** Exactly so many must match; undefined = at least one. */
  readonly count: number | undefined;
  readonly withinMs: number;
  readonly group: Text | undefined;
}

const usualWithinMs = 5_000;
const counting: readonly string[] = ['expect-count', 'expect-none'];

export function isExpectation({ name }: Pragma): boolean {
  return name.text === 'expect' || counting.includes(name.text);
}

export function expects(block: KafkaFileBlock): boolean {
  return block.kind === 'consumer' && block.pragmas.some(isExpectation);
}

/** Of a block that `expects`, and has no `expectationProblems`. */
export function expectationOf(block: KafkaFileBlock): Expectation {
  const counted = block.pragmas.find(({ name }) => counting.includes(name.text));
  const within = readDuration(pragmaOf(block, 'within')?.value.text ?? '');
  const group = pragmaOf(block, 'group')?.value;
  return {
    expressions: block.pragmas.filter(({ name }) => name.text === 'expect').map(({ value }) => value),
    count: counted && (counted.name.text === 'expect-none' ? 0 : Number(counted.value.text)),
    withinMs: 'value' in within ? within.value : usualWithinMs,
    group: group?.text === '' ? block.label : group,
  };
}

export function expectationProblems(block: KafkaFileBlock): readonly Problem[] {
  const template = '"@{0}" is the second count in this block. Keep one @expect-count or @expect-none.';
  const [, ...more] = block.pragmas.filter(({ name }) => counting.includes(name.text));
  return [
    ...block.pragmas.flatMap((pragma) => problemOf(pragma, block) ?? []),
    ...more.map((pragma) => problem('pragma', 'error', pragma, template, pragma.name.text)),
  ];
}

function problemOf(pragma: Pragma, block: KafkaFileBlock): Problem | undefined {
  const { name, value } = pragma;
  const unless = (isRight: boolean, template: string, text: string): Problem | undefined =>
    isRight ? undefined : problem('pragma', 'error', pragma, template, text);
  switch (name.text) {
    case 'expect':
      return unless(
        value.text !== '',
        'Write a condition after "@expect:", such as {0}.',
        'value.status == "PAID"',
      );
    case 'expect-count':
      return unless(
        /^\d{1,9}$/.test(value.text),
        '"{0}" is not a valid count. Use 0 or a higher whole number.',
        value.text,
      );
    case 'expect-none':
      return unless(
        value.text === '',
        '"@expect-none" takes no value. Write "-- @expect: {0}" on its own line.',
        value.text,
      );
    case 'group':
      return unless(
        value.text !== '' || block.label.text !== '',
        'Write the name of a consumer group after "@{0}:".',
        name.text,
      );
    case 'within': {
      const read = readDuration(value.text);
      if ('problem' in read) return shifted(read.problem, value.start);
      const template =
        '"@{0}" has no effect because the block has no expectation. Add "-- @expect:", or remove the line.';
      return expects(block) ? undefined : problem('pragma-unused', 'warning', name, template, name.text);
    }
    default:
      return undefined;
  }
}
