/**
 * The one place that speaks to the extension: typed posting, checked arrival, and the state that is kept
 * while the webview is hidden or closed. It must not know what the messages are for.
 */
import type { DashboardRequest, DashboardUpdate } from '../src/dashboard/dashboardProtocol.ts';

interface VsCodeApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): VsCodeApi;

let api: VsCodeApi | undefined;

function vscodeApi(): VsCodeApi {
  api ??= acquireVsCodeApi(); // May be called once in a page's life.
  return api;
}

export function post(message: DashboardRequest): void {
  vscodeApi().postMessage(message);
}

/** VS Code keeps it for a page that is hidden, the extension for a panel that was closed. */
export function readState(): unknown {
  return vscodeApi().getState() ?? JSON.parse(document.getElementById('panel')?.dataset.kept ?? 'null');
}

export function writeState(state: Readonly<Record<string, unknown>>): void {
  vscodeApi().setState(state);
  post({ type: 'keepPage', page: state });
}

export function listen(receive: (message: DashboardUpdate) => void): void {
  window.addEventListener('message', (event: MessageEvent<unknown>) => {
    const message = parseHostMessage(event.data);
    if (message !== undefined) {
      receive(message);
    }
  });
}

/** Calls when the page goes away; there is no promise that it is always told. */
export function onPageHide(listener: () => void): void {
  window.addEventListener('pagehide', listener);
}

/** What each message must carry; anything else on the page's message channel is not for us. */
const payloads: Readonly<Record<DashboardUpdate['type'], readonly [field: string, kind: string]>> = {
  init: ['strings', 'object'],
  timeZone: ['utc', 'boolean'],
  show: ['view', 'string'],
  cluster: ['cluster', 'object'],
  clusters: ['clusters', 'object'],
  clusterView: ['view', 'object'],
  transactions: ['transactions', 'object'],
  clusterEvents: ['events', 'object'],
  requests: ['requests', 'object'],
  comparison: ['comparison', 'object'],
  records: ['records', 'object'],
  recordRows: ['rows', 'object'],
  recordDetail: ['detail', 'object'],
  recordsResult: ['result', 'object'],
  filterChosen: ['filter', 'object'],
  histogram: ['histogram', 'object'],
  draft: ['draft', 'object'],
  largeValue: ['value', 'string'],
  facts: ['facts', 'object'],
  schemaFacts: ['facts', 'object'],
  schemaPicked: ['format', 'string'],
  schemaExample: ['text', 'string'],
  draftProblems: ['problems', 'object'],
  schedule: ['schedule', 'object'],
  progress: ['sent', 'number'],
  sends: ['sends', 'object'],
  practice: ['practice', 'object'],
  example: ['example', 'object'],
  newProtocol: ['support', 'string'],
  group: ['group', 'object'],
  trouble: ['trouble', 'object'],
};

/**
 * The message if it has a known type and its payload. The host is the same build as this, so its inside is
 * taken as typed.
 */
export function parseHostMessage(value: unknown): DashboardUpdate | undefined {
  if (typeof value !== 'object' || value === null) {
    return undefined;
  }
  const message = value as Readonly<Record<string, unknown>>;
  const type = message.type;
  if (typeof type !== 'string' || !Object.hasOwn(payloads, type)) {
    return undefined;
  }
  const [field, kind] = payloads[type as DashboardUpdate['type']];
  return typeof message[field] === kind ? (value as DashboardUpdate) : undefined;
}
