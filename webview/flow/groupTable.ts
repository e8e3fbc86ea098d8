/** The Flow view's table of groups. It has one row for each group and topic. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeNote } from '../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { FlowReading } from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import { formatClock, formatLagCount } from '../format/format.ts';
import { openMessage } from '../messages/openMessage.ts';
import * as frame from '../state/state.ts';
import { describeMissingService } from './describeScan.ts';
import { describeReadingStatus } from './describeState.ts';
import { canOpenCode, openCode, openGroup, openMessages } from './flowActions.ts';
import { type GroupRow, isWorking, listDeadLetters, listServices } from './flowRows.ts';
import * as state from './flowState.ts';
import { FlowTable, renderBreakable, renderCellLabel, renderLink } from './flowTable.ts';
import {
  renderAssignButton,
  renderFoldedTopic,
  renderMatch,
  renderProblem,
  renderStaleTime,
  renderWarning,
} from './tableCells.ts';

export const groupTable = new FlowTable<GroupRow>({
  id: 'groups',
  label: () => l10n.t('Groups'),
  columns: () => [
    { name: l10n.t('Group') },
    { name: l10n.t('Service') },
    { name: l10n.t('Topic') },
    { name: l10n.t('Lag'), className: 'num' },
    { name: l10n.t('Time lag'), className: 'num' },
    { name: l10n.t('Status') },
    { name: l10n.t('Actions') },
  ],
  wraps: ({ reading, topic }) => !isWorking(reading) || listDeadLetters(topic).length > 0,
  renderCells,
});

function renderCells(row: GroupRow): TemplateResult {
  const { groupId, topic, waiting, isApproximate, oldestAgeMs, needsAttention } = row.reading;
  const numbers = frame.numbers.value;
  const lag = formatLagCount({ lag: waiting ?? null, isApproximate }, numbers);
  return html`<span role="rowheader" class="names">${renderWarning(needsAttention)}${renderLink(groupId, () => openGroup(groupId, topic))}</span>
    <span role="cell" class="names">${renderCellLabel(l10n.t('Service'))}${renderService(row)}</span>
    <span role="cell" class="names">${renderCellLabel(l10n.t('Topic'))}${topic === undefined ? '–' : renderLink(topic, () => openMessages(topic))}</span>
    <span role="cell" class="num">${renderCellLabel(l10n.t('Lag'))}${lag}</span>
    <span role="cell" class="num">${renderCellLabel(l10n.t('Time lag'))}${oldestAgeMs === undefined ? '–' : numbers.age(oldestAgeMs)}</span>
    ${renderStatus(row)}
    <span role="cell" class="actions">${renderActions(row)}</span>`;
}

function renderService({ service, reading }: GroupRow): TemplateResult {
  if (service?.origin !== 'code' && service?.origin !== 'connector') {
    const focus = state.flow.value?.focus;
    if (focus?.isNarrowed && !focus.groups.includes(reading.groupId))
      return html`<span class="muted cut">${l10n.t('outside the focus')}</span>`;
    const isCodeRead = state.flow.value?.code === 'read';
    const title = isCodeRead ? l10n.t('No service in the workspace matches this group.') : nothing;
    return html`<span class="muted cut" title=${title}>${describeMissingService()}</span>`;
  }
  const match = service.groups.find(({ id }) => id === reading.groupId);
  return html`<span class="flow-name">${renderBreakable(service.name)}</span>${renderMatch(match)}`;
}

function renderStatus({ reading, topic, service }: GroupRow): TemplateResult {
  const deadLetters = listDeadLetters(topic).filter(({ name }) => !belongsToOtherServices(name, service));
  const status = describeReadingStatus(reading);
  const isStale = frame.cluster.value.staleGroups.includes(reading.groupId);
  const note = isStale ? l10n.t('This is the last known state.') : describeReadingNote(reading);
  const repeatsStatus = reading.problem?.label === status;
  const problem = repeatsStatus ? undefined : reading.problem;
  const explanation = repeatsStatus ? reading.problem?.message : undefined;
  const isWarning = reading.needsAttention && problem === undefined;
  return html`<span role="cell" class="sentence" title=${note || nothing}>${isStale ? icon('history') : nothing}${renderStaleTime(reading.staleAt)}${renderProblem(problem)}<span class=${isWarning ? 'warn' : ''} title=${explanation ?? nothing}>${status}</span>${
    note === '' ? nothing : html` · <span class=${isWorking(reading) ? 'muted' : ''}>${note}</span>`
  }${deadLetters.map((folded) => html` · ${renderFoldedTopic(folded, describeDeadLetters)}`)}</span>`;
}

/** Returns true if all dead letters of a topic have a known group, and only other services show them. */
function belongsToOtherServices(name: string, service: GroupRow['service']): boolean {
  const hasShare = (node: GroupRow['service']): boolean =>
    node?.deadLetters?.some(({ topic, isPartial }) => topic === name && !isPartial) ?? false;
  const graph = state.flow.value?.graph;
  return graph !== undefined && !hasShare(service) && listServices(graph).some(hasShare);
}

/** Any group that reads the topic may have caused them, so the text must not blame the row's group. */
function describeDeadLetters(count: string): string {
  return l10n.t('dead letters of this topic: {0}', count);
}

function describeReadingNote(reading: FlowReading): string {
  const numbers = frame.numbers.value;
  return (
    describeNote(reading, { t: l10n.t, count: (value) => numbers.count(value), time: formatClock }) ?? ''
  );
}

function renderActions({ reading, service }: GroupRow): TemplateResult {
  const { groupId, topic, message } = reading;
  const link = (text: string, onPress: () => void): TemplateResult =>
    renderLink(text, onPress, `${text}: ${groupId}`);
  // The waiting message of a working group changes with every update, so the link would flicker.
  const hasMessage = message !== undefined && !isWorking(reading);
  return html`${hasMessage ? link(l10n.t('Open message'), () => openMessage(message.topic, message)) : nothing}${
    service !== undefined && canOpenCode(service)
      ? link(l10n.t('Go to code'), () => openCode(service.id, topic, groupId))
      : nothing
  }${renderAssignButton(service, groupId)}`;
}
