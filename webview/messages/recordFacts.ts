/** Renders the key, the metadata and the headers of a record. */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatSize } from '../../src/base/text/formatSize.ts';
import type { HeaderDetail, RecordBytes, RecordDetail } from '../../src/views/dashboard/dashboardProtocol.ts';
import { iconButton } from '../controls/controls.ts';
import { formatTimestamp, type NumberFormatter } from '../format/format.ts';
import { isUtc } from '../format/timeZone.ts';
import { renderFieldButtons } from './fieldButtons.ts';
import { listMatches, type MarkedText, markText } from './matchMarks.ts';
import { addColumn, filterByField } from './messagesActions.ts';
import { records, selectedHistory } from './messagesState.ts';
import { renderUncommittedTag } from './recordTable.ts';
import { renderDecodeAs, renderSchemaLine, schemaTypeNames } from './schemaLine.ts';
import { startTrace } from './traceActions.ts';
import { getDisplayBytes, isJson } from './valueView.ts';

const maxKeyBytes = 4_000;
/** Longer header values, such as stack traces, are collapsed. */
const maxInlineHeaderLength = 200;
const headerPreviewLength = 38;

export function renderRecordFacts(detail: RecordDetail, numbers: NumberFormatter): TemplateResult {
  const { key, value } = detail;
  const codec = detail.codec === 'none' ? l10n.t('uncompressed batch') : detail.codec;
  return html`<dl>
    <dt>${l10n.t('Key')}</dt>
    <dd>${key === null ? l10n.t('no key') : renderKey(key)}</dd>
    <dt>${l10n.t('Value')}</dt>
    <dd>${value === null ? l10n.t('tombstone') : formatTypeAndSize(value, isJson(detail))}</dd>
    <dt>${l10n.t('Timestamp')}</dt>
    <dd>${detail.timestamp < 0 ? l10n.t('none') : formatTimestamp(detail.timestamp)} <span class="muted">${isUtc.value ? 'UTC ' : ''}${detail.timestampType}</span></dd>
    <dt>${l10n.t('Published by')}</dt>
    <dd title=${selectedHistory.value?.publisher ?? ''}>${selectedHistory.value?.service || selectedHistory.value?.publisher || '–'}</dd>
    <dt>${l10n.t('Size')}</dt>
    <dd>${formatSize(detail.size)} <span class="muted">${l10n.t('(messages in its batch: {0}, {1})', numbers.count(detail.batchRecords), codec)}</span></dd>
    <dt>${l10n.t('Leader epoch')}</dt>
    <dd>${detail.leaderEpoch < 0 ? '–' : detail.leaderEpoch}</dd>
    ${detail.transactional ? html`<dt>${l10n.t('Transaction')}</dt><dd>${renderUncommittedTag(records.value?.selected?.uncommitted ?? null)}${l10n.t('written in a transaction')}</dd>` : nothing}
  </dl>`;
}

function renderKey(key: RecordBytes): TemplateResult {
  const content = renderKeyText(getDisplayBytes(key));
  const text = key.decoding?.json
    ? renderExpandable(content, formatKey({ ...key, text: false }), l10n.t('Show the bytes'))
    : content;
  return html`<div class="key-line">
      <div class="mono key">${text}</div><span class="muted">${formatTypeAndSize(key, false)}</span>
      ${iconButton({ icon: 'filter', label: l10n.t('Filter by {0}', 'key'), onPress: () => filterByField(['key']) })}
      ${iconButton({ icon: 'git-merge', label: l10n.t('Trace {0} in all topics', 'key'), onPress: () => startTrace(['key']) })}
    </div>
    ${renderSchemaLine('key', key)}`;
}

function renderKeyText(key: RecordBytes): MarkedText {
  const matches = listMatches('key');
  const last = matches.at(-1);
  if (last === undefined) return [formatKey(key)];
  return markText(new TextDecoder().decode(key.bytes).slice(0, last.end + maxKeyBytes), matches);
}

export function renderRecordHeaders({ headers, moreHeaders }: RecordDetail): TemplateResult {
  return html`<table class="mono"><tbody>
      ${headers.map((header, index) => html`<tr><th scope="row"><button type="button" title=${l10n.t('Add as a column')} @click=${() => addColumn(['headers', header.key])}>${markText(header.key, listMatches(`headerName:${index}`))}</button></th><td>${renderHeaderValue(header, index)}${header.value ? renderFieldButtons(header.key, () => ['headers', header.key, index]) : nothing}</td></tr>`)}
    </tbody></table>${moreHeaders > 0 ? html`<span class="muted">${l10n.t('{0} more not shown', moreHeaders)}</span>` : nothing}`;
}

/** Renders a text that reveals more, such as its bytes, when it is clicked. */
function renderExpandable(
  text: string | MarkedText,
  more: string | TemplateResult,
  tooltip: string,
): TemplateResult {
  return html`<details class="expandable"><summary title=${tooltip}>${text}</summary><span class="muted">${more}</span></details>`;
}

function renderHeaderValue({ key, value, hex }: HeaderDetail, index: number): TemplateResult | MarkedText {
  if (value === null) return html`<span class="muted">null</span>`;
  const matches = listMatches(`headerValue:${index}`);
  const marked = markText(value, matches);
  if (hex === undefined) {
    const preview = `${value.slice(0, headerPreviewLength)}…`;
    return value.length > maxInlineHeaderLength && matches.length === 0
      ? renderExpandable(preview, value, l10n.t('Show all'))
      : marked;
  }
  const bytes = html`${value === hex ? marked : hex} ${renderDecodeAs(`header:${key}`)}`;
  return value === hex ? bytes : renderExpandable(marked, bytes, l10n.t('Show the bytes'));
}

function formatTypeAndSize({ text, size: sizeBytes, decoding }: RecordBytes, json: boolean): string {
  const size = formatSize(sizeBytes);
  if (decoding?.json && decoding.format) return size;
  if (decoding?.json && decoding.schema) return `${schemaTypeNames[decoding.schema.kind]}, ${size}`;
  if (json) return l10n.t('JSON, {0}', size);
  return text ? l10n.t('string, {0}', size) : l10n.t('binary, {0}', size);
}

export function formatKey({ bytes: content, text }: RecordBytes): string {
  const prefix = content.subarray(0, maxKeyBytes);
  return text
    ? new TextDecoder().decode(prefix)
    : [...prefix].map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
}
