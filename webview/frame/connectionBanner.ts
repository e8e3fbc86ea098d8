/** Shows that the page has lost its host, and keeps the last data from looking current. */
import { effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import type { SocketState, SocketStatus } from '../browser/hostSocket.ts';
import { dialogButton } from '../browser/modal.ts';
import { icon } from '../controls/icons.ts';
import { formatClock } from '../format/format.ts';
import { hostMonitor } from '../page/hostMonitor.ts';
import { isLocalized } from '../state/state.ts';

/** A page in VS Code has no socket. */
export function showConnectionStatus(panel: HTMLElement, socket?: SocketState): void {
  const banner = document.createElement('div');
  banner.className = 'connection';
  banner.role = 'alert';
  panel.before(banner);
  effect(() => {
    void isLocalized.value;
    const { isUnresponsive } = hostMonitor;
    const status = socket?.status.value ?? 'connected';
    let text = describeStatus(status);
    // A host that is only busy must not interrupt the user's typing.
    panel.inert = text !== undefined;
    panel.hidden = text !== undefined && socket?.lostWithCode === undefined;
    if (isUnresponsive) text ??= describeUnresponsiveHost(socket !== undefined);
    panel.classList.toggle('offline', text !== undefined);
    if (text === undefined) {
      render(nothing, banner);
      return;
    }
    const age = panel.hidden ? nothing : renderAge();
    const reload = status === 'restored' ? dialogButton(l10n.t('Reload'), () => location.reload()) : nothing;
    render(
      html`<p>${icon('debug-disconnect', 'bad')}<span class="grow">${text}</span>${age}${reload}</p>`,
      banner,
    );
  });
}

function renderAge(): TemplateResult | typeof nothing {
  const at = hostMonitor.lastMessageAt;
  return at === undefined ? nothing : html`<span>${l10n.t('as of {0}', formatClock(at))}</span>`;
}

function describeUnresponsiveHost(isBrowser: boolean): string {
  if (isBrowser) {
    return l10n.t(
      'Eddy is not responding, so nothing on this page is current. Check "eddy ui" in its terminal.',
    );
  }
  return l10n.t(
    'Eddy is not responding, so nothing on this page is current. If this continues, run "Developer: Reload Window".',
  );
}

function describeStatus(status: SocketStatus): string | undefined {
  switch (status) {
    case 'lost':
      return l10n.t(
        'Not connected to Eddy, so nothing on this page is current. If "eddy ui" has stopped, start it again. The page then reconnects.',
      );
    case 'rejected':
      return l10n.t(
        'This page has no valid access token. Open the complete link that "eddy ui" printed in the terminal.',
      );
    case 'tooManyTabs':
      return l10n.t('Too many tabs are connected to Eddy. Close one, and this page connects.');
    case 'restored':
      return l10n.t('Eddy is available again. Reload the page to continue.');
    default:
      return undefined;
  }
}
