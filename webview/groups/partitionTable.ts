/**
 * Renders the watched topic's partitions with end offset, position, committed offset, lag, time lag and
 * trend. Rows are always sorted by partition number.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  GroupTopicSnapshot,
  LagFields,
  LagTrend,
  PartitionRow,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import type { LiveGroup } from '../practice/watchedGroup.ts';
import { explainLag } from './describeGroup.ts';
import { getHighlightedPartition, trackPartitionRow } from './highlightedPartition.ts';
import { getPartitionClass, renderPartitionMarker } from './partitionStyles.ts';
import { buildSparklinePath, sparkHeight, sparkWidth } from './sparkline.ts';

/** The maximum number of rows. A note below the table shows how many partitions are omitted. */
const maxRows = 200;

export interface PartitionTableInput {
  readonly group: LiveGroup;
  readonly numbers: NumberFormatter;
}

export function renderPartitionTable(input: PartitionTableInput): TemplateResult {
  const rows = input.group.snapshot.partitions.slice(0, maxRows);
  const isShare = input.group.snapshot.kind === 'share';
  const omittedCount = input.group.snapshot.partitions.length - rows.length;
  return html`<div class="ptable" role="table" aria-label=${l10n.t('Partitions')}>
    <div class="prow h" role="row">
      <span role="columnheader">${l10n.t('Partition')}</span>
      <span role="columnheader" class="num offset">${l10n.t('End offset')}</span>
      <span role="columnheader" class="num position" title=${l10n.t('The offset up to which the consumer has fetched. Only an Eddy cluster reports it.')}>${l10n.t('Position')}</span>
      <span role="columnheader" class="num offset" title=${isShare ? l10n.t('All messages before the start offset are acknowledged or archived. Some later messages may also be acknowledged or archived.') : nothing}>${isShare ? l10n.t('Start offset') : l10n.t('Committed')}</span>
      <span role="columnheader" class="num">${l10n.t('Lag')}</span>
      <span role="columnheader" class="num time-lag" title=${isShare ? l10n.t('Time lag: age of the oldest message that is not acknowledged yet') : l10n.t('Time lag: age of the oldest message that is not committed yet')}>${l10n.t('Time lag')}</span>
      <span role="columnheader">${l10n.t('Lag trend')}</span>
      <span role="columnheader" class="owner-heading">${l10n.t('Consumer')}</span>
    </div>
    ${rows.map((row) => renderPartitionRow(row, input))}
    ${omittedCount > 0 ? html`<div class="muted">${l10n.t('Partitions not shown: {0}', omittedCount)}</div>` : nothing}
  </div>`;
}

function renderPartitionRow(row: PartitionRow, { group, numbers }: PartitionTableInput): TemplateResult {
  const values = group.points.map((point) => ({ at: point.at, value: point.lags[row.partition] ?? null }));
  const owner = row.consumer ?? l10n.t('no consumer');
  const committed = row.committed ?? row.startOffset;
  const trend = row.progress?.isWarning
    ? renderWarning(row.progress.label)
    : html`${renderSparkline(values, group.snapshot.at, getPartitionClass(row.partition))}${renderTrend(row.trend, numbers)}`;
  const track = (event: Event): void => trackPartitionRow(event, row.partition);
  return html`<div
    class="prow ${getHighlightedPartition() === row.partition ? 'charted' : ''}"
    role="row"
    tabindex="0"
    title=${formatRowTooltip(row, group.snapshot.kind, numbers)}
    @pointerenter=${track}
    @pointerleave=${track}
    @focusin=${track}
    @focusout=${track}
  >
    <span class="pname" role="rowheader">${renderPartitionMarker(row.partition)}<b>${row.partition}</b>
      <span class="muted cut">${row.leader < 0 ? l10n.t('no leader') : l10n.t('broker {0}', row.leader)}</span></span>
    <span class="num offset mono" role="cell">${renderOffsetLink(row, row.end, formatOffset(row.end), group)}</span>
    <span class="num position mono muted" role="cell">${row.position ?? '–'}</span>
    <span class="num offset mono ${committed === null ? 'muted' : ''}" role="cell">${renderOffsetLink(row, committed, formatCommitted(row), group)}</span>
    <span class="num lag ${row.trend.kind === 'rising' ? 'hot' : ''}" role="cell" title=${explainLag(row, [row], numbers) || nothing}>${formatLagCount(row, numbers)}</span>
    <span class="num time-lag" role="cell">${formatTimeLag(row, numbers)}</span>
    <span class="trend" role="cell">${trend}</span>
    <span class="owner cut ${row.consumer === null ? 'muted' : ''}" role="cell" title=${owner}>${owner}</span>
  </div>`;
}

/** Renders an offset as a link to its message. An offset at the end of the log links to the last message. */
function renderOffsetLink(
  { partition, end }: PartitionRow,
  target: number | null,
  text: string,
  { snapshot }: LiveGroup,
): TemplateResult | string {
  if (target === null || end === null || end === 0) {
    return text;
  }
  const messageOffset = Math.min(target, end - 1);
  const label = l10n.t('Show the message at offset {0}', messageOffset);
  return html`<button type="button" class="link" title=${label} aria-label="${text}. ${label}" @click=${() => openMessage(snapshot.topic, { partition, offset: messageOffset })}>${text}</button>`;
}

function renderWarning(label: string): TemplateResult {
  return html`${icon('warning', 'warn')}<span class="cut">${label}</span>`;
}

function renderSparkline(
  values: readonly { readonly at: number; readonly value: number | null }[],
  now: number,
  className: string,
): TemplateResult {
  return html`<svg class="spark" viewBox="0 0 ${sparkWidth} ${sparkHeight}" aria-hidden="true">
    <path class="s ${className}" d=${buildSparklinePath(values, now)}></path>
  </svg>`;
}

export function renderTrend(trend: LagTrend, numbers: NumberFormatter): TemplateResult {
  switch (trend.kind) {
    case 'unknown':
      return html`<span class="dir muted">–</span>`;
    case 'steady':
      return html`<span class="dir muted">${l10n.t('steady')}</span>`;
    case 'stalled':
      return html`<span class="dir muted">${l10n.t('not falling')}</span>`;
    case 'rising':
      return html`<span class="dir warn" aria-label=${l10n.t('rising')}>${icon('triangle-up')}+${l10n.t('{0}/s', numbers.rate(trend.perSecond))}</span>`;
    case 'falling':
      return html`<span class="dir" aria-label=${l10n.t('falling')}>${icon('triangle-down')}−${l10n.t('{0}/s', numbers.rate(trend.perSecond))}</span>`;
  }
}

function formatTimeLag({ timeLagMs }: LagFields, numbers: NumberFormatter): string {
  return timeLagMs === null ? '–' : numbers.age(timeLagMs);
}

function formatRowTooltip(
  row: PartitionRow,
  kind: GroupTopicSnapshot['kind'],
  numbers: NumberFormatter,
): string {
  const end = formatOffset(row.end);
  const committed = formatCommitted(row);
  const offsets =
    kind === 'share'
      ? l10n.t('Partition {0}: end offset {1}, start offset {2}', row.partition, end, committed)
      : l10n.t('Partition {0}: end offset {1}, committed offset {2}', row.partition, end, committed);
  const removed =
    row.removed === 0
      ? ''
      : l10n.t('Messages removed before they were read: {0}.', numbers.count(row.removed));
  const timeLag = row.timeLagMs === null ? '' : `${l10n.t('Time lag')} ${numbers.age(row.timeLagMs)}`;
  return [offsets, timeLag, row.progress?.label, row.progress?.note, removed].filter(Boolean).join('\n');
}

function formatOffset(value: number | null): string {
  return value === null ? l10n.t('unknown') : String(value);
}

function formatCommitted({ committed, startOffset }: PartitionRow): string {
  return String(committed ?? startOffset ?? l10n.t('none'));
}
