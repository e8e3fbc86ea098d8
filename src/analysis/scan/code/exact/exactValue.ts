/** The values of `ExactEvaluator`. An unknown value is `undefined`. */
import type { Call } from '../program.ts';
import type { ValueLookup } from '../resolve/openFile.ts';

export type ExactValue =
  /** The text may contain placeholders: `${key:default}`. */
  | { readonly kind: 'text'; readonly text: string; readonly isNumber?: true }
  /** In a flattened list, an item that is a list contributes its own items. */
  | {
      readonly kind: 'list';
      readonly items: readonly LazyValue[];
      readonly flattenedBy?: Call | undefined;
      readonly hasOptionalItems?: boolean;
    }
  | {
      readonly kind: 'map';
      readonly entries: readonly ExactEntry[];
      readonly hasFieldNames?: boolean | undefined;
    }
  | { readonly kind: 'pair'; readonly entry: ExactEntry }
  | ExactSetting
  | ExactObject
  | undefined;

/** Evaluation is lazy, because every alternative that it reaches multiplies the number of runs. */
export type LazyValue = () => ExactValue;
export type ExactEntry = readonly [key: LazyValue, value: LazyValue];

/** A setting or a group of settings. In the key, `*` is the current element of a loop. */
export interface ExactSetting {
  readonly kind: 'setting';
  readonly key: string;
  readonly fallback?: LazyValue | undefined;
  /** The class to which the setting, or each of its elements, is bound. */
  readonly boundClass?: ExactObject | undefined;
  readonly isMap?: boolean;
  /** True for an explicit lookup, whose default may follow it: `process.env.GROUP ?? "billing"`. */
  readonly isLookup?: true;
}

/** A class, one of its instances, or (without an owner) a module. */
export interface ExactObject {
  readonly kind: 'object';
  readonly owner: string | undefined;
  readonly frame: Frame;
}

/** The context in which an expression is evaluated. */
export interface Frame {
  readonly file: ValueLookup;
  /** The calls that led here, innermost first. They supply the values of parameters. */
  readonly calls?: readonly { readonly name: string; readonly call: Call; readonly caller: Frame }[];
  /** The class of the current object, if it is an instance and not the class itself. */
  readonly instanceOf?: string | undefined;
  /** The class of the current object, and the key of the settings that fill it. */
  readonly binding?: { readonly owner: string | undefined; readonly prefix: string };
}

/** The last part of a setting's key that selects the name of the current map entry instead of its value. */
export const entryKeySuffix = '@key';

const maxTextLength = 1_000;

export function createText(text: string | undefined): ExactValue {
  return text === undefined || text.length > maxTextLength ? undefined : { kind: 'text', text };
}

export function createNumber(value: number): ExactValue {
  return Number.isSafeInteger(value) ? { kind: 'text', text: String(value), isNumber: true } : undefined;
}

/** Returns the text of a value. A setting becomes a placeholder. */
export function toText(value: ExactValue): string | undefined {
  if (value?.kind === 'text') return value.text;
  if (value?.kind !== 'setting') return undefined;
  const fallback = toText(value.fallback?.());
  return fallback === undefined ? `\${${value.key}}` : `\${${value.key}:${fallback}}`;
}

/** Returns undefined unless the value is a lookup that has no default yet. */
export function addDefault(value: ExactValue, fallback: LazyValue): ExactValue {
  if (value?.kind !== 'setting' || !value.isLookup) return undefined;
  return value.fallback ? undefined : { ...value, fallback };
}

export function joinValues(parts: readonly ExactValue[]): ExactValue {
  const texts = parts.map(toText);
  if (texts.includes(undefined)) return undefined;
  const numbers = parts.filter((part) => part?.kind === 'text' && part.isNumber);
  if (numbers.length === parts.length)
    return createNumber(texts.reduce((sum, text) => sum + Number(text), 0));
  // The type of a setting is not known, so `setting + 1` may be an addition.
  const maybeSum = numbers.length > 0 && texts.every((text) => /^(?:-?\d+|\$\{.*\})$/.test(text ?? ''));
  return maybeSum ? undefined : createText(texts.join(''));
}
