/** Computes the outline and the folding ranges of a `.kafka` file. */
import { pragmasAbove } from '../outerPragmas.ts';
import { findProperty, type KafkaFile, type PositionedBlock, type Span, shiftSpan } from '../syntax.ts';

export interface OutlineItem extends Span {
  readonly kind: 'producer' | 'consumer' | 'variable' | 'step';
  readonly name: string;
  readonly detail: string;
}

/** Returns the blocks with their topics, and the variables and steps between them. */
export function getOutline(file: KafkaFile): readonly OutlineItem[] {
  const itemsAbove = (index: number) =>
    pragmasAbove(file, index).flatMap(({ name, value, start, end }): readonly OutlineItem[] => {
      const kind = name.text === 'do' ? 'step' : name.text === 'var' ? 'variable' : undefined;
      const title = value.text.split('=')[0]?.trim();
      return kind && title ? [{ kind, name: title, detail: `@${name.text}`, start, end }] : [];
    });
  const blocks = file.blocks.flatMap((positionedBlock, index) => {
    const { kind, label } = positionedBlock.block;
    const name = `${kind.toUpperCase()} ${label.text}`.trim();
    const detail = findProperty(positionedBlock.block, 'topic')?.value.text ?? '';
    return [...itemsAbove(index), { kind, name, detail, ...trimSpanEnd(file, positionedBlock) }];
  });
  return [...blocks, ...itemsAbove(file.blocks.length)];
}

/**
 * Returns the ranges of blocks and of the objects and arrays in their values. Folding hides all lines of a
 * range except the first.
 */
export function getFoldingRanges(file: KafkaFile): readonly Span[] {
  return file.blocks.flatMap((positionedBlock) => {
    const blockRange = trimSpanEnd(file, positionedBlock);
    if (!/[\r\n]/.test(file.text.slice(blockRange.start, blockRange.end))) return [];
    const value = positionedBlock.block.kind === 'producer' ? positionedBlock.block.value : undefined;
    const valueRanges =
      value && bracketFolds(value.text).map((span) => shiftSpan(span, positionedBlock.start + value.start));
    return [blockRange, ...(valueRanges ?? [])];
  });
}

/** Returns the ranges of objects and arrays. The line with the closing bracket stays visible. */
function bracketFolds(json: string): readonly Span[] {
  const spans: Span[] = [];
  const openBrackets: { readonly start: number; readonly line: number }[] = [];
  let line = 0;
  let lineEnd = 0;
  for (const { index, 0: token } of json.matchAll(/"(?:[^"\\\r\n]|\\.){0,10000}"?|[{}[\]]|\r\n?|\n/g)) {
    if (token === '{' || token === '[') openBrackets.push({ start: index, line });
    else if (token === '}' || token === ']') {
      const openingBracket = openBrackets.pop();
      if (openingBracket !== undefined && line - openingBracket.line > 1)
        spans.push({ start: openingBracket.start, end: lineEnd });
    } else if (!token.startsWith('"')) {
      line += 1;
      lineEnd = index;
    }
  }
  return spans;
}

function trimSpanEnd({ text }: KafkaFile, { start, end }: PositionedBlock): Span {
  return { start, end: start + text.slice(start, end).trimEnd().length };
}
