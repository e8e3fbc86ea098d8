/**
 * Describes the records that the filter could not evaluate. A button switches the list between these records
 * and the matching ones.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  DashboardStrings,
  EvaluationFailure,
  MessagesState,
  UnevaluatedRecords,
} from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';
import { post } from '../host.ts';

export function renderUnevaluated(
  { unevaluated }: MessagesState,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): TemplateResult | typeof nothing {
  if (unevaluated === null) {
    return nothing;
  }
  const text = describeUnevaluated(unevaluated, strings, numbers);
  return html`<span class="unjudged"><span class="cut" title=${text}>${text}</span>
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
