/** Renders an empty view with a message, an optional explanation, and at most one primary button. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { type ButtonOptions, button } from './controls.ts';

export interface EmptyStateOptions {
  readonly message: string;
  readonly detail?: string;
  readonly action?: ButtonOptions | undefined;
  readonly secondaryAction?: ButtonOptions;
}

export function renderEmptyState(options: EmptyStateOptions): TemplateResult {
  return html`<div class="empty">
    <p>${options.message}</p>
    ${options.detail === undefined ? nothing : html`<p class="muted">${options.detail}</p>`}
    ${options.action === undefined ? nothing : button({ ...options.action, appearance: 'primary' })}
    ${options.secondaryAction === undefined ? nothing : button(options.secondaryAction)}
  </div>`;
}

/** Renders a view whose first data has not arrived. */
export function renderLoading(message = l10n.t('Loading…')): TemplateResult {
  return html`<div class="empty loading"><p class="muted">${message}</p></div>`;
}
