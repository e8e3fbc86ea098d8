/**
 * Renders the status line of the Messages view: how many of the records read are shown, and whether the
 * list is paused.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { explainIncompleteList } from '../../src/base/kafka/completeness.ts';
import { isTopicList } from '../../src/base/kafka/topicList.ts';
import { formatSize } from '../../src/base/text/formatSize.ts';
import { appendCorrection } from '../../src/formats/messages/filter/describeFilterWarning.ts';
import type { MessagesActionResult, MessagesState } from '../../src/views/dashboard/dashboardProtocol.ts';
import { linkButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { post } from '../page/host.ts';
import { getRetryAction } from '../state/actions.ts';
import { renderErrorCorrections } from './correctionButton.ts';
import { describeDeliveriesError } from './deliveries.ts';
import { describeSubsetGap } from './describeSubset.ts';
import { cancelReading, changeFilter, resumeFollowing, togglePause } from './messagesActions.ts';
import { describeProblem } from './problems.ts';
import { scrollToRow } from './recordTable.ts';
import { renderUnevaluated } from './unevaluated.ts';

export interface StatusInput {
  readonly numbers: NumberFormatter;
  readonly records: MessagesState | null;
  readonly result: MessagesActionResult | null;
  readonly startInputError: string | null;
}

export function renderStatusLine(input: StatusInput): TemplateResult {
  const { records, startInputError } = input;
  if (records === null || records.query.topic === '') {
    return html``;
  }
  const error = startInputError ?? describeFilterError(records);
  return html`${renderCounts(input, records)}${renderTopics(input, records)}
    ${error === undefined ? nothing : html`<span class="bad" role="alert">${icon('error')}<span class="filter-warning">${error}</span></span>`}
    ${startInputError === null ? renderErrorCorrections(records.filterError) : nothing}
    ${records.filterError ? renderTextSearchButton() : nothing}
    ${error === undefined ? html`${renderPartitionProblem(records)}${renderUnevaluated(records, input.numbers)}${renderDeliveriesError()}${renderLimit(input, records)}` : nothing}
    ${renderResult(input)}${renderPause(input, records)}`;
}

/** An invalid filter is often plain text that was typed in the mode of the previous search. */
function renderTextSearchButton(): TemplateResult {
  const searchAsText = (): void => {
    changeFilter({ mode: 'text' });
    document.getElementById('records-filter')?.focus();
  };
  return html`<button type="button" class="link" @click=${searchAsText}>${l10n.t('Search as text')}</button>`;
}

function renderCounts({ numbers: numberFormatter }: StatusInput, records: MessagesState): TemplateResult {
  const { phase, read, total, shown, filtering, unsearched, search } = records;
  if (search !== null)
    return renderWithBoldValues(
      l10n.t('{0} of {1} matches shown'),
      numberFormatter.count(shown),
      numberFormatter.count(search.matchCount),
    );
  if (phase === 'loading' && total > 0) {
    return html`<span>${renderWithBoldValues(l10n.t('reading: {0} of up to {1}'), numberFormatter.count(read), numberFormatter.count(total))}
      <button type="button" class="mini" @click=${cancelReading}>${l10n.t('Cancel')} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  if (phase === 'searching') {
    return html`<span>${renderWithBoldValues(l10n.t('{0} of {1} messages shown'), numberFormatter.count(shown), numberFormatter.count(read))}</span>
      <span>${icon('loading')}${renderWithBoldValues(l10n.t('searching up to {0} later messages for timestamps in this range'), numberFormatter.count(unsearched))}
      <button type="button" class="mini" @click=${cancelReading}>${l10n.t('Cancel')} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  let counts = l10n.t('{0} of {1} messages shown');
  // At the list's limit, "of" would suggest the size of the topic.
  if (read >= records.limit || records.isLimitedByBytes) counts = l10n.t('shown: {0}, messages read: {1}');
  if (records.query.from.kind === 'latestPerKey') counts = l10n.t('keys: {0}, messages read: {1}');
  return html`<span>${renderWithBoldValues(counts, numberFormatter.count(shown), numberFormatter.count(read))}</span>
    ${filtering ? html`<span>${icon('loading')}${l10n.t('Filtering…')}</span>` : nothing}
    ${phase === 'cancelled' ? html`<span>${l10n.t('cancelled')}</span>` : nothing}`;
}

/** Renders the number of topics that a list or a pattern selects, and warns about those that are not read. */
function renderTopics(
  { numbers }: StatusInput,
  { query, topics }: MessagesState,
): TemplateResult | typeof nothing {
  const { names, missing, denied, omitted, completeness } = topics;
  if (denied !== undefined && names.length > 0 && omitted === 0)
    return html`${renderWarning(l10n.t('{0}: {1}', denied, l10n.t('no Describe permission')))}
      ${linkButton(getRetryAction())}`;
  if (!isTopicList(query.topic) || names.length === 0) return nothing;
  const count = numbers.count(names.length);
  if (omitted > 0)
    return renderWarning(
      l10n.t(
        'Only {0} of {1} matching topics are read. Enter a narrower pattern.',
        count,
        numbers.count(names.length + omitted),
      ),
    );
  const isFiltered = completeness === 'filtered';
  const label = isFiltered ? l10n.t('visible topics: {0}') : l10n.t('topics: {0}');
  const tooltip = [explainIncompleteList('topics', completeness, l10n) ?? [], names].flat().join('\n');
  return html`<span class=${isFiltered ? '' : 'spare'} title=${tooltip}>${renderWithBoldValues(label, count)}</span>
    ${missing.length === 0 ? nothing : renderWarning(l10n.t('Waiting for the topic {0}', missing.join(', ')))}`;
}

export function renderDeliveriesError(): TemplateResult | typeof nothing {
  const text = describeDeliveriesError();
  return text === undefined ? nothing : renderWarning(text);
}

function renderWarning(text: string, tooltip = text): TemplateResult {
  return html`<span class="unjudged warn" title=${tooltip}>${icon('warning')}<span class="cut">${text}</span></span>`;
}

/** Renders the retention limit when it is relevant. */
function renderLimit(
  { numbers: numberFormatter }: StatusInput,
  records: MessagesState,
): TemplateResult | typeof nothing {
  const { phase, limit, limitBytes, isLimitedByBytes, read, query, unsearched } = records;
  if (records.search !== null) return nothing;
  // An empty list explains its gap itself.
  if (records.subsetGap !== null && read > 0) return renderWarning(describeSubsetGap(records.subsetGap));
  if (query.from.kind === 'latestPerKey') {
    const isIncomplete = phase === 'full' || records.hasEvicted;
    return isIncomplete
      ? renderWarning(l10n.t('Limit reached. Some keys can be missing or have newer values.'))
      : nothing;
  }
  if (phase === 'full') {
    return html`<span class="warn">${icon('warning')}${l10n.t('Limit of {0} messages reached. Select a later start position to read more.', numberFormatter.count(read))}</span>`;
  }
  if (unsearched > 0 && phase !== 'searching') {
    const text = l10n.t('not searched: up to {0} later messages', numberFormatter.count(unsearched));
    return renderWarning(
      text,
      l10n.t(
        'Producers set these timestamps. A message that was sent later can have a timestamp in this range.',
      ),
    );
  }
  if (phase === 'ended') {
    const text = records.hasOpenTransaction
      ? l10n.t('Read up to an open transaction')
      : l10n.t('All messages read');
    return html`<span class="spare">${text}</span>`;
  }
  if (isLimitedByBytes) {
    return html`<span class="spare">${l10n.t('Keeps the latest {0} of messages', formatSize(limitBytes))}</span>`;
  }
  if (read < limit) return nothing;
  return html`<span class="spare">${l10n.t('Keeps the latest {0} messages', numberFormatter.count(limit))}</span>`;
}

/** One button pauses and resumes the list, so that it keeps the focus. */
function renderPause(
  { numbers }: StatusInput,
  { isPaused, newer, search }: MessagesState,
): TemplateResult | typeof nothing {
  if (search !== null && !isPaused) return nothing;
  const resume = (): void => {
    resumeFollowing();
    scrollToRow(0);
  };
  const action = isPaused
    ? { label: l10n.t('Go to latest'), key: 'End', onPress: resume }
    : { label: l10n.t('Pause'), key: 'Space', onPress: togglePause };
  return html`<span class="list-pause">${isPaused ? renderWithBoldValues(l10n.t('Paused, {0} new'), numbers.count(newer)) : nothing}
    <button type="button" class="link" title="${action.label} (${action.key})" @click=${action.onPress}>${action.label}</button></span>`;
}

function renderPartitionProblem(records: MessagesState): TemplateResult | typeof nothing {
  const [first] = records.problems.filter(({ partition }) => partition !== null);
  return first === undefined
    ? nothing
    : html`<span class="warn">${icon('warning')}${describeProblem(first, records)}</span>`;
}

function describeFilterError({ filterError }: MessagesState): string | undefined {
  switch (filterError?.kind) {
    case undefined:
      return undefined;
    case 'regex':
      return l10n.t('Invalid regular expression: {0}', filterError.detail);
    case 'expression':
      return appendCorrection(l10n.t('Invalid expression: {0}', filterError.detail), filterError, l10n);
    case 'result':
      return l10n.t('The expression must return true or false, but it returns {0}', filterError.detail);
  }
}

export function renderResult({
  result,
  numbers: numberFormatter,
}: StatusInput): TemplateResult | typeof nothing {
  if (result === null) return nothing;
  if (result.kind === 'exportingMatches')
    return html`<span>${describeActionResult(result, numberFormatter)}
      <button type="button" class="mini" @click=${() => post({ type: 'cancelExport' })}>${l10n.t('Cancel')}</button></span>`;
  if (result.kind === 'exported') {
    const text = describeActionResult(
      { ...result, file: result.file.replace(/^.*[\\/]/, '') },
      numberFormatter,
    );
    return html`<span class="exported" title=${describeActionResult(result, numberFormatter)}><span class="cut">${text}</span></span>`;
  }
  const isError = result.kind === 'exportFailed' || result.kind === 'notResendable';
  return html`<span class=${isError ? 'bad' : ''}>${describeActionResult(result, numberFormatter)}</span>`;
}

export function describeActionResult(result: MessagesActionResult, numberFormatter: NumberFormatter): string {
  switch (result.kind) {
    case 'selectedForCompare':
      return l10n.t('Right-click another message to compare.');
    case 'copied':
      return {
        key: l10n.t('Key copied.'),
        value: l10n.t('Value copied.'),
        kafka: l10n.t('Copied as a .kafka block.'),
      }[result.part];
    case 'gone':
      return l10n.t('This message is no longer in the list.');
    case 'unfilterable':
      return l10n.t(
        'Cannot filter by this field. It is empty, binary, or too large. Enter a text filter instead.',
      );
    case 'notResendable':
      return result.message;
    case 'untraceable':
      return l10n.t('Nothing to trace. Select a text or a number with 1 to 1,000 characters.');
    case 'exporting':
      return l10n.t(
        'Exporting {0} of {1}…',
        numberFormatter.count(result.done),
        numberFormatter.count(result.total),
      );
    case 'exportingMatches':
      return l10n.t(
        'Exporting messages: {0} ({1}% read)…',
        numberFormatter.count(result.count),
        Math.floor(result.fraction * 100),
      );
    case 'exportCancelled':
      return l10n.t(
        'Export cancelled. {1} has only the first messages ({0}).',
        numberFormatter.count(result.count),
        result.file,
      );
    case 'exported':
      return l10n.t('Messages exported to {1}: {0}', numberFormatter.count(result.count), result.file);
    case 'exportIncomplete': {
      const exported = describeActionResult({ ...result, kind: 'exported' }, numberFormatter);
      return `${l10n.t('Some messages were deleted before the search reached them.')} ${exported}`;
    }
    case 'exportFailed':
      return l10n.t('Export failed: {0}', result.message);
  }
}

/** Fills in a template's placeholders, and renders the inserted values in bold. */
export function renderWithBoldValues(template: string, ...values: readonly string[]): TemplateResult {
  const pieces = template.split(/(\{\d+\})/);
  return html`<span>${pieces.map((piece) => {
    const index = /^\{(\d+)\}$/.exec(piece)?.[1];
    return index === undefined ? piece : html`<b>${values[Number(index)] ?? ''}</b>`;
  })}</span>`;
}
