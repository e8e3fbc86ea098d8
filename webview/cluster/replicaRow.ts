/** Renders a replica in the picture: its role, a bar of its newest offsets, and its end offset. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  PicturePartition,
  PictureReplica,
  TopicPicture,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { describeLag } from '../groups/describeGroup.ts';
import { getPartitionClass, renderPartitionMarker } from '../groups/partitionStyles.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import * as frame from '../state/state.ts';
import { openPartition } from './clusterActions.ts';

export interface PlacedReplica {
  readonly partition: PicturePartition;
  readonly replica: PictureReplica;
}

export function renderReplicaRow(placed: PlacedReplica, picture: TopicPicture): TemplateResult {
  const { partition } = placed.partition;
  const { role, endOffset } = placed.replica;
  const name = `P${partition} ${describeRole(role)}`;
  const note = describeNote(placed, picture);
  const facts = [name, l10n.t('end offset {0}', endOffset ?? l10n.t('unknown')), note];
  const label = facts.filter(Boolean).join(', ');
  return html`<button type="button" class="replica" data-role=${role} data-partition=${partition} title=${label}
    @click=${() => openPartition(picture.topic, partition)}>
    ${renderPartitionMarker(partition)}<span class="cut replica-role">${name}</span>
    <span>${renderBar(placed, picture)}</span>
    <span class="num">${endOffset}</span><span class="muted cut replica-note">${note}</span>
  </button>`;
}

function describeRole(role: PictureReplica['role']): string {
  const labels = {
    leader: l10n.t('leader'),
    oldLeader: l10n.t('old leader'),
    follower: l10n.t('follower'),
    outOfSync: l10n.t('not in ISR'),
    adding: l10n.t('new replica'),
    offline: l10n.t('offline'),
  };
  return labels[role];
}

/** Omits the committed offset. It is older than the end offset, so it would contradict the lag. */
function describeNote(
  { partition, replica: { role, behind } }: PlacedReplica,
  { group }: TopicPicture,
): string {
  if (role === 'leader' && group !== null) return describeLag(partition, frame.numbers.value);
  if (behind === null || behind === 0) return '';
  const count = frame.numbers.value.count(Math.abs(behind));
  return behind > 0 ? l10n.t('{0} behind', count) : l10n.t('{0} ahead', count);
}

/** The bars of a partition start at the same offset, so that their lengths can be compared. */
function renderBar(
  { partition, replica }: PlacedReplica,
  { span, group }: TopicPicture,
): TemplateResult | typeof nothing {
  if (replica.endOffset === null) return nothing;
  const newest = Math.max(...partition.replicas.map(({ endOffset }) => endOffset ?? 0));
  const length = replica.endOffset - Math.max(0, newest - span);
  if (length <= 0) return nothing;
  const lag = replica.role === 'leader' && group?.state !== 'stale' ? (partition.lag ?? 0) : 0;
  const waiting = html`<span class="replica-lag ${getPartitionClass(partition.partition)}" ${inlineStyle({ width: toPercent(lag / length) })}></span>`;
  return html`<span class="replica-bar ${replica.endOffset < newest ? 'short' : ''}" ${inlineStyle({ width: toPercent(length / span) })}>${lag > 0 ? waiting : nothing}</span>`;
}

function toPercent(fraction: number): string {
  return `${(Math.min(1, fraction) * 100).toFixed(1)}%`;
}
