/** The compatibility rules for bounds, strings, numbers, `enum` and `const`. */
import { printJson } from '../../exactJson.ts';
import { bounds } from '../subschema.ts';
import { equalityKey, isMultiple } from '../values.ts';
import { type Finding, keywordAdded, type RuleContext } from './rule.ts';
import type { Shape } from './shape.ts';

const maxListedValues = 10;

/** Compares each bound only with the same keyword: `minimum` is not compared with `exclusiveMinimum`. */
export function* compareBounds(reader: Shape, writer: Shape): Iterable<Finding> {
  const keywords = bounds.filter(({ type }) => type === reader.kind).map(({ keyword }) => keyword);
  if (reader.kind === 'array') keywords.push('minContains', 'maxContains');
  for (const keyword of keywords) {
    const [limit, writerLimit] = [reader, writer].map((shape) => readBound(shape, keyword));
    if (limit === undefined) continue;
    const isMinimum = /min/i.test(keyword);
    if (writerLimit !== undefined && (isMinimum ? limit <= writerLimit : limit >= writerLimit)) continue;
    yield {
      type: 'BOUND_NARROWED',
      message: `"${keyword}" is ${limit} for the reader, and ${writerLimit ?? 'not set'} for the writer. The reader's limit must not be stricter.`,
    };
  }
}

function readBound(shape: Shape, keyword: string): number | bigint | undefined {
  const node = shape.written(keyword);
  const limit = node?.type === 'number' ? node.value : undefined;
  if (!keyword.endsWith('Contains')) return limit;
  if (shape.isLegacy) return shape.isWhole ? limit : undefined;
  if (!shape.comparesNewKeywords || shape.written('contains') === undefined) return undefined;
  return limit ?? (keyword === 'minContains' ? 1 : undefined);
}

export function* compareStrings(reader: Shape, writer: Shape): Iterable<Finding> {
  const [pattern, writerPattern] = [reader, writer].map(({ schema }) => schema.strings('pattern')[0]);
  if (pattern === undefined || pattern === writerPattern) return;
  yield writerPattern === undefined
    ? keywordAdded('PATTERN_ADDED', '"pattern"')
    : {
        type: 'PATTERN_CHANGED',
        message: `"pattern" is ${pattern} for the reader, and ${writerPattern} for the writer. Use the same pattern, or none in the reader.`,
      };
}

export function* compareNumbers(reader: Shape, writer: Shape): Iterable<Finding> {
  if (reader.typeName === 'integer' && writer.typeName !== 'integer') {
    yield { type: 'TYPE_NARROWED', message: 'number cannot be read as integer. Use number in the reader.' };
  }
  const [step, writerStep] = [reader, writer].map(({ schema }) => schema.values.get('multipleOf'));
  if (step?.type !== 'number') return;
  if (writerStep?.type !== 'number') {
    yield keywordAdded('MULTIPLE_OF_ADDED', '"multipleOf"');
  } else if (!isMultiple(writerStep, step)) {
    yield {
      type: 'MULTIPLE_OF_CHANGED',
      message: `"multipleOf" is ${step.text} for the reader, and ${writerStep.text} for the writer. The reader's number must divide the writer's.`,
    };
  }
}

/** Compares two `enum` or two `const` keywords. */
export function* compareChoices(reader: Shape, writer: Shape, { budget }: RuleContext): Iterable<Finding> {
  const choicesOf = ({ schema, kind }: Shape) => {
    const constant = kind === 'const' && schema.values.get('const');
    const choices = new Map(
      (constant ? [constant] : schema.items('enum')).map((choice) => [equalityKey(choice), choice]),
    );
    budget.spend([...choices.keys()].join().length / 10);
    return choices;
  };
  const allowed = choicesOf(reader);
  const missing = [...choicesOf(writer)].filter(([key]) => !allowed.has(key));
  if (missing.length === 0) return;
  const values = missing.slice(0, maxListedValues).map(([, choice]) => printJson(choice));
  const hint =
    reader.kind === 'enum' ? 'Its "enum" must list every value of the writer.' : 'Use the same "const".';
  yield { type: 'ENUM_NARROWED', message: `The reader does not allow ${values.join(', ')}. ${hint}` };
}
