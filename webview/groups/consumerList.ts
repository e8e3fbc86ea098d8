/**
 * Renders the group's consumers, sorted by name. Active consumers come first. Idle ones follow with a dashed
 * border. Practice consumers have controls to change their rate or kill them.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ConsumerRow, GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isIdle } from '../../src/views/dashboard/groups/isIdle.ts';
import { button, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { groupPracticeFailures } from '../practice/failures.ts';
import { killPractice } from '../practice/practiceActions.ts';
import { type PracticeInput, renderRateDropdown } from '../practice/practiceBar.ts';
import { disableIfReadOnly } from '../texts/disableIfReadOnly.ts';
import { formatRate } from './describeGroup.ts';
import { splitConsumers } from './links.ts';
import { renderPartitionMarker } from './partitionStyles.ts';
import { renderConsumerName } from './renderConsumerName.ts';

type StreamsTasks = NonNullable<ConsumerRow['tasks']>;

/**
 * The maximum number of partition symbols that are shown before a consumer's name. The text in the row lists
 * all partitions.
 */
const maxPartitionMarkers = 1;

export interface ConsumersInput extends PracticeInput {
  readonly snapshot: GroupTopicSnapshot;
  /** False for an application's group, where a practice consumer would commit the application's messages. */
  readonly offersPractice: boolean;
}

export function renderConsumerList(input: ConsumersInput): TemplateResult {
  return html`<div class="consumers">
    ${input.snapshot.consumers.length === 0 ? renderNoConsumers(input) : renderConsumerTable(input)}
    ${groupPracticeFailures(input.running).map(
      ({ names, error }) => html`<div class="failed" role="alert">${icon('error', 'bad')}
        <span><b>${names.join(', ')}</b> ${error}</span></div>`,
    )}
  </div>`;
}

function renderConsumerTable(input: ConsumersInput): TemplateResult {
  const { consumers } = input.snapshot;
  const { active, idle } = splitConsumers(consumers);
  return html`<div class="ahead"><span class="grow cut">${l10n.t('Consumers')}</span></div>
    <div role="table" aria-label=${l10n.t('Consumers')}>
      ${active.map((consumer) => renderConsumerRow(consumer, input))}
      ${idle.map((consumer) => renderConsumerRow(consumer, input))}
    </div>`;
}

/** Kafka has no value for an unlimited retention of offsets, so the largest one represents it. */
const unlimitedMinutes = 2 ** 31 - 1;

function describeOffsetsRetention(
  { retentionMinutes, kind }: ConsumersInput['snapshot'],
  numbers: ConsumersInput['numbers'],
): string {
  if (retentionMinutes === null || kind === 'share') return '';
  if (retentionMinutes === unlimitedMinutes)
    return l10n.t('Committed offsets are kept for an unlimited time (offsets.retention.minutes).');
  return l10n.t(
    'Committed offsets are kept for {0} (offsets.retention.minutes).',
    numbers.span(retentionMinutes),
  );
}

/** The status line already reports that the group has no consumers. */
function renderNoConsumers({
  offersPractice,
  canAddConsumers,
  setCount,
  snapshot,
  numbers,
}: ConsumersInput): TemplateResult {
  const { state } = snapshot;
  const text = describeOffsetsRetention(snapshot, numbers);
  const addButton = button(
    disableIfReadOnly({
      label: l10n.t('Add practice consumer'),
      icon: 'add',
      appearance: 'primary',
      disabled: !canAddConsumers,
      onPress: () => setCount(1),
    }),
  );
  return html`<div class="nobody">
    <p class="muted">${state === 'Dead' ? l10n.t('The group appears when its first consumer joins.') : text}</p>
    ${offersPractice ? addButton : nothing}
  </div>`;
}

function renderConsumerRow(consumer: ConsumerRow, input: ConsumersInput): TemplateResult {
  const { numbers } = input;
  const { partitions, perSecond, messagesPerSecond } = consumer;
  const idle = isIdle(consumer);
  const markedPartitions = partitions.slice(0, maxPartitionMarkers);
  const text = formatAssignment(consumer, input.snapshot);
  const tag = consumer.practice ? l10n.t('practice') : l10n.t('app');
  const subtitle = formatSubtitle(consumer, idle);
  const tooltip = consumer.killed
    ? l10n.t(
        'The consumer stopped without leaving the group. It remains a member until its session times out.',
      )
    : formatTooltip(consumer);
  return html`<div class="crow ${idle ? 'idle' : ''}" role="row">
    <span class="lead">${markedPartitions.length === 0 ? icon('history') : markedPartitions.map((partition) => renderPartitionMarker(partition))}</span>
    <span class="consumer-name" role="rowheader" aria-label="${consumer.name} ${tag} ${subtitle}" title=${tooltip}><b>${renderConsumerName(consumer.name)}</b>
      <span class="tag">${tag}</span>
      <span class="muted cut">${subtitle}</span></span>
    <span class="speed" role="cell">${
      messagesPerSecond === null || consumer.killed
        ? nothing
        : renderRateDropdown(input, consumer.name, messagesPerSecond, false)
    }</span>
    <span class="muted cut" role="cell" title=${text}>${text}</span>
    <span class="num ${idle ? 'muted' : ''}" role="cell">${perSecond === null ? '–' : formatRate(perSecond, numbers)}</span>
    <span role="cell">${
      consumer.messagesPerSecond !== null && !consumer.killed
        ? iconButton({
            icon: 'circle-slash',
            label: l10n.t('Kill {0} without leaving the group', consumer.name),
            onPress: () => killPractice(consumer.name),
          })
        : nothing
    }</span>
  </div>`;
}

function formatSubtitle(consumer: ConsumerRow, idle: boolean): string {
  if (consumer.killed) {
    return l10n.t('killed, session not expired yet');
  }
  return consumer.practice || idle ? '' : (consumer.endpoint ?? consumer.host);
}

/** Returns the consumer's client ID and host, and the details that its group type provides. */
function formatTooltip(consumer: ConsumerRow): string {
  const { pattern, endpoint, isClassic } = consumer;
  return [
    l10n.t('Client {0} at {1}', consumer.clientId || consumer.name, consumer.host),
    ...(pattern === null ? [] : [l10n.t('Subscribed to the regular expression {0}', pattern)]),
    ...(isClassic ? [l10n.t('Uses the classic protocol')] : []),
    ...(endpoint === null ? [] : [l10n.t('Endpoint {0}', endpoint)]),
  ].join('\n');
}

function formatAssignment(consumer: ConsumerRow, { topic }: GroupTopicSnapshot): string {
  const { partitions, revoking, tasks } = consumer;
  if (tasks !== null) return formatTasks(tasks);
  // Partition numbers are ambiguous across topics.
  if (topic === '' && partitions.length > 0)
    return partitions.length === 1 ? l10n.t('1 partition') : l10n.t('{0} partitions', partitions.length);
  const text = formatPartitions(consumer);
  return revoking.length === 0 ? text : `${text}, ${l10n.t('revoking {0}', revoking.join(', '))}`;
}

/** Lists only the non-empty task kinds. Most applications have only active tasks. */
function formatTasks({ active, standby, warmup }: StreamsTasks): string {
  const parts: string[] = [];
  if (active.length > 0) parts.push(l10n.t('active {0}', active.join(', ')));
  if (standby.length > 0) parts.push(l10n.t('standby {0}', standby.join(', ')));
  if (warmup.length > 0) parts.push(l10n.t('warm-up {0}', warmup.join(', ')));
  return parts.length === 0 ? l10n.t('no task') : parts.join('; ');
}

function formatPartitions(consumer: ConsumerRow): string {
  const { partitions, otherTopicPartitions } = consumer;
  if (partitions.length === 1) {
    return l10n.t('partition {0}', partitions[0] ?? 0);
  }
  if (partitions.length > 1) {
    return l10n.t('partitions {0}', partitions.join(', '));
  }
  return otherTopicPartitions > 0 ? l10n.t('other topics') : l10n.t('no partition');
}
