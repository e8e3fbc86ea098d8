/** Finds the comparisons that order two times as text, although their notations do not sort that way. */

import { parseTime } from '../../../../base/time/parseTime.ts';
import { expandCompactTime } from '../../../../base/time/pastedTime.ts';
import type { Zone } from '../../../../base/time/timeZone.ts';
import type { StoredRecord } from '../../message.ts';
import type { FilterWarning } from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import type { CelNode } from '../expressionTree.ts';
import type { RecordTest } from '../filter.ts';
import {
  type ComparedValues,
  type Comparison,
  disableShortCircuits,
  equalityOperators,
  findComparisons,
  interceptComparison,
} from './comparison.ts';
import { createTimeOrderWarnings } from './createMismatchWarnings.ts';

/** One message is not enough, because producers can use different notations. */
const maxEvaluations = 10_000;
const zoneSuffix = /(?<=:\d\d[\d.]*) ?(?:Z|[+-]\d\d:?\d\d)(?:\[.*\])?$/;

export class TimeOrderCheck {
  readonly #expression: string;
  readonly #zone: Zone;
  readonly #open = new Set<Comparison>();
  readonly #mismatches: ComparedValues[] = [];
  readonly #evaluate: RecordTest | undefined;
  #evaluationCount = 0;

  constructor(expression: string, zone: Zone) {
    this.#expression = expression;
    this.#zone = zone;
    const compiled = compileExpression(expression, zone, (root) => this.#instrument(root));
    this.#evaluate = 'test' in compiled ? compiled.test : undefined;
  }

  get warnings(): readonly FilterWarning[] {
    return createTimeOrderWarnings(this.#expression, this.#mismatches);
  }

  add(record: StoredRecord): void {
    if (this.#open.size > 0 && this.#evaluationCount++ < maxEvaluations) this.#evaluate?.(record);
  }

  #instrument(root: CelNode): void {
    disableShortCircuits(root);
    for (const comparison of findComparisons(root)) {
      const { node, other } = comparison;
      if (equalityOperators.includes(node.op)) continue;
      if (other.op === 'value' && readTime(String(other.args), this.#zone) === undefined) continue;
      this.#open.add(comparison);
      interceptComparison(comparison, (pairs, compare) => {
        for (const pair of pairs) this.#observe(pair);
        return compare();
      });
    }
  }

  #observe(pair: ComparedValues): void {
    const { comparison, fieldValue, otherValue } = pair;
    if (!this.#open.has(comparison) || fieldValue === null || otherValue === null) return;
    if (typeof fieldValue !== 'string' || typeof otherValue !== 'string') {
      this.#open.delete(comparison);
    } else if (sortsWronglyAsText(fieldValue, otherValue, this.#zone)) {
      this.#open.delete(comparison);
      this.#mismatches.push(pair);
    }
  }
}

/** A prefix of the other notation, such as a date without its time of day, sorts correctly. */
function sortsWronglyAsText(first: string, second: string, zone: Zone): boolean {
  // Two numbers can be IDs that only resemble times.
  if (/^\d+$/.test(first + second)) return false;
  const firstTime = readTime(first, zone);
  const secondTime = readTime(second, zone);
  if (firstTime === undefined || secondTime === undefined) return false;
  const firstLayout = toLayout(first);
  const secondLayout = toLayout(second);
  if (!firstLayout.startsWith(secondLayout) && !secondLayout.startsWith(firstLayout)) return true;
  if (!firstLayout.startsWith('0000')) return true;
  if (!first.includes(':') || !second.includes(':')) return false;
  if (firstTime !== secondTime && firstTime < secondTime !== first < second) return true;
  // Two local times have the same zone, even if daylight saving time applies to only one.
  if (!zoneSuffix.test(first) && !zoneSuffix.test(second)) return false;
  return findOffsetMs(first, firstTime) !== findOffsetMs(second, secondTime);
}

function readTime(text: string, zone: Zone): number | undefined {
  return parseTime(expandCompactTime(text) ?? text, { zone });
}

/** Returns `0000-00-00T00:00` for `2026-11-22T14:05Z`. */
function toLayout(text: string): string {
  return text.replace(zoneSuffix, '').replace(/\d/g, '0');
}

function findOffsetMs(text: string, time: number): number {
  return (parseTime(text.replace(zoneSuffix, ''), { zone: 'utc' }) ?? time) - time;
}
