/**
 * Renders schema information: the schema that decoded a key or value, the reason why decoding failed, and the
 * button to select another schema.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  MessagesState,
  RecordBytes,
  RecordSide,
  SchemaInfo,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { button } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { post } from '../page/host.ts';
import { hostCan } from '../state/state.ts';
import { formatLabelText } from './formatLabel.ts';

export const schemaTypeNames = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' } as const;

/**
 * Renders the line with schema information above a key or value in the details. Renders nothing for plain
 * text.
 */
export function renderSchemaLine(
  side: RecordSide,
  { bytes, text, decoding }: RecordBytes,
): TemplateResult | typeof nothing {
  // Protobuf data can look like text, so also check the first byte. If the first Protobuf field is a string,
  // that byte is 0x0A, a line feed.
  if (decoding === undefined && text && (bytes[0] ?? 0x20) >= 0x20) return nothing;
  const warning = describeDecodingWarning(decoding);
  return html`<div class="schema-line" id="${side}-schema-line">
    ${renderDecodeAs(side)}
    ${decoding === undefined ? html`<span class="muted">${l10n.t('Not decoded')}</span>` : nothing}
    ${decoding?.format ? html`<span class="muted">${formatLabelText(decoding.format)}</span>` : nothing}
    ${decoding?.schema ? renderSchemaName(side, decoding.schema) : nothing}
    ${warning ? html`<div>${icon('warning', 'warn')} ${warning}</div>` : nothing}
  </div>`;
}

export function describeDecodingWarning(decoding: RecordBytes['decoding']): string | undefined {
  if (decoding?.unknownFields)
    return l10n.t('Fields that are not in the schema: {0}', decoding.unknownFields);
  return decoding?.reason ?? undefined;
}

export function renderDecodeAs(side: RecordSide | `header:${string}`): TemplateResult {
  return html`<button type="button" class="mini" @click=${() => post({ type: 'decodeAs', side })}>${l10n.t('Decode as…')}</button>`;
}

/** Renders a registry or settings problem above the list. */
export function renderSchemaBanner(records: MessagesState | null): TemplateResult | typeof nothing {
  return records?.schemaProblem
    ? html`<div class="band passing above-list" role="status">
        ${icon('warning', 'warn')}<span class="grow">${records.schemaProblem}</span>
        ${button({ label: l10n.t('Try again'), onPress: () => post({ type: 'decodeAgain' }) })}
      </div>`
    : nothing;
}

/** Renders a name such as `shop.Order · orders-value, version 3 · ID 7`. */
function renderSchemaName(
  side: RecordSide,
  { kind, name, file, subject, version, id }: SchemaInfo,
): TemplateResult {
  const sources = [
    file?.split(/[\\/]/).at(-1),
    subject && version && l10n.t('{0}, version {1}', subject, version),
    id && `ID\u00a0${id}`,
  ].filter(Boolean);
  const label = name ?? schemaTypeNames[kind];
  if (sources.length === 0) return html`${label}`;
  const title = hostCan('openCode')
    ? html`<button type="button" class="schema-name" title=${l10n.t('Open the schema')} @click=${() => post({ type: 'openSchema', side })}>${label}</button>`
    : label;
  return html`${title}
    <span class="muted">· ${sources.join(' · ')}</span>`;
}
