/**
 * The chart of recent lag, in messages or seconds. In a large window, a second plot shows the rates on the
 * same time axis. The canvas draws only lines, and all text is HTML around it. The pointer and the arrow keys
 * move a cursor. The values at the cursor then replace the labels below the plots.
 */
import { type Signal, signal } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { LagPoint } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatClock, type NumberFormatter } from '../format/format.ts';
import { clusterLifetime } from '../page/lifetime.ts';
import type { LiveGroup } from '../practice/watchedGroup.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { isShortWindow } from '../rendering/windowSize.ts';
import { renderAreaLabels } from './areaLabels.ts';
import { renderFlagLines, renderFlags } from './chartFlags.ts';
import {
  type ChartFrame,
  renderGridlines,
  renderTimeLabels,
  renderYLabel,
  toPercent,
} from './chartLabels.ts';
import type { ChartSpan, LagUnit } from './groupsState.ts';
import { getHighlightedPartition } from './highlightedPartition.ts';
import { getPartitionStyle, renderPartitionMarker } from './partitionStyles.ts';
import { Plot, type PlotLine } from './plot.ts';
import { fitSpanMs, listTicks, nextScale, type Scale, spreadLabels } from './scale.ts';
import {
  findNearestPoint,
  type LagColumns,
  listTopPartitions,
  toLagColumns,
  toTimeLagPoints,
} from './series.ts';

/** The lowest top of the rate axis, in messages per second. */
const minRateTop = 1;
const maxReadoutPartitions = 6;
const labelSpacingPx = 16;
/** A lower plot labels only the ends of its scale. */
const minHeightForTicksPx = 80;
/** A smaller part of the time axis has no room for a label. */
const minUnknownFraction = 0.2;

interface ChartInput {
  readonly group: LiveGroup;
  readonly numbers: NumberFormatter;
  readonly theme: number;
  readonly unit: LagUnit;
  readonly span: ChartSpan;
}

interface ChartScales {
  /** Identifies the group, the topic, the unit and the selected time span. */
  readonly name: string;
  readonly lag?: Scale;
  readonly rate?: Scale;
}

export class LagChart {
  /** The size of the lag plot in pixels. */
  readonly #sizes = signal({ width: 800, lag: 240 });
  readonly #lagPlot = new Plot((width, lag) => {
    this.#sizes.value = { width, lag };
  });
  readonly #ratePlot = new Plot();
  readonly #cursor: Signal<number | undefined> = signal(undefined);
  readonly #scales = clusterLifetime.variable<ChartScales>({ name: '' });

  /** Renders the values at the cursor, or the times and the legend while there is no cursor. */
  #renderFooter(input: ChartInput, frame: ChartFrame): TemplateResult {
    const points = getPoints(input);
    const at = this.#cursor.value;
    const point = at === undefined ? undefined : findNearestPoint(points, at);
    if (point === undefined) {
      const legend =
        input.unit === 'messages' ? renderAreaLabels(input.group.snapshot, input.numbers) : nothing;
      return html`${renderTimeLabels(frame, this.#sizes.value.width)}${legend}`;
    }
    return html`<span class="readout muted">
      <span>${formatClock(point.at)}</span>
      <span>${getTotalLabel(input)} <b>${formatLag(point.total, input)}</b></span>
      ${point.received === null ? nothing : html`<span>${l10n.t('received')} <b>${formatLag(point.received, input)}</b></span>`}
      ${listTopPartitions(point, maxReadoutPartitions).map(
        (partition) => html`<span>${renderPartitionMarker(partition)}${partition}
          <b>${formatLag(point.lags[partition] ?? null, input)}</b></span>`,
      )}
    </span>`;
  }

  /** Renders both plots with their labels. */
  template(input: ChartInput): TemplateResult {
    const columns = toLagColumns(listVisiblePoints(input), getHighlightedPartition());
    const frame = this.#computeFrame(input, columns);
    this.#draw(columns, frame, input.theme);
    const { width, lag: height } = this.#sizes.value;
    const ticks = height < minHeightForTicksPx ? [0, frame.lag.top] : listTicks(frame.lag);
    const hideCursor = (): void => {
      this.#cursor.value = undefined;
    };
    return html`<div
        class="plots"
        tabindex="0"
        role="group"
        aria-label=${l10n.t('Lag chart. Use the arrow keys to move the cursor.')}
        @keydown=${(event: KeyboardEvent) => this.#onKeyDown(event, input.group.points)}
        @pointermove=${(event: PointerEvent) => this.#onPointerMove(event, frame)}
        @pointerleave=${hideCursor}
        @blur=${hideCursor}
      >
      <div class="plot lag">
        ${renderGridlines(frame.lag)}${this.#lagPlot.element}
        ${ticks.map((tick) => renderYLabel(formatTick(tick, input), tick / frame.lag.top))}
        ${this.#renderCursor(frame)}${renderUnknownLag(input.group, frame)}
        ${renderFlags(input.group.snapshot.events, frame, width, isShortWindow.value ? 1 : 2)}
        ${this.#renderEndLabels(columns, frame, input)}
      </div>
      <div class="plot rates">
        ${renderGridlines({ ...frame.rate, step: frame.rate.top })}${this.#ratePlot.element}
        ${renderYLabel(l10n.t('{0}/s', input.numbers.shortCount(frame.rate.top)), 1)}${renderYLabel('0', 0)}
        ${renderFlagLines(input.group.snapshot.events, frame)}
        ${this.#renderCursor(frame)}
        ${renderRateLegend()}
      </div>
      <div class="plot" title=${describeLagHistory(input.group)}>${this.#renderFooter(input, frame)}</div>
    </div>`;
  }

  #computeFrame({ group, unit, span: selectedSpan }: ChartInput, columns: LagColumns): ChartFrame {
    const { snapshot } = group;
    const name = JSON.stringify([snapshot.group, snapshot.topic, unit, selectedSpan]);
    if (name !== this.#scales.value.name) {
      this.#scales.value = { name };
      this.#cursor.value = undefined;
    }
    const span = getSpanMs(group, selectedSpan);
    const from = snapshot.at - span;
    const lag = nextScale(
      this.#scales.value.lag,
      findMax([columns.total, columns.highlighted?.values ?? []]),
      snapshot.at,
    );
    const rate = nextScale(
      this.#scales.value.rate,
      findMax([columns.produced, columns.consumed]),
      snapshot.at,
      minRateTop,
    );
    this.#scales.value = { name, lag, rate };
    return { from, to: snapshot.at, span, lag, rate };
  }

  #draw(columns: LagColumns, frame: ChartFrame, theme: number): void {
    const axis = { x: columns.x, from: frame.from / 1_000, to: frame.to / 1_000 };
    const foreground = ['--vscode-charts-foreground'];
    const blue = ['--vscode-charts-blue'];
    const { highlighted } = columns;
    // A highlighted partition can also be blue, so the total is then neutral.
    const hue = highlighted === undefined ? blue : foreground;
    const lines: PlotLine[] = [
      { values: columns.received, hue, dash: [], width: 0, fill: 22 },
      { values: columns.total, hue, dash: [], width: 2, fill: 12 },
    ];
    if (highlighted !== undefined)
      lines.push({ values: highlighted.values, ...getPartitionStyle(highlighted.partition), width: 2.5 });
    this.#lagPlot.draw({ ...axis, lines, top: frame.lag.top }, theme);
    const produced = { values: columns.produced, hue: foreground, dash: [], width: 1.5 };
    const consumed = { values: columns.consumed, hue: ['--vscode-charts-green'], dash: [4, 2], width: 1.5 };
    this.#ratePlot.draw({ ...axis, lines: [produced, consumed], top: frame.rate.top }, theme);
  }

  #renderCursor(frame: ChartFrame): TemplateResult | typeof nothing {
    const at = this.#cursor.value;
    return at === undefined || at < frame.from
      ? nothing
      : html`<i class="cursor" ${inlineStyle({ left: toPercent((at - frame.from) / frame.span) })}></i>`;
  }

  #renderEndLabels(columns: LagColumns, frame: ChartFrame, input: ChartInput): readonly TemplateResult[] {
    const last = getPoints(input).at(-1);
    const labels = [
      { legend: html`<span>${getTotalLabel(input)}</span><span></span>`, value: last?.total ?? null },
    ];
    if (columns.highlighted !== undefined) {
      const { partition, values } = columns.highlighted;
      const legend = html`${renderPartitionMarker(partition)}<span class="muted">${l10n.t('partition {0}', partition)}</span>`;
      labels.push({ legend, value: values.at(-1) ?? null });
    }
    const height = this.#sizes.value.lag;
    const preferredTops = labels.map(({ value }) => height - ((value ?? 0) / frame.lag.top) * height);
    const tops = spreadLabels(preferredTops, labelSpacingPx, height);
    return labels.map(
      (
        { legend, value },
        index,
      ) => html`<span class="lb end" ${inlineStyle({ top: `${tops[index] ?? 0}px` })}>
        ${legend}<b>${formatLag(value, input)}</b>
      </span>`,
    );
  }

  #onPointerMove(event: PointerEvent, frame: ChartFrame): void {
    const box = this.#lagPlot.element.getBoundingClientRect();
    const fraction = (event.clientX - box.left) / box.width;
    this.#cursor.value = fraction < 0 || fraction > 1 ? undefined : frame.from + fraction * frame.span;
  }

  #onKeyDown(event: KeyboardEvent, points: readonly LagPoint[]): void {
    const step = { ArrowLeft: -1_000, ArrowRight: 1_000 }[event.key];
    const last = points.at(-1);
    if (event.key === 'Escape' && this.#cursor.value !== undefined) {
      this.#cursor.value = undefined;
    } else if (step !== undefined && last !== undefined) {
      const from = this.#cursor.value ?? last.at;
      const to = from + step * (event.shiftKey ? 10 : 1);
      this.#cursor.value = Math.max(points[0]?.at ?? to, Math.min(last.at, to));
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }
}

/** The legend has no values, because the summary shows the current rates, averaged over a longer time. */
function renderRateLegend(): TemplateResult {
  return html`<span class="lb rate">
    <span><i class="dash"></i>${l10n.t('published')}</span>
    <span><i class="dash consumed"></i>${l10n.t('processed')}</span>
  </span>`;
}

/** Returns the length of the time axis: the selected one, or that of the data. */
function getSpanMs({ snapshot, points }: LiveGroup, selectedSpan: ChartSpan): number {
  if (selectedSpan !== 'auto') return Number(selectedSpan) * 60_000;
  return fitSpanMs(points, snapshot.at, snapshot.events);
}

/** Labels the empty start of the time axis, which would otherwise look like a time without lag. */
function renderUnknownLag(
  { snapshot, points }: LiveGroup,
  frame: ChartFrame,
): TemplateResult | typeof nothing {
  const fraction = ((points[0]?.at ?? frame.to) - frame.from) / frame.span;
  if (snapshot.isLagRecorded || fraction < minUnknownFraction) return nothing;
  return html`<span class="lb unrecorded" title=${l10n.t('Lag is recorded while this tab is open. The last 15 minutes are kept.')} ${inlineStyle({ width: toPercent(fraction) })}>${l10n.t('Earlier lag is unknown')}</span>`;
}

function describeLagHistory({ snapshot, points }: LiveGroup): string {
  const start = l10n.t('Data since {0}.', formatClock(points[0]?.at ?? snapshot.at));
  const retention = snapshot.isLagRecorded
    ? l10n.t('The cluster keeps the last 15 minutes of lag while it runs.')
    : l10n.t('Lag is recorded while this tab is open. The last 15 minutes are kept.');
  return `${start} ${retention}`;
}

/** Omits the points before the time axis, so that an old peak does not set the scale. */
function listVisiblePoints(input: ChartInput): readonly LagPoint[] {
  const points = getPoints(input);
  const from = input.group.snapshot.at - getSpanMs(input.group, input.span);
  const lastHiddenIndex = points.findLastIndex(({ at }) => at < from);
  return points.slice(Math.max(0, lastHiddenIndex));
}

function getPoints({ group, unit }: ChartInput): readonly LagPoint[] {
  return unit === 'seconds' ? toTimeLagPoints(group.points) : group.points;
}

/**
 * Returns the label of the line for all partitions. Time lags cannot be summed, so the chart shows their
 * maximum instead of their total.
 */
function getTotalLabel({ unit }: ChartInput): string {
  return unit === 'seconds' ? l10n.t('max') : l10n.t('total');
}

/** The axis has no room for a duration such as "2 min 30 s". */
function formatTick(value: number, { unit, numbers }: ChartInput): string {
  const count = numbers.shortCount(value);
  return unit === 'seconds' ? l10n.t('{0} s', count) : count;
}

function formatLag(value: number | null, { unit, numbers }: ChartInput): string {
  if (value === null) return '–';
  return unit === 'seconds' ? numbers.duration(value * 1_000) : numbers.count(value);
}

function findMax(columns: readonly (readonly (number | null)[])[]): number {
  return columns.reduce(
    (max, column) => column.reduce<number>((top, value) => Math.max(top, value ?? 0), max),
    0,
  );
}
