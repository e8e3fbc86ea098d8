/**
 * The status line of the Messages view: how much is shown of what was read, and why the list stands still.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  MessagesActionResult,
  MessagesState,
  PanelStrings,
} from '../../src/dashboard/dashboardProtocol.ts';
import { icon } from '../icons.ts';
import { type Numbers, size } from '../words.ts';
import { problemWords } from './problems.ts';
import { cancel, follow } from './recordsActions.ts';
import type { HoldReason } from './recordsState.ts';
import { scrollToRow } from './recordTable.ts';
import { unjudgedPart } from './unjudged.ts';

export interface StatusInput {
  readonly strings: PanelStrings;
  readonly numbers: Numbers;
  readonly records: MessagesState | null;
  readonly result: MessagesActionResult | null;
  readonly reason: HoldReason;
  readonly mistake: 'offset' | 'time' | null;
}

export function statusLine(input: StatusInput): TemplateResult {
  const { strings, records, mistake } = input;
  if (records === null || records.query.topic === '') {
    return html`<span>${strings.recordsNone}</span><span class="grow"></span><span class="spare">${strings.joinsNothing}</span>`;
  }
  const wrong = mistake === null ? filterWords(records, strings) : mistakeWords(mistake, strings);
  return html`${counts(input, records)}
    ${wrong === undefined ? nothing : html`<span class="bad" role="alert">${icon('error')}<span class="cut">${wrong}</span></span>`}
    ${wrong === undefined ? html`${startsElsewhere(records, strings)}${unjudgedPart(records, strings, input.numbers)}${bound(input, records)}` : nothing}
    ${held(input, records)}
    <span class="grow"></span>
    ${resultPart(input)}`;
}

function counts({ strings, numbers }: StatusInput, records: MessagesState): TemplateResult {
  const { phase, read, total, shown, filtering, unsearched } = records;
  if (phase === 'loading' && total > 0) {
    return html`<span>${rich(strings.loadingRecords, numbers.count(read), numbers.count(total))}
      <button type="button" class="mini" @click=${cancel}>${strings.cancel} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  if (phase === 'searching') {
    return html`<span>${rich(strings.shownOfRead, numbers.count(shown), numbers.count(read))}</span>
      <span>${icon('loading')}${rich(strings.searchingLate, numbers.count(unsearched))}
      <button type="button" class="mini" @click=${cancel}>${strings.cancel} <kbd aria-hidden="true">Esc</kbd></button></span>`;
  }
  return html`<span>${rich(strings.shownOfRead, numbers.count(shown), numbers.count(read))}</span>
    ${filtering ? html`<span>${icon('loading')}${strings.filteringNow}</span>` : nothing}
    ${phase === 'cancelled' ? html`<span>${strings.cancelled}</span>` : nothing}`;
}

/** How much the list keeps, once that matters. */
function bound({ strings, numbers }: StatusInput, records: MessagesState): TemplateResult | typeof nothing {
  const { phase, limit, limitBytes, isLimitedByBytes, read, query, unsearched } = records;
  const most = numbers.count(limit);
  if (phase === 'full') {
    return html`<span class="warn">${icon('warning')}${fillPlaceholders(strings.fullAt, numbers.count(read))}</span>`;
  }
  if (unsearched > 0 && phase !== 'searching') {
    const words = fillPlaceholders(strings.unsearched, numbers.count(unsearched));
    return html`<span class="warn" title=${strings.unsearchedWhy}>${icon('warning')}<span class="cut">${words}</span></span>`;
  }
  if (phase === 'ended') {
    return html`<span class="spare">${strings.readAll}</span>`;
  }
  if (isLimitedByBytes) {
    return html`<span class="spare">${fillPlaceholders(strings.keepsBytes, size(limitBytes, numbers))}</span>`;
  }
  const isTail = query.from.kind === 'tail' || query.from.kind === 'latest';
  return isTail || read > limit
    ? html`<span class="spare">${fillPlaceholders(strings.keepsNewest, most)}</span>`
    : nothing;
}

function held(
  { strings, numbers, reason }: StatusInput,
  records: MessagesState,
): TemplateResult | typeof nothing {
  if (!records.isPaused) {
    return nothing;
  }
  const why =
    reason === 'pause'
      ? strings.heldPause
      : records.selected === null && reason === 'scroll'
        ? strings.heldScroll
        : strings.heldSelection;
  const go = (): void => {
    follow();
    scrollToRow(0);
  };
  return html`<span>${icon('debug-pause')}<span class="spare">${why}, </span>${rich(strings.newerCount, numbers.count(records.newer))}
    <button type="button" class="mini" @click=${go}>${strings.follow} <kbd aria-hidden="true">End</kbd></button></span>`;
}

function startsElsewhere(records: MessagesState, strings: PanelStrings): TemplateResult | typeof nothing {
  const [first] = records.problems.filter(({ partition }) => partition !== null);
  return first === undefined
    ? nothing
    : html`<span class="warn">${icon('warning')}${problemWords(first, records, strings)}</span>`;
}

function filterWords({ filterError }: MessagesState, strings: PanelStrings): string | undefined {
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

function mistakeWords(mistake: 'offset' | 'time', strings: PanelStrings): string {
  return mistake === 'offset' ? strings.badOffset : strings.badTime;
}

function resultPart({ result, strings, numbers }: StatusInput): TemplateResult {
  return result === null
    ? html`<span class="spare">${strings.joinsNothing}</span>`
    : html`<span class=${result.kind === 'exportFailed' ? 'bad' : ''}>${resultWords(result, strings, numbers)}</span>`;
}

export function resultWords(result: MessagesActionResult, strings: PanelStrings, numbers: Numbers): string {
  switch (result.kind) {
    case 'copied':
      return { key: strings.copiedKey, value: strings.copiedValue, kafka: strings.copiedKafka }[result.part];
    case 'gone':
      return strings.recordGone;
    case 'exporting':
      return fillPlaceholders(strings.exporting, numbers.count(result.done), numbers.count(result.total));
    case 'exported':
      return fillPlaceholders(strings.exported, numbers.count(result.count), result.file);
    case 'exportFailed':
      return fillPlaceholders(strings.exportFailed, result.message);
  }
}

/** A sentence whose values stand out. */
function rich(template: string, ...values: readonly string[]): TemplateResult {
  const pieces = template.split(/(\{\d+\})/);
  return html`<span>${pieces.map((piece) => {
    const index = /^\{(\d+)\}$/.exec(piece)?.[1];
    return index === undefined ? piece : html`<b>${values[Number(index)] ?? ''}</b>`;
  })}</span>`;
}
