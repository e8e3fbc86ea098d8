/**
 * The entry point of the dashboard webview. It connects the state to rendering and sets up keyboard
 * navigation. It is built as `webview.js`, with `webview.css` and `codicon.ttf` next to it. The bundler
 * copies the font with its `file` loader, and adds no hash to the file name.
 */
import './format/language.ts';
import './main.css';
import { effect } from '@preact/signals-core';
import { render } from 'lit-html';
import { BrowserChannel } from './browser/browserChannel.ts';
import { followAddress } from './browser/followAddress.ts';
import { registerControls } from './controls/controls.ts';
import { followDay } from './format/timeZone.ts';
import { announceChanges } from './frame/announceChanges.ts';
import { Announcer } from './frame/announcer.ts';
import { renderApp } from './frame/app.ts';
import { connect } from './frame/connect.ts';
import { showConnectionStatus } from './frame/connectionBanner.ts';
import { followFocus } from './frame/followFocus.ts';
import { views } from './frame/views.ts';
import { post, useChannel } from './page/host.ts';
import { hostMonitor } from './page/hostMonitor.ts';
import { watchTheme } from './rendering/colours.ts';
import * as state from './state/state.ts';

function start(root: HTMLElement): void {
  registerControls();
  const announcer = new Announcer();
  const isInBrowser = root.dataset.host === 'browser';
  if (isInBrowser) connectBrowser(root);
  else connectVsCode(root);
  hostMonitor.start(() => post({ type: 'ping' }));
  watchTheme(() => {
    state.theme.value++;
  });
  followDay();
  announceChanges(announcer);
  let isReportPending = !isInBrowser;
  effect(() => {
    render(renderApp(announcer), root);
    if (isReportPending && hasRenderedView(root)) {
      isReportPending = false;
      post({ type: 'rendered' });
    }
  });
  document.addEventListener('keydown', (event) => onKey(event));
}

function hasRenderedView(root: HTMLElement): boolean {
  return state.cluster.value.status !== 'loading' && root.querySelector('#view') !== null;
}

function connectVsCode(root: HTMLElement): void {
  showConnectionStatus(root);
  connect(views, followFocus(root, views));
}

function connectBrowser(root: HTMLElement): void {
  const channel = new BrowserChannel();
  showConnectionStatus(root, channel.connection);
  useChannel(channel);
  connect(views);
  followAddress(views, (message) => channel.deliver(message));
}

/** F6 always moves to the next region. Other keys go to the active view. */
function onKey(event: KeyboardEvent): void {
  const view = views.find(({ id }) => id === state.view.value);
  const isInDialog = event.composedPath().some((target) => target instanceof HTMLDialogElement);
  const isShortcut = (event.ctrlKey || event.metaKey) && !isInDialog;
  if (event.key === 'F6') focusRegion(event.shiftKey ? -1 : 1);
  if (event.key === 'F6' || (isShortcut && view?.onShortcut?.(event))) {
    event.preventDefault();
    // Otherwise, VS Code would also run its own command for the key.
    event.stopPropagation();
  } else if (!isControl(event.target) && view?.onKey?.(event)) {
    event.preventDefault();
  }
}

function focusRegion(step: number): void {
  const regions = [...document.querySelectorAll<HTMLElement>('[data-region]')].filter((region) =>
    region.checkVisibility(),
  );
  const current = regions.findIndex((region) => region.contains(document.activeElement));
  const next = regions.at((current + step) % regions.length);
  const target = next?.querySelector<HTMLElement>(
    'input, vscode-text-field, vscode-text-area, vscode-button:not([disabled]), [tabindex="0"]',
  );
  (target ?? next)?.focus();
}

/** Returns true if the target is a control, which handles keys such as Space itself. */
function isControl(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    target.closest(
      'input, button, summary, a, vscode-button, vscode-dropdown, vscode-text-field, vscode-text-area, vscode-checkbox',
    ) !== null
  );
}

const root = document.getElementById('panel');
if (root !== null) {
  start(root);
}
