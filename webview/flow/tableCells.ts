/** Renders the parts of a cell that several tables of the Flow view share. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  FlowNode,
  FlowProblem,
  FoldedTopic,
  MatchedId,
  ServiceNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatClock } from '../format/format.ts';
import * as frame from '../state/state.ts';
import { describeLatestReason } from './describeLatestReason.ts';
import { describeCount } from './describeTopicFacts.ts';
import { describeLastSeen, explainInference } from './describeUncertainty.ts';
import { assignToService, canAssign, canMarkAsFalse, markAsFalse, openMessages } from './flowActions.ts';
import { renderLink } from './flowTable.ts';

export function renderWarning(needsAttention: boolean): TemplateResult | typeof nothing {
  if (!needsAttention) return nothing;
  return html`${icon('warning', 'warn')}<span class="vh">${l10n.t('Needs attention:')}</span>`;
}

/** Renders the start of a status cell. */
export function renderProblem(
  problem: Pick<FlowProblem, 'label' | 'message'> | undefined,
): TemplateResult | typeof nothing {
  if (problem === undefined) return nothing;
  return html`<span class="warn" title=${problem.message}>${problem.label}</span> · `;
}

/** Renders the time of data that is no longer fresh, at the start of a status cell. */
export function renderStaleTime(at: number | undefined): TemplateResult | typeof nothing {
  if (at === undefined) return nothing;
  return html`<span class="tag">${l10n.t('as of {0}', formatClock(at))}</span> `;
}

/** Labels a group or client whose service does not declare its ID. */
export function renderMatch({ match, lastSeenAt }: Partial<MatchedId> = {}): TemplateResult | typeof nothing {
  if (match === 'assigned')
    return html`<span class="tag" title=".eddy/services.json">${l10n.t('assigned')}</span>`;
  if (match === 'remembered') {
    const date = lastSeenAt === undefined ? nothing : describeLastSeen(lastSeenAt);
    return html`<span class="tag" title=${date}>${l10n.t('remembered')}<span class="vh"> ${date}</span></span>`;
  }
  const reason = explainInference(match);
  return reason === undefined ? nothing : renderInference(reason);
}

export function renderInference(reason: string): TemplateResult {
  return html`<span class="tag" title=${reason}>${l10n.t('inferred')}<span class="vh">: ${reason}</span></span>`;
}

/** Renders a link that opens a retry, dead-letter or Streams topic. */
export function renderFoldedTopic(
  topic: FoldedTopic,
  describeDeadLetters = (count: string): string => l10n.t('dead letters: {0}', count),
): TemplateResult {
  const { name, kind } = topic;
  const count = describeCount(topic, frame.numbers.value).text;
  const open = (): void => openMessages(name);
  if (kind === 'streams') return renderLink(name, open);
  const text = kind === 'retry' ? l10n.t('retries: {0}', count) : describeDeadLetters(count);
  return html`${renderLink(text, open, `${text} (${name})`)}${renderLatestReason(name)}`;
}

export function renderLatestReason(topic: string): TemplateResult | typeof nothing {
  const reason = describeLatestReason(topic);
  return reason === undefined ? nothing : html` <span title=${reason}>(${reason})</span>`;
}

/** A matched row has only an icon, because it rarely needs a correction, and has other actions. */
export function renderAssignButton(
  service: ServiceNode | undefined,
  group?: string,
): TemplateResult | typeof nothing {
  if (service === undefined || !canAssign(service)) return nothing;
  const label = l10n.t('Assign to Service…');
  return html`<button type="button" class="link flow-assign" title=${label} aria-label="${label} (${group ?? service.name})" @click=${() => assignToService(service.id, group)}>${service.origin === 'code' ? icon('edit') : label}</button>`;
}

export function renderDenyButton(node: FlowNode): TemplateResult | typeof nothing {
  if (!canMarkAsFalse(node)) return nothing;
  const label = l10n.t('Hide as Incorrect…');
  return html`<button type="button" class="link flow-assign" title=${label} aria-label="${label} (${node.name})" @click=${() => markAsFalse(node.id)}>${icon('circle-slash')}</button>`;
}
