/** Opens the host's modal dialogs: confirmations, inputs, pickers, differences and file selection. */
import { effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import type { DialogCall, InputCall, PickCall } from '../../src/views/dashboard/host/browserProtocol.ts';
import { renderDiffTable } from './diffTable.ts';
import { type DialogContext, dialogButton, isSubmitKey, renderModal } from './modal.ts';
import { Picker } from './picker.ts';

type CallOf<Kind> = Extract<DialogCall, { readonly kind: Kind }>;

/** Returns the function that closes the dialog. `onFile` receives the file that the user selects. */
export function openDialog(context: DialogContext<DialogCall>, onFile: (file: File) => void): () => void {
  const element = document.createElement('dialog');
  element.className = 'dialog';
  element.setAttribute('aria-labelledby', `${context.id}-title`);
  const call = context.getCall();
  if (call.kind === 'confirm') {
    element.role = 'alertdialog';
    element.setAttribute('aria-describedby', `${context.id}-detail`);
  }
  element.addEventListener('close', () => context.finish({}));
  // The views have shortcuts without modifiers.
  element.addEventListener('keydown', (event) => event.stopPropagation());
  document.body.append(element);
  const template = createTemplate(context, onFile);
  const stopRendering = effect(() => void render(template(), element));
  element.showModal();
  const input = element.querySelector('input');
  if (call.kind === 'input' && call.selection)
    input?.setSelectionRange(call.selection.start, call.selection.end);
  else input?.select();
  return () => {
    stopRendering();
    element.close();
    element.remove();
  };
}

function createTemplate(
  context: DialogContext<DialogCall>,
  onFile: (file: File) => void,
): () => TemplateResult {
  const call = context.getCall();
  switch (call.kind) {
    case 'confirm':
      return () => renderConfirmation(context, call);
    case 'diff':
      return () => renderDiffTable(context, call);
    case 'openFile':
      return () => renderFileSelection(context, call, onFile);
    case 'input':
      return () => renderInput(context as DialogContext<InputCall>);
    case 'pick': {
      const picker = new Picker(context as DialogContext<PickCall>);
      return () => picker.render();
    }
  }
}

function renderConfirmation(context: DialogContext<unknown>, call: CallOf<'confirm'>): TemplateResult {
  return renderModal(context, {
    title: call.message,
    content: html`<p id="${context.id}-detail" class="dialog-detail">${call.detail ?? ''}</p>`,
    buttons: call.actions.map((action, index) =>
      dialogButton(action, () => context.finish({ indexes: [index] }), index === 0),
    ),
  });
}

function renderInput(context: DialogContext<InputCall>): TemplateResult {
  const { id } = context;
  const { title, prompt, placeholder, step, value, message, isBusy } = context.getCall();
  const send = (isSubmit: boolean): void =>
    context.sendText(document.querySelector<HTMLInputElement>(`#${id}-input`)?.value ?? '', isSubmit);
  const messageClass = { error: 'bad', warning: 'warn', info: 'muted' }[message?.severity ?? 'info'];
  const content = html`<input
      id="${id}-input"
      class="dialog-input"
      autocomplete="off"
      spellcheck="false"
      maxlength="10000"
      value=${value}
      ?readonly=${isBusy}
      aria-busy=${isBusy}
      placeholder=${placeholder ?? nothing}
      aria-labelledby="${id}-title"
      aria-describedby="${id}-detail"
      aria-invalid=${message?.severity === 'error'}
      @input=${() => send(false)}
      @keydown=${(event: KeyboardEvent) => isSubmitKey(event) && send(true)}
    />
    <p id="${id}-detail" class="dialog-detail ${messageClass}" role="status">${isBusy ? l10n.t('Working…') : (message?.message ?? (title && prompt))}</p>`;
  const buttons = dialogButton(l10n.t('OK'), () => send(true), true);
  return renderModal(context, { title: title ?? prompt ?? '', step, content, buttons });
}

/** A browser opens its file chooser only for a click or a key, so the host's call cannot open it directly. */
function renderFileSelection(
  context: DialogContext<unknown>,
  { title, extensions }: CallOf<'openFile'>,
  onFile: (file: File) => void,
): TemplateResult {
  const onChange = (event: Event): void => {
    const file = (event.target as HTMLInputElement).files?.[0];
    if (file === undefined) return;
    onFile(file);
    context.finish({ text: file.name, sizeBytes: file.size });
  };
  const accept = extensions.includes('*') ? nothing : extensions.map((extension) => `.${extension}`).join();
  const content = html`<input type="file" accept=${accept} aria-labelledby="${context.id}-title" @change=${onChange} />`;
  return renderModal(context, { title, content, buttons: nothing });
}
