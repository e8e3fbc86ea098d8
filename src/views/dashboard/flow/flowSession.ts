/**
 * The host side of the Flow view. It joins the code with the snapshots of `LiveCluster` and with the
 * findings, and posts the graph when it changes. While the view is not visible, it sends no request and reads
 * no code.
 */

import {
  type AssignmentTarget,
  describeAssignmentProblems,
} from '../../../analysis/workspace/model/assignment.ts';
import type { Claim } from '../../../analysis/workspace/model/claim.ts';
import { describeScanGap } from '../../../analysis/workspace/model/scanGap.ts';
import type { Disposable } from '../../../base/async/disposable.ts';
import { describeConnectGap } from '../../../client/diagnosis/connect/connectGap.ts';
import { HistoryReader } from '../../../client/history/historyReader.ts';
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../../services/clusters/live/liveFindings.ts';
import { type FocusSelection, remotePageSize } from '../../../services/clusters/live/selectFocus.ts';
import { buildFlowGraph } from '../../../services/flow/buildFlowGraph.ts';
import { listAssignmentTargets } from '../../../services/flow/listAssignmentTargets.ts';
import { listClaims } from '../../../services/flow/listClaims.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { DashboardUpdate, DashboardViewId } from '../dashboardProtocol.ts';
import type { DashboardFrame, SessionConnection, ViewSession } from '../viewSession.ts';
import { createFlowTopics, type TopicCreationDependencies } from './createFlowTopics.ts';
import { DeadLetterWatcher } from './deadLetterWatcher.ts';
import type { FlowCodeSource } from './flowCode.ts';
import type { FlowFocus, FlowGraph, ServiceNode } from './flowProtocol.ts';
import { type FlowRequest, flowRequest } from './flowRequests.ts';
import type { LiveFlow } from './liveFlow.ts';
import { PathTracker } from './pathTracker.ts';
import { PublisherWatcher } from './publisherWatcher.ts';
import { SnapshotFilter } from './snapshotFilter.ts';
import { toFlowCluster } from './toFlowCluster.ts';

export interface FlowDependencies extends TopicCreationDependencies {
  readonly live: Pick<
    LiveCluster,
    | 'snapshot'
    | 'pollCount'
    | 'demandReadCount'
    | 'failure'
    | 'watch'
    | 'updateDemand'
    | 'focus'
    | 'deniedTopics'
  >;
  readonly findings: Pick<LiveFindings, 'state' | 'watch'>;
  readonly flowCode: FlowCodeSource;
  assignToService(targets: readonly AssignmentTarget[]): Promise<void>;
  readonly liveFlow?: Pick<LiveFlow, 'observations' | 'recall' | 'applyGrace' | 'onDidChange'>;
  readonly programs?: ProgramNames;
  forgetObservations?(): Promise<void>;
  denyClaims(claims: readonly Claim[]): Promise<void>;
  restoreDenials(): Promise<void>;
  editFocus(): Promise<void>;
  /** Returns undefined while no cluster is running. */
  connection(): SessionConnection | undefined;
}

type FlowFrame = Pick<
  DashboardFrame,
  'post' | 'postIfChanged' | 'clearActionError' | 'refreshMetadata' | 'now'
>;

/** The number of topics whose messages are counted on an Eddy cluster, even if they are not on screen. */
const maxCountedTopics = 2_000;

export class FlowSession implements ViewSession {
  readonly #frame: FlowFrame;
  readonly #deps: FlowDependencies;
  readonly #publisherWatchers = new WeakMap<SessionConnection, PublisherWatcher>();
  readonly #path = new PathTracker();
  readonly #snapshots = new SnapshotFilter();
  #deadLetters = new DeadLetterWatcher();
  /** The topics and groups that the page has on screen. */
  #shown: Demand = {};
  /** Set while the view is visible. */
  #subscriptions: readonly Disposable[] | undefined;
  /**
   * The last poll that read the demand before the view became visible. Its snapshot may be hours old, or lack
   * the offsets of the dead-letter topics.
   */
  #outdatedPollCount = 0;
  /** The inputs of `#graph`, which are compared by identity. */
  #inputs: readonly unknown[] = [];
  #graph: FlowGraph | undefined;
  /** The last posted message, without its time. */
  #postedJson = '';

  constructor(frame: FlowFrame, dependencies: FlowDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = flowRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  setActiveView(view: DashboardViewId | null): void {
    if (view !== 'flow') {
      for (const subscription of this.#subscriptions ?? []) subscription.dispose();
      this.#subscriptions = undefined;
      return;
    }
    if (this.#subscriptions !== undefined) return;
    const { live, findings, flowCode } = this.#deps;
    this.#outdatedPollCount = live.demandReadCount;
    this.#subscriptions = [
      live.watch((topics, groups) => this.#getDemand(topics, groups)),
      live.deniedTopics.onDidChange(() => this.#update()),
      findings.watch(),
      flowCode.onDidChange(() => this.#update()),
      this.#deps.liveFlow?.onDidChange(() => {
        this.#snapshots.expire();
        this.#update();
      }),
    ].filter((subscription) => subscription !== undefined);
    void this.poll();
  }

  sendInitialState(): void {
    this.#inputs = [];
    this.#postedJson = '';
    this.#update();
  }

  onPost(update: DashboardUpdate): void {
    if (!this.#path.observe(update)) return;
    this.#postPath();
    void this.#readPath();
  }

  reconnect(): void {
    this.#deadLetters = new DeadLetterWatcher();
    this.#path.clear();
    this.sendInitialState();
  }

  onMetadataUpdate(): void {
    this.#update();
  }

  async poll(): Promise<void> {
    if (this.#subscriptions === undefined) return;
    await this.#publisherWatcher?.refresh();
    this.#update();
    await this.#readPath();
  }

  /** Reports the scan's progress, and a cluster that has stopped responding while `poll` waits for it. */
  async pollLocal(): Promise<void> {
    this.#update();
    const progress = this.#subscriptions && this.#deps.flowCode.getProgress();
    if (progress !== undefined) this.#frame.postIfChanged({ type: 'flowScanProgress', ...progress });
  }

  async close(): Promise<void> {
    this.setActiveView(null);
  }

  get #publisherWatcher(): PublisherWatcher | undefined {
    const connection = this.#deps.connection();
    if (connection === undefined) return undefined;
    const watcher = this.#publisherWatchers.get(connection) ?? new PublisherWatcher(connection.service);
    this.#publisherWatchers.set(connection, watcher);
    return watcher;
  }

  /**
   * Builds at most one graph per snapshot, version of the code and set of findings. New publishers wait for
   * the next one.
   */
  #update(): void {
    if (this.#subscriptions === undefined) return;
    const { live, flowCode, l10n } = this.#deps;
    const code = flowCode.read();
    const connection = this.#deps.connection();
    const watcher = this.#publisherWatcher;
    const snapshot = connection && live.snapshot;
    const isFailing = connection !== undefined && live.failure !== undefined;
    // A graph from incomplete data would be replaced within milliseconds, and its nodes would jump.
    const isLoading =
      snapshot === undefined || live.pollCount <= this.#outdatedPollCount || watcher?.state === 'loading';
    if (connection !== undefined && isLoading && !isFailing) return;
    const isStale = isFailing || watcher?.state === 'failed';
    const { findings, connect, connectGaps: [connectGap] = [] } = this.#deps.findings.state;
    const latestDeadLetters = this.#deadLetters.letters;
    const inputs = [
      code,
      connection,
      snapshot && this.#filterSnapshot(snapshot),
      this.#deps.liveFlow?.observations,
      isStale,
      JSON.stringify([findings, connect, connectGap, latestDeadLetters]),
    ];
    if (inputs.every((input, index) => input === this.#inputs[index])) return;
    this.#inputs = inputs;
    const focus = snapshot && live.focus.select(snapshot.cluster.topics, snapshot.groups);
    if (connection && snapshot && !isFailing) void this.#readDeadLetters(connection, snapshot, focus);
    const groups = snapshot?.groups.map((group) => this.#deps.programs?.addPrograms(group) ?? group) ?? [];
    const joined = buildFlowGraph({
      ...code,
      observations: this.#deps.liveFlow?.recall(),
      latestDeadLetters,
      cluster: snapshot && {
        ...toFlowCluster(
          { ...snapshot, groups },
          watcher?.publishers,
          findings,
          live.deniedTopics,
          watcher?.members,
        ),
        readers: watcher?.readers,
        connect,
      },
    });
    const graph = this.#applyGrace(joined);
    this.#graph = graph;
    const canCreateTopics =
      snapshot !== undefined && !isFailing && connection?.service.profile.readOnly !== true;
    const assignmentProblems = describeAssignmentProblems(code, l10n);
    const message = {
      type: 'flow',
      graph: { ...graph, latestDeadLetters },
      code: code.status,
      scanGap: describeScanGap(code.unanalyzedPaths ?? [], l10n),
      canCreateTopics,
      isStale,
      temporaryGroups: groups.filter(({ isFolded }) => isFolded).map(({ groupId }) => groupId),
      codeGroups: code.serviceIds.flatMap(({ groupIds }) => groupIds),
      assignmentProblems,
      denialCount: code.denials?.length ?? 0,
      connectGap: connectGap && describeConnectGap(connectGap, l10n),
      focus: focus && toFlowFocus(focus),
    } as const;
    const json = JSON.stringify(message);
    if (json !== this.#postedJson) this.#frame.post({ ...message, at: snapshot?.at ?? this.#frame.now() });
    this.#postedJson = json;
    this.#postPath();
  }

  #filterSnapshot(snapshot: ClusterSnapshot): ClusterSnapshot | undefined {
    // A partial count of dead letters is repeated after a delay.
    if (this.#deadLetters.letters.some(({ isPartial }) => isPartial)) this.#snapshots.expire();
    const { publishers, members, readers } = this.#publisherWatcher ?? {};
    const { pollCount } = this.#deps.live;
    return this.#snapshots.select({ snapshot, pollCount, clients: [publishers, members, readers] });
  }

  /** The period ends with time alone, so no poll is skipped while a subscription is missing. */
  #applyGrace(graph: FlowGraph): FlowGraph {
    if (graph.edges.some(({ isUnsubscribed }) => isUnsubscribed)) this.#snapshots.expire();
    return this.#deps.liveFlow?.applyGrace(graph) ?? graph;
  }

  async #readDeadLetters(
    { service }: SessionConnection,
    snapshot: ClusterSnapshot,
    focus: FocusSelection | undefined,
  ): Promise<void> {
    const readable = this.#isShared(focus) ? focus?.topics : undefined;
    if (await this.#deadLetters.refresh(service, snapshot, readable)) this.#update();
  }

  async #readPath(): Promise<void> {
    const service = this.#deps.connection()?.service;
    if (this.#subscriptions === undefined || service === undefined) return;
    if (await this.#path.refresh(new HistoryReader(service))) this.#postPath();
  }

  #postPath(): void {
    if (this.#subscriptions === undefined || this.#graph === undefined) return;
    const path = this.#path.find(this.#graph, this.#deps.live.snapshot?.groups ?? []);
    this.#frame.postIfChanged({ type: 'flowPath', path });
  }

  /** Returns false for an Eddy cluster that is shown in full, even if it was added as a remote one. */
  #isShared(focus: FocusSelection | undefined): boolean {
    return focus !== undefined && (focus.isNarrowed || this.#publisherWatcher?.publishers === undefined);
  }

  #getDemand(topics: readonly TopicInfo[], groups: readonly GroupDetail[]): Demand {
    const { focus } = this.#deps.live;
    const ofFocus = focus.getDemand(topics, groups);
    const countsAll = topics.length <= remotePageSize || !this.#isShared(focus.select(topics, groups));
    const counted = countsAll ? this.#selectCountedTopics(topics).map(({ name }) => name) : [];
    // The page also shows missing topics.
    const existing = new Set(topics.map(({ name }) => name));
    const onlyExisting = (names: readonly string[] = []): string[] =>
      names.filter((name) => existing.has(name));
    return {
      ...ofFocus,
      topics: [...onlyExisting(this.#shown.topics), ...counted],
      groups: [...(ofFocus.groups ?? []), ...(this.#shown.groups ?? [])],
      detailedTopics: onlyExisting(this.#shown.detailedTopics),
    };
  }

  /** Above the limit, the topics that a service uses take precedence, with their dead-letter topics. */
  #selectCountedTopics(allTopics: readonly TopicInfo[]): readonly TopicInfo[] {
    const topics = allTopics.filter(({ internal }) => !internal);
    if (topics.length <= maxCountedTopics) return topics;
    const { nodes = [], edges = [] } = this.#graph ?? {};
    const usedIds = new Set(edges.map(({ topic }) => topic));
    const usedNodes = nodes.filter(({ id }) => usedIds.has(id));
    const used = new Set(usedNodes.flatMap((node) => [node, ...node.foldedTopics]).map(({ name }) => name));
    return topics
      .toSorted((a, b) => Number(used.has(b.name)) - Number(used.has(a.name)))
      .slice(0, maxCountedTopics);
  }

  async #handle(request: FlowRequest): Promise<void> {
    switch (request.type) {
      case 'flowCreateTopics':
        return await this.#createTopics(new Set(request.topics));
      case 'flowOpenCode': {
        const service = this.#findService(request.service);
        if (service !== undefined) await this.#deps.flowCode.open(service.parent ?? service.name, request);
        return;
      }
      case 'flowOpenUnresolved': {
        const service = this.#findService(request.service);
        const source = service?.unresolvedUses?.[request.index ?? -1];
        if (service !== undefined)
          await this.#deps.flowCode.open(service.parent ?? service.name, { topic: '', source });
        return;
      }
      case 'flowAssign':
        return await this.#assign(request.service, request.group);
      case 'flowDeny':
        if (this.#graph === undefined) return;
        return await this.#deps.denyClaims(listClaims(this.#graph, request.item, request.includesInferred));
      case 'flowRestore':
        return await this.#deps.restoreDenials();
      case 'flowShown':
        this.#shown = request;
        if (this.#subscriptions !== undefined) await this.#deps.live.updateDemand();
        return;
      case 'flowEditFocus':
        return await this.#deps.editFocus();
      case 'flowForget':
        await this.#deps.forgetObservations?.();
        return this.#update();
      case 'flowClearPath':
        this.#path.clear();
        return this.#postPath();
    }
  }

  async #assign(nodeId: string, group: string | undefined): Promise<void> {
    const node = this.#findService(nodeId);
    if (node === undefined || this.#graph === undefined) return;
    const targets = listAssignmentTargets(node, this.#graph, this.#publisherWatcher?.publishers ?? []);
    await this.#deps.assignToService(
      targets.filter(({ kind, id }) => group === undefined || (kind === 'group' && id === group)),
    );
  }

  #findService(id: string): ServiceNode | undefined {
    return this.#graph?.nodes.filter((node) => node.type === 'service').find((node) => node.id === id);
  }

  /** Creates only topics that the graph shows as missing. */
  async #createTopics(requested: ReadonlySet<string>): Promise<void> {
    const service = this.#deps.connection()?.service;
    const { snapshot } = this.#deps.live;
    if (service === undefined || snapshot === undefined) return;
    const names = (this.#graph?.nodes ?? [])
      .filter(({ state, name }) => state === 'missing' && requested.has(name))
      .map(({ name }) => name);
    this.#frame.clearActionError();
    try {
      await createFlowTopics(names, service, snapshot.cluster, this.#deps);
    } finally {
      await this.#frame.refreshMetadata();
    }
  }
}

function toFlowFocus(focus: FocusSelection): FlowFocus {
  const { isNarrowed, topics, groups, outsideTopicCount, outsideGroupCount } = focus;
  return { isNarrowed, topics: [...topics], groups: [...groups], outsideTopicCount, outsideGroupCount };
}
