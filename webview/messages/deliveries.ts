/** Renders what happened to a message: in its details, as a mark in the list, and in a step of a trace. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import {
  addFailureDoubt,
  describeDelivery,
  describeDeliveryState,
  describeHistoryGap,
  describeInference,
} from '../../src/cluster/diagnosis/history/describeDelivery.ts';
import { describeOutcome } from '../../src/cluster/diagnosis/history/describeOutcome.ts';
import { getSeverity, judgeOutcome } from '../../src/cluster/diagnosis/history/judgeOutcome.ts';
import type {
  NamedDelivery,
  NamedHistory,
  RecordPosition,
  ShownHistory,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatClock } from '../format/format.ts';
import { clusterLifetime } from '../page/lifetime.ts';
import { cluster, numbers } from '../state/state.ts';
import { describeProcessState } from '../texts/describeProcessState.ts';
import { renderTemporaryGroups } from '../texts/temporaryGroups.ts';
import { deliveries, findRowHistory, query, selectedHistory } from './messagesState.ts';
import { listReaderLines, renderReader, renderReaderSummary } from './readerDeliveries.ts';

const localizer = { t: l10n.t, count: (value: number) => numbers.value.count(value), time: formatClock };
const showsTemporaryGroups = clusterLifetime.signal(false);

export function renderDeliveries(): TemplateResult {
  const history = selectedHistory.value;
  if (history !== undefined) return renderHistory(history);
  const previous = deliveries.value.selected;
  if (previous === null) return html`<p>${describeDeliveriesError()}</p>`;
  // The section keeps the height of the previous message, so that nothing moves while this one loads.
  return html`<div class="outdated">${renderHistory(previous.history)}</div>`;
}

function renderHistory(history: NamedHistory): TemplateResult {
  return html`${renderGroups(history)}
    ${history.hasDeadLetterGap ? html`<p>${l10n.t('Not all dead letters were searched for this message.')}</p>` : nothing}`;
}

/** Renders the state of the group that needs the most attention, and counts the other groups. */
export function renderDeliverySummary(): TemplateResult | undefined {
  const history = selectedHistory.value;
  if (history === undefined) return undefined;
  const [first, ...others] = history.deliveries;
  if (first === undefined)
    return (
      renderReaderSummary(history) ?? html`<span class="cut">${l10n.t('No known consumer group')}</span>`
    );
  const otherCount =
    others.filter(({ isFolded }) => !isFolded).length +
    (history.readers?.length ?? 0) +
    (deliveries.value.selected?.omittedGroups ?? 0);
  const text = l10n.t('{0}: {1}', describeGroup(first), describeState(first));
  return html`${isWarning(first) ? icon('warning', 'warn') : nothing}<span class="cut delivery-summary" title=${text}>${text}</span>
    ${otherCount > 0 ? html`<span>${l10n.t('+{0} more', localizer.count(otherCount))}</span>` : nothing}`;
}

export function describeDeliveriesError(): string | undefined {
  const { error } = deliveries.value;
  return error === null ? undefined : l10n.t('Cannot read the deliveries: {0}', error);
}

/** Renders nothing for an ordinary message. */
export function renderExceptionMark(position: RecordPosition): TemplateResult | typeof nothing {
  const row = findRowHistory(position);
  const label = row && describeException(row.history);
  if (row === undefined || label === undefined) return nothing;
  return html`<span class="tag exceptional" title=${describeGroups(row)}>${hasWarning(row.history) ? icon('warning', 'warn') : nothing}${label}</span> `;
}

/** Renders the state that is most likely to explain where a trace ended. The tooltip has the others. */
export function renderStepDeliveries(position: RecordPosition): TemplateResult | typeof nothing {
  const row = findRowHistory(position);
  if (row === undefined) return nothing;
  const [first] = row.history.deliveries;
  const isExceptional = describeException(row.history) !== undefined;
  if (first === undefined && !isExceptional) {
    const isComplete = cluster.value.completeness.groups === 'complete';
    const text = isComplete ? l10n.t('no group') : l10n.t('no known consumer group');
    return renderReaderSummary(row.history) ?? html`<span class="muted">${text}</span>`;
  }
  const state = isExceptional ? renderExceptionMark(position) : first && describeState(first);
  const [copy] = row.history.deadLetters ?? [];
  const groups = copy === undefined ? listLeadingGroups(row) : listFailedGroups(row) || copy.group;
  return html`<span title=${describeGroups(row)}>${state} <span class="mono muted">${groups}</span></span>`;
}

/** Lists the groups that have the same state as the first one. */
function listLeadingGroups({ history, omittedGroups }: ShownHistory): string {
  const listed = history.deliveries.filter(({ isFolded }, index) => index === 0 || !isFolded);
  const states = listed.map((delivery) => describeState(delivery));
  const names = listed.filter((_, index) => states[index] === states[0]).map(describeGroup);
  const hasMore = omittedGroups > 0 || listed.length < history.deliveries.length;
  if (hasMore && names.length === states.length) names.push('…');
  return names.join(', ');
}

function renderGroups(history: NamedHistory): TemplateResult {
  const [first] = history.deliveries;
  if (first === undefined && history.readers === undefined)
    return html`<p>${l10n.t('No known group reads this partition.')}</p>`;
  const omitted = deliveries.value.selected?.omittedGroups ?? 0;
  const sharedGap = history.deliveries.every(({ gap }) => gap === first?.gap) ? first?.gap : undefined;
  const render = (delivery: NamedDelivery): TemplateResult => renderGroup(delivery, sharedGap === undefined);
  const listed = history.deliveries.filter((delivery) => !isFoldedDelivery(delivery));
  const folded = history.deliveries.filter(isFoldedDelivery);
  const foldedIds = folded.map(({ group }) => group);
  return html`<ul>${listed.map(render)}${history.readers?.map(renderReader)}</ul>
    ${renderTemporaryGroups(foldedIds, showsTemporaryGroups)}
    ${showsTemporaryGroups.value ? html`<ul>${folded.map(render)}</ul>` : nothing}
    ${omitted > 0 ? html`<p>${l10n.t('{0} more not shown', omitted)}</p>` : nothing}
    ${sharedGap === undefined ? nothing : html`<p>${describeHistoryGap(sharedGap, l10n)}</p>`}`;
}

/** The group that the user has selected in "Not committed by" keeps its row. */
function isFoldedDelivery({ group, isFolded = false }: NamedDelivery): boolean {
  const { from } = query.value;
  return isFolded && !(from.kind === 'pending' && from.group === group);
}

/** An ordinary delivery takes one line, with the time of its latest event. */
function renderGroup(delivery: NamedDelivery, explainsGap: boolean): TemplateResult {
  const { isExceptional, repeat, committedAt, receivedAt } = delivery;
  const gap = explainsGap ? delivery.gap : undefined;
  const explanation = describeDelivery({ ...delivery, gap }, localizer);
  const isExplained = isExceptional || repeat !== undefined || gap !== undefined;
  const at = isExplained ? undefined : (committedAt ?? receivedAt);
  return html`<li title=${isExplained ? nothing : explanation}>
    <span class="mono">${describeGroup(delivery)}</span>
    <span>${isWarning(delivery) ? icon('warning', 'warn') : nothing}${describeState(delivery)} <span class="muted">${at && formatClock(at)}</span></span>
    ${isExplained ? html`<p>${explanation}</p>` : nothing}
  </li>`;
}

/** A skipped message has not failed, but it is a warning if the group was already reading the partition. */
function isWarning(delivery: NamedDelivery): boolean {
  if (delivery.state === 'skipped') return delivery.isExceptional;
  return getSeverity(judgeOutcome(delivery)) === 'warning';
}

function hasWarning({ deliveries, deadLetters = [], possibleDeadLetter }: NamedHistory): boolean {
  const attributedCount = deliveries.flatMap(({ copies = [] }) => copies).length;
  return (
    deliveries.some(isWarning) || deadLetters.length > attributedCount || possibleDeadLetter !== undefined
  );
}

function describeGroup({ group, service }: NamedDelivery): string {
  return service === undefined ? group : `${group} (${service})`;
}

function listFailedGroups({ history }: ShownHistory): string {
  return history.deliveries
    .filter(({ copies }) => copies !== undefined)
    .map(describeGroup)
    .join(', ');
}

function describeState(delivery: NamedDelivery): string {
  const outcome = judgeOutcome(delivery);
  const text =
    outcome.copy === undefined ? describeDeliveryState(delivery, localizer) : describeOutcome(outcome, l10n);
  const { processState } = delivery;
  return processState === undefined ? text : `${text} · ${describeProcessState(processState)}`;
}

function describeException(history: NamedHistory): string | undefined {
  const [copy] = history.deadLetters ?? [];
  if (copy !== undefined) return copy.kind === 'deadLetter' ? l10n.t('dead-lettered') : l10n.t('forwarded');
  if (history.possibleDeadLetter !== undefined) return l10n.t('possibly dead-lettered');
  const delivery = history.deliveries.find(({ isExceptional }) => isExceptional);
  if (delivery === undefined) return undefined;
  const { state, count = 0 } = delivery;
  if (state === 'skipped') return l10n.t('skipped');
  if (delivery.wasPassedOver) return l10n.t('no own commit');
  return count > 1
    ? addFailureDoubt(l10n.t('{0} deliveries', localizer.count(count)), delivery.repeat, l10n)
    : describeState(delivery);
}

function describeGroups({ history, omittedGroups }: ShownHistory): string {
  const lines = (history.deadLetters ?? []).map(
    (link) => `→ ${link.topic}${describeInference(link, l10n)} ${link.reason ?? ''}`,
  );
  for (const delivery of history.deliveries)
    lines.push(
      `${describeGroup(delivery)}: ${describeState(delivery)}. ${describeDelivery(delivery, localizer)}`,
    );
  if (omittedGroups > 0) lines.push(l10n.t('{0} more not shown', omittedGroups));
  return [...lines, ...listReaderLines(history)].join('\n');
}
