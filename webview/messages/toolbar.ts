/**
 * Renders the toolbar of the Messages view: topic, start position, partitions, filter, and the pause and
 * export buttons.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import { isTopicList, splitTopicList } from '../../src/base/topicList.ts';
import type {
  ClusterSummary,
  DashboardStrings,
  MessageFilter,
  MessagesFrom,
  MessagesQuery,
  MessagesState,
} from '../../src/dashboard/dashboardProtocol.ts';
import { Combobox } from '../combobox.ts';
import { checkbox, dropdown, iconButton, textField } from '../controls.ts';
import { formatClock, formatTimestamp } from '../format.ts';
import { icon } from '../icons.ts';
import {
  changeFilter,
  changeQuery,
  chooseFilter,
  exportRecords,
  rememberFilter,
  sendAllBack,
  setEditingTime,
  startFrom,
  submitStartPosition,
  togglePause,
} from './messagesActions.ts';
import { PartitionPicker } from './partitionPicker.ts';
import { formatShortDate, isSameDay } from './timeFormat.ts';

export interface ToolbarInput {
  readonly strings: DashboardStrings;
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: MessageFilter;
  readonly records: MessagesState | null;
  readonly startInputError: 'offset' | 'time' | null;
  readonly isEditingTime: boolean;
}

const topicCombobox = new Combobox('records-topic');
const partitionPicker = new PartitionPicker('records-partitions');

export function renderToolbar(input: ToolbarInput): TemplateResult {
  const { strings, cluster, query, records } = input;
  const isPaused = records?.isPaused === true;
  const partitions = cluster.topics.find((topic) => topic.name === query.topic)?.partitions ?? 0;
  return html`<div class="bar records-bar" role="toolbar" aria-label=${strings.messagesToolbar} data-region>
    <span class="pick topic">${topicCombobox.template({
      label: strings.topic,
      icon: 'list-flat',
      value: query.topic,
      options: cluster.topics.map((topic) => topic.name),
      placeholder: strings.chooseTopicShort,
      noMatch: strings.noMatch,
      more: (count) => fillPlaceholders(strings.moreOptions, count),
      selectsFirstMatch: true,
      listHint: strings.topicListHint,
      onChoose: (text) => changeQuery({ topic: splitTopicList(text).join(', ') }),
    })}</span>
    <span class="from">${dropdown({
      label: strings.startPosition,
      value: query.from.kind,
      options: startOptions(strings, isTopicList(query.topic)),
      onChoose: (kind) => {
        startFrom(kind as MessagesFrom['kind']);
        focusStartField();
      },
    })}${renderStartField(input)}</span>
    ${
      partitions > 1
        ? partitionPicker.template({
            strings,
            partitions,
            selected: query.partitions,
            onChoose: (selected) => changeQuery({ partitions: selected }),
          })
        : nothing
    }
    ${query.from.kind === 'latestPerKey' ? nothing : renderUncommittedOption(input)}
    <span class="last">${renderFilterField(input)}<span class="acts">${iconButton({
      icon: isPaused ? 'play' : 'debug-pause',
      label: isPaused ? strings.followRecords : strings.pauseRecords,
      onPress: togglePause,
      disabled: query.topic === '',
    })}${iconButton({
      icon: 'export',
      label: strings.exportRecords,
      onPress: exportRecords,
      disabled: (records?.retained ?? 0) === 0,
    })}${iconButton({
      icon: 'reply',
      label: strings.sendAllBack,
      onPress: sendAllBack,
      disabled: (records?.shown ?? 0) === 0,
    })}</span></span>
  </div>`;
}

function renderUncommittedOption({ strings, query }: ToolbarInput): TemplateResult {
  return html`<span class="uncommitted" title=${strings.uncommittedTip}>${checkbox({
    label: strings.uncommittedToo,
    checked: query.uncommitted,
    onChange: (uncommitted) => changeQuery({ uncommitted }),
  })}</span>`;
}

function startOptions(
  strings: DashboardStrings,
  hasTopicList: boolean,
): readonly { readonly value: MessagesFrom['kind']; readonly label: string; readonly disabled?: boolean }[] {
  return [
    { value: 'tail', label: strings.fromTail },
    { value: 'earliest', label: strings.fromEarliest },
    { value: 'latest', label: strings.fromLatest },
    { value: 'offset', label: strings.fromOffset, disabled: hasTopicList },
    { value: 'time', label: strings.fromTime },
    { value: 'latestPerKey', label: strings.fromLatestPerKey },
  ];
}

function focusStartField(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.start vscode-text-field')?.focus());
}

function renderStartField({
  strings,
  query,
  startInputError,
  isEditingTime,
}: ToolbarInput): TemplateResult | typeof nothing {
  const { from } = query;
  const needsInput = from.kind === 'offset' || (from.kind === 'time' && (from.at < 0 || isEditingTime));
  if (!needsInput) {
    return nothing;
  }
  const isOffset = from.kind === 'offset';
  const value = isOffset
    ? formatIfSet(from.offset, String)
    : formatIfSet(from.at, (at) => formatTimestamp(at).replace('.000', ''));
  return html`<span
    class="start ${startInputError === null ? '' : 'invalid'}"
    @keydown=${(event: KeyboardEvent) => {
      if (event.key === 'Enter') {
        submitStartPosition((event.target as EventTarget & { readonly value: string }).value);
      } else if (event.key === 'Escape' && isEditingTime) {
        setEditingTime(false);
      } else if (event.key === 'Escape') {
        startFrom('tail');
      }
    }}
  >${textField({
    label: isOffset ? strings.offsetField : strings.timeField,
    value,
    placeholder: isOffset ? strings.offsetHint : strings.timeHint,
    onInput: () => undefined,
  })}</span>`;
}

function formatIfSet(value: number, format: (value: number) => string): string {
  return value < 0 ? '' : format(value);
}

/**
 * Renders the selected time range as a removable chip (a small badge). The chip is in the filter box, because
 * the range limits the list, as a filter does.
 */
function renderTimeChip({
  strings,
  query: { from },
  isEditingTime,
}: ToolbarInput): TemplateResult | typeof nothing {
  if (from.kind !== 'time' || from.at < 0 || isEditingTime) {
    return nothing;
  }
  const edit = (): void => {
    setEditingTime(true);
    focusStartField();
  };
  return html`<span class="range"><button type="button" title=${strings.changeTime} @click=${edit}>${formatTimeRange(from, strings)}</button
    ><button type="button" aria-label=${strings.removeTime} title=${strings.removeTime} @click=${() => startFrom('tail')}>${icon('close')}</button></span>`;
}

function formatTimeRange(
  { at, until }: Extract<MessagesFrom, { kind: 'time' }>,
  strings: DashboardStrings,
): string {
  const format = isSameDay(at, until ?? at) && isSameDay(at, Date.now()) ? formatClock : formatShortDate;
  return until === null ? fillPlaceholders(strings.since, format(at)) : `${format(at)} – ${format(until)}`;
}

function renderFilterField(input: ToolbarInput): TemplateResult {
  const { strings, filter, records, query } = input;
  const invalid = records?.filterError != null;
  const toggle = (
    label: string,
    title: string,
    isPressed: boolean,
    onPress: () => void,
    disabled = false,
  ): TemplateResult =>
    html`<button
      type="button"
      class="option"
      aria-pressed=${isPressed ? 'true' : 'false'}
      title=${title}
      ?disabled=${disabled}
      @click=${onPress}
    ><span aria-hidden="true">${label}</span><span class="vh">${title}</span></button>`;
  const toggleMode = (target: MessageFilter['mode']): void =>
    changeFilter({ mode: filter.mode === target ? 'text' : target });
  const isExpression = filter.mode === 'expression';
  return html`<span class="field filter ${invalid ? 'invalid' : ''}">
    ${icon('filter')}${renderTimeChip(input)}
    <input
      id="records-filter"
      class="mono"
      aria-label=${strings.filterRecords}
      title=${strings.filterRecords}
      aria-invalid=${invalid ? 'true' : 'false'}
      autocomplete="off"
      spellcheck="false"
      maxlength="2000"
      placeholder=${isExpression ? strings.expressionHint : strings.filterHint}
      .value=${live(filter.text)}
      @input=${(event: Event) => changeFilter({ text: (event.target as HTMLInputElement).value })}
      @change=${rememberFilter}
      @keydown=${onFilterKey}
    />
    ${
      filter.text === ''
        ? nothing
        : html`<button type="button" class="option" aria-label=${strings.clearFilter} title=${strings.clearFilter} @click=${() => changeFilter({ text: '' })}>${icon('close')}</button>`
    }
    <button type="button" class="option" aria-label=${strings.savedFilters} title=${strings.savedFilters} ?disabled=${query.topic === ''} @click=${chooseFilter}>${icon('history')}</button>
    ${toggle('Aa', strings.matchCase, filter.matchCase && !isExpression, () => changeFilter({ matchCase: !filter.matchCase }), isExpression)}
    ${toggle('.*', strings.useRegex, filter.mode === 'regex', () => toggleMode('regex'))}
    ${toggle('expr', strings.useExpression, isExpression, () => toggleMode('expression'))}
  </span>`;
}

/** Moves the focus from the filter to the list. */
function onFilterKey(event: KeyboardEvent): void {
  if (event.key === 'Escape' || event.key === 'ArrowDown' || event.key === 'Enter') {
    event.preventDefault();
    rememberFilter(); // A change event normally adds the filter to the recent ones. If there is no list, the field keeps the focus and fires no such event.
    document.getElementById('records')?.focus();
  }
}
