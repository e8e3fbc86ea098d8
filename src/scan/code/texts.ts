/** Literals put together and taken apart, each part with its place in the file. */
import { type Argument, type Expression, type StringLiteral, unknownValue } from './program.ts';
import type { WorkBudget } from './workBudget.ts';

/** Two texts as one. It stands where its last written part stands: `"orders" + SUFFIX` at `"orders"`. */
function concatenate(left: StringLiteral, right: StringLiteral, isRightLiteral: boolean): StringLiteral {
  const { start, end, origin } = isRightLiteral && right.value !== '' ? right : left;
  return { kind: 'text', value: left.value + right.value, start, end, origin };
}

/** The values that are kept for one expression. */
export const maxValues = 500;
/** Nobody's topic is that long, and a machine's text doubles with every part. */
const maxStringLength = 1_000;

/**
 * One text for every way the parts can be put together; none where a part is unknown.
 * @param isLiteralPart parts that are literals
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

/** A text cut at a separator, each piece without the blanks around it. */
export function splitLiteral(
  { value, start, origin, setting }: StringLiteral,
  separator: string,
): readonly StringLiteral[] {
  if (separator === '') return [];
  let offset = start;
  return value.split(separator).map((piece) => {
    const pieceStart = offset + (piece.length - piece.trimStart().length);
    const text = piece.trim();
    offset += piece.length + separator.length;
    return {
      kind: 'text',
      value: text,
      start: pieceStart,
      end: pieceStart + text.length,
      elsewhere: origin,
      setting,
    };
  });
}

/** A gap in a template: `{}`, `{region}`, `{0:D4}`, `%s`, `%04d`, `%(region)s`. */
const placeholder = /(\{\w*(?:[!:][^{}]*)?\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[a-z])/i;

/** Whether a text is still to be filled in. */
export function hasFormatPlaceholder(text: string): boolean {
  return /\{\w*[!:][^{}]*\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[sdvfxiuq]/.test(text);
}

/** The parts of a template, with the arguments in its gaps. */
export function fillTemplate(template: StringLiteral, args: readonly Argument[]): readonly Expression[] {
  let next = 0;
  return template.value.split(placeholder).map((part, index) => {
    if (index % 2 === 0) return { ...template, value: part };
    // Nobody knows what a width or a format makes of a value: `%04d`.
    const plain = /^\{(\w*)\}$|^%(?:\((\w+)\))?[a-z]$/i.exec(part);
    const offset = next;
    next += 1;
    if (plain === null) return unknownValue;
    const label = plain[1] ?? plain[2] ?? '';
    const named = args.find(({ name }) => name !== undefined && name === label);
    return (named ?? args[/^\d+$/.test(label) ? Number(label) : offset])?.value ?? unknownValue;
  });
}
