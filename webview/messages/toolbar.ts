/** Renders the toolbar of the Messages view: topic, filter, start position, and the options that are set. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import { isTopicList, splitTopicList } from '../../src/base/kafka/topicList.ts';
import type {
  ClusterSummary,
  MessageFilter,
  MessagesFrom,
  MessagesQuery,
  MessagesState,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { Combobox } from '../controls/combobox.ts';
import { dropdown, textField } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { formatClock, formatTimestamp } from '../format/format.ts';
import { isToday } from '../format/timeZone.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { isNarrowWindow } from '../rendering/windowSize.ts';
import { foldGroupOptions } from '../texts/temporaryGroups.ts';
import { renderListMenu } from './listMenu.ts';
import {
  changeFilter,
  changeQuery,
  rememberFilter,
  replaceFilter,
  setEditingTime,
  startFrom,
  submitStartPosition,
} from './messagesActions.ts';
import { deliveries, supportsUncommitted } from './messagesState.ts';
import { submitFilter } from './submitFilter.ts';
import { formatShortDate } from './timeFormat.ts';

export interface ToolbarInput {
  readonly cluster: ClusterSummary;
  readonly query: MessagesQuery;
  readonly filter: MessageFilter;
  readonly records: MessagesState | null;
  readonly startInputError: string | null;
  readonly isEditingTime: boolean;
}

const topicCombobox = new Combobox('records-topic');
const groupCombobox = new Combobox('records-group');

export function renderToolbar(input: ToolbarInput): TemplateResult {
  const { cluster, query } = input;
  const partitions = cluster.topics.find((topic) => topic.name === query.topic)?.partitions ?? 0;
  return html`<div class="bar records-bar" role="toolbar" aria-label=${l10n.t('Messages to read')} data-region>
    <span class="topic" ${inlineStyle({ '--name-length': String(query.topic.length) })}>${topicCombobox.template(
      {
        label: l10n.t('Topic'),
        icon: 'list-flat',
        value: query.topic,
        options: cluster.topics.map((topic) => topic.name),
        placeholder: l10n.t('Select a topic'),
        noMatch: l10n.t('No matches'),
        incompleteReason: explainIncompleteList('topics', cluster.completeness.topics, l10n),
        more: (count) => l10n.t('{0} more. Type to filter.', count),
        selectsFirstMatch: true,
        listHint: l10n.t('For several topics, enter a list or a pattern: orders, *-events'),
        onChoose: (text) => changeQuery({ topic: splitTopicList(text).join(', ') }),
      },
    )}</span>
    ${isNarrowWindow.value ? nothing : renderFilterField(input)}
    <span class="from">${dropdown({
      label: l10n.t('Start position'),
      value: query.from.kind,
      options: startOptions(isTopicList(query.topic)),
      onChoose: (kind) => {
        startFrom(kind as MessagesFrom['kind']);
        focusStartField();
      },
    })}</span>
    ${renderListMenu(partitions)}
    ${isNarrowWindow.value ? renderFilterField(input) : nothing}
    <span class="set-options">${renderStartField(input)}${renderGroupField(query.from, cluster)}${renderTimeChip(input)}${renderPartitionChip(query)}${renderTransactionChip(query)}</span>
  </div>`;
}

function renderPartitionChip({ partitions }: MessagesQuery): TemplateResult | typeof nothing {
  if (partitions === null) return nothing;
  const list = partitions.join(', ');
  const text = partitions.length === 1 ? l10n.t('Partition {0}', list) : l10n.t('Partitions {0}', list);
  return renderChip(html`<span class="cut" title=${text}>${text}</span>`, l10n.t('Read all partitions'), () =>
    changeQuery({ partitions: null }),
  );
}

function renderTransactionChip({ from, uncommitted }: MessagesQuery): TemplateResult | typeof nothing {
  if (!uncommitted || !supportsUncommitted(from)) return nothing;
  return renderChip(
    html`<span class="cut">${l10n.t('With aborted and open transactions')}</span>`,
    l10n.t('Hide aborted and open transactions'),
    () => changeQuery({ uncommitted: false }),
  );
}

/** Renders a small badge for an option that is set, with a button that resets the option. */
function renderChip(content: TemplateResult, resetLabel: string, reset: () => void): TemplateResult {
  const onClick = (): void => {
    reset();
    document.getElementById('records-menu')?.focus();
  };
  return html`<span class="range">${content}<button type="button" aria-label=${resetLabel} title=${resetLabel} @click=${onClick}>${icon('close')}</button></span>`;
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
    { value: 'exceptional', label: l10n.t('Delivery problems') },
    { value: 'pending', label: l10n.t('Not committed by…') },
  ];
}

function renderGroupField(from: MessagesFrom, cluster: ClusterSummary): TemplateResult | typeof nothing {
  if (from.kind !== 'pending') return nothing;
  return groupCombobox.template({
    label: l10n.t('Consumer group'),
    icon: 'organization',
    value: from.group,
    options: deliveries.value.groups,
    fold: foldGroupOptions(deliveries.value.groups, from.group),
    placeholder: l10n.t('Consumer group'),
    noMatch: l10n.t('No matches'),
    incompleteReason: explainIncompleteList('groups', cluster.completeness.groups, l10n),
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
  const renderField = (): TemplateResult =>
    textField({
      label: isOffset ? l10n.t('Start offset') : l10n.t('Start time'),
      value,
      placeholder: isOffset ? l10n.t('offset, then Enter') : l10n.t('14:05, 10m, 2026-11-22 14:05'),
      onInput: () => undefined,
    });
  // Only the field stores the typed text, so an unrelated render must not reset it.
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
  >${guard([isOffset, value], renderField)}</span>`;
}

function formatIfSet(value: number, format: (value: number) => string): string {
  return value < 0 ? '' : format(value);
}

function renderTimeChip({ query: { from }, isEditingTime }: ToolbarInput): TemplateResult | typeof nothing {
  if (from.kind !== 'time' || from.at < 0 || isEditingTime) {
    return nothing;
  }
  const edit = (): void => {
    setEditingTime(true);
    focusStartField();
  };
  return renderChip(
    html`<button type="button" title=${l10n.t('Change the start time')} @click=${edit}>${formatTimeRange(from)}</button>`,
    l10n.t('Remove the time range'),
    () => startFrom('tail'),
  );
}

function formatTimeRange({ at, until }: Extract<MessagesFrom, { kind: 'time' }>): string {
  const format = isToday(at) && isToday(until ?? at) ? formatClock : formatShortDate;
  return until === null ? l10n.t('since {0}', format(at)) : `${format(at)} – ${format(until)}`;
}

function renderFilterField({ filter, records }: ToolbarInput): TemplateResult {
  const invalid = records?.filterError != null;
  const toggle = (label: string, title: string, isPressed: boolean, onPress: () => void): TemplateResult =>
    html`<button
      type="button"
      class="option"
      aria-pressed=${isPressed ? 'true' : 'false'}
      title=${title}
      @click=${onPress}
    ><span aria-hidden="true">${label}</span><span class="vh">${title}</span></button>`;
  const toggleMode = (target: MessageFilter['mode']): void =>
    changeFilter({ mode: filter.mode === target ? 'text' : target });
  const isExpression = filter.mode === 'expression';
  return html`<span class="field filter ${invalid ? 'invalid' : ''}">
    ${icon('filter')}
    <input
      id="records-filter"
      class="mono"
      aria-label=${l10n.t('Filter by key, value, and headers (/)')}
      title=${l10n.t('Filter by key, value, and headers (/)')}
      aria-invalid=${invalid ? 'true' : 'false'}
      autocomplete="off"
      spellcheck="false"
      maxlength="2000"
      placeholder=${isExpression ? l10n.t('value.amount > 30000 && headers.source == "app"') : l10n.t('Filter messages')}
      .value=${live(filter.text)}
      @input=${onFilterInput}
      @change=${rememberFilter}
      @keydown=${onFilterKey}
    />
    ${
      filter.text === ''
        ? nothing
        : html`<button type="button" class="option" aria-label=${l10n.t('Clear filter')} title=${l10n.t('Clear filter')} @click=${() => changeFilter({ text: '' })}>${icon('close')}</button>`
    }
    <span class="text-options">
      ${isExpression ? nothing : toggle('Aa', l10n.t('Match case'), filter.matchCase, () => changeFilter({ matchCase: !filter.matchCase }))}
      ${toggle('.*', l10n.t('Regular expression (RE2)'), filter.mode === 'regex', () => toggleMode('regex'))}
    </span>
    ${toggle('expr', l10n.t('Expression (CEL): key, value, headers, offset, partition, timestamp, size, tombstone'), isExpression, () => toggleMode('expression'))}
  </span>`;
}

/** Input that replaces the whole text starts a new search. Any other input refines the current one. */
function onFilterInput(event: InputEvent): void {
  const text = (event.target as HTMLInputElement).value;
  if (event.data === text) replaceFilter(text);
  else changeFilter({ text });
}

/** Accepts the suggested expression, or moves the focus from the filter to the list. */
function onFilterKey(event: KeyboardEvent): void {
  if (event.key === 'Enter') submitFilter();
  if (event.key === 'Escape' || event.key === 'ArrowDown' || event.key === 'Enter') {
    event.preventDefault();
    rememberFilter(); // A change event normally adds the filter to the recent ones. If there is no list, the field keeps the focus and fires no such event.
    document.getElementById('records')?.focus();
  }
}
