/** Renders the exception of a dead letter, and the links between it and its original. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import {
  describeDeadLetterLink,
  describeInference,
} from '../../src/cluster/diagnosis/history/describeDelivery.ts';
import type {
  DeadLetterLinks,
  RecordDetail,
  RecordPosition,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { openMessage } from './openMessage.ts';

type Part = TemplateResult | typeof nothing;

export function renderFailure({ failure, originalTopic }: RecordDetail, links: DeadLetterLinks = {}): Part {
  const { deadLetters = [], original } = links;
  const ambiguity = renderAmbiguity(links);
  if ((failure ?? original ?? originalTopic) === null && deadLetters.length === 0) return ambiguity;
  const copies = deadLetters.map((link, index) => {
    const isNewReason = link.reason !== deadLetters[index - 1]?.reason;
    return html`${isNewReason ? renderReason(link.reason) : nothing}
      <div>${describeDeadLetterLink(link, l10n)}: ${renderLink(link)}${describeInference(link, l10n)}${renderGroup(link.group)}</div>`;
  });
  return html`<div class="message-failure">
    ${renderCause(failure)}
    <div class="failure-origin">${renderOriginal(failure, original)}${renderTarget(originalTopic, failure?.original ?? original)}${renderStackTrace(failure?.stackTrace)}</div>
    ${ambiguity}${copies}
  </div>`;
}

function renderAmbiguity({ possibleOriginalCount, possibleDeadLetter }: DeadLetterLinks): Part {
  if (possibleOriginalCount !== undefined)
    return html`<p class="muted">${l10n.t('The original is not known, because {0} messages match.', possibleOriginalCount)}</p>`;
  if (possibleDeadLetter === undefined) return nothing;
  return html`<p class="muted">${l10n.t('Dead letter of this or another message')}: ${renderLink(possibleDeadLetter)}</p>`;
}

function renderCause(failure: RecordDetail['failure']): Part {
  if (failure?.group === undefined) return renderReason(failure?.reason);
  if (failure.reason === undefined) return renderGroup(failure.group);
  return html`<div>${icon('warning', 'warn')} <strong>${failure.group}</strong> ${l10n.t('failed: {0}', failure.reason)}</div>`;
}

/** Names the topic of Send Back, unless the link to the original already does. */
function renderTarget(topic: string | null, original: RecordPosition | undefined): Part {
  if (topic === null || topic === original?.topic) return nothing;
  return html`<div>${l10n.t('Original topic: {0}', topic)}</div>`;
}

function renderReason(reason: string | undefined): Part {
  return reason === undefined
    ? nothing
    : html`<div>${icon('warning', 'warn')} <strong>${reason}</strong></div>`;
}

function renderOriginal(failure: RecordDetail['failure'], link: DeadLetterLinks['original']): Part {
  const original = failure?.original ?? link;
  if (original === undefined) return nothing;
  const target = link?.isDeleted
    ? l10n.t('{0} (not in this cluster)', formatPosition(original))
    : renderLink(original, original.topic);
  return html`<div>${l10n.t('Original')}: ${target}${describeInference(link ?? {}, l10n)}</div>`;
}

function renderGroup(group: string | undefined): Part {
  return group === undefined ? nothing : html`<div class="muted">${l10n.t('failed in {0}', group)}</div>`;
}

function renderStackTrace(trace: string | undefined): Part {
  if (trace === undefined) return nothing;
  return html`<details class="expandable"><summary>${l10n.t('Stack trace')}</summary><pre class="mono" tabindex="0">${trace}</pre></details>`;
}

function renderLink(position: RecordPosition, text = formatPosition(position)): TemplateResult {
  const open = (): void => openMessage(position.topic, position);
  return html`<button type="button" class="link" aria-label=${formatPosition(position)} title=${formatPosition(position)} @click=${open}>${text}</button>`;
}

function formatPosition({ topic, partition, offset }: RecordPosition): string {
  return l10n.t('{0}, partition {1}, offset {2}', topic, partition, offset);
}
