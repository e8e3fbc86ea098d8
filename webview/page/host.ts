/**
 * The webview's only channel to its host, the extension or `eddy ui`. It posts typed requests, validates
 * incoming messages, and stores the page's state. It does not interpret the messages.
 */
import type {
  BatchAcknowledgement,
  DashboardRequest,
  DashboardUpdate,
  Ping,
  RenderReport,
  UpdateBatch,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { hostMonitor } from './hostMonitor.ts';
import { pageLifetime } from './lifetime.ts';
import { selectLatestState } from './saved.ts';
import { readWindowState, writeWindowState } from './windowState.ts';

type PageMessage = DashboardRequest | Ping | RenderReport;

/** The transport and the storage of the page. VS Code provides them, or `browser/browserChannel.ts`. */
export interface HostChannel {
  postMessage(message: PageMessage): void;
  getState(): unknown;
  setState(state: unknown): void;
  listen(listener: (message: unknown) => void): void;
}

declare function acquireVsCodeApi(): Pick<HostChannel, 'getState' | 'setState'> & {
  postMessage(message: PageMessage | BatchAcknowledgement): void;
};

const channel = pageLifetime.variable<HostChannel | undefined>(undefined);

/** Replaces VS Code's channel. It must be called before the first message. */
export function useChannel(replacement: HostChannel): void {
  channel.value = replacement;
}

function getChannel(): HostChannel {
  channel.value ??= createVsCodeChannel(); // VS Code provides its API only once per page.
  return channel.value;
}

function createVsCodeChannel(): HostChannel {
  const api = acquireVsCodeApi();
  const workspaceId = document.getElementById('panel')?.dataset.workspace ?? '';
  const unpack = (data: unknown, listener: (message: unknown) => void): void => {
    hostMonitor.recordMessage();
    const updates = isBatch(data) ? data.updates : [data];
    for (const update of updates) {
      try {
        listener(update);
      } catch (error) {
        reportError(error); // The other updates and the acknowledgement must not be lost.
      }
    }
    if (isBatch(data)) api.postMessage({ type: 'batchApplied' });
  };
  return {
    postMessage: (message) => api.postMessage(message),
    getState: () => selectLatestState(readWindowState(workspaceId), api.getState()),
    setState: (state) => {
      api.setState(state);
      writeWindowState(workspaceId, state);
    },
    listen: (listener) => window.addEventListener('message', (event) => unpack(event.data, listener)),
  };
}

function isBatch(data: unknown): data is UpdateBatch {
  const { type, updates } = Object(data);
  return type === 'batch' && Array.isArray(updates);
}

export function post(message: PageMessage): void {
  getChannel().postMessage(message);
}

/**
 * Returns the later of the two saved states: the page's own, and the copy that the extension embeds in the
 * page's HTML.
 */
export function readState(): unknown {
  const hostCopy: unknown = JSON.parse(document.getElementById('panel')?.dataset.kept ?? 'null');
  return selectLatestState(getChannel().getState(), hostCopy);
}

export function writeState(state: Readonly<Record<string, unknown>>): void {
  getChannel().setState(state);
}

export function listen(receive: (message: DashboardUpdate) => void): void {
  getChannel().listen((data) => {
    const message = parseHostMessage(data);
    if (message !== undefined) {
      receive(message);
    }
  });
}

/** Calls the listener when the page unloads. The browser does not guarantee this event. */
export function onPageHide(listener: () => void): void {
  window.addEventListener('pagehide', listener);
}

/** The required field of each message type. Other messages on the page's channel are ignored. */
const requiredFields: Readonly<Record<DashboardUpdate['type'], readonly [field: string, kind: string]>> = {
  init: ['translations', 'object'],
  timeZone: ['utc', 'boolean'],
  groupDeadLetters: ['notes', 'object'],
  groupLags: ['lags', 'object'],
  treeSelection: ['row', 'object'],
  show: ['view', 'string'],
  cluster: ['cluster', 'object'],
  clusters: ['clusters', 'object'],
  headerNotices: ['notices', 'object'],
  topicPicture: ['picture', 'object'],
  clusterView: ['view', 'object'],
  transactions: ['transactions', 'object'],
  clients: ['list', 'object'],
  clusterEvents: ['events', 'object'],
  restarts: ['restarts', 'object'],
  requests: ['requests', 'object'],
  comparison: ['comparison', 'object'],
  flow: ['graph', 'object'],
  flowPath: ['path', 'object'],
  flowScanProgress: ['finished', 'number'],
  records: ['records', 'object'],
  recordRows: ['rows', 'object'],
  deliveries: ['deliveries', 'object'],
  recordDetail: ['detail', 'object'],
  recordMatches: ['matches', 'object'],
  recordsSentBack: ['type', 'string'],
  trace: ['trace', 'object'],
  recordsResult: ['result', 'object'],
  filterChosen: ['filter', 'object'],
  histogram: ['histogram', 'object'],
  draft: ['draft', 'object'],
  largeValue: ['value', 'string'],
  suggestion: ['topic', 'string'],
  keepConfirmation: ['text', 'string'],
  testMessageSaved: ['draft', 'object'],
  testMessageRenamed: ['name', 'string'],
  draftWarnings: ['warnings', 'object'],
  nextIds: ['topic', 'string'],
  valueCompletions: ['suggestions', 'object'],
  draftInfo: ['info', 'object'],
  schemaStatus: ['status', 'object'],
  schemaPicked: ['format', 'string'],
  schemaExample: ['text', 'string'],
  draftProblems: ['problems', 'object'],
  schedule: ['schedule', 'object'],
  progress: ['sent', 'number'],
  sends: ['sends', 'object'],
  groupProgress: ['sends', 'object'],
  practice: ['practice', 'object'],
  example: ['example', 'object'],
  newProtocol: ['support', 'string'],
  findings: ['group', 'string'],
  // A message without `group` resets the view, so only the type is required.
  group: ['type', 'string'],
  error: ['error', 'object'],
};

/**
 * Returns the message if it has a known type and its required field. Nested data is not validated, because
 * the host and the webview are always built together.
 */
export function parseHostMessage(value: unknown): DashboardUpdate | undefined {
  if (typeof value !== 'object' || value === null) {
    return undefined;
  }
  const message = value as Readonly<Record<string, unknown>>;
  const type = message.type;
  if (typeof type !== 'string' || !Object.hasOwn(requiredFields, type)) {
    return undefined;
  }
  const [field, kind] = requiredFields[type as DashboardUpdate['type']];
  return typeof message[field] === kind ? (value as DashboardUpdate) : undefined;
}
