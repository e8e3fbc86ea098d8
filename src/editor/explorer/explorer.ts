/**
 * The Kafka and Consumer Groups views. The cluster is polled while either view is visible. `clusterTree` and
 * `groupsTree` build the rows.
 */

import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../base/async/disposable.ts';
import { pollUntil } from '../../base/async/retry.ts';
import { ChangeDetector } from '../../base/changeDetector.ts';
import { lazy } from '../../base/lazy.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import type { GroupDetail, TopicInfo } from '../../client/model.ts';
import { ClientWatcher } from '../../services/clusters/embedded/clientWatcher.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { Demand } from '../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import { RegistryWatcher, schemasTopic } from '../../services/clusters/live/registryWatcher.ts';
import type { ProgramNames } from '../../services/flow/programNames.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import { editFocus } from '../../views/dashboard/host/editFocus.ts';
import { expandedBrokersId } from '../../views/sidebar/brokerItems.ts';
import { clusterTree, type ExplorerState } from '../../views/sidebar/clusterTree.ts';
import { problemsText } from '../../views/sidebar/findingItems.ts';
import { groupsTree } from '../../views/sidebar/groupsTree.ts';
import { schemasNodeId } from '../../views/sidebar/schemaItems.ts';
import { findStreamsTopics, type StreamsTopics } from '../../views/sidebar/streamsTopics.ts';
import type { Target } from '../../views/sidebar/tree.ts';
import { getTreeDemand } from '../../views/sidebar/treeDemand.ts';
import {
  defaultViewOptions,
  type TopicLayout,
  type TreeViewOptions,
  topicPageSize,
  withSelectedGroup,
} from '../../views/sidebar/viewOptions.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { findUnusedClusterFile } from '../clusters/projectFile.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { TopicNaming } from '../naming/topicNaming.ts';
import { listPolledInputs } from './listPolledInputs.ts';
import { RowDetails } from './rowDetails.ts';
import type { RowHandle, TreePane, TreePanes } from './treePane.ts';

const viewId = 'eddy.explorer';
const groupsViewId = 'eddy.groups';
const showInternalKey = 'eddy.explorer.showInternal';
const isFilteredKey = 'eddy.explorer.isFiltered';
const layoutKey = 'eddy.explorer.layout';
const sortKey = 'eddy.explorer.sort';

interface ExplorerDependencies {
  readonly live: LiveCluster;
  readonly findings: LiveFindings;
  readonly programs: ProgramNames;
  readonly treePanes: TreePanes;
}

export class Explorer implements vscode.Disposable {
  readonly registry = new RegistryWatcher(() => this.#render());
  readonly #clients = new ClientWatcher();
  readonly #inputs = new ChangeDetector();
  readonly #clusters: ClusterAccess;
  readonly #live: LiveCluster;
  readonly #findings: LiveFindings;
  readonly #remotes: RemoteClusters;
  readonly #naming: TopicNaming;
  readonly #activities: Activities;
  readonly #programs: ProgramNames;
  readonly #globalState: vscode.Memento;
  readonly #l10n = vsCodeDialogs.l10n;
  readonly #clusterPane: TreePane;
  readonly #groupPane: TreePane;
  readonly #layoutChanged = new vscode.EventEmitter<void>();
  readonly #abortController = new AbortController();
  readonly #disposables = new DisposableStore();
  /** Set while either view is visible. */
  #polling: Disposable | undefined;
  #showInternal: boolean;
  #viewOptions: TreeViewOptions;
  #streamsTopics: StreamsTopics = new Map();
  readonly #details: RowDetails;

  constructor(
    { live, findings, programs, treePanes }: ExplorerDependencies,
    clusters: ClusterAccess,
    remotes: RemoteClusters,
    naming: TopicNaming,
    activities: Activities,
    globalState: vscode.Memento,
  ) {
    this.#clusterPane = treePanes.create(viewId, (row) => this.#loadChildren(row));
    this.#groupPane = treePanes.create(groupsViewId);
    this.#live = live;
    this.#programs = programs;
    this.#findings = findings;
    this.#clusters = clusters;
    this.#details = new RowDetails(clusters, () => this.#render());
    this.#remotes = remotes;
    this.#naming = naming;
    this.#activities = activities;
    this.#globalState = globalState;
    this.#showInternal = globalState.get(showInternalKey, false);
    this.#viewOptions = {
      ...defaultViewOptions,
      layout: globalState.get(layoutKey, defaultViewOptions.layout),
      sort: globalState.get(sortKey, 'name'),
    };
    this.#disposables.addAll(
      this.#clusterPane,
      this.#groupPane,
      this.#layoutChanged,
      this.#clusterPane.view.onDidChangeVisibility(() => this.#updatePolling()),
      this.#groupPane.view.onDidChangeVisibility(() => this.#updatePolling()),
      clusters.onDidChange(() => {
        const { extraPages, revealed } = defaultViewOptions;
        this.#viewOptions = { ...this.#viewOptions, extraPages, revealed };
        this.#details.clear();
        this.#clients.clear();
        this.#streamsTopics = new Map();
      }),
      live.onDidChange(() => {
        this.#pollRegistry();
        this.#renderIfChanged();
        void inBackground(() => Promise.all([this.#readAcls(), this.#readClients()]));
      }),
      this.onDidSelect(({ group }) => {
        this.#viewOptions = withSelectedGroup(this.#viewOptions, group, live.snapshot?.groups);
      }),
      live.focus.onDidChange(() => this.#render()),
      live.onDidForgetDenials(() => void this.#reloadDetails()),
      findings.onDidChange(() => this.#render()),
      clusters.local.project.onDidChangePending(() => this.#render()),
      naming.onDidChange(() => this.#render()),
      remotes.onDidChange(() => this.#render()),
      activities.onDidChange(() => this.#render()),
      this.#clusterPane.view.onDidExpandElement(({ element }) => void this.#details.reloadConfigs(element)),
    );
    void vscode.commands.executeCommand('setContext', showInternalKey, this.#showInternal);
    void vscode.commands.executeCommand('setContext', sortKey, this.#viewOptions.sort);
    void vscode.commands.executeCommand('setContext', layoutKey, this.layout);
    this.#render();
    this.#updatePolling();
  }

  get isVisible(): boolean {
    return this.#clusterPane.view.visible;
  }

  get onDidChangeVisibility(): vscode.Event<unknown> {
    return this.#clusterPane.view.onDidChangeVisibility;
  }

  /** Fires when the user selects a single row in either view. */
  readonly onDidSelect: vscode.Event<Target> = (listener) =>
    vscode.Disposable.from(
      ...[this.#clusterPane, this.#groupPane].map(({ view }) =>
        view.onDidChangeSelection(({ selection: [row, ...others] }) => {
          if (row !== undefined && others.length === 0) listener(row);
        }),
      ),
    );

  /** Reloads the cluster and all configs that were loaded before, and updates the rows that changed. */
  async refresh(): Promise<void> {
    await Promise.all([this.#reloadDetails(), this.#live.refresh()]);
  }

  /** Selects a newly created topic if the view is visible. */
  async revealTopic(topic: string): Promise<void> {
    this.#listTopic(topic);
    if (this.isVisible) await this.#revealTopic(topic);
  }

  /**
   * Focuses the view, and selects and expands the topic. If the filter hides the topic, the filter is set to
   * the topic's name.
   */
  async showTopic(topic: string): Promise<void> {
    await vscode.commands.executeCommand(`${viewId}.focus`);
    this.#listTopic(topic);
    if (!this.#clusterPane.has(`topic ${topic}`)) await this.refresh();
    if (!this.#clusterPane.has(`topic ${topic}`)) await this.setFilter(topic);
    await this.#revealTopic(topic, { expand: true });
  }

  async setShowInternal(show: boolean): Promise<void> {
    this.#showInternal = show;
    await this.#globalState.update(showInternalKey, show);
    await vscode.commands.executeCommand('setContext', showInternalKey, show);
    await this.refresh();
  }

  get filter(): string {
    return this.#viewOptions.filter;
  }

  /** Shows only the topics and groups whose names contain these words. An empty filter shows all. */
  async setFilter(filter: string): Promise<void> {
    // A message also replaces the welcome text of a view without rows.
    for (const { view } of [this.#clusterPane, this.#groupPane])
      view.message = filter === '' ? '' : vscode.l10n.t('Filter: {0}', filter);
    await vscode.commands.executeCommand('setContext', isFilteredKey, filter !== '');
    await this.#updateViewOptions({
      filter,
      maxRows: topicPageSize,
      extraPages: defaultViewOptions.extraPages,
    });
  }

  async setSort(sort: TreeViewOptions['sort']): Promise<void> {
    await this.#globalState.update(sortKey, sort);
    await vscode.commands.executeCommand('setContext', sortKey, sort);
    await this.#updateViewOptions({ sort });
  }

  get layout(): TopicLayout {
    return this.#viewOptions.layout;
  }

  readonly onDidChangeLayout = this.#layoutChanged.event;

  /** Reveals the selected topic again, because it may move into a collapsed folder. */
  async setLayout(layout: TopicLayout): Promise<void> {
    const [selected, ...others] = this.#clusterPane.view.selection;
    await this.#globalState.update(layoutKey, layout);
    await vscode.commands.executeCommand('setContext', layoutKey, layout);
    this.#viewOptions = { ...this.#viewOptions, layout };
    this.#render();
    this.#layoutChanged.fire();
    if (this.isVisible && selected?.topic !== undefined && others.length === 0)
      await this.#clusterPane.reveal(selected.id);
  }

  /** Pinned topics are listed first, and belong to the focus. */
  async setPinned(topics: readonly string[], isPinned: boolean): Promise<void> {
    await this.#live.focus.setPinned(topics, isPinned);
  }

  async editFocus(): Promise<void> {
    await editFocus(vsCodeDialogs, this.#live);
  }

  async showMore(list: unknown): Promise<void> {
    const { maxRows, extraPages } = this.#viewOptions;
    if (this.#clusters.remote !== undefined && (list === 'topics' || list === 'groups'))
      await this.#updateViewOptions({ extraPages: { ...extraPages, [list]: extraPages[list] + 1 } });
    else await this.#updateViewOptions({ maxRows: maxRows + topicPageSize });
  }

  dispose(): void {
    this.#abortController.abort();
    this.#polling?.dispose();
    this.#disposables.dispose();
  }

  async #updateViewOptions(change: Partial<TreeViewOptions>): Promise<void> {
    this.#viewOptions = { ...this.#viewOptions, ...change };
    this.#render();
    await this.#live.updateDemand();
  }

  #loadChildren(row: RowHandle): Promise<void> {
    const { id, subject } = row;
    if (id === schemasNodeId || id === `subject ${subject}`) return this.registry.expand(subject);
    return this.#details.loadConfigs(row);
  }

  async #readAcls(): Promise<void> {
    if (this.#live.snapshot !== undefined && this.isVisible) await this.#details.readAcls();
  }

  /** Reloads the data that a poll does not contain. The ACLs are read after the next poll. */
  async #reloadDetails(): Promise<void> {
    // Not awaited, so that an unresponsive registry does not delay topic commands.
    void inBackground(() => this.registry.refresh());
    void this.#findings.refresh();
    await this.#details.reload(this.#clusterPane.handles);
  }

  async #readClients(): Promise<void> {
    if (this.isVisible && (await this.#clients.refresh(this.#clusters.control))) this.#renderIfChanged();
  }

  #pollRegistry(): void {
    const { snapshot } = this.#live;
    this.registry.connect(this.#clusters.current?.registry);
    if (snapshot === undefined || !this.isVisible) return;
    void this.registry.refreshIfNeeded(snapshot.offsets.find(({ topic }) => topic === schemasTopic)?.high);
  }

  /**
   * Retries, because a new topic does not appear in the view immediately. Gives up if the topic does not
   * appear.
   */
  async #revealTopic(topic: string, { expand = false } = {}): Promise<void> {
    const options = { maxAttempts: 5, delayMs: 200, signal: this.#abortController.signal };
    await pollUntil(() => this.#clusterPane.reveal(`topic ${topic}`, { expand }), options);
  }

  #updatePolling(): void {
    const isAnyViewVisible = this.isVisible || this.#groupPane.view.visible;
    if (isAnyViewVisible && this.#polling !== undefined) void this.#live.updateDemand();
    if (isAnyViewVisible === (this.#polling !== undefined)) return;
    this.#polling?.dispose();
    this.#polling = isAnyViewVisible
      ? vscode.Disposable.from(
          this.#live.watch((topics, groups) => this.#getDemand(topics, groups)),
          this.#findings.watch(),
        )
      : undefined;
  }

  #getDemand(topics: readonly TopicInfo[], groups: readonly GroupDetail[]): Demand {
    return getTreeDemand(this.#live.focus, topics, groups, {
      viewOptions: this.#pinnedOptions,
      showsTopics: this.isVisible,
      showsGroups: this.#groupPane.view.visible,
      showsInternal: this.#showInternal,
      showsSchemas: this.registry.snapshot !== undefined,
    });
  }

  /** The check sends requests, so a hidden view skips it. */
  #listDeniedTopics(): readonly string[] {
    const { cluster, focus, deniedTopics } = this.#live;
    if (cluster === undefined || !this.isVisible) return [];
    return focus.listAbsentTopics(cluster.topics).filter((name) => deniedTopics.has(name));
  }

  get #pinnedOptions(): TreeViewOptions {
    return { ...this.#viewOptions, pinned: new Set(this.#live.focus.settings.pinned) };
  }

  /** Lists a topic even if it is outside the focus. */
  #listTopic(topic: string): void {
    void this.#updateViewOptions({ revealed: new Set(this.#viewOptions.revealed).add(topic) });
  }

  /** Renders after an event whose change may be missing from the compared inputs. */
  #render(): void {
    this.#inputs.reset();
    this.#renderIfChanged();
  }

  /** Compares the inputs that have no event of their own, apart from the poll. */
  #renderIfChanged(): void {
    const polled = listPolledInputs(this.#live, this.#clusters, this.#clients.list);
    const inputs = [polled, this.#listDeniedTopics(), this.#programs.revision, this.registry.snapshot];
    if (!this.#inputs.update([...inputs, this.#viewOptions, this.#showInternal])) return;
    const { snapshot } = this.#live;
    if (snapshot !== undefined)
      this.#streamsTopics = findStreamsTopics(snapshot.cluster.topics, snapshot.groups, this.#streamsTopics);
    const getState = lazy(() => this.#createState());
    this.#clusterPane.show(() => clusterTree(getState(), this.#l10n));
    this.#groupPane.show(() => {
      const listCodeGroups = (): readonly string[] => this.#live.focus.listCodeGroups();
      const { rows, description } = groupsTree(getState(), this.#l10n, listCodeGroups);
      this.#groupPane.setDescription(description);
      return rows;
    });
    const { length: value } = this.#findings.state.findings;
    this.#clusterPane.view.badge =
      value === 0 ? undefined : { value, tooltip: problemsText(value, this.#l10n) };
  }

  #createState(): ExplorerState {
    const { snapshot } = this.#live;
    const groups = snapshot?.groups.map((group) => this.#programs.addPrograms(group)) ?? [];
    return {
      status: this.#clusters.local.status,
      remotes: this.#remotes.list,
      currentLocation: this.#remotes.currentLocation,
      remote: this.#clusters.remote,
      snapshot: snapshot && { ...snapshot, groups },
      programs: this.#programs,
      failure: this.#live.failure,
      diagnosis: this.#findings.state,
      showInternal: this.#showInternal,
      streamsTopics: this.#streamsTopics,
      viewOptions: {
        ...this.#pinnedOptions,
        focus: snapshot && this.#live.focus.select(snapshot.cluster.topics, snapshot.groups),
      },
      activities: this.#activities.running,
      deniedTopics: this.#listDeniedTopics(),
      hadBrokerProblem: this.#clusterPane.handles.some(({ id }) => id === expandedBrokersId),
      acls: this.#details.acls,
      clients: this.#clients.list.clients,
      hasSeenApplication: this.#clients.list.hasSeenApplication,
      registry: this.registry.snapshot,
      security: this.#clusters.local.security.settings,
      pendingChanges: this.#clusters.local.project.pending,
      unusedClusterFile: findUnusedClusterFile(),
      configs: (owner) => this.#details.getConfigs(owner),
      usesConvention: (allTopics) => this.#naming.usesConvention(allTopics),
      getNamingWarning: (topic, allTopics) => this.#naming.getWarning(topic, allTopics),
    };
  }
}
