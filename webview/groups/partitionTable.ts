/**
 * Renders the shown partitions, sorted by number. Several topics get one row each, which expands to the
 * topic's partitions.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatOffset } from '../../src/base/kafka/formatOffset.ts';
import type {
  GroupTopicSnapshot,
  LagFields,
  PartitionRow,
  TopicLagRow,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatLagCount, type NumberFormatter } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import { listOwners } from '../practice/describeConsumerCount.ts';
import { type LiveGroup, watchGroup } from '../practice/watchedGroup.ts';
import { describeOwners, isProgramName } from './describeConsumers.ts';
import { explainLag } from './describeGroup.ts';
import { getHighlightedPartition, trackPartitionRow } from './highlightedPartition.ts';
import { renderPartitionMarker } from './partitionStyles.ts';
import { renderConsumerName } from './renderConsumerName.ts';
import { listExpandedTopics, measureRoom, placeTopics, toggleTopic } from './topicOrder.ts';

/** The maximum number of topics, and of partitions per topic. A note counts the omitted ones. */
const maxRows = 200;

export interface PartitionTableInput {
  readonly group: LiveGroup;
  readonly numbers: NumberFormatter;
}

export function renderPartitionTable(input: PartitionTableInput): TemplateResult {
  const { kind, topic, partitions } = input.group.snapshot;
  const isShare = kind === 'share';
  return html`<div class="ptable" role="table" aria-label=${l10n.t('Partitions')}>
    <div class="prow h" role="row">
      <span role="columnheader">${topic === '' ? l10n.t('Topic and partition') : l10n.t('Partition')}</span>
      <span role="columnheader" class="num offset">${l10n.t('End offset')}</span>
      <span role="columnheader" class="num position" title=${l10n.t('The offset up to which the consumer has fetched. Only an Eddy cluster reports it.')}>${l10n.t('Position')}</span>
      <span role="columnheader" class="num offset" title=${isShare ? l10n.t('All messages before the start offset are acknowledged or archived. Some later messages may also be acknowledged or archived.') : nothing}>${isShare ? l10n.t('Start offset') : l10n.t('Committed')}</span>
      <span role="columnheader" class="num">${l10n.t('Lag')}</span>
      <span role="columnheader" class="num time-lag" title=${isShare ? l10n.t('Time lag: age of the oldest message that is not acknowledged yet') : l10n.t('Time lag: age of the oldest message that is not committed yet')}>${l10n.t('Time lag')}</span>
      <span role="columnheader" class="owner-heading">${l10n.t('Consumer')}</span>
    </div>
    ${topic === '' ? renderTopics(input) : renderPartitions(partitions, input)}
    ${renderUnsubscribedTopics(input)}
  </div>`;
}

/** Renders the topics that the total omits, while messages wait there. */
function renderUnsubscribedTopics({ group, numbers }: PartitionTableInput): readonly TemplateResult[] {
  const { snapshot } = group;
  if (snapshot.isFiltered) return [];
  const shown = new Set(snapshot.partitions.map(({ topic }) => topic));
  const rows = snapshot.topicRows.filter(({ topic, isOld, lag }) => isOld && lag && !shown.has(topic));
  return rows.slice(0, maxRows).map(
    (
      row,
    ) => html`<div class="prow muted" role="row" title=${l10n.t("No member subscribes to {0}. Its old offsets do not count in the group's lag.", row.topic)}>
      <span class="topic-name" role="rowheader"><button type="button" class="link section-toggle" @click=${() => watchGroup({ group: snapshot.group, topic: row.topic })}
        ><span class="mono cut"><bdi>${row.topic}</bdi></span></button></span>
      <span class="num lag" role="cell">${formatLagCount(row, numbers)}</span>
      <span class="num time-lag" role="cell">${formatTimeLag(row, numbers)}</span>
      <span class="cut" role="cell">${l10n.t('not subscribed')}</span>
    </div>`,
  );
}

function renderTopics(input: PartitionTableInput): TemplateResult {
  const { snapshot } = input.group;
  const rows = placeTopics(snapshot);
  const partitions = Map.groupBy(snapshot.partitions, (row) => row.topic);
  const expanded = listExpandedTopics(partitions);
  queueMicrotask(measureRoom);
  return html`${rows.slice(0, maxRows).map((row) => renderTopic(row, partitions.get(row.topic) ?? [], expanded, input))}
    ${rows.length > maxRows ? renderNote(l10n.t('Topics not shown: {0}', rows.length - maxRows)) : nothing}`;
}

function renderTopic(
  row: TopicLagRow,
  partitions: readonly PartitionRow[],
  expanded: readonly string[],
  input: PartitionTableInput,
): TemplateResult {
  const { numbers } = input;
  const isExpanded = expanded.includes(row.topic);
  const owners = listOwners(partitions);
  let { warning } = row;
  if (!isExpanded && warning !== null && row.problemPartition !== undefined)
    warning = l10n.t('partition {0}: {1}', row.problemPartition, warning);
  // A warning leaves no room for the consumers.
  const hidesOwners = isExpanded || warning !== null;
  const texts = hidesOwners ? [] : [describeOwners(owners)];
  if (row.idleCount > 0) texts.push(l10n.t('{0} idle', row.idleCount));
  const consumers = texts.join(', ');
  return html`<div class="prow topic-row" role="row">
      <span class="topic-name" role="rowheader"><button type="button" class="link section-toggle" aria-expanded=${isExpanded} title=${row.topic} @click=${() => toggleTopic(row.topic, expanded)}
        >${icon('chevron-down')}<span class="mono cut"><bdi>${row.topic}</bdi></span></button></span>
      <b class="num lag" role="cell" title=${explainLag(row, partitions, numbers) || nothing}>${formatLagCount(row, numbers)}</b>
      <span class="num time-lag" role="cell">${formatTimeLag(row, numbers)}</span>
      <span class="reader" role="cell">${warning === null ? nothing : renderWarning(warning)}${consumers && html`<span class="owner cut muted" title=${owners.join(', ') || consumers}>${renderOwner(consumers)}</span>`}</span>
    </div>
    ${isExpanded ? renderPartitions(partitions, input) : nothing}`;
}

function renderPartitions(rows: readonly PartitionRow[], input: PartitionTableInput): TemplateResult {
  return html`${rows.slice(0, maxRows).map((row) => renderPartitionRow(row, input))}
    ${rows.length > maxRows ? renderNote(l10n.t('Partitions not shown: {0}', rows.length - maxRows)) : nothing}`;
}

function renderNote(text: string): TemplateResult {
  return html`<div class="muted" role="row"><span role="cell">${text}</span></div>`;
}

function renderPartitionRow(row: PartitionRow, { group, numbers }: PartitionTableInput): TemplateResult {
  const owner = row.owners.join(', ') || l10n.t('no consumer');
  const committed = row.committed ?? row.startOffset;
  // The chart of several topics has no lines for partitions.
  const isCharted = group.snapshot.topic !== '';
  const track = isCharted ? (event: Event): void => trackPartitionRow(event, row.partition) : nothing;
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
    <span class="num offset mono" role="cell">${renderOffsetLink(row, row.end, formatEnd(row))}</span>
    <span class="num position mono muted" role="cell">${row.position ?? '–'}</span>
    <span class="num offset mono ${committed === null ? 'muted' : ''}" role="cell">${renderOffsetLink(row, committed, formatCommitted(row))}</span>
    <span class="num lag ${row.trend.kind === 'rising' ? 'hot' : ''}" role="cell" title=${explainLag(row, [row], numbers) || nothing}>${formatLagCount(row, numbers)}</span>
    <span class="num time-lag" role="cell">${formatTimeLag(row, numbers)}</span>
    <span class="reader" role="cell">${row.progress?.isWarning ? renderWarning(row.progress.label) : nothing}<span class="owner cut ${row.owners.length === 0 ? 'muted' : ''}" title=${owner}>${renderOwner(owner)}</span></span>
  </div>`;
}

/** A long program name loses its end, but keeps its number. Other texts lose their start. */
function renderOwner(owner: string): TemplateResult {
  return isProgramName(owner) ? renderConsumerName(owner) : html`<bdi>${owner}</bdi>`;
}

/** Renders an offset as a link to its message. An offset at the end of the log links to the last message. */
function renderOffsetLink(
  { topic, partition, end }: PartitionRow,
  target: number | null,
  text: string,
): TemplateResult | string {
  if (target === null || end === null || end === 0) {
    return text;
  }
  const messageOffset = Math.min(target, end - 1);
  const label = l10n.t('Show the message at offset {0}', messageOffset);
  return html`<button type="button" class="link" title=${label} aria-label="${text}. ${label}" @click=${() => openMessage(topic, { partition, offset: messageOffset })}>${text}</button>`;
}

function renderWarning(label: string): TemplateResult {
  return html`${icon('warning', 'warn')}<span class="cut" title=${label}>${label}</span>`;
}

function formatTimeLag({ timeLagMs }: LagFields, numbers: NumberFormatter): string {
  return timeLagMs === null ? '–' : numbers.age(timeLagMs);
}

function formatRowTooltip(
  row: PartitionRow,
  kind: GroupTopicSnapshot['kind'],
  numbers: NumberFormatter,
): string {
  const end = formatEnd(row);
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

function formatEnd({ end }: PartitionRow): string {
  return end === null ? l10n.t('unknown') : String(end);
}

function formatCommitted({ committed, startOffset }: PartitionRow): string {
  const offset = committed ?? startOffset;
  return offset === null ? l10n.t('none') : formatOffset(offset);
}
