/** Reads a string or an integer from the code, as plain data that the scan cache can store. */
import { ExactEvaluator } from './exact/exactEvaluator.ts';
import { toText } from './exact/exactValue.ts';
import type { Expression } from './program.ts';
import type { ValueLookup } from './resolve/openFile.ts';

/** The possible texts of a value. A setting is a placeholder, with its default in code: `${key:default}`. */
export type CodeValue =
  | { readonly kind: 'texts'; readonly texts: readonly string[]; readonly isAssignable?: true }
  | { readonly kind: 'unknown' };

/** The result is unknown if any alternative is. */
export function readCodeValue(expression: Expression, values: ValueLookup): CodeValue {
  const evaluator = new ExactEvaluator(values);
  const value = toCodeValue(
    evaluator.enumerate(() => toText(evaluator.evaluate(expression, { file: values }))) ?? [undefined],
  );
  return value.kind === 'texts' && evaluator.hasReadTag ? { ...value, isAssignable: true } : value;
}

export function toCodeValue(texts: readonly (string | undefined)[]): CodeValue {
  return texts.every((text) => text !== undefined)
    ? { kind: 'texts', texts: [...new Set(texts)] }
    : { kind: 'unknown' };
}
