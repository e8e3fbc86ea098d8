/** The user's actions in the Messages view. Each function updates the state and notifies the host. */

import { computed, effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { parseOffset } from '../../src/base/kafka/parseOffset.ts';
import type {
  DashboardUpdate,
  MessageFilter,
  MessagesFrom,
  MessagesOrder,
  MessagesQuery,
  MessagesStart,
  MessagesState,
  RecordPart,
  RecordPosition,
  TimeRange,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import * as frame from '../state/state.ts';
import type { ViewModel } from '../state/view.ts';
import * as state from './messagesState.ts';
import { parseSavedState } from './savedState.ts';
import { editSearch, overrideSearch, replaceSearch } from './searchFilter.ts';
import { acceptSubmittedSuggestion } from './submitFilter.ts';
import { describeInvalidTime, parseDashboardTime } from './timeFormat.ts';
import { switchFilter, watchFilter } from './topicFilters.ts';

export const messagesModel: ViewModel = {
  id: 'messages',
  receive: handleMessage,
  start,
  topic: {
    get: () => state.query.value.topic,
    open: (selected) =>
      selected !== undefined && !state.showsTopic(selected) && showTopic(selected, undefined),
  },
  saved: computed(() => ({
    query: state.query.value,
    filter: state.filter.value,
    otherFilters: state.otherFilters.value,
    isHistogramPinned: state.isHistogramPinned.value,
    order: state.order.value,
    formats: state.formats.value,
    widths: state.widths.value,
  })),
  debouncesSave: true,
  restore(saved) {
    const { query, filter, otherFilters, isHistogramPinned, order, formats, widths } = parseSavedState(saved);
    state.query.value = query ?? state.query.value;
    state.filter.value = filter ?? state.filter.value;
    state.order.value = order;
    state.otherFilters.value = otherFilters;
    state.isHistogramPinned.value = isHistogramPinned;
    state.formats.value = formats;
    state.widths.value = widths;
  },
};

/**
 * Changes the query and reads again. Omitted fields keep their values, except that a new topic resets the
 * partitions and any start offset, time or group, and has its own filter.
 */
export function changeQuery(change: Partial<MessagesQuery>): void {
  const previous = state.query.value;
  const isOtherTopic = change.topic !== undefined && change.topic !== previous.topic;
  const base = isOtherTopic ? withoutPosition(previous) : previous;
  const query = { ...base, ...change };
  // An aborted message must not replace the value of its key.
  if (query.from.kind === 'latestPerKey') query.uncommitted = false;
  if (state.isSubset(query.from)) query.uncommitted = false;
  if (isOtherTopic) switchFilter(query.topic);
  state.query.value = query;
  if (isComplete(query.from)) {
    post({ type: 'readRecords', query });
  }
}

/** Removes the parts of a query that apply only to one topic of one cluster. */
function withoutPosition(query: MessagesQuery): MessagesQuery {
  const isTopicSpecific = ['offset', 'time', 'pending'].includes(query.from.kind);
  const from: MessagesFrom = isTopicSpecific ? { kind: 'tail' } : query.from;
  return { ...query, partitions: null, from };
}

/** A topic with the same name in another cluster has other partitions, offsets and groups. */
function resetPositionOnClusterSwitch(): void {
  let previousId = '';
  frame.clusterId.subscribe((id) => {
    const query = state.query.value;
    const next = withoutPosition(query);
    const hasPosition = query.partitions !== null || query.from !== next.from;
    if (previousId !== '' && hasPosition) changeQuery(next);
    previousId = id;
  });
}

function showTopic(topic: string, start: MessagesStart | undefined): void {
  if (start === undefined) {
    if (topic !== state.query.value.topic) changeQuery({ topic, from: { kind: 'tail' } });
    else if (state.trace.value !== null) post({ type: 'closeTrace' });
  } else if ('time' in start) {
    changeQuery({ topic, partitions: null, from: { kind: 'time', at: start.time, until: null } });
  } else {
    changeQuery({ topic, partitions: [start.partition], from: { kind: 'offset', offset: start.offset } });
  }
}

export function readAgain(): void {
  post({ type: 'readRecords', query: state.query.value });
}

/** Returns false while the start offset or time has not been entered yet. */
function isComplete(from: MessagesFrom): boolean {
  return !((from.kind === 'offset' && from.offset < 0) || (from.kind === 'time' && from.at < 0));
}

/** Changes the kind of start position. For an offset or a time, reading starts after the user enters it. */
export function startFrom(kind: MessagesFrom['kind']): void {
  if (kind === 'offset') {
    changeQuery({ from: { kind, offset: -1 } });
  } else if (kind === 'time') {
    changeQuery({ from: { kind, at: -1, until: null } });
  } else if (kind === 'pending') {
    changeQuery({ from: { kind, group: state.deliveries.value.groups[0] ?? '' } });
  } else {
    changeQuery({ from: { kind } });
  }
}

/** Opens or closes the field for the start time. */
export function setEditingTime(isEditing: boolean): void {
  state.isEditingTime.value = isEditing;
  state.startInputError.value = null;
}

/** Validates the entered start offset or time, and reads from there. */
export function submitStartPosition(text: string): void {
  const { from } = state.query.value;
  if (from.kind === 'offset') {
    const offset = parseOffset(text);
    state.startInputError.value = offset === undefined ? l10n.t('Enter an offset of 0 or higher') : null;
    if (offset !== undefined) {
      changeQuery({ from: { kind: 'offset', offset } });
    }
  } else if (from.kind === 'time') {
    const at = parseDashboardTime(text, Date.now());
    state.startInputError.value = at === undefined || at < 0 ? describeInvalidTime(text) : null;
    if (at !== undefined && at >= 0) {
      changeQuery({ from: { kind: 'time', at, until: null } });
    }
  }
}

export function changeFilter(change: Partial<MessageFilter>): void {
  state.filter.value = editSearch(state.filter.value, change);
}

/** Starts a new search with the text. */
export function replaceFilter(text: string): void {
  state.filter.value = replaceSearch(state.filter.value, text);
}

/** Applies a suggested or saved filter. Its mode ends with this search. */
export function acceptFilter(offered: Partial<MessageFilter>): void {
  state.filter.value = overrideSearch(state.filter.value, offered);
}

/** Sorts the list with the latest time or the highest offset at the top. */
export function sortBy(order: MessagesOrder): void {
  state.order.value = order;
}

/** Adds the current filter to the recent filters. Called when the user has finished typing. */
export function rememberFilter(): void {
  post({ type: 'rememberFilter', topic: state.query.value.topic, filter: state.filter.value });
}

/** Makes the host show a prompt in which the user can pick a saved filter or save the current filter. */
export function chooseFilter(): void {
  post({ type: 'chooseFilter', topic: state.query.value.topic, filter: state.filter.value });
}

/**
 * Shows a record's details and pauses the list. If the host has not sent the row yet, it is selected when it
 * arrives.
 */
export function selectRow(index: number): void {
  const row = state.rowAt(index);
  if (index < 0 || index >= state.total.value) {
    return;
  }
  state.result.value = null;
  state.markedRows.value = null;
  if (row === undefined) {
    state.pendingSelection.value = index;
    return;
  }
  state.pendingSelection.value = null;
  const position = state.toPosition(row);
  lastSelected.value = { ...position, index, uncommitted: row.uncommitted };
  const previous = state.records.value;
  if (previous !== null) {
    state.records.value = { ...previous, isPaused: previous.search === null, selected: lastSelected.value };
  }
  post({ type: 'selectRecord', position, all: false });
}

export function showAll(position: RecordPosition): void {
  post({ type: 'selectRecord', position: state.toPosition(position), all: true });
}

/** Closes the details. The list resumes unless it is paused for another reason. */
export function clearSelection(): void {
  const previous = state.records.value;
  if (previous !== null) {
    state.records.value = { ...previous, selected: null };
  }
  post({ type: 'selectRecord', position: null, all: false });
  if (state.pauseReason.value === null && state.firstVisible.value > 0) {
    state.pauseReason.value = 'scroll';
  } else if (state.pauseReason.value === null) {
    post({ type: 'pauseRecords', isPaused: false });
  }
}

/** Resumes the list with the newest record at the top. */
export function resumeFollowing(): void {
  state.pauseReason.value = null;
  state.pendingSelection.value = null;
  state.result.value = null;
  state.firstVisible.value = 0;
  const previous = state.records.value;
  if (previous !== null) {
    state.records.value = { ...previous, isPaused: false, selected: null };
  }
  post({ type: 'pauseRecords', isPaused: false });
}

export function togglePause(): void {
  if (state.records.value?.search) return;
  if (state.records.value?.isPaused === true) {
    resumeFollowing();
  } else {
    state.pauseReason.value = 'pause';
    post({ type: 'pauseRecords', isPaused: true });
  }
}

/** Stores which rows are visible. The list pauses while it is scrolled away from the top. */
export function handleScroll(first: number, count: number): void {
  state.firstVisible.value = first;
  state.visibleCount.value = count;
  if (state.records.value?.search) return;
  const isPaused = state.records.value?.isPaused === true;
  if (first > 0 && !isPaused && state.pauseReason.value === null) {
    state.pauseReason.value = 'scroll';
    post({ type: 'pauseRecords', isPaused: true });
  } else if (first === 0 && state.pauseReason.value === 'scroll') {
    state.pauseReason.value = null;
    if ((state.records.value?.selected ?? null) === null) {
      post({ type: 'pauseRecords', isPaused: false });
    }
  }
}

export function cancelReading(): void {
  post({ type: 'cancelRecords' });
}

export function copySelected(part: RecordPart): void {
  const position = getSelectedPosition();
  if (position !== undefined) {
    post({ type: 'copyRecord', position, part });
  }
}

/** Loads the selected record into the Publish form, without sending it. */
export function editAndResend(): void {
  const position = getSelectedPosition();
  if (position !== undefined) {
    post({ type: 'resendRecord', position });
  }
}

export function keepSelected(): void {
  const position = getSelectedPosition();
  if (position !== undefined) post({ type: 'keepRecord', position });
}

/** Filters the list by a field of the selected record. If `names` is null, the host prompts for the field. */
export function filterByField(names: readonly (string | number)[] | null): void {
  const position = getSelectedPosition();
  if (position !== undefined) post({ type: 'filterByField', position, names });
}

/** Adds a column for a field path, such as `['value', 'customer', 'name']`. */
export function addColumn(names: readonly (string | number)[]): void {
  post({ type: 'addColumn', names });
}

export function chooseColumn(): void {
  post({ type: 'chooseColumn' });
}

export function removeColumn(path: string): void {
  post({ type: 'removeColumn', path });
}

export function exportRecords(): void {
  post({ type: 'exportRecords' });
}

/** Sends all shown records back to their original topics. */
export function sendAllBack(): void {
  post({ type: 'sendBack', position: null, topic: state.query.value.topic });
}

export function setHistogramRange(range: TimeRange | null): void {
  post({ type: 'recordsRange', range });
}

/** Reads a time range. If `until` is null, reading continues with new records. */
export function readTimeRange(at: number, until: number | null): void {
  state.pendingRange.value = null;
  changeQuery({ from: { kind: 'time', at: Math.max(0, Math.round(at)), until: until && Math.round(until) } });
}

export function chooseFormat(format: state.ValueFormat): void {
  const { topic } = state.detail.value ?? state.query.value;
  const others = Object.entries(state.formats.value).filter(([name]) => name !== topic);
  state.formats.value = Object.fromEntries([...others.slice(-49), [topic, format]]);
}

export function resizeColumn(column: state.ColumnName, width: number): void {
  state.widths.value = { ...state.widths.value, [column]: Math.min(800, Math.max(24, Math.round(width))) };
}

function getSelectedPosition(): RecordPosition | undefined {
  const selected = state.records.value?.selected;
  return selected ? state.toPosition(selected) : undefined;
}

/** Applies a message from the host, then reads the requested topic, or the cluster's only topic. */
function handleMessage(message: DashboardUpdate): void {
  state.receive(message);
  keepSelectionInPlace();
  acceptSubmittedSuggestion();
  switch (message.type) {
    case 'show':
      if (message.view === 'messages' && message.topic !== undefined) showTopic(message.topic, message.start);
      break;
    case 'cluster': {
      const [first, ...others] = message.cluster.topics;
      if (state.query.value.topic === '' && first !== undefined && others.length === 0) {
        changeQuery({ topic: first.name });
      }
      break;
    }
    case 'filterChosen':
      acceptFilter(message.filter);
      if (state.trace.value !== null) post({ type: 'closeTrace' });
      break;
    case 'recordRows':
      if (state.pendingSelection.value !== null && state.rowAt(state.pendingSelection.value) !== undefined) {
        selectRow(state.pendingSelection.value);
      }
      break;
    default:
      break;
  }
}

/**
 * The last known position of the selected record. It is stored separately, because an update that the host
 * sent before the user selected the record can still arrive, and contains no selection.
 */
const lastSelected = state.queryLifetime.variable<MessagesState['selected']>(null);

/**
 * Keeps the selected row at the same position on the screen. Scrolls the list when newly loaded rows or a new
 * filter change the row's index.
 */
function keepSelectionInPlace(): void {
  const selected = state.records.value?.selected ?? null;
  if (selected === null || lastSelected.value === null || selected.index < 0) {
    return;
  }
  const isSame = state.isSamePosition(selected, lastSelected.value);
  const shiftPx = isSame ? (selected.index - lastSelected.value.index) * state.rowHeight : 0;
  lastSelected.value = selected;
  if (shiftPx !== 0) {
    requestAnimationFrame(() => document.querySelector('.records .rows')?.scrollBy(0, shiftPx));
  }
}

/** Sends the initial query, then keeps the host informed of the filter, the order and the visible rows. */
function start(): void {
  if (isComplete(state.query.value.from)) {
    post({ type: 'readRecords', query: state.query.value });
  }
  watchFilter();
  resetPositionOnClusterSwitch();
  effect(() => post({ type: 'orderRecords', order: state.effectiveOrder.value }));
  effect(() => {
    const { first, count } = state.requestedWindow.value;
    if (frame.view.value === 'messages') {
      post({ type: 'recordsWindow', first, count });
    }
  });
}
