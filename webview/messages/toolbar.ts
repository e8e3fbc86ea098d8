/**
 * Renders the toolbar of the Messages view: topic, start position, partitions, filter, and the pause and
 * export buttons.
 */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { isTopicList, splitTopicList } from '../../src/base/topicList.ts';
import type {
  ClusterSummary,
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
import { deliveries, isSubset } from './messagesState.ts';
import { PartitionPicker } from './partitionPicker.ts';
import { formatShortDate, isSameDay } from './timeFormat.ts';

export interface ToolbarInput {
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: MessageFilter;
  readonly records: MessagesState | null;
  readonly startInputError: 'offset' | 'time' | null;
  readonly isEditingTime: boolean;
}

const topicCombobox = new Combobox('records-topic');
const groupCombobox = new Combobox('records-group');
const partitionPicker = new PartitionPicker('records-partitions');

export function renderToolbar(input: ToolbarInput): TemplateResult {
  const { cluster, query, records } = input;
  const isPaused = records?.isPaused === true;
  const partitions = cluster.topics.find((topic) => topic.name === query.topic)?.partitions ?? 0;
  return html`<div class="bar records-bar" role="toolbar" aria-label=${l10n.t('Messages to read')} data-region>
    <span class="pick topic">${topicCombobox.template({
      label: l10n.t('Topic'),
      icon: 'list-flat',
      value: query.topic,
      options: cluster.topics.map((topic) => topic.name),
      placeholder: l10n.t('Select a topic'),
      noMatch: l10n.t('No matches'),
      more: (count) => l10n.t('{0} more. Type to filter.', count),
      selectsFirstMatch: true,
      listHint: l10n.t('For several topics, enter a list or a pattern: orders, *-events'),
      onChoose: (text) => changeQuery({ topic: splitTopicList(text).join(', ') }),
    })}</span>
    <span class="from">${dropdown({
      label: l10n.t('Start position'),
      value: query.from.kind,
      options: startOptions(isTopicList(query.topic)),
      onChoose: (kind) => {
        startFrom(kind as MessagesFrom['kind']);
        focusStartField();
      },
    })}${renderStartField(input)}${renderGroupField(query.from)}</span>
    ${
      partitions > 1
        ? partitionPicker.template({
            partitions,
            selected: query.partitions,
            onChoose: (selected) => changeQuery({ partitions: selected }),
          })
        : nothing
    }
    ${query.from.kind === 'latestPerKey' || isSubset(query.from) ? nothing : renderUncommittedOption(input)}
    <span class="last">${renderFilterField(input)}<span class="acts">${iconButton({
      icon: isPaused ? 'play' : 'debug-pause',
      label: isPaused ? l10n.t('Resume (Space)') : l10n.t('Pause (Space)'),
      onPress: togglePause,
      disabled: query.topic === '' || records?.search != null,
    })}${iconButton({
      icon: 'export',
      label: l10n.t('Export…'),
      onPress: exportRecords,
      disabled: (records?.retained ?? 0) === 0,
    })}${iconButton({
      icon: 'reply',
      label: l10n.t('Send the shown messages back to their original topics…'),
      onPress: sendAllBack,
      disabled: (records?.shown ?? 0) === 0,
    })}</span></span>
  </div>`;
}

function renderUncommittedOption({ query }: ToolbarInput): TemplateResult {
  return html`<span class="uncommitted" title=${l10n.t('Also show messages of aborted and open transactions')}>${checkbox(
    {
      label: l10n.t('Show uncommitted'),
      checked: query.uncommitted,
      onChange: (uncommitted) => changeQuery({ uncommitted }),
    },
  )}</span>`;
}

function startOptions(
  hasTopicList: boolean,
): readonly { readonly value: MessagesFrom['kind']; readonly label: string; readonly disabled?: boolean }[] {
  return [
    { value: 'tail', label: l10n.t('Live tail') },
    { value: 'earliest', label: l10n.t('From earliest') },
    { value: 'latest', label: l10n.t('From latest') },
    { value: 'offset', label: l10n.t('From offset…'), disabled: hasTopicList },
    { value: 'time', label: l10n.t('From time…') },
    { value: 'latestPerKey', label: l10n.t('Latest per key') },
    { value: 'exceptional', label: l10n.t('Only exceptional') },
    { value: 'pending', label: l10n.t('Not committed…') },
  ];
}

function renderGroupField(from: MessagesFrom): TemplateResult | typeof nothing {
  if (from.kind !== 'pending') return nothing;
  return groupCombobox.template({
    label: l10n.t('Consumer group'),
    icon: 'organization',
    value: from.group,
    options: deliveries.value.groups,
    placeholder: l10n.t('Consumer group'),
    noMatch: l10n.t('No matches'),
    more: (count) => l10n.t('{0} more. Type to filter.', count),
    selectsFirstMatch: true,
    onChoose: (group) => changeQuery({ from: { kind: 'pending', group } }),
  });
}

function focusStartField(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.start vscode-text-field')?.focus());
}

function renderStartField({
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
    label: isOffset ? l10n.t('Start offset') : l10n.t('Start time'),
    value,
    placeholder: isOffset ? l10n.t('offset, then Enter') : l10n.t('14:05, 10m, 2026-11-22 14:05'),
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
function renderTimeChip({ query: { from }, isEditingTime }: ToolbarInput): TemplateResult | typeof nothing {
  if (from.kind !== 'time' || from.at < 0 || isEditingTime) {
    return nothing;
  }
  const edit = (): void => {
    setEditingTime(true);
    focusStartField();
  };
  return html`<span class="range"><button type="button" title=${l10n.t('Change the start time')} @click=${edit}>${formatTimeRange(from)}</button
    ><button type="button" aria-label=${l10n.t('Remove the time range')} title=${l10n.t('Remove the time range')} @click=${() => startFrom('tail')}>${icon('close')}</button></span>`;
}

function formatTimeRange({ at, until }: Extract<MessagesFrom, { kind: 'time' }>): string {
  const format = isSameDay(at, until ?? at) && isSameDay(at, Date.now()) ? formatClock : formatShortDate;
  return until === null ? l10n.t('since {0}', format(at)) : `${format(at)} – ${format(until)}`;
}

function renderFilterField(input: ToolbarInput): TemplateResult {
  const { filter, records, query } = input;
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
      aria-label=${l10n.t('Filter by key, value, and headers (/)')}
      title=${l10n.t('Filter by key, value, and headers (/)')}
      aria-invalid=${invalid ? 'true' : 'false'}
      autocomplete="off"
      spellcheck="false"
      maxlength="2000"
      placeholder=${isExpression ? l10n.t('value.amount > 30000 && headers.source == "app"') : l10n.t('Filter by key, value, or header')}
      .value=${live(filter.text)}
      @input=${(event: Event) => changeFilter({ text: (event.target as HTMLInputElement).value })}
      @change=${rememberFilter}
      @keydown=${onFilterKey}
    />
    ${
      filter.text === ''
        ? nothing
        : html`<button type="button" class="option" aria-label=${l10n.t('Clear filter')} title=${l10n.t('Clear filter')} @click=${() => changeFilter({ text: '' })}>${icon('close')}</button>`
    }
    <button type="button" class="option" aria-label=${l10n.t('Saved and recent filters')} title=${l10n.t('Saved and recent filters')} ?disabled=${query.topic === ''} @click=${chooseFilter}>${icon('history')}</button>
    ${toggle('Aa', l10n.t('Match case'), filter.matchCase && !isExpression, () => changeFilter({ matchCase: !filter.matchCase }), isExpression)}
    ${toggle('.*', l10n.t('Regular expression (RE2)'), filter.mode === 'regex', () => toggleMode('regex'))}
    ${toggle('expr', l10n.t('Expression (CEL): key, value, headers, offset, partition, timestamp, size, tombstone'), isExpression, () => toggleMode('expression'))}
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
