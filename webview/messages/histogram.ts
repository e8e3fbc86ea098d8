/**
 * Renders the histogram of records over time above the list. A brush (the selected range of buckets) marks
 * the time range of the list, and moving it reads another range. The counts come from offsets, so no records
 * are read for them. They are estimates, because timestamps can be out of order.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { sum } from '../../src/base/collections/sum.ts';
import type {
  Histogram,
  MessagesQuery,
  MessagesState,
  TimeRange,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { iconButton } from '../controls/controls.ts';
import { formatClock, formatWithoutDate, type NumberFormatter } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { type Brush, brushBetween, brushToRange, moveEdge, rangeToBrush, roundUpAxisMax } from './brush.ts';
import { readTimeRange, setHistogramRange } from './messagesActions.ts';
import { pendingRange } from './messagesState.ts';
import { formatBucketWidth, formatShortDate } from './timeFormat.ts';

export interface HistogramInput {
  readonly numbers: NumberFormatter;
  readonly histogram: Histogram;
  readonly records: MessagesState;
  readonly query: MessagesQuery;
  /** The time range that the user is currently selecting. */
  readonly pendingRange: TimeRange | null;
}

/** The delay after the last key press before the selected range is read. */
const keyDebounceMs = 500;
const bucketsPerLargeStep = 5;
const keyTimer = pageLifetime.variable<ReturnType<typeof setTimeout> | undefined>(undefined);

export function renderHistogram(input: HistogramInput): TemplateResult {
  const { numbers, histogram, pendingRange } = input;
  const { counts, stepMs } = histogram;
  const brush = getShownBrush(input);
  const top = roundUpAxisMax(counts.reduce((max, count) => Math.max(max, count), 0));
  const formatTime = chooseTimeFormat(histogram);
  const range = brush && brushToRange(histogram, brush);
  const label = l10n.t(
    'Messages per {0} (estimate). Selected time range: {1} to {2}',
    formatBucketWidth(stepMs),
    range === undefined ? '–' : formatTime(range.from),
    range === undefined ? '–' : formatTime(range.until),
  );
  const selectedCount = brush === undefined ? 0 : sum(counts.slice(brush.from, brush.until));
  return html`<div class="histo" role="group" aria-label=${label} data-region tabindex="-1">
    <div class="cap">
      <b>${l10n.t('Messages per {0}', formatBucketWidth(stepMs))}</b>
      <span title=${l10n.t('Estimated from offsets. If timestamps are out of order, the chart can show false gaps and bursts.')}>${pendingRange === null ? l10n.t('Estimate') : l10n.t('about {0}', numbers.count(selectedCount))}</span>
      ${brush === undefined ? nothing : html`<span>${formatBrushLength(input)}</span>`}
    </div>
    <div class="plot" @pointerdown=${(event: PointerEvent) => startDrag(event, histogram)}>
      <svg viewBox="0 0 ${counts.length} 100" preserveAspectRatio="none" aria-hidden="true">
        <path class="gridline" d="M0 0H${counts.length}"></path>
        ${counts.map((count, index) => renderBar(index, count / top, brush !== undefined && index >= brush.from && index < brush.until))}
      </svg>
      ${brush === undefined ? nothing : renderBrush(input, brush, formatTime)}
      <span class="lb top">${numbers.count(top)}</span>
      ${histogram.outliers > 0 ? html`<span class="lb outside" title=${l10n.t('Messages that are not in the chart, because their timestamps are far from the others')}>${l10n.t('{0} not in chart', numbers.count(histogram.outliers))}</span>` : nothing}
      ${renderAxis(histogram, formatTime)}
    </div>
    <div class="zoom">${renderZoomButtons(input, brush)}</div>
  </div>`;
}

function renderBar(index: number, height: number, inside: boolean): ReturnType<typeof svg> {
  const barHeight = height <= 0 ? 0 : Math.max(2, height * 100);
  return svg`<rect class=${inside ? 'in' : 'out'} x=${index + 0.12} y=${100 - barHeight} width="0.76" height=${barHeight}></rect>`;
}

/** Returns the brush that the user is moving, or else the one that covers the listed records. */
function getShownBrush({ histogram, records, pendingRange, query }: HistogramInput): Brush | undefined {
  if (pendingRange !== null) {
    return rangeToBrush(histogram, { from: pendingRange.from, until: pendingRange.until - 1 });
  }
  if (records.query.topic !== query.topic || records.span === null) {
    return undefined;
  }
  const reachesNow = histogram.live && records.phase === 'live' && !records.isPaused;
  const until = reachesNow
    ? histogram.from + histogram.counts.length * histogram.stepMs - 1
    : records.span.until;
  return rangeToBrush(histogram, { from: records.span.from, until });
}

/** Returns the length of the range that the user is selecting, or else that of the listed timestamps. */
function formatBrushLength({ histogram, pendingRange, records: { span }, numbers }: HistogramInput): string {
  if (pendingRange === null)
    return span === null ? '' : l10n.t('List spans {0}', numbers.age(span.until - span.from));
  const end = histogram.from + histogram.counts.length * histogram.stepMs;
  return numbers.age(Math.min(pendingRange.until, end) - Math.max(pendingRange.from, histogram.from));
}

function renderBrush(
  input: HistogramInput,
  brush: Brush,
  formatTime: (at: number) => string,
): TemplateResult {
  const { histogram } = input;
  const count = histogram.counts.length;
  const range = brushToRange(histogram, brush);
  const edge = (name: keyof Brush, label: string, at: number): TemplateResult => html`<i
    class="edge ${name}"
    role="slider"
    tabindex="0"
    aria-label=${label}
    aria-valuemin="0"
    aria-valuemax=${count}
    aria-valuenow=${brush[name]}
    aria-valuetext=${formatTime(at)}
    title="${label}: ${formatTime(at)}"
    @keydown=${(event: KeyboardEvent) => onEdgeKey(event, name, brush, histogram)}
  ></i>`;
  return html`<div
    class="brush"
    ${inlineStyle({ left: `${(brush.from / count) * 100}%`, right: `${(1 - brush.until / count) * 100}%` })}
  >${edge('from', l10n.t('Start of the selected time range'), range.from)}${edge('until', l10n.t('End of the selected time range'), range.until)}</div>`;
}

function renderAxis({ from, stepMs, counts }: Histogram, formatTime: (at: number) => string): TemplateResult {
  const at = (fraction: number): number => from + Math.round(fraction * counts.length) * stepMs;
  // Only the outer labels have room for both the date and the seconds.
  const formatInner = formatTime === formatClock ? formatWithoutDate : formatTime;
  const hasDate = !isToday(at(0)) || !isToday(at(1));
  return html`<span class="lb x first ${hasDate ? 'dated' : ''}">${formatTime(at(0))}</span
    ><span class="lb x third">${formatInner(at(1 / 3))}</span
    ><span class="lb x two-thirds">${formatInner(at(2 / 3))}</span
    ><span class="lb x last">${formatTime(at(1))}</span>`;
}

function renderZoomButtons({ histogram }: HistogramInput, brush: Brush | undefined): TemplateResult {
  const isPartial = brush !== undefined && brush.until - brush.from < histogram.counts.length;
  return html`${iconButton({
    icon: 'zoom-in',
    label: l10n.t('Zoom in to the selected time range'),
    onPress: () => brush && setHistogramRange(brushToRange(histogram, brush)),
    disabled: !isPartial,
  })}${iconButton({
    icon: 'zoom-out',
    label: l10n.t('Zoom out to all messages'),
    onPress: () => setHistogramRange({ from: 0, until: Date.now() }),
  })}`;
}

function startDrag(event: PointerEvent, histogram: Histogram): void {
  const plot = event.currentTarget as HTMLElement;
  const { left, width } = plot.getBoundingClientRect();
  const toFraction = (x: number): number => (x - left) / width;
  const draggedEdge = (event.target as HTMLElement).closest('.edge');
  const previous = pendingRange.value;
  const count = histogram.counts.length;
  const anchor = draggedEdge === null ? toFraction(event.clientX) : getAnchorEdge(draggedEdge, left, width);
  event.preventDefault();
  (draggedEdge as HTMLElement | null)?.focus();
  plot.setPointerCapture(event.pointerId);
  const move = (moveEvent: PointerEvent): void => {
    pendingRange.value = brushToRange(histogram, brushBetween(count, anchor, toFraction(moveEvent.clientX)));
  };
  const end = (upEvent: PointerEvent): void => {
    plot.removeEventListener('pointermove', move);
    const isClick = draggedEdge === null && Math.abs(upEvent.clientX - event.clientX) < 3;
    const selected = isClick ? null : pendingRange.value;
    pendingRange.value = previous;
    if (selected !== null) {
      readBrush(histogram, selected);
    }
  };
  plot.addEventListener('pointermove', move);
  plot.addEventListener('pointerup', end, { once: true });
  plot.addEventListener(
    'pointercancel',
    () => {
      plot.removeEventListener('pointermove', move);
      plot.removeEventListener('pointerup', end);
      pendingRange.value = previous;
    },
    { once: true },
  );
}

/**
 * While the user drags one edge of the brush, returns the position of the other edge as a fraction of the
 * width. The position is one pixel inside the brush, so that rounding does not move that edge to another
 * bucket.
 */
function getAnchorEdge(draggedEdge: Element, left: number, width: number): number {
  const brush = draggedEdge.parentElement?.getBoundingClientRect();
  const isFrom = draggedEdge.classList.contains('from');
  return brush === undefined ? 0 : ((isFrom ? brush.right - 1 : brush.left + 1) - left) / width;
}

function onEdgeKey(event: KeyboardEvent, edge: keyof Brush, brush: Brush, histogram: Histogram): void {
  const direction = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -1, ArrowUp: 1 }[event.key];
  if (event.key === 'Enter' && pendingRange.value !== null) {
    clearTimeout(keyTimer.value);
    readBrush(histogram, pendingRange.value);
  } else if (event.key === 'Escape' && pendingRange.value !== null) {
    clearTimeout(keyTimer.value);
    pendingRange.value = null;
  } else if (direction !== undefined) {
    const delta = direction * (event.shiftKey ? bucketsPerLargeStep : 1);
    const moved = brushToRange(histogram, moveEdge(brush, edge, delta, histogram.counts.length));
    pendingRange.value = moved;
    clearTimeout(keyTimer.value);
    keyTimer.value = setTimeout(() => {
      // Another topic or cluster may have been selected in the meantime.
      if (pendingRange.value === moved) readBrush(histogram, moved);
    }, keyDebounceMs);
  } else {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
}

/** Reads the selected range. If it reaches the end of the histogram, reading continues with new records. */
function readBrush(histogram: Histogram, range: TimeRange): void {
  const end = histogram.from + histogram.counts.length * histogram.stepMs;
  readTimeRange(range.from, range.until >= end ? null : range.until);
}

/** Returns a formatter that includes the date, unless the histogram covers only today. */
function chooseTimeFormat({ from, stepMs, counts }: Histogram): (at: number) => string {
  if (isToday(from) && isToday(from + stepMs * counts.length)) return formatClock;
  const needsSeconds = stepMs < 60_000;
  return needsSeconds ? formatClock : formatShortDate;
}
