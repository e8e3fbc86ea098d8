/**
 * Finds the comparisons of an expression whose two sides never had the same type. Each check ends
 * at the first message with equal types, so a correct filter usually costs one more evaluation in total.
 */

import type { Zone } from '../../../../base/time/timeZone.ts';
import { decodeUtf8, isReadableText } from '../../bytes.ts';
import type { StoredRecord } from '../../message.ts';
import { detectValueType, type FilterWarning, type ValueType } from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import { type CelNode, rootVariable } from '../expressionTree.ts';
import type { RecordTest } from '../filter.ts';
import {
  type ComparedValues,
  type Comparison,
  disableShortCircuits,
  findComparisons,
  interceptComparison,
  listNodes,
} from './comparison.ts';
import { createMismatchWarnings } from './createMismatchWarnings.ts';

/** The number of messages that are always evaluated. The text of later ones is searched first. */
const sampleSize = 1000;
/** A comparison that has had no values after this many evaluations is no longer checked. */
const maxEvaluationsWithoutValues = 10_000;
/** The first characters of JSON values, as the contents of a character class. */
const jsonStarts: Partial<Record<ValueType, string>> = { text: '"', number: '\\d-', bool: 'tf' };

interface OpenComparison {
  readonly mismatch?: ComparedValues;
  /** Matches each value that can change the result. Undefined if only an evaluation can decide that. */
  readonly pattern: RegExp | undefined;
}

export class TypeCheck {
  readonly #expression: string;
  readonly #open = new Map<Comparison, OpenComparison>();
  readonly #evaluate: RecordTest | undefined;
  #evaluationCount = 0;

  constructor(expression: string, ignoredFields: ReadonlySet<string>, zone: Zone) {
    this.#expression = expression;
    const compiled = compileExpression(expression, zone, (root) => this.#instrument(root, ignoredFields));
    this.#evaluate = 'test' in compiled ? compiled.test : undefined;
  }

  get hasMismatch(): boolean {
    return this.#mismatches.length > 0;
  }

  get warnings(): readonly FilterWarning[] {
    return createMismatchWarnings(this.#expression, this.#mismatches);
  }

  add(record: StoredRecord): void {
    if (this.#open.size === 0) return;
    if (this.#evaluationCount >= sampleSize && !this.#mayChangeResult(record)) return;
    this.#evaluate?.(record);
    if (++this.#evaluationCount !== maxEvaluationsWithoutValues) return;
    for (const [comparison, { mismatch }] of this.#open) {
      if (mismatch === undefined) this.#open.delete(comparison);
    }
  }

  get #mismatches(): readonly ComparedValues[] {
    return [...this.#open.values()].flatMap(({ mismatch }) => mismatch ?? []);
  }

  #instrument(root: CelNode, ignoredFields: ReadonlySet<string>): void {
    disableShortCircuits(root);
    for (const comparison of findComparisons(root)) {
      const { start, end } = comparison.field;
      if (ignoredFields.has(this.#expression.slice(start, end))) continue;
      this.#open.set(comparison, { pattern: createPattern(comparison, 'null') });
      interceptComparison(comparison, (pairs, compare) => {
        for (const pair of pairs) this.#observe(pair);
        return compare();
      });
    }
  }

  #observe(pair: ComparedValues): void {
    const { comparison, fieldValue, otherValue } = pair;
    const state = this.#open.get(comparison);
    if (state === undefined || fieldValue === null || otherValue === null) return;
    const type = detectValueType(fieldValue);
    if (type === detectValueType(otherValue)) this.#open.delete(comparison);
    else if (state.mismatch === undefined && !isBinary(fieldValue))
      this.#open.set(comparison, { mismatch: pair, pattern: createPattern(comparison, type) });
  }

  #mayChangeResult({ value, decoded }: StoredRecord): boolean {
    let text = decoded?.value?.json;
    for (const { pattern, mismatch } of this.#open.values()) {
      if (pattern === undefined) return true;
      // A string in decoded data can count as a number.
      if (decoded?.value !== undefined && typeof mismatch?.fieldValue === 'string') return true;
      text ??= value === null ? '' : decodeUtf8(value);
      if (pattern.test(text)) return true;
    }
    return false;
  }
}

/** Matches the field unless it is null or has the known type. Also matches an escape that may hide it. */
function createPattern({ field, other }: Comparison, knownType: ValueType): RegExp | undefined {
  if (field.op !== '.' || rootVariable(field) !== 'value') return undefined;
  if (listNodes(other).some(({ op }) => op === 'id')) return undefined;
  const [, name] = field.args as readonly [CelNode, string];
  return new RegExp(`"${name}"\\s*:\\s*[^\\sn${jsonStarts[knownType] ?? ''}]|\\\\u00[3-7]`);
}

/** Binary data has its own warning. */
function isBinary(value: unknown): boolean {
  if (typeof value !== 'string') return false;
  return value.includes('\ufffd') || !isReadableText(new TextEncoder().encode(value));
}
