/**
 * Selects the compatibility rules for two shapes. Keywords without a rule are not compared, as in Confluent's
 * registry: `format`, `if`, `contains`, `propertyNames` and the schemas in `patternProperties`.
 */
import { stringValue } from '../../jsonText.ts';
import { compareBranches, findClosest, listAlternatives } from './branchRules.ts';
import { compareArrays, compareObjects } from './containerRules.ts';
import type { Finding, Rule, RuleContext } from './rule.ts';
import type { Shape, ShapeKind } from './shape.ts';
import { compareBounds, compareChoices, compareNumbers, compareStrings } from './valueRules.ts';

const rulesByKind: Partial<Record<ShapeKind, readonly Rule[]>> = {
  string: [compareBounds, compareStrings],
  number: [compareBounds, compareNumbers],
  object: [compareBounds, compareObjects],
  array: [compareBounds, compareArrays],
  enum: [compareChoices],
  const: [compareChoices],
  not: [compareNegations],
};

export function compareShapes(reader: Shape, writer: Shape, context: RuleContext): readonly Finding[] {
  if (reader.kind === 'any' || writer.kind === 'false') return [];
  if (reader.isCombinator && writer.isCombinator) return [...compareBranches(reader, writer, context)];
  if (reader.kind === writer.kind)
    return (rulesByKind[reader.kind] ?? []).flatMap((rule) => [...rule(reader, writer, context)]);
  // Kafka Connect's converter changed decimals from strings to numbers, and marks both as bytes.
  if ([reader, writer].every((shape) => stringValue(shape.written('connect.type')) === 'bytes')) return [];
  const alternatives = listAlternatives(reader, writer);
  context.budget.spend(alternatives.length / 4);
  if (alternatives.some((pair) => context.countProblems(pair.reader, pair.writer) === 0)) return [];
  return [findClosest(alternatives, context) ?? describeKindChange(reader, writer)];
}

function describeKindChange(reader: Shape, writer: Shape): Finding {
  if (reader.kind === 'false') {
    const message = 'The writer allows a value here, and the reader does not. Allow it in the reader.';
    return { type: 'VALUE_NOT_ALLOWED', message };
  }
  const message = `The writer has ${writer.describe()}, and the reader has ${reader.describe()}. Use the same form in both, or list both in the reader's "anyOf".`;
  return { type: 'TYPE_CHANGED', message };
}

/** The reader may exclude fewer values than the writer, so the roles are swapped inside `not`. */
function* compareNegations(reader: Shape, writer: Shape, context: RuleContext): Iterable<Finding> {
  const [excluded, writerExcluded] = [reader.part('not'), writer.part('not')];
  if (!excluded || !writerExcluded || context.countProblems(writerExcluded, excluded) === 0) return;
  const message =
    'The reader\'s "not" may exclude values that the writer allows. Use the same "not" in both.';
  yield { type: 'NOT_TYPE_EXTENDED', marked: excluded, message };
}
