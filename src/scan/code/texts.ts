/** Literals put together and taken apart, each part with its place in the file. */
import { type Argument, type Expression, other, type Text } from './program.ts';
import type { WorkBudget } from './workBudget.ts';

/** Two texts as one. It stands where its last written part stands: `"orders" + SUFFIX` at `"orders"`. */
function joined(left: Text, right: Text, rightIsWritten: boolean): Text {
  const { start, end, elsewhere } = rightIsWritten && right.value !== '' ? right : left;
  return { kind: 'text', value: left.value + right.value, start, end, elsewhere };
}

/** The values that are kept for one expression. */
export const maxValues = 500;
/** Nobody's topic is that long, and a machine's text doubles with every part. */
const longest = 1_000;

/**
 * One text for every way the parts can be put together; none where a part is unknown.
 * @param written parts that are literals
 */
export function combined(
  parts: readonly (readonly Text[])[],
  written: readonly boolean[],
  budget: WorkBudget,
): readonly Text[] {
  let whole: readonly Text[] | undefined;
  for (const [index, texts] of parts.entries()) {
    if (!budget.spend((whole?.length ?? 1) * texts.length)) return [];
    const longer = whole?.flatMap((left) =>
      texts.map((right) => joined(left, right, written[index] === true)),
    );
    whole = (longer ?? texts).filter(({ value }) => value.length <= longest);
    if (whole.length > maxValues) budget.cutOff();
    whole = whole.slice(0, maxValues);
  }
  return whole ?? [];
}

/** A text cut at a separator, each piece without the blanks around it. */
export function pieces({ value, start, elsewhere, setting }: Text, separator: string): readonly Text[] {
  if (separator === '') return [];
  let at = start;
  return value.split(separator).map((piece) => {
    const from = at + (piece.length - piece.trimStart().length);
    const text = piece.trim();
    at += piece.length + separator.length;
    return { kind: 'text', value: text, start: from, end: from + text.length, elsewhere, setting };
  });
}

/** A gap in a template: `{}`, `{region}`, `{0:D4}`, `%s`, `%04d`, `%(region)s`. */
const gap = /(\{\w*(?:[!:][^{}]*)?\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[a-z])/i;

/** Whether a text is still to be filled in. */
export function hasFormat(text: string): boolean {
  return /\{\w*[!:][^{}]*\}|%(?:\(\w+\))?[-+ #0]*\d*(?:\.\d+)?[sdvfxiuq]/.test(text);
}

/** The parts of a template, with the arguments in its gaps. */
export function templateParts(template: Text, given: readonly Argument[]): readonly Expression[] {
  let next = 0;
  return template.value.split(gap).map((part, index) => {
    if (index % 2 === 0) return { ...template, value: part };
    // Nobody knows what a width or a format makes of a value: `%04d`.
    const plain = /^\{(\w*)\}$|^%(?:\((\w+)\))?[a-z]$/i.exec(part);
    const at = next;
    next += 1;
    if (plain === null) return other;
    const label = plain[1] ?? plain[2] ?? '';
    const named = given.find(({ name }) => name !== undefined && name === label);
    return (named ?? given[/^\d+$/.test(label) ? Number(label) : at])?.value ?? other;
  });
}
