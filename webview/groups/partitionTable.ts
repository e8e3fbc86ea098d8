/**
 * The partitions of the watched topic: end, committed, lag, how far behind, trend. One row per partition in
 * order of number, whatever happens; the last row adds up what may be added up (offsets may not).
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  GroupSnapshot,
  LagTrend,
  PanelStrings,
  PartitionRow,
} from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';
import { lookClass, mark } from '../marks.ts';
import { openMessage } from '../messages/openMessage.ts';
import type { LiveGroup } from '../practice/watchedGroup.ts';
import type { Numbers } from '../words.ts';
import { sparkHeight, sparkPath, sparkWidth } from './sparkline.ts';

/** Rows drawn; a topic with more says so. */
const shownRows = 200;

export interface TableInput {
  readonly group: LiveGroup;
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
}

export function partitionTable(input: TableInput): TemplateResult {
  const { strings } = input;
  const rows = input.group.snapshot.partitions.slice(0, shownRows);
  const isShare = input.group.snapshot.kind === 'share';
  const hidden = input.group.snapshot.partitions.length - rows.length;
  return html`<div class="ptable" role="table" aria-label=${strings.partitions}>
    <div class="prow h" role="row">
      <span role="columnheader">${strings.partition}</span>
      <span role="columnheader" class="num">${strings.endOffset}</span>
      <span role="columnheader" class="num" title=${isShare ? strings.startOffsetMeans : nothing}>${isShare ? strings.startOffset : strings.committed}</span>
      <span role="columnheader" class="num">${strings.lag}</span>
      <span role="columnheader" class="num" title=${isShare ? strings.queueBehindMeans : strings.behindMeans}>${strings.behind}</span>
      <span role="columnheader">${strings.lastMinute}</span>
      <span role="columnheader" class="only-narrow">${strings.consumer}</span>
    </div>
    ${rows.map((row) => partitionRow(row, input))}
    ${totalRow(input)}
    ${hidden > 0 ? html`<div class="muted">${fillPlaceholders(strings.morePartitions, hidden)}</div>` : nothing}
  </div>`;
}

function partitionRow(row: PartitionRow, { group, strings, numbers }: TableInput): TemplateResult {
  const values = group.points.map((point) => ({ at: point.at, value: point.lags[row.partition] ?? null }));
  const owner = row.consumer ?? strings.nobody;
  const position = row.committed ?? row.startOffset;
  return html`<div class="prow" role="row" title=${rowTitle(row, group.snapshot.kind, strings, numbers)}>
    <span class="pname" role="rowheader">${mark(row.partition)}<b>${row.partition}</b>
      <span class="muted cut">${row.leader < 0 ? strings.noLeader : fillPlaceholders(strings.broker, row.leader)}</span></span>
    <span class="num mono" role="cell">${wayTo(row, row.end, offset(row.end, strings), group, strings)}</span>
    <span class="num mono ${position === null ? 'muted' : ''}" role="cell">${wayTo(row, position, positionWords(row, strings), group, strings)}</span>
    <span class="num lag ${row.trend.kind === 'rising' ? 'hot' : ''}" role="cell">${row.lag === null ? '–' : numbers.count(row.lag)}</span>
    <span class="num" role="cell">${behindText(row.timeLag, strings, numbers)}</span>
    <span class="trend" role="cell">${spark(values, group.snapshot.at, lookClass(row.partition))}${trendWord(row.trend, strings, numbers)}</span>
    <span class="owner cut ${row.consumer === null ? 'muted' : ''}" role="cell"><span class="vh">${strings.isReadBy}</span><span class="only-narrow" aria-hidden="true">→ </span>${owner}</span>
  </div>`;
}

/** An offset leads to its message: the next that is read, or the last there is. */
function wayTo(
  { partition, end }: PartitionRow,
  to: number | null,
  words: string,
  { snapshot }: LiveGroup,
  strings: PanelStrings,
): TemplateResult | string {
  if (to === null || end === null || end === 0) {
    return words;
  }
  const offset = Math.min(to, end - 1);
  const label = fillPlaceholders(strings.openMessage, offset);
  return html`<button type="button" class="link" title=${label} aria-label="${words}. ${label}" @click=${() => openMessage(snapshot.topic, { partition, offset })}>${words}</button>`;
}

function totalRow({ group, strings, numbers }: TableInput): TemplateResult {
  const { snapshot, points } = group;
  const known = snapshot.partitions.map((row) => row.timeLag).filter((behind) => behind !== null);
  const longest = known.reduce<PartitionRow['timeLag']>(
    (most, one) => (most === null || one.milliseconds > most.milliseconds ? one : most),
    null,
  );
  const values = points.map((point) => ({ at: point.at, value: point.total }));
  const all = snapshot.partitions.length;
  const told = snapshot.partitions.filter(({ end }) => end !== null).length;
  return html`<div class="prow sum" role="row">
    <span class="muted" role="rowheader">${told === all ? fillPlaceholders(strings.allPartitions, all) : fillPlaceholders(strings.ofReplicas, told, all)}</span>
    <span role="cell"></span>
    <span role="cell"></span>
    <span class="num lag ${told === all ? '' : 'muted'}" role="cell">${snapshot.lag === null ? '–' : numbers.count(snapshot.lag)}</span>
    <span class="num" role="cell">${longest === null ? '–' : behindText(longest, strings, numbers)}</span>
    <span class="trend" role="cell">${spark(values, snapshot.at, 'tot')}${trendWord(snapshot.trend, strings, numbers)}</span>
    <span role="cell" class="only-narrow"></span>
  </div>`;
}

function spark(
  values: readonly { readonly at: number; readonly value: number | null }[],
  now: number,
  look: string,
): TemplateResult {
  return html`<svg class="spark" viewBox="0 0 ${sparkWidth} ${sparkHeight}" aria-hidden="true">
    <path class="s ${look}" d=${sparkPath(values, now)}></path>
  </svg>`;
}

function trendWord(trend: LagTrend, strings: PanelStrings, numbers: Numbers): TemplateResult {
  switch (trend.kind) {
    case 'unknown':
      return html`<span class="dir muted">–</span>`;
    case 'steady':
      return html`<span class="dir muted">${strings.steady}</span>`;
    case 'rising':
      return html`<span class="dir warn" aria-label=${strings.rising}>${icon('triangle-up')}+${fillPlaceholders(strings.perSecond, numbers.rate(trend.perSecond))}</span>`;
    case 'falling':
      return html`<span class="dir" aria-label=${strings.falling}>${icon('triangle-down')}−${fillPlaceholders(strings.perSecond, numbers.rate(trend.perSecond))}</span>`;
  }
}

function behindText(behind: PartitionRow['timeLag'], strings: PanelStrings, numbers: Numbers): string {
  if (behind === null) {
    return '–';
  }
  const time = numbers.age(behind.milliseconds);
  return behind.atLeast ? fillPlaceholders(strings.moreThan, time) : time;
}

function rowTitle(
  row: PartitionRow,
  kind: GroupSnapshot['kind'],
  strings: PanelStrings,
  numbers: Numbers,
): string {
  const words = kind === 'share' ? strings.shareOffsetsOf : strings.offsetsOf;
  const offsets = fillPlaceholders(
    words,
    row.partition,
    offset(row.end, strings),
    positionWords(row, strings),
  );
  return row.removed === 0
    ? offsets
    : `${offsets}\n${fillPlaceholders(strings.removedUnread, numbers.count(row.removed))}`;
}

function offset(value: number | null, strings: PanelStrings): string {
  return value === null ? strings.unknown : String(value);
}

function positionWords({ committed, startOffset }: PartitionRow, strings: PanelStrings): string {
  return String(committed ?? startOffset ?? strings.none);
}
