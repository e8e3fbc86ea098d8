/** Shows notifications and status lines in a corner of the page. They do not take the focus. */
import { effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import type { NoticeCall } from '../../src/views/dashboard/host/browserProtocol.ts';
import { iconButton } from '../controls/controls.ts';
import { icon } from '../controls/icons.ts';
import { type DialogContext, dialogButton } from './modal.ts';

const infoLifetimeMs = 10_000;
const severityClasses = { info: '', warning: 'warn', error: 'bad' };

/** Creates the live region. Screen readers only announce the changes of a region that already exists. */
export function createNoticeArea(): HTMLElement {
  const area = document.createElement('div');
  area.className = 'notices';
  area.ariaLive = 'polite';
  document.body.append(area);
  return area;
}

/** Returns the function that closes the notice. Information closes by itself, unless it is in use. */
export function openNotice(area: HTMLElement, context: DialogContext<NoticeCall>): () => void {
  const { severity, hasProgress } = context.getCall();
  const element = document.createElement('div');
  const stopRendering = effect(() => void render(renderNotice(context), element));
  area.append(element);
  const isTransient = (severity === 'info' || severity === 'status') && !hasProgress;
  const expire = (): void => {
    if (!element.matches(':hover, :focus-within')) context.finish({});
  };
  const timer = isTransient ? setInterval(expire, infoLifetimeMs) : undefined;
  return () => {
    clearInterval(timer);
    stopRendering();
    element.remove();
  };
}

function renderNotice({ id, getCall, finish }: DialogContext<NoticeCall>): TemplateResult {
  const { severity, message, actions, hasProgress, progress } = getCall();
  if (severity === 'status') {
    const text = message || progress?.message;
    return html`<p class="status-line">${hasProgress ? nothing : icon('info')}${text}</p>`;
  }
  const dismiss = (): void => finish({});
  const buttons = hasProgress
    ? [dialogButton(l10n.t('Cancel'), dismiss)]
    : actions.map((action, index) => dialogButton(action, () => finish({ indexes: [index] }), index === 0));
  return html`<dialog class="notice" open aria-labelledby="${id}-title">
    <div class="notice-text">
      ${icon(severity, severityClasses[severity])}<span id="${id}-title" class="grow">${message}</span>
      ${hasProgress ? nothing : iconButton({ icon: 'close', label: l10n.t('Dismiss'), onPress: dismiss })}
    </div>
    ${
      hasProgress
        ? html`<progress max="100" value=${progress?.percent ?? nothing} aria-labelledby="${id}-title"></progress>
          <p class="muted" aria-live="off">${progress?.message}</p>`
        : nothing
    }
    ${buttons.length === 0 ? nothing : html`<div class="dialog-buttons">${buttons}</div>`}
  </dialog>`;
}
