/** Renders a trace: its toolbar, its timeline and its status line. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type { TraceState, TraceStepRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { button, iconButton } from '../controls/controls.ts';
import { renderEmptyState } from '../controls/emptyState.ts';
import { icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { renderStepDeliveries } from './deliveries.ts';
import { exportRecords } from './messagesActions.ts';
import { findRowHistory, selectedStep } from './messagesState.ts';
import { renderRowValue } from './recordTable.ts';
import { renderRowTime } from './renderRowTime.ts';
import { openRowMenu } from './rowMenu.ts';
import { renderDeliveriesError, renderWithBoldValues } from './statusLine.ts';
import { formatDelay } from './timeFormat.ts';
import { cancelTrace, closeTrace, continueTrace, restartTrace, selectStep } from './traceActions.ts';

interface TraceInput {
  readonly numbers: NumberFormatter;
}

/** The optional parts of the timeline. */
interface TraceColumns {
  readonly showsDate: boolean;
  readonly showsPublisher: boolean;
}

export function renderTraceToolbar(trace: TraceState): TemplateResult {
  return html`<div class="bar trace-bar" role="toolbar" aria-label=${l10n.t('Trace')} data-region>
    ${button({ label: l10n.t('Back to messages'), icon: 'arrow-left', onPress: closeTrace })}
    <h2 class="grow cut" title=${trace.value}>${l10n.t('Trace')} <span class="mono muted">${trace.field} =</span> <span class="mono">${trace.value}</span></h2>
    ${iconButton({ icon: 'sync', label: l10n.t('Trace again'), onPress: restartTrace, disabled: trace.isRunning })}
    ${iconButton({ icon: 'export', label: l10n.t('Export…'), onPress: exportRecords, disabled: trace.steps.length === 0 })}
  </div>`;
}

export function renderTrace(trace: TraceState, input: TraceInput): TemplateResult {
  const { steps, gaps, isRunning, isIncomplete, error } = trace;
  const counts = [trace.scanned, trace.total, trace.topicCount].map((count) => input.numbers.count(count));
  const message =
    error === null
      ? l10n.t('No match. Messages searched: {0} of {1}. Topics: {2}.', ...counts)
      : l10n.t('The trace failed: {0}', error);
  const action = trace.canContinue
    ? { label: l10n.t('Continue'), icon: 'play' as const, onPress: continueTrace }
    : { label: l10n.t('Trace again'), icon: 'sync' as const, onPress: restartTrace };
  const notes = error !== null && steps.length > 0 ? [message, ...gaps] : gaps;
  return html`<div class="trace">
    ${steps.length > 0 || isRunning ? renderTimeline(steps, input) : renderEmptyState({ message, action })}
    <div class="gaps muted ${isIncomplete || error !== null ? '' : 'complete'}" role="status">${isIncomplete ? icon('warning', 'warn') : nothing}<div>${notes.map((note) => html`<p>${note}</p>`)}</div></div>
  </div>`;
}

export function renderTraceStatus(trace: TraceState, { numbers }: TraceInput): TemplateResult {
  const { steps, scanned, total, isRunning } = trace;
  const related = steps.filter((step) => !step.isPossiblyUnrelated);
  const times = related.map(({ record }) => record.timestamp).filter((time) => time >= 0);
  const duration = formatDelay((times.at(-1) ?? 0) - (times[0] ?? 0), numbers);
  return html`${renderWithBoldValues(l10n.t('steps: {0}'), numbers.count(related.length))}
    ${related.length < steps.length ? renderWithBoldValues(l10n.t('possibly unrelated: {0}'), numbers.count(steps.length - related.length)) : nothing}
    ${times.length > 1 ? renderWithBoldValues(l10n.t('total time: {0}'), duration) : nothing}
    ${
      isRunning
        ? html`<span>${icon('loading')}${renderWithBoldValues(l10n.t('searching: {0} of up to {1} messages'), numbers.count(scanned), numbers.count(total))}
          <button type="button" class="mini" @click=${cancelTrace}>${l10n.t('Cancel')} <kbd aria-hidden="true">Esc</kbd></button></span>`
        : renderWithBoldValues(l10n.t('messages searched: {0}'), numbers.count(scanned))
    }
    ${renderWithBoldValues(l10n.t('data read: {0}'), formatSize(trace.readBytes))}
    ${trace.canContinue ? renderContinue(trace) : nothing}${renderDeliveriesError()}`;
}

function renderContinue({ scanned, total, readBytes }: TraceState): TemplateResult {
  const action = html`<button type="button" class="mini" @click=${continueTrace}>${l10n.t('Continue')}</button>`;
  if (scanned === 0) return html`<span>${action}</span>`;
  const estimate = formatSize(Math.round((readBytes / scanned) * (total - scanned)));
  return html`<span>${renderWithBoldValues(l10n.t('remaining: about {0}'), estimate)} ${action}</span>`;
}

function renderTimeline(steps: readonly TraceStepRow[], input: TraceInput): TemplateResult {
  const selected = selectedStep.value;
  const columns = {
    showsDate: steps.some(({ record }) => record.timestamp >= 0 && !isToday(record.timestamp)),
    showsPublisher: steps.some(({ publisher }) => publisher !== null),
  };
  const findPrevious = (index: number): TraceStepRow | undefined =>
    steps.slice(0, index).findLast((step) => !step.isPossiblyUnrelated);
  const header = (name: string, classes = ''): TemplateResult =>
    html`<span role="columnheader" class=${classes}>${name}</span>`;
  return html`<div
    class="grid records timeline"
    id="trace-steps"
    role="grid"
    aria-label=${l10n.t('Trace')}
    aria-readonly="true"
    aria-activedescendant=${selected < 0 ? nothing : `step-${selected}`}
    tabindex="0"
    data-region
    ${ref(focusOnOpen)}
    ${inlineStyle({ '--c-publisher': columns.showsPublisher ? 'fit-content(24%)' : '' })}
  >
    <div class="tr head" role="row">
      ${header(l10n.t('Time'), 'time')}${header(l10n.t('Delay'), 'num')}${header(l10n.t('Topic'), 'step')}${columns.showsPublisher ? header(l10n.t('Published by'), 'source') : nothing}${header(l10n.t('Found in'), 'source found-in')}${header(l10n.t('Deliveries'))}${header(l10n.t('Value'), 'step-value')}
    </div>
    ${steps.map((step, index) => renderStep(step, index, findPrevious(index), columns, input))}
  </div>`;
}

function renderStep(
  step: TraceStepRow,
  index: number,
  previous: TraceStepRow | undefined,
  { showsDate, showsPublisher }: TraceColumns,
  { numbers }: TraceInput,
): TemplateResult {
  const { record, elapsedMs, matchedIn, publisher, isPossiblyUnrelated } = step;
  const service = findRowHistory(record)?.history.service;
  const isSelected = index === selectedStep.value;
  const delay = elapsedMs === null ? null : formatDelay(elapsedMs, numbers);
  const onContextMenu = (event: MouseEvent): void => {
    selectStep(index);
    openRowMenu(event);
  };
  return html`<div class="tr ${isSelected ? 'sel' : ''} ${isPossiblyUnrelated ? 'unrelated' : ''}" id="step-${index}" role="row" aria-selected=${isSelected ? 'true' : 'false'} @click=${() => selectStep(index)} @contextmenu=${onContextMenu}>
    <span role="gridcell" class="mono time">${renderRowTime(record.timestamp, showsDate)}</span>
    <span role="gridcell" class="num" title=${previous && delay ? l10n.t('{0} after the message in {1}', delay, previous.record.topic) : nothing}>${isPossiblyUnrelated ? renderUnrelatedMark() : delay && `+${delay}`}</span>
    <span role="gridcell" class="mono step" title=${record.topic}><span class="cut"><bdi>${record.topic}</bdi></span></span>
    ${showsPublisher ? html`<span role="gridcell" class="mono source" title=${publisher ?? nothing}>${service ?? publisher}</span>` : nothing}
    <span role="gridcell" class="mono muted source found-in" title=${matchedIn}>${matchedIn}</span>
    <span role="gridcell">${renderStepDeliveries(record)}</span>
    <span role="gridcell" class="cut step-value">${renderRowValue(record)}</span>
  </div>`;
}

function renderUnrelatedMark(): TemplateResult {
  const explanation = l10n.t(
    'Only the key or id matches. In this topic, the number may identify something else.',
  );
  return html`<span class="muted" title=${explanation}>${l10n.t('possibly unrelated')}</span>`;
}

/** Moves the focus to the timeline when it replaces the list, so that the arrow keys select its steps. */
function focusOnOpen(element: Element | undefined): void {
  requestAnimationFrame(() => {
    if (document.activeElement?.getAttribute('role') !== 'tab') (element as HTMLElement | undefined)?.focus();
  });
}
