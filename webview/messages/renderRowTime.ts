/** Renders the time of a message in the list and in a trace. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { isToday } from '../format/timeZone.ts';
import { formatShortDate, formatTimeOfDay } from './timeFormat.ts';

/** The stylesheet hides the parts inside `<i>` elements when there is not enough space. */
export function renderRowTime(at: number, showsDate: boolean): TemplateResult {
  if (at < 0) return html`<span class="muted">${l10n.t('none')}</span>`;
  const date = formatShortDate(at);
  if (showsDate && !date.includes(' ')) return html`${date}<i> ${formatTimeOfDay(at).slice(0, 5)}</i>`;
  const day = `${date.slice(0, 5)} `;
  const prefix = isToday(at) ? html`<i>${day}</i>` : day;
  return html`${showsDate ? prefix : nothing}${formatTimeOfDay(at).slice(0, 8)}<i>${formatTimeOfDay(at).slice(8)}</i>`;
}
