/**
 * Lays out the picture: publishers, brokers and consumers from left to right, with arrows that touch only
 * leaders. All boxes have the fixed heights of `clusterPicture.css`, so no element has to be measured.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import type {
  BrokerSummary,
  ClusterView,
  TopicPicture,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { getPartitionClass } from '../groups/partitionStyles.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import * as frame from '../state/state.ts';
import { renderBroker } from './brokerBox.ts';
import { renderConsumers, renderGroupLag, renderPublishers } from './clientBoxes.ts';
import { type PlacedReplica, renderReplicaRow } from './replicaRow.ts';

interface PlacedBroker {
  readonly broker: BrokerSummary;
  readonly replicas: readonly PlacedReplica[];
}

/** `from` and `to` are vertical positions. One is undefined if the partition has no leader in the picture. */
interface Arrow {
  readonly partition: number;
  readonly from: number | undefined;
  readonly to: number | undefined;
}

const heightsPx = { border: 1, header: 26, replica: 20, gap: 6, client: 40, groupLag: 40 };
/** The clients of a taller picture stay near its top, where they are visible without scrolling. */
const maxCentrePx = 230;
/** In a larger cluster, the brokers without a shown replica come last. */
const maxOrderedBrokers = 9;

export function renderPicture(view: ClusterView, picture: TopicPicture): TemplateResult {
  const { topic, partitions, group } = picture;
  const brokers = placeBrokers(view, picture);
  const { leaderY, height } = measureBrokers(brokers);
  const consumers = group?.consumers ?? [];
  const step = heightsPx.client + heightsPx.gap;
  const centre = Math.min(height / 2, maxCentrePx);
  const consumersTop = Math.max(heightsPx.groupLag, centre - (consumers.length * step - heightsPx.gap) / 2);
  const writes = partitions
    .filter(({ isGrowing }) => isGrowing)
    .map(({ partition }) => ({ partition, from: centre, to: leaderY.get(partition) }));
  const reads = consumers.flatMap((consumer, index) => {
    const to = consumersTop + index * step + heightsPx.client / 2;
    return consumer.partitions.map((partition) => ({ partition, from: leaderY.get(partition), to }));
  });
  const offsets = partitions.flatMap(({ replicas }) => replicas.map(({ endOffset }) => endOffset ?? 0));
  const style = inlineStyle({
    '--centre': `${centre}px`,
    '--consumers-top': `${consumersTop}px`,
    '--offset-width': `${String(Math.max(1_000, ...offsets)).length}ch`,
  });
  const renderBox = ({ broker, replicas }: PlacedBroker): TemplateResult =>
    renderBroker(broker, view, html`${replicas.map((replica) => renderReplicaRow(replica, picture))}`);
  return html`<div class="topic-picture" data-group=${group?.state ?? nothing} ${style}>
    ${renderPublishers(picture)}${renderArrows('writes', writes)}
    <div class="broker-list">${brokers.map(renderBox)}</div>
    ${renderArrows('reads', reads)}
    <div class="picture-consumers" role="group" aria-label=${l10n.t('Consumers')}>
      ${group === null ? nothing : [renderGroupLag(group, topic), renderConsumers(group, topic)]}
    </div>
    <p class="muted picture-legend">${describeBars(picture)}</p>
  </div>`;
}

function placeBrokers({ brokers }: ClusterView, { partitions }: TopicPicture): readonly PlacedBroker[] {
  const all = partitions.flatMap((partition) =>
    partition.replicas.map((replica) => ({ partition, replica })),
  );
  const placed = brokers.map((broker) => ({
    broker,
    replicas: all.filter(({ replica }) => replica.broker === broker.id),
  }));
  if (placed.length <= maxOrderedBrokers) return placed;
  return placed.sort((a, b) => Number(a.replicas.length === 0) - Number(b.replicas.length === 0));
}

/** Returns the centre of each partition's leader row, and the height of all brokers. */
function measureBrokers(brokers: readonly PlacedBroker[]): { leaderY: Map<number, number>; height: number } {
  const leaderY = new Map<number, number>();
  let y = 0;
  for (const { replicas } of brokers) {
    y += heightsPx.border + heightsPx.header;
    for (const { partition, replica } of replicas) {
      if (replica.role === 'leader') leaderY.set(partition.partition, y + heightsPx.replica / 2);
      y += heightsPx.replica;
    }
    y += heightsPx.border + heightsPx.gap;
  }
  return { leaderY, height: y - heightsPx.gap };
}

/** The arrows are decorative, because the labels of the boxes name the same partitions. */
function renderArrows(kind: 'writes' | 'reads', arrows: readonly Arrow[]): TemplateResult {
  const width = isNarrowWindow.value ? 24 : 64;
  const headStart = width - 6;
  const paths = arrows.flatMap(({ partition, from, to }) => {
    if (from === undefined || to === undefined) return [];
    return svg`<g class=${getPartitionClass(partition)} data-partition=${partition}>
      <path d="M0 ${from}C${headStart * 0.8} ${from} ${headStart * 0.2} ${to} ${headStart} ${to}"></path>
      <polygon points="${width},${to} ${headStart},${to - 3.5} ${headStart},${to + 3.5}"></polygon>
    </g>`;
  });
  return html`<svg class="picture-arrows ${kind}" width=${width} height="1" aria-hidden="true">${paths}</svg>`;
}

function describeBars({ span, partitions, group }: TopicPicture): string {
  const parts = [l10n.t('bar: last {0} offsets', frame.numbers.value.count(span))];
  if (group !== null) parts.push(l10n.t('coloured: lag'));
  if (partitions.some(({ replicas }) => replicas.some(({ endOffset }) => endOffset === null)))
    parts.push(l10n.t('no number: offset unknown'));
  return parts.join(' · ');
}
