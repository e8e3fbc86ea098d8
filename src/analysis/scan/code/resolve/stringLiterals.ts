/** Concatenates, splits and formats string literals, and tracks the source range of each result. */
import { type Argument, type Expression, type StringLiteral, unknownValue } from '../program.ts';
import type { WorkBudget } from '../workBudget.ts';

/**
 * Concatenates two strings. The source range of the result is that of the last inline literal. For example,
 * the range of `"orders" + SUFFIX` covers only `"orders"`.
 */
function concatenate(left: StringLiteral, right: StringLiteral, isRightLiteral: boolean): StringLiteral {
  const { start, end, origin } = isRightLiteral && right.value !== '' ? right : left;
  return {
    kind: 'text',
    value: left.value + right.value,
    start,
    end,
    origin,
    defaultOf: left.defaultOf ?? right.defaultOf,
  };
}

/** The maximum number of values of one expression. */
export const maxValues = 500;
/**
 * Longer strings are dropped, because they cannot be topic names. Without a limit, a string in generated code
 * could double in length with every concatenation.
 */
const maxStringLength = 1_000;

/**
 * Returns one string for each combination of the parts' values, or none if a part is unknown.
 * @param isLiteralPart true for each part that is an inline literal
 */
export function concatenateAll(
  parts: readonly (readonly StringLiteral[])[],
  isLiteralPart: readonly boolean[],
  budget: WorkBudget,
): readonly StringLiteral[] {
  let results: readonly StringLiteral[] | undefined;
  for (const [index, texts] of parts.entries()) {
    if (!budget.spend((results?.length ?? 1) * texts.length)) return [];
    const extended = results?.flatMap((left) =>
      texts.map((right) => concatenate(left, right, isLiteralPart[index] === true)),
    );
    results = (extended ?? texts).filter(({ value }) => value.length <= maxStringLength);
    if (results.length > maxValues) budget.recordCutoff();
    results = results.slice(0, maxValues);
  }
  return results ?? [];
}

/** Splits a literal at a separator, and trims each piece. */
export function splitLiteral(
  { value, start, origin, setting, defaultOf }: StringLiteral,
  separator: string,
): readonly StringLiteral[] {
  if (separator === '') return [];
  let offset = start;
  return value.split(separator).map((piece, pieceIndex) => {
    const pieceStart = offset + (piece.length - piece.trimStart().length);
    const text = piece.trim();
    offset += piece.length + separator.length;
    return {
      kind: 'text',
      value: text,
      start: pieceStart,
      end: pieceStart + text.length,
      origin,
      setting,
      defaultOf,
      pieceIndex,
    };
  });
}

/** A placeholder in a format string: `{}`, `{region}`, `{0:D4}`, `%s`, `%04d`, `%(region)s`. */
const placeholder = /(\{\w*(?:[!:][^{}]*)?\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[a-z])/i;

/** Returns true if a string still contains a format placeholder. */
export function hasFormatPlaceholder(text: string): boolean {
  return /\{\w*[!:][^{}]*\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[sdvfxiuq]/.test(text);
}

/** Returns the parts of a format string, with each placeholder replaced by its argument. */
export function fillTemplate(template: StringLiteral, args: readonly Argument[]): readonly Expression[] {
  let nextArgumentIndex = 0;
  return template.value.split(placeholder).map((part, index) => {
    if (index % 2 === 0) return { ...template, value: part };
    // The result of a placeholder with a width or format, such as `%04d`, is unknown.
    const plainPlaceholder = /^\{(\w*)\}$|^%(?:\((\w+)\))?[a-z]$/i.exec(part);
    const argumentIndex = nextArgumentIndex;
    nextArgumentIndex += 1;
    if (plainPlaceholder === null) return unknownValue;
    const label = plainPlaceholder[1] ?? plainPlaceholder[2] ?? '';
    const namedArgument = args.find(({ name }) => name !== undefined && name === label);
    return (
      (namedArgument ?? args[/^\d+$/.test(label) ? Number(label) : argumentIndex])?.value ?? unknownValue
    );
  });
}
