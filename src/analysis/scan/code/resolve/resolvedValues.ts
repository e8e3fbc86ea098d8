/** Classifies and deduplicates the values that an expression resolves to. */
import type { Expression } from '../program.ts';
import type { WorkBudget } from '../workBudget.ts';
import { maxValues } from './stringLiterals.ts';

/** The possible values of an expression. Empty if none is known. */
export type ResolvedValues = readonly Expression[];

/**
 * Returns true if the value needs no further resolution. Calls, instances, sections and external values only
 * refer to an object whose content is still unknown.
 */
export function isConcrete({ kind }: Expression): boolean {
  return kind !== 'call' && kind !== 'instance' && kind !== 'section' && kind !== 'external';
}

/** Returns true if a caller or another file supplies the value. */
export function isSupplied({ kind }: Expression): boolean {
  return kind === 'parameter' || kind === 'external';
}

/** Removes duplicates and keeps at most `maxValues` values, strings first. */
export function deduplicateAndLimit(values: ResolvedValues, budget: WorkBudget): ResolvedValues {
  budget.spend(values.length);
  const distinct = [...new Map(values.map((value) => [getIdentity(value), value])).values()];
  if (distinct.length <= maxValues) return distinct;
  const texts = distinct.filter(({ kind }) => kind === 'text');
  if (texts.length > maxValues) budget.recordCutoff();
  return [...texts, ...distinct.filter(({ kind }) => kind !== 'text')].slice(0, maxValues);
}

/**
 * Returns the key for removing duplicates. Values from other files are compared by content, because each
 * lookup creates a new object.
 */
function getIdentity(value: Expression): unknown {
  if (value.kind === 'text') return `${value.origin?.path}:${value.start} ${value.value}`;
  if (value.kind === 'section') return `${value.prefix} ${value.keys.join('.')}`;
  if (value.kind !== 'instance') return value;
  return `${value.path} ${value.owner} ${value.access.map(({ name }) => name).join('.')}`;
}
