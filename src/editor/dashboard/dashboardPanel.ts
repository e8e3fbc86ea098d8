/**
 * Hosts the dashboard in a webview panel. It registers the command, restores the panel after a reload, and
 * polls while the panel is visible. The session handles the messages to and from the webview.
 */

import { nanoid } from 'nanoid';
import * as vscode from 'vscode';
import { pollUntil } from '../../base/async/retry.ts';
import { DashboardPoller } from '../../views/dashboard/dashboardPoller.ts';
import type { DashboardUpdate, DashboardViewId } from '../../views/dashboard/dashboardProtocol.ts';
import type { DashboardSession } from '../../views/dashboard/dashboardSession.ts';
import { pageStateKey } from '../../views/dashboard/frameRequests.ts';
import {
  getRequestedView,
  type OpenDashboardOptions,
  readOpenOptions,
} from '../../views/dashboard/openOptions.ts';
import { createLargeValueStore } from '../../views/dashboard/publish/largeValueStore.ts';
import { UpdateBatcher } from '../../views/dashboard/updateBatcher.ts';
import type { Target } from '../../views/sidebar/tree.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { Handlers } from '../commands/register.ts';
import { chooseDashboardColumn, dashboardViewType, trackDashboardColumn } from '../common/editorColumns.ts';
import { pick } from '../common/quickInputs.ts';
import { createCorrectionCommands } from './correctionCommands.ts';
import type { DashboardDependencies } from './createSession.ts';
import { renderWebviewHtml } from './html.ts';
import { MessageDiffDocuments } from './messageDiffDocuments.ts';
import { listDashboardTabs, replaceVisibleTab, watchOrphanedTabs } from './orphanedTabs.ts';
import { createSendStatusItem } from './sendStatusItem.ts';
import { createVsCodeHost } from './vsCodeHost.ts';

/** The time for which Open Dashboard waits for the first scan, to choose its view. */
const maxScanWaitMs = 1_500;

export function registerDashboard(
  context: vscode.ExtensionContext,
  draftFile: string,
  dependencies: DashboardDependencies,
) {
  const { clusters } = dependencies;
  const workspaceState = context.workspaceState;
  const diffs = new MessageDiffDocuments();
  // The session outlives the panel, so its activities continue after the panel is closed.
  let session: DashboardSession | undefined;
  const post = (message: DashboardUpdate): void => tab.current?.post(message);
  const getSession = async (): Promise<DashboardSession> => {
    // The views are loaded on first use, to keep the activation fast.
    const { createSession } = await import('./createSession.ts');
    session ??= createSession(dependencies, {
      host: createVsCodeHost(workspaceState, diffs),
      largeValueStore: createLargeValueStore(draftFile),
      post,
    });
    return session;
  };
  const tab = new DashboardTab(context, clusters, getSession);
  /** Returns whether the page has already rendered. The smoke test has no other access to a webview. */
  const show = async (argument: unknown): Promise<boolean> => {
    const options = await selectTopic(readOpenOptions(argument));
    if (options === undefined) return false;
    // A selected tree row keeps the focus.
    const preserveFocus = Object(argument).preserveFocus === true;
    let view = getRequestedView(options);
    // A tab that is already open stays on its view.
    if (view === undefined && !tab.isOpen && (await hasFlow(dependencies))) view = 'flow';
    await tab.reveal(preserveFocus);
    if (view !== undefined) tab.current?.show({ ...options, view });
    return tab.current?.hasRendered === true;
  };
  const dispose = (): void => {
    void session?.close();
    dependencies.example.stop();
    void dependencies.practice.closeAll();
  };
  context.subscriptions.push(
    tab,
    diffs,
    createSendStatusItem(dependencies),
    dependencies.onDidSelectRow((row) => tab.current?.follow(row)),
    clusters.onDidChange(() => session?.syncConnection()),
    { dispose },
  );
  return {
    'eddy.panel.open': show,
    'eddy.panel.openFlow': () => show({ view: 'flow' }),
    ...createCorrectionCommands(() => createVsCodeHost(workspaceState, diffs), dependencies.names.index),
  } satisfies Handlers;
}

/** Creates, restores and replaces the panel. A window has only one, because the session serves one page. */
class DashboardTab implements vscode.WebviewPanelSerializer, vscode.Disposable {
  current: DashboardPanel | undefined;
  readonly #context: vscode.ExtensionContext;
  readonly #clusters: ClusterAccess;
  readonly #getSession: () => Promise<DashboardSession>;
  /** The panels that VS Code has restored, while the session is still loading. */
  readonly #restoringPanels = new Set<vscode.WebviewPanel>();
  readonly #listeners: vscode.Disposable;

  constructor(
    context: vscode.ExtensionContext,
    clusters: ClusterAccess,
    getSession: () => Promise<DashboardSession>,
  ) {
    this.#context = context;
    this.#clusters = clusters;
    this.#getSession = getSession;
    this.#listeners = vscode.Disposable.from(
      vscode.window.registerWebviewPanelSerializer(dashboardViewType, this),
      watchOrphanedTabs(
        () => this.#hasPanel,
        () => this.#replaceOrphan(),
      ),
    );
  }

  get isOpen(): boolean {
    return this.#hasPanel || listDashboardTabs().length > 0;
  }

  async reveal(preserveFocus: boolean): Promise<void> {
    const session = await this.#getSession();
    if (this.current === undefined) this.#create(session, preserveFocus);
    else this.current.panel.reveal(undefined, preserveFocus);
  }

  /** The webview restores its form and selections from its own state. */
  async deserializeWebviewPanel(panel: vscode.WebviewPanel): Promise<void> {
    this.#restoringPanels.add(panel);
    panel.onDidDispose(() => this.#restoringPanels.delete(panel));
    const session = await this.#getSession();
    const isStillOpen = this.#restoringPanels.delete(panel);
    if (!isStillOpen) return;
    if (this.current === undefined) return this.#attach(panel, session);
    panel.dispose();
    this.current.panel.reveal(undefined, true);
  }

  dispose(): void {
    this.#listeners.dispose();
    this.current?.panel.dispose();
  }

  get #hasPanel(): boolean {
    return this.current !== undefined || this.#restoringPanels.size > 0;
  }

  async #replaceOrphan(): Promise<void> {
    const session = await this.#getSession();
    if (!this.#hasPanel) await replaceVisibleTab(() => this.#create(session, true));
  }

  /** The new panel replaces any tab that is orphaned or not restored yet. */
  #create(session: DashboardSession, preserveFocus: boolean): void {
    const oldTabs = listDashboardTabs();
    const viewColumn = oldTabs[0]?.group.viewColumn ?? chooseDashboardColumn(this.#context.workspaceState);
    const title = vscode.l10n.t('Eddy: Kafka');
    const panel = vscode.window.createWebviewPanel(dashboardViewType, title, { viewColumn, preserveFocus });
    this.#attach(panel, session);
    // The old tabs close last, because a group closes with its last tab.
    if (oldTabs.length > 0) void vscode.window.tabGroups.close(oldTabs, true);
  }

  #attach(panel: vscode.WebviewPanel, session: DashboardSession): void {
    this.current = new DashboardPanel(panel, session, this.#clusters);
    panel.onDidDispose(() => {
      this.current = undefined;
    });
    trackDashboardColumn(panel, this.#context.workspaceState);
    loadPage(panel, this.#context);
  }
}

/** Wraps one webview panel for as long as it is open. */
class DashboardPanel {
  readonly panel: vscode.WebviewPanel;
  hasRendered = false;
  readonly #session: DashboardSession;
  readonly #updates = new UpdateBatcher((batch) => void this.panel.webview.postMessage(batch));
  #isReady = false;
  #pendingShowRequest: Extract<DashboardUpdate, { readonly type: 'show' }> | undefined;
  #pendingSelection: DashboardUpdate | undefined;

  constructor(panel: vscode.WebviewPanel, session: DashboardSession, clusters: ClusterAccess) {
    this.panel = panel;
    this.#session = session;
    const poller = new DashboardPoller(session, clusters);
    const listeners = vscode.Disposable.from(
      poller,
      this.#updates,
      panel.webview.onDidReceiveMessage((message: unknown) => this.#receive(message)),
      panel.onDidChangeViewState(() => {
        if (!panel.visible) this.#isReady = false;
        this.#updates.flush();
        poller.setVisible(panel.visible);
      }),
    );
    panel.onDidDispose(() => listeners.dispose());
    poller.setVisible(panel.visible);
  }

  post(update: DashboardUpdate): void {
    this.#updates.post(update);
    // A hidden panel has no page that could acknowledge a batch.
    if (!this.panel.visible) this.#updates.flush();
  }

  /** Switches to a view. If the webview is still loading, the request is sent once it is ready. */
  show(options: OpenDashboardOptions & { readonly view: DashboardViewId }): void {
    this.#pendingShowRequest = { ...options, type: 'show' };
    this.#flush();
  }

  /** Passes the tree's selection to the page. A hidden page receives it when it is shown again. */
  follow(row: Target): void {
    if (row.topic === undefined && row.group === undefined) return;
    this.#pendingSelection = { type: 'treeSelection', row };
    this.#flush();
  }

  #flush(): void {
    if (this.#isReady && this.#pendingSelection !== undefined) {
      this.#session.post(this.#pendingSelection);
      this.#pendingSelection = undefined;
    }
    if (this.#isReady && this.#pendingShowRequest !== undefined) {
      this.#session.show(this.#pendingShowRequest);
      this.#pendingShowRequest = undefined;
    }
  }

  #receive(message: unknown): void {
    const { type } = Object(message);
    if (type === 'ping') {
      void this.panel.webview.postMessage({ type: 'pong' });
      return;
    }
    if (type === 'rendered') {
      this.hasRendered = true;
      return;
    }
    // A new page may never have received the last batch.
    if (type === 'batchApplied' || type === 'ready') this.#updates.flush();
    if (type === 'batchApplied') return;
    void this.#session.receive(message);
    // A hidden webview reloads when it is shown again. The new page cannot receive messages until it has sent
    // its first message to the extension. The old page can still send messages while the panel is hidden, so
    // only a visible panel is marked as ready.
    if (this.panel.visible) {
      this.#isReady = true;
      this.#flush();
    }
  }
}

/** Returns true if the cluster or the code has a topic, or if a slow scan may still find one. */
async function hasFlow({ names, live }: DashboardDependencies): Promise<boolean> {
  // Internal topics start with an underscore, including the registry's `_schemas`.
  if (names.hasTopics || live.cluster?.topics.some(({ name }) => !name.startsWith('_'))) return true;
  return !(await waitForScan(names, maxScanWaitMs)) || names.hasTopics;
}

function loadPage(panel: vscode.WebviewPanel, context: vscode.ExtensionContext): void {
  const { extensionUri, storageUri, workspaceState } = context;
  const { webview } = panel;
  const assets = vscode.Uri.joinPath(extensionUri, 'dist');
  const asset = (name: string): string => webview.asWebviewUri(vscode.Uri.joinPath(assets, name)).toString();
  panel.iconPath = vscode.Uri.joinPath(extensionUri, 'media', 'icon.png');
  webview.options = { enableScripts: true, localResourceRoots: [assets] };
  webview.html = renderWebviewHtml({
    cspSource: webview.cspSource,
    nonce: nanoid(),
    script: asset('webview.js'),
    style: asset('webview.css'),
    language: vscode.env.language,
    title: vscode.l10n.t('Eddy: Kafka'),
    savedState: workspaceState.get(pageStateKey),
    workspaceId: storageUri?.toString() ?? '',
  });
}

/** Prompts for the topic if there are several candidates. Returns undefined if the user cancels. */
async function selectTopic({
  topics,
  ...options
}: OpenDashboardOptions): Promise<OpenDashboardOptions | undefined> {
  if (topics === undefined) return options;
  const placeholder = vscode.l10n.t('Select the topic for this message type');
  const items = topics.map((label) => ({ label, value: label }));
  const topic = topics.length === 1 ? topics[0] : await pick(items, { placeholder });
  return topic === undefined ? undefined : { ...options, topic };
}

/** Starts the first scan if necessary. Returns false if it is still running after the timeout. */
function waitForScan({ index }: DashboardDependencies['names'], timeoutMs: number): Promise<boolean> {
  index.startScan();
  const options = { timeoutMs, delayMs: 50, signal: new AbortController().signal };
  return pollUntil(() => index.status !== 'reading', options);
}
