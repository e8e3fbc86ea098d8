/**
 * Renders the group's consumers, sorted by name. Active consumers come first. Idle ones follow with a dashed
 * border and an explanation. Practice consumers have controls to change their rate or kill them.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { ConsumerRow, DashboardStrings, GroupSnapshot } from '../../src/dashboard/dashboardProtocol.ts';
import { button, iconButton } from '../controls.ts';
import { icon } from '../icons.ts';
import { renderPartitionMarker } from '../partitionStyles.ts';
import { groupPracticeFailures } from '../practice/failures.ts';
import { killPractice } from '../practice/practiceActions.ts';
import { type PracticeInput, renderRateDropdown } from '../practice/practiceBar.ts';
import { isIdle, splitConsumers } from './links.ts';

type StreamsTasks = NonNullable<ConsumerRow['tasks']>;

/**
 * The maximum number of partition symbols that are shown before a consumer's name. The text in the row lists
 * all partitions.
 */
const maxPartitionMarkers = 1;

export interface ConsumersInput extends PracticeInput {
  readonly snapshot: GroupSnapshot;
  /** False for an application's group, where a practice consumer would commit the application's messages. */
  readonly offersPractice: boolean;
}

export function renderConsumerList(input: ConsumersInput): TemplateResult {
  const { strings, snapshot } = input;
  const { consumers, generation, epoch, assignor } = snapshot;
  const { active, idle } = splitConsumers(consumers);
  const title =
    consumers.length === 1
      ? strings.oneConsumer
      : fillPlaceholders(strings.consumersInGroup, consumers.length);
  return html`<div class="consumers">
    <div class="ahead"><span class="grow cut">${title}</span>
      ${epoch !== null ? html`<span>${strings.epoch} ${epoch}</span>` : generation === null ? nothing : html`<span>${strings.generation} ${generation}</span>`}
      ${assignor === '' ? nothing : html`<span>${strings.assignor} ${assignor}</span>`}</div>
    ${
      consumers.length === 0
        ? renderNoConsumers(input)
        : html`<div role="table" aria-label=${strings.consumers}>
            ${active.map((consumer) => renderConsumerRow(consumer, input))}
            ${
              idle.length === 0
                ? nothing
                : html`<div class="idlehead warn" role="row"><span role="cell">${icon('warning')} ${explainIdle(input, idle.length)}</span></div>`
            }
            ${idle.map((consumer) => renderConsumerRow(consumer, input))}
          </div>`
    }
    ${groupPracticeFailures(input.running, strings).map(
      ({ names, error }) => html`<div class="failed" role="alert">${icon('error', 'bad')}
        <span><b>${names.join(', ')}</b> ${error}</span></div>`,
    )}
  </div>`;
}

function renderNoConsumers({
  strings,
  offersPractice,
  canAddConsumers,
  setCount,
  snapshot,
  numbers,
}: ConsumersInput): TemplateResult {
  const { state, retentionMinutes, kind } = snapshot;
  const text =
    retentionMinutes === null || kind === 'share'
      ? strings.noActiveConsumers
      : fillPlaceholders(strings.noConsumersRetention, numbers.span(retentionMinutes));
  const addButton = button({
    label: strings.addPractice,
    icon: 'add',
    appearance: 'primary',
    disabled: !canAddConsumers,
    onPress: () => setCount(1),
  });
  return html`<div class="nobody">
    <p class="muted">${state === 'Dead' ? strings.noSuchGroup : text}</p>
    ${offersPractice ? addButton : nothing}
  </div>`;
}

/**
 * Explains why consumers are idle. The text reports too many consumers only if the group is stable and has
 * more members than partitions.
 */
function explainIdle({ strings, snapshot }: ConsumersInput, idle: number): string {
  const { state, consumers, partitions } = snapshot;
  return state === 'Stable' && consumers.length > partitions.length
    ? fillPlaceholders(strings.idleTooMany, idle)
    : fillPlaceholders(strings.idleYet, idle);
}

function renderConsumerRow(consumer: ConsumerRow, input: ConsumersInput): TemplateResult {
  const { strings, numbers } = input;
  const { partitions, perSecond, messagesPerSecond } = consumer;
  const idle = isIdle(consumer);
  const markedPartitions = partitions.slice(0, maxPartitionMarkers);
  const text = formatAssignment(consumer, strings);
  const tooltip = consumer.killed ? strings.killedTooltip : formatTooltip(consumer, strings);
  return html`<div class="crow ${idle ? 'idle' : ''}" role="row">
    <span class="lead">${markedPartitions.length === 0 ? icon('history') : markedPartitions.map((partition) => renderPartitionMarker(partition))}</span>
    <span class="cut" role="rowheader" title=${tooltip}><b>${consumer.name}</b>
      <span class="tag">${consumer.practice ? strings.practiceTag : strings.applicationTag}</span>
      <span class="muted">${formatSubtitle(consumer, strings, idle)}</span></span>
    <span class="speed" role="cell">${
      messagesPerSecond === null || consumer.killed
        ? nothing
        : renderRateDropdown(input, consumer.name, messagesPerSecond, false)
    }</span>
    <span class="muted cut" role="cell" title=${text}>${text}</span>
    <span class="num ${idle ? 'muted' : ''}" role="cell">${perSecond === null ? '–' : fillPlaceholders(strings.perSecond, numbers.rate(perSecond))}</span>
    <span role="cell">${
      consumer.messagesPerSecond !== null && !consumer.killed
        ? iconButton({
            icon: 'circle-slash',
            label: fillPlaceholders(strings.kill, consumer.name),
            onPress: () => killPractice(consumer.name),
          })
        : nothing
    }</span>
  </div>`;
}

function formatSubtitle(consumer: ConsumerRow, strings: DashboardStrings, idle: boolean): string {
  if (consumer.killed) {
    return strings.killedWaiting;
  }
  return consumer.practice || idle ? '' : (consumer.endpoint ?? consumer.host);
}

/** Returns the consumer's name and host, and the details that its group type provides. */
function formatTooltip(consumer: ConsumerRow, strings: DashboardStrings): string {
  const { pattern, endpoint, isClassic } = consumer;
  return [
    `${consumer.name} ${consumer.host}`,
    ...(pattern === null ? [] : [fillPlaceholders(strings.subscribedPattern, pattern)]),
    ...(isClassic ? [strings.usesClassicProtocol] : []),
    ...(endpoint === null ? [] : [fillPlaceholders(strings.endpoint, endpoint)]),
  ].join('\n');
}

function formatAssignment(consumer: ConsumerRow, strings: DashboardStrings): string {
  const { revoking, tasks } = consumer;
  if (tasks !== null) return formatTasks(tasks, strings);
  const text = formatPartitions(consumer, strings);
  return revoking.length === 0
    ? text
    : `${text}, ${fillPlaceholders(strings.revokingPartitions, revoking.join(', '))}`;
}

/** Lists only the non-empty task kinds. Most applications have only active tasks. */
function formatTasks({ active, standby, warmup }: StreamsTasks, strings: DashboardStrings): string {
  const parts = [
    [strings.activeTasks, active],
    [strings.standbyTasks, standby],
    [strings.warmupTasks, warmup],
  ] as const;
  const descriptions = parts
    .filter(([, tasks]) => tasks.length > 0)
    .map(([kind, tasks]) => fillPlaceholders(kind, tasks.join(', ')));
  return descriptions.length === 0 ? strings.hasNoTask : descriptions.join('; ');
}

function formatPartitions(consumer: ConsumerRow, strings: DashboardStrings): string {
  const { partitions, otherTopicPartitions } = consumer;
  if (partitions.length === 1) {
    return fillPlaceholders(strings.partitionNumber, partitions[0] ?? 0);
  }
  if (partitions.length > 1) {
    return fillPlaceholders(strings.partitionNumbers, partitions.join(', '));
  }
  return otherTopicPartitions > 0 ? strings.otherTopics : strings.hasNoPartition;
}
