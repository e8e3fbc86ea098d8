/** Renders a value as raw text, pretty-printed JSON, or hex. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DetailMatch, RecordBytes, RecordDetail } from '../../src/views/dashboard/dashboardProtocol.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { CodeView, LineBuffer } from './codeView.ts';
import { renderFieldButtons } from './fieldButtons.ts';
import { findFieldPath } from './findFieldPath.ts';
import { countHexLines, fitBytesPerLine, formatHexLine } from './hexLines.ts';
import { locateTokens } from './locateTokens.ts';
import { markFields } from './markFields.ts';
import { listMatches, type MarkedText, markText } from './matchMarks.ts';
import { addColumn, copySelected } from './messagesActions.ts';
import { currentMatch, matchStep, type ValueFormat } from './messagesState.ts';
import { createOffsetRestorer, movePayloadFirst } from './movePayloadFirst.ts';
import { getUnitLength, type Token } from './token.ts';
import { unescapeTokens } from './unescapeTokens.ts';
import { prettyLines, rawLines, type ValueLine } from './valueLines.ts';
import { wrapLines } from './wrapLines.ts';

const codeView = new CodeView();
const copyAll = (): void => copySelected('value');

interface PreparedValue {
  readonly detail: RecordDetail;
  readonly json: boolean;
  readonly text: string;
  readonly prettyText: string;
  format: ValueFormat | undefined;
  columns: number;
  lineBuffer: LineBuffer<ValueLine> | undefined;
  /** The search for the line of the current match. It continues while lines are generated. */
  reveal?: { readonly step: object; nextLine: number } | undefined;
}

const prepared = pageLifetime.variable<PreparedValue | undefined>(undefined);

/** Returns the JSON that a schema decoded, or else the raw bytes. */
export function getDisplayBytes(field: RecordBytes): RecordBytes {
  return field.decoding?.json ?? field;
}

/** Returns true if the value is JSON. A truncated value counts as JSON if it starts with `{` or `[`. */
export function isJson(detail: RecordDetail): boolean {
  return prepareValue(detail).json;
}

/** Returns the preferred format if it applies to this value, and otherwise a suitable default. */
export function resolveValueFormat(detail: RecordDetail, preferred: ValueFormat | undefined): ValueFormat {
  if (detail.value === null || !getDisplayBytes(detail.value).text) {
    return preferred === 'raw' ? 'raw' : 'hex';
  }
  const isApplicable = preferred !== undefined && (preferred !== 'pretty' || isJson(detail));
  return isApplicable ? preferred : isJson(detail) ? 'pretty' : 'raw';
}

export function renderValueView(
  detail: RecordDetail,
  value: RecordBytes,
  format: ValueFormat,
): TemplateResult {
  const current = prepareValue(detail);
  const text = format === 'pretty' ? current.prettyText : current.text;
  const columns = codeView.columns.value;
  if (current.format !== format) codeView.scrollToTop();
  if (current.format !== format || current.columns !== columns) {
    current.lineBuffer?.stop();
    current.format = format;
    current.columns = columns;
    current.reveal = undefined;
    current.lineBuffer =
      format === 'hex' ? undefined : new LineBuffer(wrapLines(splitLines(current), columns));
  }
  if (current.lineBuffer === undefined) {
    const { bytes } = value;
    const bytesPerLine = fitBytesPerLine(columns);
    return codeView.template({
      label: l10n.t('Value'),
      count: countHexLines(bytes, bytesPerLine),
      line: (index) => renderHexLine(bytes, index, bytesPerLine),
      copyAll,
    });
  }
  const { lines, count } = current.lineBuffer;
  const matches = listMatches('value');
  revealCurrentMatch(current, lines);
  return codeView.template({
    label: l10n.t('Value'),
    count: count.value,
    line: (index) => renderLine(lines[index], text, matches),
    copyAll,
  });
}

function splitLines({ format, text, prettyText }: PreparedValue): Iterable<ValueLine> {
  if (format === 'raw') return rawLines(text);
  const lines = locateTokens(
    markFields(prettyLines(prettyText)),
    prettyText,
    createOffsetRestorer(text, prettyText),
  );
  return unescapeTokens(lines);
}

function revealCurrentMatch(current: PreparedValue, lines: readonly ValueLine[]): void {
  const match = currentMatch.value;
  const step = matchStep.value;
  if (match?.part !== 'value') return;
  if (current.reveal?.step !== step) current.reveal = { step, nextLine: 0 };
  const { reveal } = current;
  const overlaps = (token: Token): boolean =>
    token.start !== undefined &&
    token.start < match.end &&
    token.start + token.text.length * getUnitLength(token) > match.start;
  for (; reveal.nextLine < lines.length; reveal.nextLine++) {
    if (!lines[reveal.nextLine]?.tokens.some(overlaps)) continue;
    codeView.reveal(reveal.nextLine);
    reveal.nextLine = Number.POSITIVE_INFINITY;
  }
}

function prepareValue(detail: RecordDetail): PreparedValue {
  if (prepared.value?.detail !== detail) {
    prepared.value?.lineBuffer?.stop();
    const value = detail.value && getDisplayBytes(detail.value);
    const text = value === null ? '' : new TextDecoder().decode(value.bytes);
    const isComplete = value?.bytes.length === value?.size;
    prepared.value = {
      detail,
      text,
      prettyText: isComplete ? movePayloadFirst(text) : text,
      json: looksLikeJson(text, value),
      format: undefined,
      columns: 0,
      lineBuffer: undefined,
    };
  }
  return prepared.value;
}

/** Longer values are not parsed. They count as JSON if they start with `{` or `[`. */
const maxParsedLength = 256 * 1024;

function looksLikeJson(text: string, value: RecordBytes | null): boolean {
  if (value === null || !value.text || !/^\s*[[{]/.test(text)) {
    return false;
  }
  if (value.bytes.length < value.size || text.length > maxParsedLength) {
    return true;
  }
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function renderLine(
  line: ValueLine | undefined,
  text: string,
  matches: readonly DetailMatch[],
): TemplateResult {
  return html`<div class="ln-row"><span class="ln" aria-hidden="true">${line?.number ?? ''}</span><span>${line?.tokens.map(
    (token, index) => html`${renderToken(token, text, matches)}${renderFieldEnd(line.tokens, index, text)}`,
  )}</span></div>`;
}

/** Renders the buttons after the last token that a field has in this row. */
function renderFieldEnd(
  tokens: readonly Token[],
  index: number,
  text: string,
): TemplateResult | typeof nothing {
  const field = tokens[index]?.field;
  if (field === undefined || tokens[index + 1]?.field === field) return nothing;
  return renderFieldButtons(field.name, () => ['value', ...findFieldPath(text, field.at)]);
}

/**
 * Renders a token. Clicking a JSON key adds its field as a column. Keyboard users can add a column with the
 * button in the table's header.
 */
function renderToken(
  token: Token,
  text: string,
  matches: readonly DetailMatch[],
): TemplateResult | MarkedText {
  const { kind, at, start } = token;
  const tokenText =
    start === undefined ? [token.text] : markText(token.text, matches, start, getUnitLength(token));
  if (kind === 'key' && at !== undefined) {
    const add = (): void => addColumn(['value', ...findFieldPath(text, at)]);
    return html`<button type="button" class="t-key" tabindex="-1" title=${l10n.t('Add as a column')} @click=${add}>${tokenText}</button>`;
  }
  return kind === 'plain' ? tokenText : html`<span class="t-${kind}">${tokenText}</span>`;
}

function renderHexLine(bytes: Uint8Array, index: number, bytesPerLine: number): TemplateResult {
  const line = formatHexLine(bytes, index, bytesPerLine);
  return html`<div class="ln-row"><span class="ln wide" aria-hidden="true">${line.offset}</span><span class="hex">${line.hex.padEnd(bytesPerLine * 3)}</span><span class="muted">${line.text}</span></div>`;
}
