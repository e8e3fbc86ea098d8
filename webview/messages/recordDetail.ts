/** Renders the details of one record: its metadata, key, headers and value. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  HeaderDetail,
  RecordBytes,
  RecordDetail,
  SelectedRecord,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button, iconButton } from '../controls.ts';
import { formatSize, formatTimestamp, type NumberFormatter } from '../format.ts';
import { isUtc } from '../timeZone.ts';
import { renderDeliveries } from './deliveries.ts';
import { renderFailure } from './failureDetail.ts';
import {
  addColumn,
  chooseFormat,
  clearSelection,
  copySelected,
  editAndResend,
  exportRecords,
  selectRow,
  sendBack,
  showAll,
} from './messagesActions.ts';
import { hasTopicList, selectedHistory, selectedStep, trace, type ValueFormat } from './messagesState.ts';
import { renderUncommittedTag, scrollToRow } from './recordTable.ts';
import { renderDecodeAs, renderSchemaLine, schemaTypeNames } from './schemaLine.ts';
import { selectStep, startTrace } from './traceActions.ts';
import { renderTraceButton } from './traceButton.ts';
import { getDisplayBytes, isJson, renderValueView, resolveValueFormat } from './valueView.ts';

export interface DetailInput {
  readonly numbers: NumberFormatter;
  readonly detail: RecordDetail;
  readonly selected: SelectedRecord | null;
  readonly total: number;
  readonly format: ValueFormat | undefined;
}

const maxKeyBytes = 4_000;
/** Longer header values, such as stack traces, are collapsed. */
const maxInlineHeaderLength = 200;
const headerPreviewLength = 38;

export function renderRecordDetail(input: DetailInput): TemplateResult {
  const { detail } = input;
  const showsTopic = hasTopicList.value || trace.value !== null;
  return html`<aside
    class="detail"
    id="record-detail"
    aria-label=${l10n.t('Message at partition {0}, offset {1}', detail.partition, detail.offset)}
    data-region
    tabindex="-1"
  >
    <div class="top">
      <h2 class="grow cut" title=${detail.topic}>${showsTopic ? html`${detail.topic} <span class="muted thin">${l10n.t('P')}</span>` : l10n.t('Partition')} ${detail.partition} <span class="muted thin">${l10n.t('Offset').toLowerCase()}</span> ${detail.offset}</h2>
      ${renderNavigation(input)}
      ${iconButton({ icon: 'close', label: l10n.t('Close (Esc)'), onPress: clearSelection })}
    </div>
    ${renderFailure(detail, selectedHistory.value)}
    <div class="acts">
      ${button({ label: l10n.t('Edit and resend'), icon: 'edit', appearance: 'primary', onPress: editAndResend, tooltip: 'E' })}
      ${detail.originalTopic === null ? nothing : button({ label: l10n.t('Send back…'), icon: 'reply', onPress: sendBack, tooltip: l10n.t('Send back to the original topic: {0}', detail.originalTopic) })}
      ${button({ label: l10n.t('Trace…'), icon: 'git-merge', onPress: () => startTrace(null), tooltip: l10n.t('Find the key, a header, or a field of this message in all topics (T)') })}
      ${button({ label: l10n.t('Copy as .kafka'), icon: 'copy', onPress: () => copySelected('kafka'), tooltip: 'C' })}
      ${iconButton({ label: l10n.t('Export…'), icon: 'export', onPress: exportRecords })}
    </div>
    ${renderMetadata(input)}${renderDeliveries()}${renderKey(input)}${renderHeaders(input)}${renderValue(input)}
  </aside>`;
}

/** Renders the buttons that select the row above and below, in the list or in the trace. */
function renderNavigation({ selected, total }: DetailInput): TemplateResult {
  const goToRow = (rowIndex: number): void => {
    scrollToRow(rowIndex);
    selectRow(rowIndex);
  };
  const [index, count, goTo, up, down] =
    trace.value === null
      ? [selected?.index ?? -1, total, goToRow, l10n.t('Newer message'), l10n.t('Older message')]
      : [
          selectedStep.value,
          trace.value.steps.length,
          selectStep,
          l10n.t('Previous step'),
          l10n.t('Next step'),
        ];
  return html`${iconButton({ icon: 'chevron-up', label: up, onPress: () => goTo(index - 1), disabled: index < 1 })}
    ${iconButton({ icon: 'chevron-down', label: down, onPress: () => goTo(index + 1), disabled: index < 0 || index + 1 >= count })}`;
}

function renderMetadata({ numbers, detail, selected }: DetailInput): TemplateResult {
  const codec = detail.codec === 'none' ? l10n.t('not compressed') : detail.codec;
  return html`<dl>
    <dt>${l10n.t('Timestamp')}</dt>
    <dd>${detail.timestamp < 0 ? l10n.t('none') : formatTimestamp(detail.timestamp)} <span class="muted">${isUtc.value ? 'UTC ' : ''}${detail.timestampType}</span></dd>
    <dt>${l10n.t('Size')}</dt>
    <dd>${formatSize(detail.size, numbers)} <span class="muted">${l10n.t('in a batch of {0}, {1}', numbers.count(detail.batchRecords), codec)}</span></dd>
    <dt>${l10n.t('Leader epoch')}</dt>
    <dd>${detail.leaderEpoch < 0 ? '–' : detail.leaderEpoch}</dd>
    ${detail.transactional ? html`<dt>${l10n.t('Transaction')}</dt><dd>${renderUncommittedTag(selected?.uncommitted ?? null)}${l10n.t('written in a transaction')}</dd>` : nothing}
  </dl>`;
}

function renderKey({ numbers, detail }: DetailInput): TemplateResult {
  const { key } = detail;
  return html`<div class="sec">
      <h3 class="grow cut">${l10n.t('Key')} <span class="muted thin">${key === null ? l10n.t('no key') : formatTypeAndSize(key, false, numbers)}</span></h3>
      ${key === null ? nothing : iconButton({ icon: 'git-merge', label: l10n.t('Trace {0} in all topics', 'key'), onPress: () => startTrace(['key']) })}
      ${key === null ? nothing : iconButton({ icon: 'copy', label: l10n.t('Copy key'), onPress: () => copySelected('key') })}
    </div>
    ${key === null ? nothing : html`${renderSchemaLine('key', key)}<div class="mono key">${key.decoding?.json ? renderExpandable(formatKey(key.decoding.json), formatKey({ ...key, text: false }), l10n.t('Show the bytes')) : formatKey(key)}</div>`}`;
}

/** Renders a text that reveals more, such as its bytes, when it is clicked. */
function renderExpandable(text: string, more: string | TemplateResult, tooltip: string): TemplateResult {
  return html`<details class="expandable"><summary title=${tooltip}>${text}</summary><span class="muted">${more}</span></details>`;
}

function renderHeaderValue({ key, value, hex }: HeaderDetail): TemplateResult | string {
  if (value === null) return html`<span class="muted">null</span>`;
  if (hex === undefined) {
    const preview = `${value.slice(0, headerPreviewLength)}…`;
    return value.length > maxInlineHeaderLength
      ? renderExpandable(preview, value, l10n.t('Show all'))
      : value;
  }
  const bytes = html`${hex} ${renderDecodeAs(`header:${key}`)}`;
  return value === hex ? bytes : renderExpandable(value, bytes, l10n.t('Show the bytes'));
}

function renderHeaders({ detail }: DetailInput): TemplateResult {
  const { headers, moreHeaders } = detail;
  return html`<div class="sec"><h3 class="grow">${l10n.t('Headers')} <span class="badge">${headers.length + moreHeaders}</span></h3></div>
    ${
      headers.length === 0
        ? nothing
        : html`<div class="headers"><table class="mono"><tbody>
      ${headers.map((header, index) => html`<tr><th scope="row"><button type="button" title=${l10n.t('Add as a column')} @click=${() => addColumn(['headers', header.key])}>${header.key}</button></th><td>${renderHeaderValue(header)}${header.value ? renderTraceButton(header.key, () => ['headers', header.key, index]) : nothing}</td></tr>`)}
    </tbody></table>${moreHeaders > 0 ? html`<span class="muted">${l10n.t('{0} more not shown', moreHeaders)}</span>` : nothing}</div>`
    }`;
}

function renderValue(input: DetailInput): TemplateResult {
  const { numbers, detail } = input;
  const { value } = detail;
  if (value === null) {
    return html`<div class="sec"><h3 class="grow">${l10n.t('Value')} <span class="tag">${l10n.t('tombstone')}</span></h3></div>
      <div class="muted">${l10n.t('null value: deletes the key during log compaction')}</div>`;
  }
  const json = isJson(detail);
  const format = resolveValueFormat(detail, input.format);
  const displayBytes = format === 'hex' ? value : getDisplayBytes(value);
  const isTruncated = displayBytes.bytes.length < displayBytes.size;
  return html`<div class="sec">
      <h3 class="grow cut">${l10n.t('Value')} <span class="muted thin">${formatTypeAndSize(value, json, numbers)}</span></h3>
      ${renderFormatPicker(format, json, getDisplayBytes(value))}
      ${iconButton({ icon: 'copy', label: l10n.t('Copy value'), onPress: () => copySelected('value') })}
    </div>
    ${renderSchemaLine('value', value)}
    ${
      isTruncated
        ? html`<div class="cut-note"><span class="muted">${l10n.t('first {0} of {1}', formatSize(displayBytes.bytes.length, numbers), formatSize(displayBytes.size, numbers))}</span>
            ${button({ label: l10n.t('Show all'), onPress: () => showAll(detail) })}</div>`
        : nothing
    }
    ${renderValueView(detail, value, format)}`;
}

function renderFormatPicker(format: ValueFormat, json: boolean, value: RecordBytes): TemplateResult {
  const choices: readonly (readonly [ValueFormat, string, boolean])[] = [
    ['raw', l10n.t('raw'), true],
    ['pretty', l10n.t('pretty'), json && value.text],
    ['hex', l10n.t('hex'), true],
  ];
  const enabledFormats = choices.filter(([, , isEnabled]) => isEnabled).map(([name]) => name);
  const onKey = (event: KeyboardEvent): void => {
    const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (direction !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      const next =
        enabledFormats.at((enabledFormats.indexOf(format) + direction) % enabledFormats.length) ?? format;
      chooseFormat(next);
      requestAnimationFrame(() => document.getElementById(`format-${next}`)?.focus());
    }
  };
  return html`<span class="choice" role="radiogroup" aria-label=${l10n.t('Value display format')} @keydown=${onKey}>
    ${choices.map(
      ([name, label, isEnabled]) => html`<button
        type="button"
        role="radio"
        id="format-${name}"
        class="option"
        aria-checked=${name === format ? 'true' : 'false'}
        tabindex=${name === format ? 0 : -1}
        ?disabled=${!isEnabled}
        @click=${() => chooseFormat(name)}
      >${label}</button>`,
    )}
  </span>`;
}

function formatTypeAndSize(
  { text, size: sizeBytes, decoding }: RecordBytes,
  json: boolean,
  numbers: NumberFormatter,
): string {
  const size = formatSize(sizeBytes, numbers);
  if (decoding?.json && decoding.format) return size;
  if (decoding?.json && decoding.schema) return `${schemaTypeNames[decoding.schema.kind]}, ${size}`;
  if (json) return l10n.t('JSON, {0}', size);
  return text ? l10n.t('string, {0}', size) : l10n.t('binary, {0}', size);
}

function formatKey({ bytes: content, text }: RecordBytes): string {
  const prefix = content.subarray(0, maxKeyBytes);
  return text
    ? new TextDecoder().decode(prefix)
    : [...prefix].map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
}
