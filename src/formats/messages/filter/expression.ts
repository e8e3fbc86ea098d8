/**
 * Compiles filter expressions in CEL, the Common Expression Language:
 * `value.amount > 30000 && headers.source == "app"`. CEL is sandboxed and can only loop over existing lists.
 */

import { Environment } from '@marcbachmann/cel-js';
import { RE2JS } from 're2js';
import { errorMessage } from '../../../base/errors.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import type { StoredRecord } from '../message.ts';
import { translateToCel } from './correction/translateToCel.ts';
import { type EvaluationFailure, explainEvaluationError, nonBooleanFailure } from './evaluationFailure.ts';
import { arithmetic } from './exactNumbers.ts';
import { type CelNode, childNodes, inexactNumberError, rewriteAst } from './expressionTree.ts';
import type { FilterCorrection, FilterError, RecordTest } from './filter.ts';
import { findUnknownSchema, findUnsearchedPart } from './findUnsearchedPart.ts';
import {
  EveryHeader,
  everyHeader,
  headersAsNumbers,
  keyAsJson,
  keyAsNumber,
  RecordFields,
  valueAsArgument,
  valueToMeasure,
} from './recordFields.ts';
import { suggestTimestampCall } from './timestampFunction.ts';

/** The maximum length of a filter that Messages accepts, and of a suggested expression. */
export const maxFilterLength = 2_000;

const maxCachedPatterns = 20;
const maxCachedReasons = 100;
const maxTimeCorrections = 10;
/** The variables of a message that are also common field names. */
const commonFieldNames: readonly string[] = ['size', 'timestamp'];
/** The correction of `value like '%text%'` would fail for every JSON object. */
const wholeValueSearch = /(?<![\w.-])value\s+(?:not\s+)?i?like\s*["']%[^"']*%["']/i;

/**
 * @param zone the zone of the times that have none
 * @param instrument can replace the evaluation of nodes, after the type check
 */
export function compileExpression(
  text: string,
  zone: Zone = 'process',
  instrument?: (root: CelNode) => void,
): { readonly test: RecordTest } | { readonly error: FilterError } {
  const compiled = compile(text, zone, instrument);
  if ('cause' in compiled) {
    return toFilterError(compiled.cause, correctCondition(text));
  }
  const { type, evaluate } = compiled;
  return mayBeBoolean(type)
    ? { test: reportUnsearchedParts(text, createRecordTest(text, evaluate)) }
    : { error: { kind: 'result', detail: type } };
}

/**
 * Compiles an expression of any type, such as `value.orderId`. `read` returns null if the evaluation fails.
 */
export function compileSelector(
  text: string,
  zone: Zone = 'process',
): { readonly read: (record: StoredRecord) => unknown } | { readonly error: FilterError } {
  const compiled = compile(text, zone);
  if ('cause' in compiled) {
    const suggestion = findCorrection(text, [])?.text;
    return toFilterError(compiled.cause, suggestion === undefined ? {} : { suggestion });
  }
  const read = (record: StoredRecord): unknown => {
    try {
      return compiled.evaluate(record);
    } catch {
      return null;
    }
  };
  return { read };
}

/**
 * Returns the unmodified AST.
 * @throws if the text cannot be parsed
 */
export function parseExpression(text: string): CelNode {
  return parse(text).ast as unknown as CelNode;
}

interface CompiledExpression {
  /** The CEL type name. It is `dyn` if the type depends on the message. */
  readonly type: string;
  readonly evaluate: (record: StoredRecord) => unknown;
}

function compile(
  text: string,
  zone: Zone = 'process',
  instrument?: (root: CelNode) => void,
): CompiledExpression | { readonly cause: unknown } {
  try {
    const evaluate = parse(text);
    rewriteAst(evaluate.ast as unknown as CelNode, text);
    const checked = evaluate.check();
    instrument?.(evaluate.ast as unknown as CelNode);
    return checked.valid
      ? { type: checked.type ?? '', evaluate: createEvaluator((fields) => evaluate(fields as object), zone) }
      : { cause: checked.error };
  } catch (cause) {
    return { cause };
  }
}

function mayBeBoolean(type: string): boolean {
  return type === 'bool' || type === 'dyn';
}

/**
 * Returns a function that evaluates the expression for a record. It parses JSON with the fast `JSON.parse`
 * until a message needs exact numbers. From that message on, it uses the slower exact parser.
 */
function createEvaluator(
  evaluate: (fields: RecordFields) => unknown,
  zone: Zone,
): CompiledExpression['evaluate'] {
  let isExact = false;
  return (record) => {
    try {
      return evaluate(new RecordFields(record, isExact, zone));
    } catch (error) {
      if (error !== inexactNumberError) {
        throw error;
      }
      isExact = true;
      return evaluate(new RecordFields(record, isExact, zone));
    }
  };
}

function createRecordTest(text: string, evaluate: (record: StoredRecord) => unknown): RecordTest {
  /** Cached by error message, because thousands of messages can fail for the same reason. */
  const reasons = new Map<string, EvaluationFailure>();
  return (record) => {
    try {
      const result = evaluate(record);
      return typeof result === 'boolean' ? result : nonBooleanFailure(text, result);
    } catch (error) {
      const message = String(error);
      const reason = reasons.get(message) ?? explainEvaluationError(error, text);
      if (reasons.size < maxCachedReasons) {
        reasons.set(message, reason);
      }
      return reason;
    }
  };
}

/** Without this, `has(value.id)` would be false for a value that was not decoded or parsed. */
function reportUnsearchedParts(text: string, test: RecordTest): RecordTest {
  const root = parseExpression(text);
  const sides = (['value', 'key'] as const).filter((side) => readsContent(root, side));
  const readsSchema = readsContent(root, 'schema');
  return (record) => {
    const result = test(record);
    if (result === true) return true;
    const unknownSchema = readsSchema ? findUnknownSchema(record) : undefined;
    return findUnsearchedPart(record, sides) ?? unknownSchema ?? result;
  };
}

/** A comparison with null only tests for a tombstone or a missing key, so it needs no decoding. */
export function readsContent({ op, args }: CelNode, name: string): boolean {
  if (op === 'id') return args === name;
  if (op === 'value') return false;
  const children = childNodes(args);
  const isNullTest =
    (op === '==' || op === '!=') && children.some((child) => child.op === 'value' && child.args === null);
  if (isNullTest && children.some((child) => child.op === 'id')) return false;
  return children.some((child) => readsContent(child, name));
}

/** Created on first use, so that loading this file does not load the CEL library. */
let sharedEnvironment: Environment | undefined;

function parse(text: string): ReturnType<Environment['parse']> {
  sharedEnvironment ??= createEnvironment();
  return sharedEnvironment.parse(text);
}

function createEnvironment(): Environment {
  const limits = {
    maxAstNodes: 500,
    maxDepth: 50,
    maxListElements: 200,
    maxMapEntries: 50,
    maxCallArguments: 16,
  };
  const environment = new Environment({
    homogeneousAggregateLiterals: false,
    enableOptionalTypes: true,
    limits,
  })
    .registerType('EveryHeader', EveryHeader)
    .registerVariable('key', 'dyn')
    .registerVariable(keyAsJson, 'dyn')
    .registerVariable(keyAsNumber, 'dyn')
    .registerVariable('value', 'dyn')
    .registerVariable(valueAsArgument, 'dyn')
    .registerVariable(valueToMeasure, 'dyn')
    .registerVariable('schema', 'dyn')
    .registerVariable('headers', 'map')
    .registerVariable(headersAsNumbers, 'map')
    .registerVariable(everyHeader, 'EveryHeader')
    .registerVariable('offset', 'int')
    .registerVariable('partition', 'int')
    .registerVariable('timestamp', 'dyn')
    .registerVariable('size', 'int')
    .registerVariable('tombstone', 'bool')
    .registerFunction('EveryHeader.all(string): list<dyn>', (headers: EveryHeader, name: string) =>
      headers.named(name),
    )
    .registerFunction('string.matchesPattern(string): bool', matchesPattern);
  for (const [operator, operation] of Object.entries(arithmetic)) {
    environment.registerOperator(`double ${operator} int: dyn`, operation);
    environment.registerOperator(`int ${operator} double: dyn`, operation);
  }
  return environment.registerOperator('double % double', (left: number, right: number) => left % right);
}

const patterns = new Map<string, RE2JS>();

function matchesPattern(text: string, pattern: string): boolean {
  let compiled = patterns.get(pattern);
  if (compiled === undefined) {
    compiled = RE2JS.compile(pattern);
    if (patterns.size >= maxCachedPatterns) {
      patterns.clear();
    }
    patterns.set(pattern, compiled);
  }
  return compiled.test(text);
}

/**
 * Keeps only the first line of the library's message. The other lines only mark the position of the error.
 */
function toFilterError(error: unknown, correction: FilterCorrection): { readonly error: FilterError } {
  const [detail = ''] = errorMessage(error).split('\n');
  if (correction.suggestion === undefined) return { error: { kind: 'expression', detail } };
  // The parser often names a character that is not the cause, such as the "d" of "and".
  const reason = /^(?:Unexpected|Expected) /.test(detail) ? 'Syntax error' : detail;
  return { error: { kind: 'expression', detail: reason, ...correction } };
}

/** @param loadedFields the top-level fields of the values, if messages were read */
export function correctCondition(text: string, loadedFields?: readonly string[]): FilterCorrection {
  const valueFields = loadedFields ?? commonFieldNames;
  const mayMeanObject = valueFields.length > 0 && !valueFields.includes('value');
  const needsPlainText = mayMeanObject && wholeValueSearch.test(text);
  if (needsPlainText && loadedFields !== undefined) return {};
  // A user who writes both `value.size` and `size` distinguishes them.
  const qualified = new Set(text.match(/(?<=\bvalue\.)\w+/g));
  const bareFields = valueFields.filter((name) => !qualified.has(name));
  const withVariables = findCondition(text, []);
  if (needsPlainText && withVariables !== undefined) return { suggestion: withVariables, needsPlainText };
  const suggestion = findCondition(text, bareFields) ?? withVariables;
  if (suggestion === undefined) return {};
  if (withVariables === undefined || withVariables === suggestion) return { suggestion };
  return { suggestion, alternative: withVariables };
}

function findCondition(text: string, valueFields: readonly string[]): string | undefined {
  const correction = findCorrection(text, valueFields);
  if (correction === undefined || !mayBeBoolean(correction.type)) return undefined;
  // Words such as "not found" are more probably a search text than boolean fields.
  const isSearchText = !/[=<>(]| in /.test(correction.text) && !/\b(?:value\.|tombstone)/.test(text);
  return isSearchText ? undefined : correction.text;
}

/** Returns a correction only if it compiles. */
function findCorrection(
  invalidText: string,
  valueFields: readonly string[],
): { readonly text: string; readonly type: string } | undefined {
  if (invalidText.length > maxFilterLength) return undefined;
  let text: string | undefined = translateToCel(invalidText, valueFields) ?? invalidText;
  for (let count = 0; text !== undefined && count <= maxTimeCorrections; count++) {
    if (text.length > maxFilterLength) return undefined;
    const compiled = compile(text);
    if ('type' in compiled) return { text, type: compiled.type };
    text = correctTimeLiteral(text, compiled.cause);
  }
  return undefined;
}

/** Corrects a comparison that the type check rejects, such as `timestamp(value.day) > "2026-11-22"`. */
function correctTimeLiteral(text: string, error: unknown): string | undefined {
  if (!/Timestamp [<>=!]|[<>=] google\.protobuf\.Timestamp/.test(errorMessage(error))) return undefined;
  const literal = childNodes((error as { readonly node?: CelNode }).node?.args).find(
    ({ op }) => op === 'value',
  );
  if (literal === undefined) return undefined;
  const call = suggestTimestampCall(text.slice(literal.start, literal.end), literal.args);
  return call && text.slice(0, literal.start) + call + text.slice(literal.end);
}
