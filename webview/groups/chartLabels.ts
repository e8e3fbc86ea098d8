/**
 * Renders the chart's ticks and times as HTML over the canvas. Flags are in `chartFlags.ts`.
 * Positions are percentages of the plot, so that they stay correct after a resize.
 */
import { html, type TemplateResult } from 'lit-html';
import { formatClock, formatWithoutDate } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { listTicks, listTimeTicks, type Scale } from './scale.ts';

/** The time axis in milliseconds, and the vertical scales of both plots. */
export interface ChartFrame {
  readonly from: number;
  readonly to: number;
  readonly span: number;
  readonly lag: Scale;
  readonly rate: Scale;
}

export function toPercent(fraction: number): string {
  return `${(fraction * 100).toFixed(3)}%`;
}

export function renderGridlines(scale: Scale): readonly TemplateResult[] {
  return listTicks(scale).map(
    (tick) =>
      html`<i class="gridline ${tick === 0 ? 'axis' : ''}" ${inlineStyle({ top: toPercent(1 - tick / scale.top) })}></i>`,
  );
}

export function renderYLabel(text: string, fraction: number): TemplateResult {
  return html`<span class="lb y" ${inlineStyle({ top: toPercent(1 - fraction) })}>${text}</span>`;
}

export function renderTimeLabels({ from, to, span }: ChartFrame, widthPx: number): readonly TemplateResult[] {
  const renderLabel = (at: number, side: string, text: string): TemplateResult =>
    html`<span class="lb x ${side}" ${inlineStyle({ left: toPercent((at - from) / span) })}>${text}</span>`;
  const ticks = listTimeTicks(from, to, widthPx).map((at) => renderLabel(at, 'c', formatWithoutDate(at)));
  // An end label with a date also takes the room of the adjacent tick.
  if (!isToday(from)) ticks.shift();
  if (!isToday(to)) ticks.pop();
  return [renderLabel(from, 'first', formatClock(from)), ...ticks, renderLabel(to, 'r', formatClock(to))];
}
