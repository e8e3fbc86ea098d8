/** Builds filter expressions from a field of a message, or from a text such as `customer.id = c-42`. */

import { correctCondition, maxFilterLength } from '../../../formats/messages/filter/expression.ts';
import { collectFieldPaths } from '../../../formats/messages/filter/fieldPath.ts';
import {
  compileFilter,
  type FilterCorrection,
  type RecordTest,
} from '../../../formats/messages/filter/filter.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { TraceField } from './trace/traceFields.ts';

const maxSampleRecords = 200;
const maxSampleBytes = 256 * 1024;
const maxCandidatePaths = 5;
const comparison = /^"?([\p{L}_][\p{L}\d_.-]*)"?\s*(={1,3}|!=|[<>]=?|:)\s*([^\s=].*)$/u;
/** Matches a text with several conditions, or with an operator that `comparison` does not know. */
const complexCondition = /&&|\|\||<>|!==|\s(?:and|or)\s.*(?:[=<>(]|\s(?:is|i?like|between)\s)/i;
/** Matches a name that is followed by an operator of SQL, but not a phrase such as `key is missing`. */
const sqlPredicate =
  /^([\p{L}_][\p{L}\d_.-]*)\s+(?:is\s+(?:not\s+)?null\b|(?:not\s+)?(?:i?like\s*['"‘“]|in\s*\(|between\s))/iu;
const unquotedLiteral = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;

/** Returns an expression that matches the record by this field, or undefined if there is none. */
export function createFieldExpression(
  record: StoredRecord,
  { label, value, origin }: TraceField,
): string | undefined {
  const quoted = JSON.stringify(value);
  const candidates = [`${label} == ${quoted}`];
  if (unquotedLiteral.test(value)) candidates.unshift(`${label} == ${value}`);
  if (origin.kind === 'header') {
    // A header can contain quotes that `value` omits, and its name can repeat.
    candidates.push(`${label} == ${JSON.stringify(`"${value}"`)}`);
    candidates.push(`${quoted} in headers.all(${JSON.stringify(origin.name)})`);
  }
  return candidates.find((expression) => matchesAny(expression, [record]));
}

/** Returns undefined unless the text is an expression, or compares a field that the last records have. */
export function suggestExpression(text: string, records: readonly StoredRecord[]): string | undefined {
  const usesVariable = /\b(?:value|key|headers)[.[]|^(?:offset|partition|size|timestamp)\b/.test(text);
  if (usesVariable && /[=<>(]/.test(text) && isValid(text)) {
    const { suggestion, alternative } = correctForRecords(text, records);
    return alternative === undefined ? text : suggestion;
  }
  // A line that is copied from JSON can end with a comma.
  const [, name, sign, operand] = comparison.exec(text.trim().replace(/,$/, '')) ?? [];
  const isComplex = complexCondition.test(text.replace(/"[^"]*"|'[^']*'/g, '""'));
  if (isComplex || name === undefined || sign === undefined || operand === undefined) {
    const subject = name ?? sqlPredicate.exec(text.trim())?.[1];
    const startsWithField = subject !== undefined && isKnownField(subject, records);
    return startsWithField || (usesVariable && /[=<>(\s]/.test(text)) ? correct(text, records) : undefined;
  }
  const operator = /^[=:]/.test(sign) ? '==' : sign;
  const sample = takeSample(records);
  const isAmbiguous = correctForRecords(text, records).alternative !== undefined;
  const candidates = findPaths(name, sample)
    // The message's own variable is offered as the alternative.
    .filter((path) => !isAmbiguous || path !== name)
    .map((path) => formatComparison(path, `${operator} ${toLiteral(operand, path, sample)}`))
    .filter(isValid);
  return candidates.find((expression) => matchesAny(expression, sample)) ?? candidates[0];
}

/** A name such as `size` has two meanings only if one of the last values has that field. */
export function correctForRecords(text: string, records: readonly StoredRecord[]): FilterCorrection {
  const paths = collectFieldPaths(takeSample(records));
  const fields = paths.flatMap((path) => /^value[.[]([^.[\]]+)/.exec(path)?.[1] ?? []);
  return correctCondition(text, fields);
}

/** Returns true if the text consists of a name, an operator and a value. */
export function isComparison(text: string): boolean {
  return comparison.test(text.trim()) || sqlPredicate.test(text.trim());
}

function isKnownField(name: string, records: readonly StoredRecord[]): boolean {
  if (name === 'key' || name === 'value') return true;
  return findPaths(name, takeSample(records)).includes(`value.${name}`);
}

function takeSample(records: readonly StoredRecord[]): readonly StoredRecord[] {
  const sample: StoredRecord[] = [];
  let sizeBytes = 0;
  for (const record of records.slice(-maxSampleRecords).reverse()) {
    sample.push(record);
    sizeBytes += record.size;
    if (sizeBytes > maxSampleBytes) break;
  }
  return sample;
}

/** Returns the paths that end with the name, shortest first. */
function findPaths(name: string, sample: readonly StoredRecord[]): readonly string[] {
  const toDotted = (path: string): string => path.replaceAll('[0]', '').replace(/\["(.*?)"\]/g, '.$1');
  return [...collectFieldPaths(sample), 'offset', 'partition']
    .filter((path) => `.${toDotted(path)}`.toLowerCase().endsWith(`.${name.toLowerCase()}`))
    .sort((a, b) => a.length - b.length)
    .slice(0, maxCandidatePaths);
}

/** Digits get quotes if the field is a string. */
function toLiteral(operand: string, path: string, sample: readonly StoredRecord[]): string {
  if (operand === 'null') return operand;
  if (unquotedLiteral.test(operand) && !matchesAny(`type(${path}) == string`, sample)) return operand;
  return JSON.stringify(operand.replace(/^(["'])(.*)\1$/, '$2'));
}

/** A path through a list matches any of its items. */
function formatComparison(path: string, condition: string): string {
  const lists = path.split('[0]');
  return `${lists.join('.exists(item, item')} ${condition}${')'.repeat(lists.length - 1)}`;
}

function correct(text: string, records: readonly StoredRecord[]): string | undefined {
  return isValid(text) ? undefined : correctForRecords(text, records).suggestion;
}

function isValid(expression: string): boolean {
  return compile(expression) !== undefined;
}

function matchesAny(expression: string, records: readonly StoredRecord[]): boolean {
  const test = compile(expression);
  return records.some((record) => test?.(record) === true);
}

function compile(text: string): RecordTest | undefined {
  if (text.length > maxFilterLength) return undefined;
  const compiled = compileFilter({ text, mode: 'expression', matchCase: false });
  return 'test' in compiled ? compiled.test : undefined;
}
