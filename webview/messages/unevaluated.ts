/**
 * Describes the warnings about the filter, and the records that it could not evaluate. A button switches the
 * list between these records and the matching ones.
 */

import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import {
  describeEvaluationFailure,
  describeFilterWarning,
} from '../../src/formats/messages/filter/describeFilterWarning.ts';
import type {
  FilterWarning,
  MessagesState,
  UnevaluatedRecords,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { icon } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { post } from '../page/host.ts';
import { renderCorrectionButton } from './correctionButton.ts';
import { renderDecodeAs } from './schemaLine.ts';

export function renderUnevaluated(
  { unevaluated, filterWarnings }: MessagesState,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  const warnings = describeWarnings(filterWarnings);
  const [binarySide] = filterWarnings.flatMap((warning) => (warning.kind === 'binary' && warning.side) || []);
  const correction = filterWarnings.map(getCorrection).find((text) => text !== undefined);
  const renderedWarnings =
    warnings === ''
      ? nothing
      : html`<span class="unjudged warn" role="status">${icon('warning')}<span class="filter-warning">${warnings}</span>${renderCorrectionButton(correction)}${binarySide === undefined ? nothing : renderDecodeAs(binarySide)}</span>`;
  if (unevaluated === null) {
    return renderedWarnings;
  }
  const text = describeUnevaluated(unevaluated, numbers);
  const correctable = unevaluated.reasons.find(({ suggestion }) => suggestion !== undefined);
  return html`${renderedWarnings}<span class="unjudged"><span class="filter-warning">${text}</span>
    ${correction === undefined ? renderCorrectionButton(correctable?.suggestion) : nothing}
    <button type="button" class="mini" @click=${() => showUnevaluated(!unevaluated.only)}>${unevaluated.only ? l10n.t('Back to the filter') : l10n.t('Show them')}</button></span>`;
}

/** Shows only the unevaluated records, or the matching records again. */
export function showUnevaluated(only: boolean): void {
  post({ type: 'showUnevaluated', only });
}

export function describeUnevaluated(
  { count, reasons }: UnevaluatedRecords,
  numbers: NumberFormatter,
): string {
  const reasonList = reasons.map((reason) => describeEvaluationFailure(reason, l10n)).join('; ');
  return l10n.t('Could not evaluate {0}: {1}', numbers.count(count), reasonList);
}

export function describeWarnings(warnings: readonly FilterWarning[]): string {
  return warnings.map((warning) => describeFilterWarning(warning, l10n)).join(' ');
}

/** The suggestion for a missing field is only a path, so it cannot replace the filter. */
function getCorrection(warning: FilterWarning): string | undefined {
  return warning.kind === 'typeMismatch' || warning.kind === 'timeAsText' ? warning.suggestion : undefined;
}
