/**
 * What happened to the group and to brokers, as flags on the chart: a line each, and words where they cover
 * no others. What lies closer together than one can point at shares a flag, with a count; the title tells all
 * of it, and a list beside the chart tells it to those who do not see it.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { GroupEvent, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { describeFaultRequest } from '../drillWords.ts';
import { inlineStyle } from '../place.ts';
import { describeRebalanceReason } from '../reasonWords.ts';
import { formatClock } from '../words.ts';
import { type ChartFrame, toPercent } from './chartLabels.ts';

/** Narrower plots (px) have room for the time of an event, not for what happened. */
const minWidthForTextPx = 610;
/** The part of the plot one label may cover, as in `chart.css`. */
const maxLabelFraction = 0.45;
/** Lines nearer than this (px) are one flag. */
const mergeDistancePx = 12;
const maxRows = 3;
const rowHeight = 16;

/** One line on the chart, with the words beside it. */
export interface ChartFlag {
  /** Where its line stands, 0 … 1. */
  readonly fraction: number;
  readonly text: string;
  /** Events it stands for beside the one in `text`. */
  readonly more: number;
  readonly title: string;
  /** undefined = there is no room for words. */
  readonly slot: { readonly row: number; readonly side: 'left' | 'right' } | undefined;
}

interface Label {
  readonly fraction: number;
  readonly text: string;
  readonly title: string;
}

/** The lines with their words, and the list for a screen reader. `width` in px. */
export function renderFlags(
  events: readonly GroupEvent[],
  frame: ChartFrame,
  width: number,
  strings: PanelStrings,
): TemplateResult {
  const shown = events.filter((event) => event.at >= frame.from);
  const labels = shown.map((event): Label => {
    const time = formatClock(event.at);
    return {
      fraction: (event.at - frame.from) / frame.span,
      text: width < minWidthForTextPx ? time : `${time} ${summarizeGroupEvent(event, strings)}`,
      title: `${time} ${describeGroupEvent(event, strings)}`,
    };
  });
  const list = html`<ul class="vh" aria-label=${strings.chartEvents}>
    ${labels.map(({ title }) => html`<li>${title}</li>`)}
  </ul>`;
  const placed = layOutFlags(labels, width);
  const lines = placed.map(
    ({ fraction, title }) =>
      html`<i class="note" title=${title} aria-hidden="true" ${inlineStyle({ left: toPercent(fraction) })}></i>`,
  );
  return html`${lines}${placed.map(renderLabel)}${labels.length === 0 ? nothing : list}`;
}

/** The lines alone, for the plot below. */
export function renderFlagLines(events: readonly GroupEvent[], frame: ChartFrame): readonly TemplateResult[] {
  return events
    .filter((event) => event.at >= frame.from)
    .map(
      ({ at }) =>
        html`<i class="note" ${inlineStyle({ left: toPercent((at - frame.from) / frame.span) })}></i>`,
    );
}

/**
 * Where each flag and its words stand, for labels given oldest first: to the right of the line, to the left
 * where that is taken or past the edge, a row lower where neither is free. The newer ones choose first.
 */
export function layOutFlags(labels: readonly Label[], width: number): readonly ChartFlag[] {
  const taken: { readonly row: number; readonly from: number; readonly to: number }[] = [];
  const isFree = (row: number, from: number, to: number): boolean =>
    from >= 0 &&
    to <= width &&
    taken.every((other) => other.row !== row || to <= other.from || from >= other.to);
  const findSlot = (line: number, length: number): ChartFlag['slot'] => {
    for (let row = 0; row < maxRows; row++) {
      for (const side of ['right', 'left'] as const) {
        const from = side === 'right' ? line : line - length;
        if (isFree(row, from, from + length)) {
          taken.push({ row, from, to: from + length });
          return { row, side };
        }
      }
    }
    return undefined;
  };
  return mergeNeighbours(labels, width)
    .toReversed()
    .map(([first, ...others]): ChartFlag => {
      const more = others.length;
      const length = Math.min(estimateTextWidth(first.text), width * maxLabelFraction) + (more > 0 ? 24 : 0);
      const title = [first, ...others].map((label) => label.title).join('\n');
      return {
        fraction: first.fraction,
        text: first.text,
        more,
        title,
        slot: findSlot(first.fraction * width, length),
      };
    })
    .toReversed();
}

/** What happened, as short as it can be said. */
export function summarizeGroupEvent(event: GroupEvent, strings: PanelStrings): string {
  switch (event.kind) {
    case 'joined':
      return fillPlaceholders(strings.eventJoined, event.names.join(', '));
    case 'left':
      return fillPlaceholders(strings.eventLeft, event.names.join(', '));
    case 'drill':
      return describeFaultRequest(event.request, strings);
    case 'rebalance': {
      const reason = describeRebalanceReason(event.reason, strings);
      return event.to === null
        ? fillPlaceholders(strings.flagRebalanceOpen, event.from, reason)
        : fillPlaceholders(strings.flagRebalance, event.from, event.to, reason);
    }
  }
}

/** The same with everybody who came and went. */
export function describeGroupEvent(event: GroupEvent, strings: PanelStrings): string {
  const summary = summarizeGroupEvent(event, strings);
  if (event.kind !== 'rebalance') return summary;
  const joined =
    event.joined.length === 0 ? [] : [fillPlaceholders(strings.alsoJoined, event.joined.join(', '))];
  const left = event.left.length === 0 ? [] : [fillPlaceholders(strings.alsoGone, event.left.join(', '))];
  return [summary, ...joined, ...left].join('; ');
}

function renderLabel({
  fraction,
  text,
  more,
  title,
  slot: labelSlot,
}: ChartFlag): TemplateResult | typeof nothing {
  if (labelSlot === undefined) return nothing;
  return html`<span
    class="lb flag ${labelSlot.side === 'left' ? 'r' : ''}"
    title=${title}
    aria-hidden="true"
    ${inlineStyle({ left: toPercent(fraction), top: `${labelSlot.row * rowHeight}px` })}
    ><span class="cut">${text}</span>${more === 0 ? nothing : html`<b>+${more}</b>`}</span
  >`;
}

/** Neighbours that would stand on each other's line, together; each begins with the oldest. */
function mergeNeighbours(labels: readonly Label[], width: number): readonly (readonly [Label, ...Label[]])[] {
  const groups: [Label, ...Label[]][] = [];
  for (const label of labels) {
    const last = groups.at(-1);
    if (last !== undefined && (label.fraction - last[0].fraction) * width < mergeDistancePx) {
      last.push(label);
    } else {
      groups.push([label]);
    }
  }
  return groups;
}

/** Px a label may take in 11 px type with its padding: rather too much, as nobody knows the font. */
function estimateTextWidth(text: string): number {
  return [...text].reduce((sum, letter) => sum + (letter > '\u{2e80}' ? 11.5 : 6.6), 8);
}
