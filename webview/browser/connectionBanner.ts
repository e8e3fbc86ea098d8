/** Shows that the page has no connection, and keeps the last data from looking current. */
import { effect } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import { html, nothing, render } from 'lit-html';
import { icon } from '../controls/icons.ts';
import { isLocalized } from '../state/state.ts';
import type { HostSocket, SocketStatus } from './hostSocket.ts';
import { dialogButton } from './modal.ts';

export function showConnectionStatus(panel: HTMLElement, socket: HostSocket): void {
  const banner = document.createElement('div');
  banner.className = 'connection';
  banner.role = 'alert';
  panel.before(banner);
  effect(() => {
    void isLocalized.value;
    const status = socket.status.value;
    const text = describeStatus(status);
    panel.inert = text !== undefined;
    panel.hidden = text !== undefined && socket.lostWithCode === undefined;
    const reload = status === 'restored' ? dialogButton(l10n.t('Reload'), () => location.reload()) : nothing;
    const content = html`<p>${icon('debug-disconnect', 'bad')}<span class="grow">${text}</span>${reload}</p>`;
    render(text === undefined ? nothing : content, banner);
  });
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
