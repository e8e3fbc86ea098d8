/** Renders the details of one record: its metadata, key, headers and value. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  HeaderDetail,
  RecordBytes,
  RecordDetail,
  SelectedRecord,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button, iconButton } from '../controls.ts';
import { formatSize, formatTimestamp, type NumberFormatter } from '../format.ts';
import { isUtc } from '../timeZone.ts';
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
import { hasTopicList, selectedStep, trace, type ValueFormat } from './messagesState.ts';
import { renderUncommittedTag, scrollToRow } from './recordTable.ts';
import { renderDecodeAs, renderSchemaLine, schemaTypeNames } from './schemaLine.ts';
import { selectStep, startTrace } from './traceActions.ts';
import { renderTraceButton } from './traceButton.ts';
import { getDisplayBytes, isJson, renderValueView, resolveValueFormat } from './valueView.ts';

export interface DetailInput {
  readonly strings: DashboardStrings;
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
  const { strings, detail } = input;
  const showsTopic = hasTopicList.value || trace.value !== null;
  return html`<aside
    class="detail"
    id="record-detail"
    aria-label=${fillPlaceholders(strings.recordDetail, detail.partition, detail.offset)}
    data-region
    tabindex="-1"
  >
    <div class="top">
      <h2 class="grow cut" title=${detail.topic}>${showsTopic ? html`${detail.topic} <span class="muted thin">${strings.columnPartition}</span>` : strings.partition} ${detail.partition} <span class="muted thin">${strings.columnOffset.toLowerCase()}</span> ${detail.offset}</h2>
      ${renderNavigation(input)}
      ${iconButton({ icon: 'close', label: strings.closeDetail, onPress: clearSelection })}
    </div>
    <div class="acts">
      ${button({ label: strings.editResend, icon: 'edit', appearance: 'primary', onPress: editAndResend, tooltip: 'E' })}
      ${detail.originalTopic === null ? nothing : button({ label: strings.sendBack, icon: 'reply', onPress: sendBack, tooltip: fillPlaceholders(strings.sendBackTo, detail.originalTopic) })}
      ${button({ label: strings.chooseTrace, icon: 'git-merge', onPress: () => startTrace(null), tooltip: strings.chooseTraceTip })}
      ${button({ label: strings.copyKafka, icon: 'copy', onPress: () => copySelected('kafka'), tooltip: 'C' })}
      ${iconButton({ label: strings.exportRecords, icon: 'export', onPress: exportRecords })}
    </div>
    ${renderMetadata(input)}${renderKey(input)}${renderHeaders(input)}${renderValue(input)}
  </aside>`;
}

/** Renders the buttons that select the row above and below, in the list or in the trace. */
function renderNavigation({ strings, selected, total }: DetailInput): TemplateResult {
  const goToRow = (rowIndex: number): void => {
    scrollToRow(rowIndex);
    selectRow(rowIndex);
  };
  const [index, count, goTo, up, down] =
    trace.value === null
      ? [selected?.index ?? -1, total, goToRow, strings.previousRecord, strings.nextRecord]
      : [selectedStep.value, trace.value.steps.length, selectStep, strings.previousStep, strings.nextStep];
  return html`${iconButton({ icon: 'chevron-up', label: up, onPress: () => goTo(index - 1), disabled: index < 1 })}
    ${iconButton({ icon: 'chevron-down', label: down, onPress: () => goTo(index + 1), disabled: index < 0 || index + 1 >= count })}`;
}

function renderMetadata({ strings, numbers, detail, selected }: DetailInput): TemplateResult {
  const codec = detail.codec === 'none' ? strings.notCompressed : detail.codec;
  return html`<dl>
    <dt>${strings.timestamp}</dt>
    <dd>${detail.timestamp < 0 ? strings.noTimestamp : formatTimestamp(detail.timestamp)} <span class="muted">${isUtc.value ? 'UTC ' : ''}${detail.timestampType}</span></dd>
    <dt>${strings.size}</dt>
    <dd>${formatSize(detail.size, numbers)} <span class="muted">${fillPlaceholders(strings.inBatch, numbers.count(detail.batchRecords), codec)}</span></dd>
    <dt>${strings.leaderEpoch}</dt>
    <dd>${detail.leaderEpoch < 0 ? '–' : detail.leaderEpoch}</dd>
    ${detail.transactional ? html`<dt>${strings.transaction}</dt><dd>${renderUncommittedTag(selected?.uncommitted ?? null, strings)}${strings.inTransaction}</dd>` : nothing}
  </dl>`;
}

function renderKey({ strings, numbers, detail }: DetailInput): TemplateResult {
  const { key } = detail;
  return html`<div class="sec">
      <h3 class="grow cut">${strings.key} <span class="muted thin">${key === null ? strings.noKey : formatTypeAndSize(key, false, strings, numbers)}</span></h3>
      ${key === null ? nothing : iconButton({ icon: 'git-merge', label: fillPlaceholders(strings.traceField, 'key'), onPress: () => startTrace(['key']) })}
      ${key === null ? nothing : iconButton({ icon: 'copy', label: strings.copyKey, onPress: () => copySelected('key') })}
    </div>
    ${key === null ? nothing : html`${renderSchemaLine('key', key, strings)}<div class="mono key">${key.decoding?.json ? renderExpandable(formatKey(key.decoding.json), formatKey({ ...key, text: false }), strings.showBytes) : formatKey(key)}</div>`}`;
}

/** Renders a text that reveals more, such as its bytes, when it is clicked. */
function renderExpandable(text: string, more: string | TemplateResult, tooltip: string): TemplateResult {
  return html`<details class="expandable"><summary title=${tooltip}>${text}</summary><span class="muted">${more}</span></details>`;
}

function renderHeaderValue(
  { key, value, hex }: HeaderDetail,
  strings: DashboardStrings,
): TemplateResult | string {
  if (value === null) return html`<span class="muted">null</span>`;
  if (hex === undefined) {
    const preview = `${value.slice(0, headerPreviewLength)}…`;
    return value.length > maxInlineHeaderLength ? renderExpandable(preview, value, strings.showAll) : value;
  }
  const bytes = html`${hex} ${renderDecodeAs(`header:${key}`, strings)}`;
  return value === hex ? bytes : renderExpandable(value, bytes, strings.showBytes);
}

function renderHeaders({ strings, detail }: DetailInput): TemplateResult {
  const { headers, moreHeaders } = detail;
  return html`<div class="sec"><h3 class="grow">${strings.headers} <span class="badge">${headers.length + moreHeaders}</span></h3></div>
    ${
      headers.length === 0
        ? nothing
        : html`<div class="headers"><table class="mono"><tbody>
      ${headers.map((header, index) => html`<tr><th scope="row"><button type="button" title=${strings.addAsColumn} @click=${() => addColumn(['headers', header.key])}>${header.key}</button></th><td>${renderHeaderValue(header, strings)}${header.value ? renderTraceButton(header.key, () => ['headers', header.key, index], strings) : nothing}</td></tr>`)}
    </tbody></table>${moreHeaders > 0 ? html`<span class="muted">${fillPlaceholders(strings.moreHeaders, moreHeaders)}</span>` : nothing}</div>`
    }`;
}

function renderValue(input: DetailInput): TemplateResult {
  const { strings, numbers, detail } = input;
  const { value } = detail;
  if (value === null) {
    return html`<div class="sec"><h3 class="grow">${strings.value} <span class="tag">${strings.tombstoneTag}</span></h3></div>
      <div class="muted">${strings.tombstoneRow}</div>`;
  }
  const json = isJson(detail);
  const format = resolveValueFormat(detail, input.format);
  const displayBytes = format === 'hex' ? value : getDisplayBytes(value);
  const isTruncated = displayBytes.bytes.length < displayBytes.size;
  return html`<div class="sec">
      <h3 class="grow cut">${strings.value} <span class="muted thin">${formatTypeAndSize(value, json, strings, numbers)}</span></h3>
      ${renderFormatPicker(format, json, getDisplayBytes(value), strings)}
      ${iconButton({ icon: 'copy', label: strings.copyValue, onPress: () => copySelected('value') })}
    </div>
    ${renderSchemaLine('value', value, strings)}
    ${
      isTruncated
        ? html`<div class="cut-note"><span class="muted">${fillPlaceholders(strings.firstOf, formatSize(displayBytes.bytes.length, numbers), formatSize(displayBytes.size, numbers))}</span>
            ${button({ label: strings.showAll, onPress: () => showAll(detail) })}</div>`
        : nothing
    }
    ${renderValueView(detail, value, format, strings)}`;
}

function renderFormatPicker(
  format: ValueFormat,
  json: boolean,
  value: RecordBytes,
  strings: DashboardStrings,
): TemplateResult {
  const choices: readonly (readonly [ValueFormat, string, boolean])[] = [
    ['raw', strings.asRaw, true],
    ['pretty', strings.asPretty, json && value.text],
    ['hex', strings.asHex, true],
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
  return html`<span class="choice" role="radiogroup" aria-label=${strings.showAs} @keydown=${onKey}>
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
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  if (decoding?.json && decoding.format) return formatSize(sizeBytes, numbers);
  if (decoding?.json && decoding.schema)
    return `${schemaTypeNames[decoding.schema.kind]}, ${formatSize(sizeBytes, numbers)}`;
  const template = json ? strings.ofJson : text ? strings.ofText : strings.ofBinary;
  return fillPlaceholders(template, formatSize(sizeBytes, numbers));
}

function formatKey({ bytes: content, text }: RecordBytes): string {
  const prefix = content.subarray(0, maxKeyBytes);
  return text
    ? new TextDecoder().decode(prefix)
    : [...prefix].map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
}
