/** A value in the form one wants to see it in: as it is, set out, or its bytes. */
import { html, type TemplateResult } from 'lit-html';
import type { PanelStrings, RecordBytes, RecordDetail } from '../../src/dashboard/dashboardProtocol.ts';
import type { Token } from '../token.ts';
import { CodeView, LineMaker } from './codeView.ts';
import { fieldAt } from './fieldAt.ts';
import { hexLine, hexLineCount } from './hexLines.ts';
import { addColumn } from './recordsActions.ts';
import type { ValueFormat } from './recordsState.ts';
import { type Line, prettyLines, rawLines } from './valueLines.ts';

const code = new CodeView();

interface Prepared {
  readonly detail: RecordDetail;
  readonly json: boolean;
  readonly text: string;
  format: ValueFormat | undefined;
  maker: LineMaker<Line> | undefined;
}

let prepared: Prepared | undefined;

/** What a schema has made of the bytes, else these. */
export function readable(part: RecordBytes): RecordBytes {
  return part.decoding?.json ?? part;
}

/** Whether the value is JSON; one that is cut may be, if it begins like it. */
export function isJson(detail: RecordDetail): boolean {
  return preparedFor(detail).json;
}

/** The form to show when a person has chosen none that fits. */
export function formatOf(detail: RecordDetail, chosen: ValueFormat | undefined): ValueFormat {
  if (detail.value === null || !readable(detail.value).text) {
    return chosen === 'raw' ? 'raw' : 'hex';
  }
  const fits = chosen !== undefined && (chosen !== 'pretty' || isJson(detail));
  return fits ? chosen : isJson(detail) ? 'pretty' : 'raw';
}

export function valueView(
  detail: RecordDetail,
  value: RecordBytes,
  format: ValueFormat,
  strings: PanelStrings,
): TemplateResult {
  const now = preparedFor(detail);
  if (now.format !== format) {
    now.maker?.stop();
    now.format = format;
    now.maker =
      format === 'hex' ? undefined : new LineMaker((format === 'raw' ? rawLines : prettyLines)(now.text));
    code.toTop();
  }
  if (now.maker === undefined) {
    const { bytes } = value;
    return code.template({
      label: strings.value,
      count: hexLineCount(bytes),
      line: (index) => hex(bytes, index),
    });
  }
  const { lines, count } = now.maker;
  return code.template({
    label: strings.value,
    count: count.value,
    line: (index) => lineTemplate(lines[index], now.text, strings),
  });
}

function preparedFor(detail: RecordDetail): Prepared {
  if (prepared?.detail !== detail) {
    prepared?.maker?.stop();
    const value = detail.value && readable(detail.value);
    const text = value === null ? '' : new TextDecoder().decode(value.bytes);
    prepared = { detail, text, json: looksLikeJson(text, value), format: undefined, maker: undefined };
  }
  return prepared;
}

/** Longer values are not parsed to find out: that they begin like JSON is enough. */
const parsed = 256 * 1024;

function looksLikeJson(text: string, value: RecordBytes | null): boolean {
  if (value === null || !value.text || !/^\s*[[{]/.test(text)) {
    return false;
  }
  if (value.bytes.length < value.size || text.length > parsed) {
    return true;
  }
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function lineTemplate(line: Line | undefined, text: string, strings: PanelStrings): TemplateResult {
  return html`<div class="ln-row"><span class="ln" aria-hidden="true">${line?.number ?? ''}</span><span>${line?.tokens.map(
    (token) => tokenTemplate(token, text, strings),
  )}</span></div>`;
}

/** A key adds its field to the table. Those who use no mouse have the button in the table's header. */
function tokenTemplate(
  { kind, text: said, at }: Token,
  text: string,
  strings: PanelStrings,
): TemplateResult | string {
  if (kind === 'key' && at !== undefined) {
    const add = (): void => addColumn(['value', ...fieldAt(text, at)]);
    return html`<button type="button" class="t-key" tabindex="-1" title=${strings.addAsColumn} @click=${add}>${said}</button>`;
  }
  return kind === 'plain' ? said : html`<span class="t-${kind}">${said}</span>`;
}

function hex(bytes: Uint8Array, index: number): TemplateResult {
  const line = hexLine(bytes, index);
  return html`<div class="ln-row"><span class="ln wide" aria-hidden="true">${line.offset}</span><span class="hex">${line.hex}</span><span class="muted">${line.text}</span></div>`;
}
