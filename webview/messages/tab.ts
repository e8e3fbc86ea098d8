/** The Messages tab: connects the view to its state, and provides its status line and keyboard shortcuts. */

import { computed } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html } from 'lit-html';
import { isContextMenuKey } from '../controls/contextMenu.ts';
import { selectField } from '../controls/selectField.ts';
import { requestedCopy } from '../progress/progressState.ts';
import * as frame from '../state/state.ts';
import type { View } from '../state/view.ts';
import { openFind, stepToMatch, watchFind } from './findBar.ts';
import {
  cancelReading,
  clearSelection,
  copySelected,
  editAndResend,
  filterByField,
  messagesModel,
  resumeFollowing,
  togglePause,
} from './messagesActions.ts';
import * as state from './messagesState.ts';
import { renderMessagesView } from './messagesView.ts';
import { sendBack } from './multiSelection.ts';
import { openMessage, selectWhenLoaded } from './openMessage.ts';
import { onListKey, scrollToRow } from './recordTable.ts';
import { openRowMenu } from './rowMenu.ts';
import { renderResult, renderStatusLine } from './statusLine.ts';
import { cancelTrace, closeTrace, onTraceKey, startTrace } from './traceActions.ts';
import { renderTraceStatus } from './traceView.ts';

export const messagesTab: View = {
  ...messagesModel,
  start() {
    messagesModel.start?.();
    watchFind();
    state.filter.subscribe(({ text }) => text.trim() !== '' && resumeList());
    computed(() => requestedCopy.value).subscribe((copy) => copy && openMessage(copy.topic, copy));
  },
  receive(message) {
    messagesModel.receive(message);
    if (message.type === 'recordsSentBack' && resumeList() && document.hasFocus())
      document.getElementById('records')?.focus();
    if (message.type !== 'show' || message.view !== 'messages') return;
    const { topic, start } = message;
    if (topic !== undefined && start !== undefined && 'offset' in start)
      selectWhenLoaded({ topic, ...start });
  },
  label: () => l10n.t('Messages'),
  template: () =>
    renderMessagesView({
      numbers: frame.numbers.value,
      cluster: frame.cluster.value,
      query: state.query.value,
      filter: state.filter.value,
      startInputError: state.startInputError.value,
      isEditingTime: state.isEditingTime.value,
      records: state.records.value,
      trace: state.trace.value,
      total: state.total.value,
      detail: state.detail.value,
      histogram: state.histogram.value,
      histogramError: state.histogramError.value,
      pendingRange: state.pendingRange.value,
      format: state.formats.value[state.detail.value?.topic ?? ''],
    }),
  status: () => {
    const input = {
      numbers: frame.numbers.value,
      records: state.records.value,
      result: state.result.value,
      startInputError: state.startInputError.value,
    };
    const trace = state.trace.value;
    return trace === null
      ? renderStatusLine(input)
      : html`${renderTraceStatus(trace, input)}${renderResult(input)}`;
  },
  mainControl() {
    if (state.trace.value !== null) return '#trace-steps';
    if (state.query.value.topic === '') return '#records-topic';
    const isLoading = ['idle', 'loading'].includes(state.records.value?.phase ?? 'idle');
    return isLoading || state.total.value > 0 ? '#records' : '#records-filter';
  },
  onKey,
  onShortcut,
};

/**
 * A paused list would hide the newest matches, or a message that fails again after Send Back. Returns true
 * if the list was paused.
 */
function resumeList(): boolean {
  const records = state.records.value;
  if (!records?.isPaused || records.search !== null || state.trace.value !== null) return false;
  resumeFollowing();
  scrollToRow(0);
  return true;
}

function onShortcut({ key, target, shiftKey, altKey }: KeyboardEvent): boolean {
  if (key.toLowerCase() !== 'f' || shiftKey || altKey) return false;
  if (target instanceof Element && target.closest('#record-detail') !== null) openFind();
  else selectField('records-filter');
  return true;
}

function onKey(event: KeyboardEvent): boolean {
  const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
  if (event.key === '/' && isPlain) {
    selectField('records-filter');
    return true;
  }
  const inCode = event.target instanceof Element && event.target.closest('.code') !== null;
  const trace = state.trace.value;
  if (!inCode && (trace === null ? onListKey(event) : onTraceKey(event))) {
    return true;
  }
  const hasSelection = state.records.value?.selected != null;
  if (!inCode && hasSelection && isContextMenuKey(event)) {
    openRowMenu(event);
    return true;
  }
  switch (isPlain ? event.key.toLowerCase() : '') {
    case ' ':
      if (trace === null) togglePause();
      return true;
    case 'f3':
      return stepToMatch(event.shiftKey ? -1 : 1);
    case 'enter':
      document.querySelector<HTMLElement>('#record-detail .code, #record-detail .section-toggle')?.focus();
      return hasSelection;
    case 'e':
      editAndResend();
      return hasSelection;
    case 'b':
      sendBack();
      return hasSelection;
    case 'f':
      filterByField(null);
      return hasSelection;
    case 'c':
      copySelected('kafka');
      return hasSelection;
    case 't':
      startTrace(null);
      return hasSelection;
    case 'escape':
      if (trace === null) return handleEscape(hasSelection);
      if (trace.isRunning) cancelTrace();
      else closeTrace();
      return true;
    default:
      return false;
  }
}

/** Closes the details if they are open, and otherwise cancels loading. */
function handleEscape(hasSelection: boolean): boolean {
  if (hasSelection) {
    clearSelection();
    document.getElementById('records')?.focus();
    return true;
  }
  const phase = state.records.value?.phase;
  const isLoading = phase === 'loading' || phase === 'searching';
  if (isLoading) {
    cancelReading();
  }
  return isLoading;
}
