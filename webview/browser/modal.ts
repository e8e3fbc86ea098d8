/** The frame of a modal dialog. The native element traps the focus, handles Escape and restores the focus. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { CallResult, InputCall } from '../../src/views/dashboard/host/browserProtocol.ts';

/** The connection between a dialog and its call. */
export interface DialogContext<Call> {
  /** The prefix of the IDs of the dialog's elements. */
  readonly id: string;
  /** Returns the call with the host's latest changes. */
  getCall(): Call;
  finish(result: CallResult): void;
  sendText(text: string, isSubmit: boolean): void;
}

interface ModalOptions {
  readonly title: string;
  readonly step?: InputCall['step'];
  readonly content: TemplateResult | typeof nothing;
  readonly buttons: unknown;
}

export function renderModal(context: DialogContext<unknown>, options: ModalOptions): TemplateResult {
  const { title, step, content, buttons } = options;
  const hasBack = step !== undefined && step.number > 1;
  return html`<h2 id="${context.id}-title">${title}${step ? html` <span class="muted">${step.number}/${step.total}</span>` : nothing}</h2>
    ${content}
    <div class="dialog-buttons">
      ${hasBack ? dialogButton(l10n.t('Back'), () => context.finish({ isBack: true })) : nothing}
      <span class="grow"></span>${buttons}${dialogButton(l10n.t('Cancel'), () => context.finish({}))}
    </div>`;
}

/**
 * The toolkit's buttons are not used, because they cannot take the focus in the moment that a dialog opens.
 */
export function dialogButton(label: string, onPress: () => void, isPrimary = false): TemplateResult {
  return html`<button type="button" class="dialog-button ${isPrimary ? 'primary' : ''}" @click=${onPress}>${label}</button>`;
}

/** Returns true for Enter, unless it ends the composition of a Korean syllable. */
export function isSubmitKey(event: KeyboardEvent): boolean {
  return event.key === 'Enter' && !event.isComposing;
}
