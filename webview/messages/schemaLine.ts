/**
 * Renders schema information: the schema that decoded a key or value, the reason why decoding failed, and the
 * button to select another schema.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  MessagesState,
  RecordBytes,
  RecordSide,
  SchemaInfo,
} from '../../src/dashboard/dashboardProtocol.ts';
import { button } from '../controls.ts';
import { post } from '../host.ts';
import { icon } from '../icons.ts';
import { formatLabelText } from './formatLabel.ts';

export const schemaTypeNames = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' } as const;

/**
 * Renders the line with schema information above a key or value in the details. Renders nothing for plain
 * text.
 */
export function renderSchemaLine(
  side: RecordSide,
  { bytes, text, decoding }: RecordBytes,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  // Protobuf data can look like text, so also check the first byte. If the first Protobuf field is a string,
  // that byte is 0x0A, a line feed.
  if (decoding === undefined && text && (bytes[0] ?? 0x20) >= 0x20) return nothing;
  const warning = decoding?.unknownFields
    ? fillPlaceholders(strings.unknownFields, decoding.unknownFields)
    : decoding?.reason;
  return html`<div class="schema-line" id="${side}-schema-line">
    ${renderDecodeAs(side, strings)}
    ${decoding === undefined ? html`<span class="muted">${strings.notDecoded}</span>` : nothing}
    ${decoding?.format ? html`<span class="muted">${formatLabelText(decoding.format, strings)}</span>` : nothing}
    ${decoding?.schema ? renderSchemaName(side, decoding.schema, strings) : nothing}
    ${warning ? html`<div>${icon('warning', 'warn')} ${warning}</div>` : nothing}
  </div>`;
}

export function renderDecodeAs(
  side: RecordSide | `header:${string}`,
  strings: DashboardStrings,
): TemplateResult {
  return html`<button type="button" class="mini" @click=${() => post({ type: 'decodeAs', side })}>${strings.decodeAs}</button>`;
}

/** Renders a registry or settings problem above the list. */
export function renderSchemaBanner(
  records: MessagesState | null,
  strings: DashboardStrings,
): TemplateResult | typeof nothing {
  return records?.schemaProblem
    ? html`<div class="band passing above-list" role="status">
        ${icon('warning', 'warn')}<span class="grow">${records.schemaProblem}</span>
        ${button({ label: strings.readAgain, onPress: () => post({ type: 'decodeAgain' }) })}
      </div>`
    : nothing;
}

/** Renders a name such as `shop.Order · orders-value, version 3 · ID 7`. */
function renderSchemaName(
  side: RecordSide,
  { kind, name, file, subject, version, id }: SchemaInfo,
  strings: DashboardStrings,
): TemplateResult {
  const sources = [
    file?.split(/[\\/]/).at(-1),
    subject && version && fillPlaceholders(strings.subjectVersion, subject, version),
    id && `ID\u00a0${id}`,
  ].filter(Boolean);
  const label = name ?? schemaTypeNames[kind];
  if (sources.length === 0) return html`${label}`;
  return html`<button type="button" class="schema-name" title=${strings.openSchema} @click=${() => post({ type: 'openSchema', side })}>${label}</button>
    <span class="muted">· ${sources.join(' · ')}</span>`;
}
