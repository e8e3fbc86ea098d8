/** The page's channel in a browser. It connects the socket with the dialogs, the storage and the views. */
import { effect, untracked } from '@preact/signals-core';
import * as l10n from '@vscode/l10n';
import type { DashboardRequest, Ping } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { BrowserRequest, BrowserUpdate } from '../../src/views/dashboard/host/browserProtocol.ts';
import { type HostChannel, parseHostMessage } from '../page/host.ts';
import { hostMonitor } from '../page/hostMonitor.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { schedule, sending } from '../publish/publishState.ts';
import { hostState, largeValue, pageState, reconnectWarning, token } from './browserStorage.ts';
import { restoreDrafts, storeDrafts } from './closedDrafts.ts';
import { followSystemTheme } from './followSystemTheme.ts';
import { HostCalls } from './hostCalls.ts';
import { HostSocket, type SocketState, type SocketStatus } from './hostSocket.ts';

/** The close codes for a request that exceeded the server's rate limit or size limit. */
const limitCloseCodes = [1008, 1009];

/**
 * The token of the opened link. It is stored once it is accepted, so an old link does not affect other tabs.
 */
const linkToken = pageLifetime.variable<string | undefined>(undefined);

export class BrowserChannel implements HostChannel {
  readonly #socket = new HostSocket({ open: openWebSocket, receive: (message) => this.#receive(message) });
  readonly #calls = new HostCalls((request) => this.#send(request));
  #listener: (message: unknown) => void = () => undefined;
  /** The parts of the Publish form's large value. The tab stores it, so that it outlives the server. */
  #largeValue = '';
  /** True if the end of the connection has cancelled work that showed its progress. */
  #hasLostWork = false;

  constructor() {
    followSystemTheme();
    takeToken();
    restoreDrafts();
    effect(() => {
      const status = this.#socket.status.value;
      untracked(() => this.#onStatus(status));
    });
    document.addEventListener('visibilitychange', () => this.#sendVisibility());
    window.addEventListener('storage', ({ key }) => {
      if (key === hostState.key) this.#sendHostState();
      if (key === token.key) this.#socket.connect();
    });
    // The browser does not reload the page when the user pastes a link that differs only in its fragment.
    window.addEventListener('popstate', () => takeToken() && this.#socket.connect());
    window.addEventListener(
      'beforeunload',
      (event) => (canReload() && storeDrafts()) || event.preventDefault(),
    );
    window.addEventListener('pagehide', () => {
      storeDrafts();
      reconnectWarning.write(reconnectWarning.read() ?? this.#describeReload());
    });
    this.#sendHostState();
    this.#sendVisibility();
    this.#socket.connect();
  }

  get connection(): SocketState {
    return this.#socket;
  }

  postMessage(request: DashboardRequest | Ping): void {
    if (request.type === 'storeLargeValue') {
      this.#largeValue = this.#largeValue.slice(0, request.from) + request.part;
      if (this.#largeValue.length === request.length) largeValue.write(this.#largeValue);
    } else if (request.type !== 'savePageState') {
      this.#socket.send(request);
    }
  }

  getState(): unknown {
    return pageState.read() ?? { view: 'flow' };
  }

  setState(state: unknown): void {
    pageState.write(state);
  }

  listen(listener: (message: unknown) => void): void {
    this.#listener = listener;
  }

  /** Passes a message to the views as if the host had sent it. */
  deliver(message: unknown): void {
    this.#listener(message);
  }

  #receive(message: object): void {
    hostMonitor.recordMessage();
    const update = message as BrowserUpdate;
    switch (update.type) {
      case 'store':
        this.#store(update.key, update.value);
        break;
      case 'startCall':
        this.#calls.start(update.id, update.call);
        break;
      case 'changeCall':
        this.#calls.change(update.id, update.change);
        break;
      case 'endCall':
        this.#calls.end(update.id);
        break;
      default:
        this.#receiveViewUpdate(message);
    }
  }

  #receiveViewUpdate(message: object): void {
    this.deliver(message);
    const update = parseHostMessage(message);
    if (update?.type !== 'init') return;
    document.documentElement.lang = update.language;
    const value = stringOr(largeValue.read(), '');
    if (value !== '') this.deliver({ type: 'largeValue', value });
    const warning = stringOr(reconnectWarning.read(), '');
    if (warning !== '') this.#calls.warn(warning);
    reconnectWarning.write(null);
  }

  #store(key: string, value: unknown): void {
    hostState.write({ ...asFields(hostState.read()), [key]: value });
    if (!hostState.isSaved) {
      this.#calls.warn(
        l10n.t(
          "The browser's storage is full or disabled, so this change lasts only until you reload the page.",
        ),
      );
    }
  }

  #onStatus(status: SocketStatus): void {
    const isAccepted = status === 'connected' || status === 'restored';
    if (isAccepted && linkToken.value !== undefined) token.write(linkToken.value);
    if (isAccepted || status === 'rejected') linkToken.value = undefined;
    if (status === 'connecting' || status === 'connected') return;
    this.#hasLostWork ||= this.#calls.hasProgress;
    this.#calls.endAll();
    // The new session needs every view's query and selection. A new page sends them, and nothing else.
    if (status !== 'restored') return;
    reconnectWarning.write(describeInterruption(this.#socket.lostWithCode, this.#hasLostWork));
    if (canReload()) location.reload();
  }

  #describeReload(): string | null {
    const sentences: string[] = [];
    if (schedule.peek() !== null)
      sentences.push(l10n.t('The reload stopped your schedule. Start it again in Publish.'));
    if (sending.peek() !== null)
      sentences.push(
        l10n.t('The page was reloaded while you were publishing. Check in Messages what has arrived.'),
      );
    if (this.#hasLostWork || this.#calls.hasProgress)
      sentences.push(
        l10n.t(
          'The reload cancelled an action that had not finished, such as a waiting offset reset. Check its result, and start it again.',
        ),
      );
    return sentences.join(' ') || null;
  }

  #sendVisibility(): void {
    this.#send({ type: 'visibility', isVisible: !document.hidden });
    // The browser delays the timers of a hidden tab.
    if (!document.hidden && this.#socket.status.peek() === 'lost') this.#socket.connect();
  }

  #sendHostState(): void {
    this.#send({ type: 'storedState', values: asFields(hostState.read()) });
  }

  #send(request: BrowserRequest): void {
    this.#socket.send(request);
  }
}

/** The token is sent as a subprotocol, because URLs appear in logs. */
function openWebSocket(): WebSocket {
  const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const query = new URLSearchParams({ language: navigator.language, timeZone });
  const url = `${scheme}://${location.host}/socket?${query}`;
  return new WebSocket(url, ['eddy', `token.${linkToken.value ?? stringOr(token.read(), '')}`]);
}

/** Moves the token out of the address. Returns false if the address has none. */
function takeToken(): boolean {
  const [, value] = /^#token=([\w-]{1,200})$/.exec(location.hash) ?? [];
  if (value === undefined) return false;
  linkToken.value = value;
  history.replaceState(null, '', location.pathname);
  return true;
}

/** Returns false if a reload would lose the user's input. */
function canReload(): boolean {
  return pageState.isSaved && largeValue.isSaved;
}

function describeInterruption(closeCode: number | undefined, hasLostWork: boolean): string | null {
  if (limitCloseCodes.includes(closeCode ?? 0)) {
    return l10n.t(
      'Eddy rejected a request that was too large or too frequent, and the page has reconnected.',
    );
  }
  if (sending.peek() === null && schedule.peek() === null) {
    if (!hasLostWork) return null;
    return l10n.t(
      'The lost connection cancelled an action that had not finished, such as a waiting offset reset. Check its result, and start it again.',
    );
  }
  return l10n.t(
    'The connection was lost while you were publishing. Nothing was sent again. Check in Messages what has arrived.',
  );
}
