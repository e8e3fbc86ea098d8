/** What is said of the records that the filter could not judge, and the way to them and back. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type {
  MessagesState,
  PanelStrings,
  UnevaluatedRecords,
  Unjudged,
} from '../../src/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';
import type { Numbers } from '../words.ts';

export function unjudgedPart(
  { unevaluated }: MessagesState,
  strings: PanelStrings,
  numbers: Numbers,
): TemplateResult | typeof nothing {
  if (unevaluated === null) {
    return nothing;
  }
  const words = unjudgedWords(unevaluated, strings, numbers);
  return html`<span class="unjudged"><span class="cut" title=${words}>${words}</span>
    <button type="button" class="mini" @click=${() => showUnjudged(!unevaluated.only)}>${unevaluated.only ? strings.showPassing : strings.showUnjudged}</button></span>`;
}

/** Only these, or again what the filter lets through. */
export function showUnjudged(only: boolean): void {
  post({ type: 'showUnjudged', only });
}

export function unjudgedWords(
  { count, reasons }: UnevaluatedRecords,
  strings: PanelStrings,
  numbers: Numbers,
): string {
  const why = reasons.map((reason) => reasonWords(reason, strings)).join('; ');
  return fillPlaceholders(strings.unjudged, numbers.count(count), why);
}

function reasonWords({ parts, reason }: Unjudged, strings: PanelStrings): string {
  const words = {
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
    : parts.map(({ part, type }) => fillPlaceholders(words[type], part)).join(', ');
}
