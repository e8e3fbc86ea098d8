/**
 * Describes the warnings about the filter, and the records that it could not evaluate. A button switches the
 * list between these records and the matching ones.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  EvaluationFailure,
  FilterWarning,
  MessagesState,
  UnevaluatedRecords,
} from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';
import { post } from '../host.ts';
import { icon } from '../icons.ts';
import { renderDecodeAs } from './schemaLine.ts';

export function renderUnevaluated(
  { unevaluated, filterWarnings }: MessagesState,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  const warnings = describeWarnings(filterWarnings, strings);
  const [binarySide] = filterWarnings.flatMap((warning) => (warning.kind === 'binary' && warning.side) || []);
  const renderedWarnings =
    warnings === ''
      ? nothing
      : html`<span class="unjudged warn" role="status">${icon('warning')}<span class="cut" title=${warnings}>${warnings}</span>${binarySide === undefined ? nothing : renderDecodeAs(binarySide, strings)}</span>`;
  if (unevaluated === null) {
    return renderedWarnings;
  }
  const text = describeUnevaluated(unevaluated, strings, numbers);
  return html`${renderedWarnings}<span class="unjudged"><span class="cut" title=${text}>${text}</span>
    <button type="button" class="mini" @click=${() => showUnevaluated(!unevaluated.only)}>${unevaluated.only ? strings.showMatching : strings.showUnevaluated}</button></span>`;
}

/** Shows only the unevaluated records, or the matching records again. */
export function showUnevaluated(only: boolean): void {
  post({ type: 'showUnevaluated', only });
}

export function describeUnevaluated(
  { count, reasons }: UnevaluatedRecords,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  const reasonList = reasons.map((reason) => describeReason(reason, strings)).join('; ');
  return fillPlaceholders(strings.unevaluated, numbers.count(count), reasonList);
}

export function describeWarnings(warnings: readonly FilterWarning[], strings: DashboardStrings): string {
  const describe = (warning: FilterWarning): string => {
    if (warning.kind === 'binary') return fillPlaceholders(strings.filterOnBinary, warning.part);
    return warning.suggestion === undefined
      ? fillPlaceholders(strings.missingField, warning.part)
      : fillPlaceholders(strings.misspeltField, warning.part, warning.suggestion);
  };
  return warnings.map(describe).join(' ');
}

function describeReason({ parts, reason }: EvaluationFailure, strings: DashboardStrings): string {
  const templates = {
    null: strings.partIsNull,
    text: strings.partIsText,
    number: strings.partIsNumber,
    bool: strings.partIsBool,
    list: strings.partIsList,
    object: strings.partIsObject,
    time: strings.partIsTime,
  };
  return parts.length === 0
    ? reason
    : parts.map(({ part, type }) => fillPlaceholders(templates[type], part)).join(', ');
}
