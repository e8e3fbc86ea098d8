/**
 * Renders the chart's ticks, times and markers as HTML over the canvas. Flags are in `chartFlags.ts`.
 * Positions are percentages of the plot, so that they stay correct after a resize.
 */
import { html, type TemplateResult } from 'lit-html';
import { formatClock } from '../format/format.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { renderPartitionMarker } from './partitionStyles.ts';
import { listTicks, type Scale } from './scale.ts';
import type { LagColumns } from './series.ts';

/** The time axis in milliseconds, and the vertical scales of both plots. */
export interface ChartFrame {
  readonly from: number;
  readonly to: number;
  readonly span: number;
  readonly lag: Scale;
  readonly rate: Scale;
}

const divisions = 5;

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

export function renderTimeLabels(frame: ChartFrame): readonly TemplateResult[] {
  return Array.from({ length: divisions + 1 }, (_, index) => {
    const side = index === 0 ? 'first' : index === divisions ? 'r' : 'c';
    const optionalClass = index % divisions === 0 || index === 2 ? '' : 'spare';
    return html`<span class="lb x ${side} ${optionalClass}" ${inlineStyle({ left: toPercent(index / divisions) })}
      >${formatClock(frame.from + (index * frame.span) / divisions)}</span
    >`;
  });
}

/**
 * Renders five marker symbols along each line, so that the line can be identified without colour. The markers
 * are at fixed times, so they scroll with the line.
 */
export function renderMarkers(columns: LagColumns, frame: ChartFrame): readonly TemplateResult[] {
  const intervalSeconds = frame.span / 1_000 / divisions;
  return columns.lines.flatMap(({ partition, values }) => {
    const offset = intervalSeconds * (0.17 + (partition % 6) * 0.07);
    return values.flatMap((value, index) => {
      const x = columns.x[index] ?? 0;
      const previousX = columns.x[index - 1];
      const isDue =
        previousX !== undefined &&
        Math.floor((x - offset) / intervalSeconds) > Math.floor((previousX - offset) / intervalSeconds);
      if (!isDue || value === null || x * 1_000 < frame.from) {
        return [];
      }
      const left = toPercent((x * 1_000 - frame.from) / frame.span);
      return [
        html`<span class="onLine" ${inlineStyle({ left, top: toPercent(1 - value / frame.lag.top) })}>${renderPartitionMarker(partition)}</span>`,
      ];
    });
  });
}
