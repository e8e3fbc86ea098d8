/**
 * Renders group and broker events as flags on the chart. A flag is a vertical line, with a label above the
 * plot if there is room. If events are too close together to hover over separately, they share one flag that
 * shows their count. The tooltip and a hidden list for screen readers contain all events.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { GroupEvent } from '../../src/views/dashboard/dashboardProtocol.ts';
import { formatClock } from '../format/format.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { describeFaultRequest } from '../texts/describeFault.ts';
import { describeHold } from '../texts/describeHold.ts';
import { describeRebalanceReason } from '../texts/describeRebalanceReason.ts';
import { describeRestart, explainRestart } from '../texts/describeRestart.ts';
import { joinMemberNames } from '../texts/joinMemberNames.ts';
import { type ChartFrame, toPercent } from './chartLabels.ts';

/** The largest fraction of the plot's width that one label may cover. It matches `chart.css`. */
const maxLabelFraction = 0.45;
/** Lines that are closer than this are merged into one flag. */
const mergeDistancePx = 12;
const rowHeightPx = 16;

/** One vertical line on the chart, with its label. */
export interface ChartFlag {
  /** The horizontal position of the line, from 0 to 1. */
  readonly fraction: number;
  readonly text: string;
  /** The number of merged events besides the one in `text`. */
  readonly more: number;
  readonly title: string;
  /** The position of the label, or undefined if there is no room for it. */
  readonly slot: { readonly row: number; readonly side: 'left' | 'right' } | undefined;
}

interface Label {
  readonly fraction: number;
  readonly text: string;
  readonly title: string;
}

/**
 * Renders the lines, their labels, and the list for screen readers.
 * @param width in pixels
 * @param rowCount the number of label rows that `chart.css` reserves above the plot
 */
export function renderFlags(
  events: readonly GroupEvent[],
  frame: ChartFrame,
  width: number,
  rowCount: number,
): TemplateResult {
  const visibleEvents = events.filter((event) => event.at >= frame.from);
  const labels = visibleEvents.map((event): Label => {
    const time = formatClock(event.at);
    return {
      fraction: (event.at - frame.from) / frame.span,
      text: summarizeGroupEvent(event),
      title: `${time} ${describeGroupEvent(event)}`,
    };
  });
  const list = html`<ul class="vh" aria-label=${l10n.t('Events in this time span')}>
    ${labels.map(({ title }) => html`<li>${title}</li>`)}
  </ul>`;
  const flags = layOutFlags(labels, width, rowCount);
  const lines = flags.map(
    ({ fraction, title, slot }) =>
      html`<i class="note" title=${title} aria-hidden="true" ${inlineStyle({ left: toPercent(fraction), top: getLabelTop(slot) })}></i>`,
  );
  return html`${lines}${flags.map(renderLabel)}${labels.length === 0 ? nothing : list}`;
}

/** Renders only the lines, for the rate plot. */
export function renderFlagLines(events: readonly GroupEvent[], frame: ChartFrame): readonly TemplateResult[] {
  return events
    .filter((event) => event.at >= frame.from)
    .map(
      ({ at }) =>
        html`<i class="note" ${inlineStyle({ left: toPercent((at - frame.from) / frame.span) })}></i>`,
    );
}

/**
 * Positions the flags. `labels` are sorted oldest first, and newer ones get priority. A label goes to the
 * right of its line. If there is no room, it goes to the left, and then to the next row.
 */
export function layOutFlags(labels: readonly Label[], width: number, rowCount: number): readonly ChartFlag[] {
  const occupiedSlots: { readonly row: number; readonly from: number; readonly to: number }[] = [];
  const isFree = (row: number, from: number, to: number): boolean =>
    from >= 0 &&
    to <= width &&
    occupiedSlots.every((other) => other.row !== row || to <= other.from || from >= other.to);
  const findSlot = (line: number, length: number): ChartFlag['slot'] => {
    for (let row = 0; row < rowCount; row++) {
      for (const side of ['right', 'left'] as const) {
        const from = side === 'right' ? line : line - length;
        if (isFree(row, from, from + length)) {
          occupiedSlots.push({ row, from, to: from + length });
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

/** Returns a short description of the event. */
export function summarizeGroupEvent(event: GroupEvent): string {
  switch (event.kind) {
    case 'joined':
      return l10n.t('{0} joined', joinMemberNames(event.names));
    case 'left':
      return l10n.t('{0} left', joinMemberNames(event.names));
    case 'restarted':
    case 'rejoined':
      return describeRestart(event);
    case 'fastRejoin':
      return l10n.t('{0} closed its connections', event.name);
    case 'held':
      return `${describeHold(event.deadline)} (${l10n.t('{0} may be paused in a debugger', event.name)})`;
    case 'fault':
      return describeFaultRequest(event.request);
    case 'rebalance':
      if (event.reason.type === 'memberJoined' && event.joined.length > 1)
        return l10n.t('{0} consumers joined', event.joined.length);
      return describeRebalanceReason(event.reason);
  }
}

/** Returns the description including all members that joined or left. */
export function describeGroupEvent(event: GroupEvent): string {
  if (event.kind === 'restarted' || event.kind === 'rejoined') {
    return [describeRestart(event), explainRestart(event)].filter(Boolean).join(': ');
  }
  if (event.kind === 'fastRejoin') {
    const seconds = Math.ceil(event.savedMs / 1_000);
    return l10n.t('fast rejoin removed {0}; Kafka would have waited {1} s longer', event.name, seconds);
  }
  if (event.kind !== 'rebalance') return summarizeGroupEvent(event);
  const reason = describeRebalanceReason(event.reason);
  const summary =
    event.to === null
      ? l10n.t('rebalancing, generation {0}: {1}', event.from, reason)
      : l10n.t('partitions reassigned for generation {0}: {1}', event.to, reason);
  const joined = event.joined.length === 0 ? [] : [l10n.t('joined: {0}', joinMemberNames(event.joined))];
  const left = event.left.length === 0 ? [] : [l10n.t('left: {0}', joinMemberNames(event.left))];
  return [summary, ...joined, ...left].join('; ');
}

function renderLabel({ fraction, text, more, title, slot }: ChartFlag): TemplateResult | typeof nothing {
  if (slot === undefined) return nothing;
  return html`<span
    class="lb flag ${slot.side === 'left' ? 'r' : ''}"
    title=${title}
    aria-hidden="true"
    ${inlineStyle({ left: toPercent(fraction), top: getLabelTop(slot) })}
    ><span class="cut">${text}</span>${more === 0 ? nothing : html`<b>+${more}</b>`}</span
  >`;
}

/** Rows are counted upwards from the top of the plot. */
function getLabelTop(slot: ChartFlag['slot']): string {
  return slot === undefined ? '0' : `${-(slot.row + 1) * rowHeightPx}px`;
}

/** Groups the labels whose lines would overlap. Each group starts with its oldest label. */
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

/**
 * Estimates a label's width in pixels at an 11 px font size, including padding. It overestimates, because the
 * font is unknown.
 */
function estimateTextWidth(text: string): number {
  return [...text].reduce((sum, letter) => sum + (letter > '\u{2e80}' ? 11.5 : 6.6), 8);
}
