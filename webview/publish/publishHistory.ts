/**
 * Renders this session's publish history: the key, origin, problems and outcomes of each send. The menu
 * of an entry shows its offsets. Its edit button loads it into the form without sending it.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { repeat } from 'lit-html/directives/repeat.js';
import type { PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import { checkbox, iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { moreMenu } from '../controls/moreMenu.ts';
import { formatClock, type NumberFormatter } from '../format/format.ts';
import { renderGroupProgress } from '../progress/groupProgress.ts';
import { countSent, describeUnconfirmed, listSendDetails, listSendProblems } from './describeResult.ts';
import { clearSends, editAgain } from './publishActions.ts';
import * as state from './publishState.ts';
import { reportVisibility } from './reportVisibility.ts';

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
  return html`<section class="recent" aria-label=${l10n.t('Publish history')} data-region tabindex="0">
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
        ? html`<p class="muted none">${l10n.t('Messages that you publish appear here, with the outcome for each consumer group.')}</p>`
        : html`<div class="sends" role="list" aria-label=${l10n.t('Publish history')}>
            ${repeat(
              sends,
              ({ id }) => id,
              (send) => renderEntry(send, { formTopic: draft.topic, isNewest: send === all[0], numbers }),
            )}
          </div>`
    }
  </section>`;
}

interface EntryContext {
  readonly formTopic: string;
  readonly isNewest: boolean;
  readonly numbers: NumberFormatter;
}

function renderEntry(send: PublishResult, { formTopic, isNewest, numbers }: EntryContext): TemplateResult {
  const name = describeContent(send, numbers);
  const hasNoName = send.copies === 1 && send.key === '';
  return html`<div class="item" role="listitem">
    <div class="send-header">
      <span class="send-title">
        <span class="mono cut ${hasNoName ? 'muted' : ''}" title=${name}>${name}</span>
        <span class="muted">${describeOrigin(send, formTopic)}</span>
      </span>
      ${renderTombstones(send, numbers)}
      ${send.acks === 'all' ? nothing : html`<span class="tag">acks=${send.acks}</span>`}
      ${renderEditButton(send)}
      <span class="muted">${formatClock(send.at)}</span>
      ${renderMenu(send, numbers)}
    </div>
    ${renderOutcome(send, numbers)}
    ${isNewest ? html`<div ${reportVisibility()} ${ref(scrollToNewest)}></div>` : nothing}
  </div>`;
}

function scrollToNewest(): void {
  document.querySelector('.sends')?.scrollTo(0, 0);
}

/** The reason of a failure comes first, whether the send or a consumer has failed. */
function renderOutcome(send: PublishResult, numbers: NumberFormatter): TemplateResult {
  const mark = send.error === null ? icon('warning', 'warn') : icon('error', 'bad');
  const problems = listSendProblems(send, numbers).map((problem) => renderLine(mark, problem));
  const groups = renderGroupProgress(send, numbers);
  if (send.error !== null) return html`${problems}${groups}`;
  if (send.acks === '0')
    return html`${renderLine(icon('info', 'muted'), describeUnconfirmed(send, numbers))}${problems}`;
  return html`${groups}${problems}`;
}

function renderLine(mark: TemplateResult, text: string): TemplateResult {
  return html`<div class="send-line">${mark}<span>${text}</span></div>`;
}

function describeContent(send: PublishResult, numbers: NumberFormatter): string {
  if (send.copies > 1) return l10n.t('{0} messages', numbers.count(send.copies));
  // Outside the form, only the key of an acknowledged message is known.
  return send.key || (countSent(send) === 0 ? l10n.t('1 message') : l10n.t('no key'));
}

/** Omits the topic if the form already shows it. */
function describeOrigin({ file, isSentBack, topic }: PublishResult, formTopic: string): string {
  if (isSentBack) return l10n.t('sent back to {0}', topic);
  if (file === undefined) return topic === formTopic ? '' : l10n.t('sent to {0}', topic);
  return topic === formTopic
    ? l10n.t('sent from {0}', file.name)
    : l10n.t('sent from {0} to {1}', file.name, topic);
}

function renderTombstones(
  { tombstone, file }: PublishResult,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (file?.tombstoneCount)
    return html`<span class="tag">${l10n.t('Tombstones: {0}', numbers.count(file.tombstoneCount))}</span>`;
  return tombstone ? html`<span class="tag">${l10n.t('tombstone')}</span>` : nothing;
}

function renderEditButton(send: PublishResult): TemplateResult | typeof nothing {
  const { file, isSentBack, draft } = send;
  if (file !== undefined || isSentBack) return nothing;
  return iconButton({
    icon: 'edit',
    label: draft === null ? l10n.t('Too large to edit again') : l10n.t('Edit and resend'),
    disabled: draft === null,
    onPress: () => editAgain(send),
  });
}

function renderMenu(send: PublishResult, numbers: NumberFormatter): TemplateResult {
  const details = [send.topic, ...listSendDetails(send, numbers)];
  return moreMenu({
    id: `send-${send.id}`,
    label: l10n.t('Details of this send'),
    content: html`${details.map((line) => html`<p class="send-details">${line}</p>`)}`,
  });
}
