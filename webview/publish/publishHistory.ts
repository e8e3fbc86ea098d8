/**
 * Renders this session's publish history: the key, topic, problems and consumer progress of each
 * send. The edit button loads an entry into the form without sending it.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import type { PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import { checkbox, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatClock, type NumberFormatter } from '../format/format.ts';
import { renderGroupProgress } from '../progress/groupProgress.ts';
import { countSent, getResultStyle, listSendDetails, listSendProblems } from './describeResult.ts';
import { clearSends, editAgain } from './publishActions.ts';
import * as state from './publishState.ts';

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
            ${repeat(
              sends,
              ({ id }) => id,
              (send) => renderEntry(send, numbers),
            )}
          </div>`
    }
  </section>`;
}

function renderEntry(send: PublishResult, numbers: NumberFormatter): TemplateResult {
  const { className, iconName } = getResultStyle(send);
  const name = describeContent(send, numbers);
  const hasNoName = send.copies === 1 && send.key === '' && send.file === undefined;
  return html`<div class="item" role="listitem">
    ${icon(iconName, className)}
    <span class="mono cut ${hasNoName ? 'muted' : ''}" title=${name}>${name}</span>
    <span class="muted">
      ${send.tombstone ? html`<span class="tag">${l10n.t('tombstone')}</span>` : nothing}
      ${send.acks === 'all' ? nothing : html`<span class="tag">acks=${send.acks}</span>`}
      ${formatClock(send.at)}
    </span>
    ${iconButton({
      icon: 'edit',
      label: getEditLabel(send),
      disabled: send.draft === null,
      onPress: () => editAgain(send),
    })}
    <details class="send-line muted"><summary>${send.topic}</summary><p>${listSendDetails(send, numbers).join('\n')}</p></details>
    ${renderFileCounts(send, numbers)}
    ${listSendProblems(send, numbers).map((problem) => html`<span class="send-line">${problem}</span>`)}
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

function renderFileCounts(send: PublishResult, numbers: NumberFormatter): TemplateResult | typeof nothing {
  if (send.file === undefined) return nothing;
  const { tombstoneCount } = send.file;
  const sent = l10n.t('Sent: {0} of {1}', numbers.count(countSent(send)), numbers.count(send.copies));
  const tombstones = tombstoneCount > 0 ? l10n.t('Tombstones: {0}', numbers.count(tombstoneCount)) : '';
  return html`<span class="send-line muted">${[sent, tombstones].filter(Boolean).join(' · ')}</span>`;
}
