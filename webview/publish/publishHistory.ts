/**
 * Renders this session's publish history: the destination, duration, error and consumer progress of each
 * send. The edit button loads an entry into the form without sending it.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, PublishResult } from '../../src/dashboard/dashboardProtocol.ts';
import { checkbox, iconButton } from '../controls.ts';
import { formatClock, type NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import { renderGroupProgress } from '../progress/groupProgress.ts';
import {
  describeHistoryDetail,
  describeReplicas,
  formatSendDuration,
  getResultStyle,
} from './describeResult.ts';
import { clearSends, editAgain } from './publishActions.ts';
import * as state from './publishState.ts';

export interface HistoryInput {
  readonly sends: readonly PublishResult[];
  readonly draft: { readonly topic: string };
  readonly onlyThisTopic: boolean;
  readonly strings: DashboardStrings;
  readonly numbers: NumberFormatter;
}

export function renderPublishHistory({
  sends: all,
  draft,
  onlyThisTopic,
  strings,
  numbers,
}: HistoryInput): TemplateResult {
  const sends = onlyThisTopic ? all.filter(({ topic }) => topic === draft.topic) : all;
  return html`<section class="recent" aria-label=${strings.publishHistory} data-region tabindex="-1">
    <div class="sh"><h2>${strings.publishHistory}</h2><span class="muted cut grow" title=${strings.thisSession}>${strings.thisSession}</span>
      ${checkbox({
        label: strings.onlyThisTopic,
        checked: onlyThisTopic,
        onChange: (checked) => {
          state.onlyThisTopic.value = checked;
        },
      })}
      ${iconButton({ icon: 'trash', label: strings.clearList, disabled: all.length === 0, onPress: clearSends })}</div>
    ${
      sends.length === 0
        ? html`<p class="muted none">${strings.noSends}</p>`
        : html`<div class="sends" role="list" aria-label=${strings.publishHistory}>
            ${sends.map((send) => renderEntry(send, strings, numbers))}
          </div>`
    }
  </section>`;
}

function renderEntry(
  send: PublishResult,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult {
  const { className, iconName } = getResultStyle(send);
  const detail = describeHistoryDetail(send, strings, numbers);
  const replicas = describeReplicas(send, strings);
  const name =
    send.copies > 1
      ? fillPlaceholders(strings.copiesOf, numbers.count(send.copies))
      : send.key || strings.noKey;
  return html`<div class="item" role="listitem">
    ${icon(iconName, className)}
    <span class="mono">${formatClock(send.at)}</span>
    <span class="mono cut ${send.copies === 1 && send.key === '' ? 'muted' : ''}">${name}</span>
    <span class="where">${renderDestination(send, strings)}</span>
    ${iconButton({
      icon: 'edit',
      label: send.draft === null ? strings.tooLargeToKeep : strings.editAgain,
      disabled: send.draft === null,
      onPress: () => editAgain(send),
    })}
    <span class="l2"><span class="cut grow" title=${detail}>${detail}</span>${
      send.tombstone ? html`<span class="tag">${strings.tombstoneTag}</span>` : nothing
    }${send.acks === 'all' ? nothing : html`<span class="tag">acks=${send.acks}</span>`}${
      replicas === '' ? nothing : html`<span title=${strings.inSyncTooltip}>${replicas}</span>`
    }<span>${formatSendDuration(send, numbers)}</span></span>
    ${send.warnings?.map((warning) => html`<span class="difference cut" title=${warning}>${warning}</span>`)}
    ${renderGroupProgress(send, strings, numbers)}
  </div>`;
}

function renderDestination(send: PublishResult, strings: DashboardStrings): TemplateResult {
  const [first] = send.partitions;
  if (send.error !== null) {
    return html`<span class="bad">${send.error.name}</span>`;
  }
  if (send.acks === '0') {
    return send.partitions.length === 1 && first !== undefined
      ? html`<b>${fillPlaceholders(strings.partitionNumber, first.partition)}</b> ${strings.offsetUnknown}`
      : html`<b>${fillPlaceholders(strings.somePartitions, send.partitions.length)}</b> ${strings.offsetUnknown}`;
  }
  return send.partitions.length === 1 && first !== undefined
    ? html`<b>${fillPlaceholders(strings.partitionNumber, first.partition)}</b> ${
        first.first === first.last
          ? fillPlaceholders(strings.offset, first.first)
          : fillPlaceholders(strings.offsets, first.first, first.last)
      }`
    : html`<b>${fillPlaceholders(strings.somePartitions, send.partitions.length)}</b>`;
}
