/**
 * Renders the status line of the Messages view: how many of the records read are shown, and why the list is
 * paused.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import { isTopicList } from '../../src/base/topicList.ts';
import type {
  DashboardStrings,
  MessagesActionResult,
  MessagesState,
} from '../../src/dashboard/dashboardProtocol.ts';
import { formatSize, type NumberFormatter } from '../format.ts';
import { icon } from '../icons.ts';
import { cancelReading, resumeFollowing } from './messagesActions.ts';
import type { PauseReason } from './messagesState.ts';
import { describeProblem } from './problems.ts';
import { scrollToRow } from './recordTable.ts';
import { renderUnevaluated } from './unevaluated.ts';

export interface StatusInput {
  readonly strings: DashboardStrings;
  readonly numbers: NumberFormatter;
  readonly records: MessagesState | null;
  readonly result: MessagesActionResult | null;
  readonly reason: PauseReason;
  readonly startInputError: 'offset' | 'time' | null;
}

export function renderStatusLine(input: StatusInput): TemplateResult {
  const { strings, records, startInputError } = input;
  if (records === null || records.query.topic === '') {
    return html`<span>${strings.noTopicSelected}</span><span class="grow"></span><span class="spare">${strings.noGroupJoined}</span>`;
  }
  const error =
    startInputError === null
      ? describeFilterError(records, strings)
      : describeStartInputError(startInputError, strings);
  return html`${renderCounts(input, records)}${renderTopics(input, records)}
    ${error === undefined ? nothing : html`<span class="bad" role="alert">${icon('error')}<span class="cut">${error}</span></span>`}
    ${error === undefined ? html`${renderPartitionProblem(records, strings)}${renderUnevaluated(records, strings, input.numbers)}${renderLimit(input, records)}` : nothing}
    ${renderPaused(input, records)}
    <span class="grow"></span>
    ${renderResult(input)}`;
}

function renderCounts(
  { strings, numbers: numberFormatter }: StatusInput,
  records: MessagesState,
): TemplateResult {
  const { phase, read, total, shown, filtering, unsearched } = records;
  if (phase === 'loading' && total > 0) {
    return html`<span>${renderWithBoldValues(strings.loadingRecords, numberFormatter.count(read), numberFormatter.count(total))}
      <button type="button" class="mini" @click=${cancelReading}>${strings.cancel} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  if (phase === 'searching') {
    return html`<span>${renderWithBoldValues(strings.shownOfRead, numberFormatter.count(shown), numberFormatter.count(read))}</span>
      <span>${icon('loading')}${renderWithBoldValues(strings.searchingLate, numberFormatter.count(unsearched))}
      <button type="button" class="mini" @click=${cancelReading}>${strings.cancel} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  const counts = records.query.from.kind === 'latestPerKey' ? strings.keysShown : strings.shownOfRead;
  return html`<span>${renderWithBoldValues(counts, numberFormatter.count(shown), numberFormatter.count(read))}</span>
    ${filtering ? html`<span>${icon('loading')}${strings.filteringNow}</span>` : nothing}
    ${phase === 'cancelled' ? html`<span>${strings.cancelled}</span>` : nothing}`;
}

/** Renders the number of topics that a list or a pattern selects, and warns about those that are not read. */
function renderTopics(
  { strings, numbers }: StatusInput,
  { query, topics }: MessagesState,
): TemplateResult | typeof nothing {
  const { names, missing, omitted } = topics;
  if (!isTopicList(query.topic) || names.length === 0) return nothing;
  const count = numbers.count(names.length);
  if (omitted > 0)
    return renderWarning(
      fillPlaceholders(strings.topicsOmitted, count, numbers.count(names.length + omitted)),
    );
  return html`<span class="spare" title=${names.join('\n')}>${renderWithBoldValues(strings.topicsRead, count)}</span>
    ${missing.length === 0 ? nothing : renderWarning(fillPlaceholders(strings.topicAwaited, missing.join(', ')))}`;
}

function renderWarning(text: string, tooltip = text): TemplateResult {
  return html`<span class="unjudged warn" title=${tooltip}>${icon('warning')}<span class="cut">${text}</span></span>`;
}

/** Renders the retention limit when it is relevant. */
function renderLimit(
  { strings, numbers: numberFormatter }: StatusInput,
  records: MessagesState,
): TemplateResult | typeof nothing {
  const { phase, limit, limitBytes, isLimitedByBytes, read, query, unsearched } = records;
  const formattedLimit = numberFormatter.count(limit);
  if (query.from.kind === 'latestPerKey') {
    const isIncomplete = phase === 'full' || records.hasEvicted;
    return isIncomplete ? renderWarning(strings.keysIncomplete) : nothing;
  }
  if (phase === 'full') {
    return html`<span class="warn">${icon('warning')}${fillPlaceholders(strings.fullAt, numberFormatter.count(read))}</span>`;
  }
  if (unsearched > 0 && phase !== 'searching') {
    const text = fillPlaceholders(strings.unsearched, numberFormatter.count(unsearched));
    return renderWarning(text, strings.unsearchedWhy);
  }
  if (phase === 'ended') {
    return html`<span class="spare">${strings.readAll}</span>`;
  }
  if (isLimitedByBytes) {
    return html`<span class="spare">${fillPlaceholders(strings.keepsBytes, formatSize(limitBytes, numberFormatter))}</span>`;
  }
  const isTail = query.from.kind === 'tail' || query.from.kind === 'latest';
  return isTail || read > limit
    ? html`<span class="spare">${fillPlaceholders(strings.keepsNewest, formattedLimit)}</span>`
    : nothing;
}

function renderPaused(
  { strings, numbers: numberFormatter, reason }: StatusInput,
  records: MessagesState,
): TemplateResult | typeof nothing {
  if (!records.isPaused) {
    return nothing;
  }
  const reasonText =
    reason === 'pause'
      ? strings.pausedByUser
      : records.selected === null && reason === 'scroll'
        ? strings.pausedByScroll
        : strings.pausedBySelection;
  const resume = (): void => {
    resumeFollowing();
    scrollToRow(0);
  };
  return html`<span>${icon('debug-pause')}<span class="spare">${reasonText}, </span>${renderWithBoldValues(strings.newerCount, numberFormatter.count(records.newer))}
    <button type="button" class="mini" @click=${resume}>${strings.follow} <kbd aria-hidden="true">End</kbd></button></span>`;
}

function renderPartitionProblem(
  records: MessagesState,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  const [first] = records.problems.filter(({ partition }) => partition !== null);
  return first === undefined
    ? nothing
    : html`<span class="warn">${icon('warning')}${describeProblem(first, records, strings)}</span>`;
}

function describeFilterError({ filterError }: MessagesState, strings: DashboardStrings): string | undefined {
  switch (filterError?.kind) {
    case undefined:
      return undefined;
    case 'regex':
      return fillPlaceholders(strings.badRegex, filterError.detail);
    case 'expression':
      return fillPlaceholders(strings.badExpression, filterError.detail);
    case 'result':
      return fillPlaceholders(strings.badResult, filterError.detail);
  }
}

function describeStartInputError(error: 'offset' | 'time', strings: DashboardStrings): string {
  return error === 'offset' ? strings.badOffset : strings.badTime;
}

export function renderResult({ result, strings, numbers: numberFormatter }: StatusInput): TemplateResult {
  return result === null
    ? html`<span class="spare">${strings.noGroupJoined}</span>`
    : html`<span class=${result.kind === 'exportFailed' ? 'bad' : ''}>${describeActionResult(result, strings, numberFormatter)}</span>`;
}

export function describeActionResult(
  result: MessagesActionResult,
  strings: DashboardStrings,
  numberFormatter: NumberFormatter,
): string {
  switch (result.kind) {
    case 'copied':
      return { key: strings.copiedKey, value: strings.copiedValue, kafka: strings.copiedKafka }[result.part];
    case 'gone':
      return strings.recordEvicted;
    case 'untraceable':
      return strings.untraceable;
    case 'exporting':
      return fillPlaceholders(
        strings.exporting,
        numberFormatter.count(result.done),
        numberFormatter.count(result.total),
      );
    case 'exported':
      return fillPlaceholders(strings.exported, numberFormatter.count(result.count), result.file);
    case 'exportFailed':
      return fillPlaceholders(strings.exportFailed, result.message);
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
