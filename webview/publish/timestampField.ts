/** Renders the form's Timestamp field, and the time that results from its text. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { parseAbsoluteTime } from '../../src/base/time/parseTime.ts';
import { findTimeProblem } from '../../src/base/time/pastedTime.ts';
import { textField } from '../controls/controls.ts';
import { formatTimestamp } from '../format/format.ts';
import { isUtc } from '../format/timeZone.ts';
import { changeDraft } from './publishActions.ts';
import { findTypedTimeProblem, getTimestampText, recordTypedTime } from './typedTime.ts';

export function renderTimestampField(timestamp: string): TemplateResult {
  const field = textField({
    label: l10n.t('Timestamp'),
    value: getTimestampText(timestamp),
    placeholder: l10n.t('now'),
    onInput: (text) => changeDraft({ timestamp: recordTypedTime(text) }),
  });
  return html`<div class="opt"><span>${l10n.t('Timestamp')}</span>${field}${renderResult(timestamp)}</div>`;
}

function renderResult(timestamp: string): TemplateResult | typeof nothing {
  if (timestamp === '') return nothing;
  return html`<span></span><span class="muted">${findTypedTimeProblem(timestamp) ?? describeTimestamp(timestamp)}</span>`;
}

function describeTimestamp(timestamp: string): string {
  const at = parseAbsoluteTime(timestamp);
  const problem = findTimeProblem(timestamp)?.(l10n);
  if (at === undefined || Number.isNaN(new Date(at).getTime()))
    return problem ?? l10n.t('Enter a time such as 14:05, 10m (10 minutes ago), or 2026-11-22 14:05');
  const time = isUtc.value ? `${formatTimestamp(at)} UTC` : formatTimestamp(at);
  // The draft can come from a `.kafka` file, in which every number is milliseconds.
  return problem === undefined ? time : `${time} · ${problem}`;
}
