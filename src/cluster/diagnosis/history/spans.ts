/** Operations on offset spans. Except for the input of `mergeSpans`, they are sorted and disjoint. */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { OffsetSpan } from './messageHistory.ts';

/** Returns the index of the first span that ends after the offset. */
export function findSpanIndex(spans: readonly OffsetSpan[], offset: number): number {
  return partitionPoint(spans, ({ end }) => end <= offset);
}

export function findSpan<Span extends OffsetSpan>(spans: readonly Span[], offset: number): Span | undefined {
  const span = spans[findSpanIndex(spans, offset)];
  return span !== undefined && span.start <= offset ? span : undefined;
}

/** Returns the parts of a range that no span covers. */
export function listGaps(spans: readonly OffsetSpan[], { start, end }: OffsetSpan): OffsetSpan[] {
  const gaps: OffsetSpan[] = [];
  let next = start;
  for (let index = findSpanIndex(spans, start); next < end; index++) {
    const span = spans[index] ?? { start: end, end };
    if (span.start > next) gaps.push({ start: next, end: Math.min(span.start, end) });
    next = span.end;
  }
  return gaps;
}

/** Returns the parts of the spans that are inside a range. */
export function clipSpans<Span extends OffsetSpan>(
  spans: readonly Span[],
  { start, end }: OffsetSpan,
): Span[] {
  if (end <= start) return [];
  return spans
    .slice(
      findSpanIndex(spans, start),
      partitionPoint(spans, (span) => span.start < end),
    )
    .map((span) => ({ ...span, start: Math.max(span.start, start), end: Math.min(span.end, end) }));
}

/** Removes a range from the spans, and inserts the replacement there. */
export function replaceSpan<Span extends OffsetSpan>(
  spans: Span[],
  { start, end }: OffsetSpan,
  replacement?: Span,
): void {
  const from = findSpanIndex(spans, start);
  const overlapping = spans.slice(
    from,
    partitionPoint(spans, (span) => span.start < end),
  );
  const [first, last] = [overlapping[0], overlapping.at(-1)];
  const parts = replacement === undefined ? [] : [replacement];
  if (first !== undefined && first.start < start) parts.unshift({ ...first, end: start });
  if (last !== undefined && last.end > end) parts.push({ ...last, start: end });
  spans.splice(from, overlapping.length, ...parts);
}

/** Sorts the spans, and joins those that overlap or have at most `maxGap` offsets between them. */
export function mergeSpans(spans: readonly OffsetSpan[], maxGap = 0): OffsetSpan[] {
  const merged: { start: number; end: number }[] = [];
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last.end + maxGap) last.end = Math.max(last.end, end);
    else merged.push({ start, end });
  }
  return merged;
}
