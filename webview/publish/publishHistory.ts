/**
 * Renders this session's publish history: the destination, duration, error and consumer progress of each
 * send. The edit button loads an entry into the form without sending it.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import { checkbox, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatClock, type NumberFormatter } from '../format/format.ts';
import { renderGroupProgress } from '../progress/groupProgress.ts';
import {
  countSent,
  describeHistoryDetail,
  describeReplicas,
  formatOffsetRanges,
  formatSendDuration,
  getResultStyle,
} from './describeResult.ts';
import { clearSends, editAgain } from './publishActions.ts';
import * as state from './publishState.ts';

const maxShownRanges = 6;

export interface HistoryInput {
  readonly sends: readonly PublishResult[];
  readonly draft: { readonly topic: string };
  readonly onlyThisTopic: boolean;
  readonly numbers: NumberFormatter;
}

export function renderPublishHistory({
  sends: all,
  draft,
  onlyThisTopic,
  numbers,
}: HistoryInput): TemplateResult {
  const sends = onlyThisTopic ? all.filter(({ topic }) => topic === draft.topic) : all;
  return html`<section class="recent" aria-label=${l10n.t('Publish history')} data-region tabindex="-1">
    <div class="sh"><h2 class="cut grow" title=${l10n.t('last 100 in this session')}>${l10n.t('Publish history')}</h2>
      ${checkbox({
        label: l10n.t('This topic only'),
        checked: onlyThisTopic,
        onChange: (checked) => {
          state.onlyThisTopic.value = checked;
        },
      })}
      ${iconButton({ icon: 'trash', label: l10n.t('Clear list'), disabled: all.length === 0, onPress: clearSends })}</div>
    ${
      sends.length === 0
        ? html`<p class="muted none">${l10n.t('Messages that you publish with this form appear here with their partition and offset.')}</p>`
        : html`<div class="sends" role="list" aria-label=${l10n.t('Publish history')}>
            ${sends.map((send) => renderEntry(send, numbers))}
          </div>`
    }
  </section>`;
}

function renderEntry(send: PublishResult, numbers: NumberFormatter): TemplateResult {
  const { className, iconName } = getResultStyle(send);
  const detail = describeHistoryDetail(send, numbers);
  const replicas = describeReplicas(send);
  const name = describeContent(send, numbers);
  const hasNoName = send.copies === 1 && send.key === '' && send.file === undefined;
  return html`<div class="item" role="listitem">
    ${icon(iconName, className)}
    <span class="mono">${formatClock(send.at)}</span>
    <span class="mono cut ${hasNoName ? 'muted' : ''}" title=${name}>${name}</span>
    <span class="where">${renderDestination(send)}</span>
    ${iconButton({
      icon: 'edit',
      label: getEditLabel(send),
      disabled: send.draft === null,
      onPress: () => editAgain(send),
    })}
    <span class="l2"><span class="cut grow" title=${detail}>${detail}</span>${
      send.tombstone ? html`<span class="tag">${l10n.t('tombstone')}</span>` : nothing
    }${send.acks === 'all' ? nothing : html`<span class="tag">acks=${send.acks}</span>`}${
      replicas === ''
        ? nothing
        : html`<span title=${l10n.t('In-sync replicas when the message was published (lowest value of all partitions)')}>${replicas}</span>`
    }<span>${formatSendDuration(send, numbers)}</span></span>
    ${renderOffsetRanges(send)}
    ${renderFileCounts(send, numbers)}
    ${send.warnings?.map((warning) => html`<span class="difference">${warning}</span>`)}
    ${renderGroupProgress(send, numbers)}
  </div>`;
}

function describeContent({ file, copies, key }: PublishResult, numbers: NumberFormatter): string {
  if (file !== undefined) return file.name;
  return copies > 1 ? l10n.t('{0} messages', numbers.count(copies)) : key || l10n.t('no key');
}

function getEditLabel({ file, draft }: PublishResult): string {
  if (file !== undefined) return l10n.t('A file cannot be edited in the form');
  return draft === null ? l10n.t('Too large to edit again') : l10n.t('Edit and resend');
}

/** The offsets of a single partition are in the entry's first line. */
function renderOffsetRanges(send: PublishResult): TemplateResult | typeof nothing {
  if (send.partitions.length < 2 || send.acks === '0') return nothing;
  const ranges = formatOffsetRanges(send);
  const shown = ranges.length > maxShownRanges ? [...ranges.slice(0, maxShownRanges), '…'] : ranges;
  return html`<span class="l2 offset-ranges" title=${ranges.join('\n')}>${shown.map((range) => html`<span>${range}</span>`)}</span>`;
}

function renderFileCounts(send: PublishResult, numbers: NumberFormatter): TemplateResult | typeof nothing {
  if (send.file === undefined) return nothing;
  const { tombstoneCount } = send.file;
  const sent = l10n.t('Sent: {0} of {1}', numbers.count(countSent(send)), numbers.count(send.copies));
  const tombstones = tombstoneCount > 0 ? l10n.t('Tombstones: {0}', numbers.count(tombstoneCount)) : '';
  return html`<span class="l2"><span>${sent}</span><span>${tombstones}</span></span>`;
}

function renderDestination(send: PublishResult): TemplateResult {
  const [first] = send.partitions;
  if (send.error !== null) {
    return html`<span class="bad">${send.error.name}</span>`;
  }
  if (send.acks === '0') {
    return send.partitions.length === 1 && first !== undefined
      ? html`<b>${l10n.t('partition {0}', first.partition)}</b> ${l10n.t('offset unknown')}`
      : html`<b>${l10n.t('{0} partitions', send.partitions.length)}</b> ${l10n.t('offset unknown')}`;
  }
  return send.partitions.length === 1 && first !== undefined
    ? html`<b>${l10n.t('partition {0}', first.partition)}</b> ${
        first.first === first.last
          ? l10n.t('offset {0}', first.first)
          : l10n.t('offsets {0}–{1}', first.first, first.last)
      }`
    : html`<b>${l10n.t('{0} partitions', send.partitions.length)}</b>`;
}
