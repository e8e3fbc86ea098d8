/** Renders the boxes on both sides of the brokers: the topic's publishers, and the group's consumers. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import type {
  PictureConsumer,
  PictureGroup,
  TopicPicture,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { describeLag, formatRate } from '../groups/describeGroup.ts';
import { renderTrend } from '../groups/groupSummary.ts';
import { renderPartitionMarker } from '../groups/partitionStyles.ts';
import { renderConsumerName } from '../groups/renderConsumerName.ts';
import * as frame from '../state/state.ts';
import { openGroup } from './clusterActions.ts';

/** A consumer can have hundreds of partitions. */
const maxNamedPartitions = 12;

export function renderPublishers({ publishers, partitions, group }: TopicPicture): TemplateResult {
  const growing = partitions.filter(({ isGrowing }) => isGrowing).map(({ partition }) => partition);
  const name = publishers.length > 1 ? l10n.t('{0} publishers', publishers.length) : publishers[0];
  const rate = group?.publishedPerSecond ?? null;
  const facts = [l10n.t('Publishers'), ...publishers];
  if (growing.length > 0) facts.push(l10n.t('new messages in {0}', formatPartitions(growing)));
  const label = facts.join('\n');
  return html`<div class="party publishers ${growing.length === 0 ? 'idle' : ''}" role="group" aria-label=${label} title=${label}>
    <span class="publisher-name">${name || l10n.t('Publishers')}</span>
    ${rate === null ? nothing : html`<span class="muted">${formatRate(rate, frame.numbers.value)}</span>`}
  </div>`;
}

export function renderGroupLag(group: PictureGroup, topic: string): TemplateResult {
  return html`<p class="picture-lag">
    <button type="button" class="link" title=${group.name} @click=${() => openGroup({ group: group.name, topic })}>${describeLag(group, frame.numbers.value)}</button>
    ${group.state === 'stale' ? l10n.t('last known') : renderTrend(group.trend)}
  </p>`;
}

export function renderConsumers(group: PictureGroup, topic: string): TemplateResult {
  const hiddenCount = group.ownerCount + group.idleCount - group.consumers.length;
  const notes: string[] = [];
  if (hiddenCount > 0) notes.push(l10n.t('{0} more', hiddenCount));
  if (group.otherTopicCount > 0) notes.push(l10n.t('{0} on other topics', group.otherTopicCount));
  const boxes = repeat(
    group.consumers,
    ({ name }) => name,
    (consumer) => renderConsumer(consumer, group, topic),
  );
  return html`${boxes}${notes.map((note) => html`<p class="muted">${note}</p>`)}`;
}

function renderConsumer(consumer: PictureConsumer, group: PictureGroup, topic: string): TemplateResult {
  const { name, partitions, warning } = consumer;
  const status = describeConsumer(consumer, group);
  const label = [name, status, warning, formatPartitions(partitions)].filter(Boolean).join(', ');
  return html`<button type="button" class="party consumer ${partitions.length === 0 ? 'idle' : ''}" aria-label=${label} title=${label}
    @click=${() => openGroup({ group: group.name, topic })}>
    ${renderConsumerName(name)}
    <span class="muted cut">${renderSymbol(consumer)} ${status}</span>
  </button>`;
}

/** The marker of a single partition identifies its arrow where arrows cross. */
function renderSymbol({
  warning,
  isKilled,
  partitions: [first, second],
}: PictureConsumer): TemplateResult | typeof nothing {
  if (warning !== null || isKilled) return icon('warning', 'warn');
  return first !== undefined && second === undefined ? renderPartitionMarker(first) : nothing;
}

function describeConsumer(consumer: PictureConsumer, { state, isShare }: PictureGroup): string {
  if (consumer.isKilled) return l10n.t('killed');
  if (state === 'rebalancing') return l10n.t('rebalancing');
  if (consumer.partitions.length === 0) return l10n.t('idle');
  return isShare ? '' : describeLag(consumer, frame.numbers.value);
}

function formatPartitions(partitions: readonly number[]): string {
  if (partitions.length > maxNamedPartitions) return l10n.t('{0} partitions', partitions.length);
  return partitions.map((partition) => `P${partition}`).join(', ');
}
