/**
 * Joins the code with live and remembered traffic, also while Flow is closed. There is one per window or
 * `eddy ui`. It polls and records only a local Eddy cluster, and sends no request to a remote one.
 */

import { DisposableStore } from '../../../base/async/disposable.ts';
import { Emitter } from '../../../base/async/emitter.ts';
import { Poller } from '../../../base/async/poller.ts';
import { ChangeDetector } from '../../../base/changeDetector.ts';
import { errorMessage } from '../../../base/errors.ts';
import { isStale } from '../../../services/clusters/live/clusterSnapshot.ts';
import { listViewInputs } from '../../../services/clusters/live/listViewInputs.ts';
import type { LiveCluster, WatchedCluster } from '../../../services/clusters/live/liveCluster.ts';
import { buildFlowGraph, observeTraffic } from '../../../services/flow/buildFlowGraph.ts';
import type { FlowGraph } from '../../../services/flow/flowGraph.ts';
import type { FlowCluster, FlowInput } from '../../../services/flow/flowInput.ts';
import { FlowOwners } from '../../../services/flow/flowOwners.ts';
import { mergeObservations, observationIntervalMs } from '../../../services/flow/memory/mergeObservations.ts';
import { type Observation, toArrowKey, toServicePath } from '../../../services/flow/memory/observation.ts';
import { ProgramNames } from '../../../services/flow/programNames.ts';
import { SubscriptionGrace } from '../../../services/flow/subscriptionGrace.ts';
import type { FlowCodeSource } from './flowCode.ts';
import { ObservationStore } from './observationStore.ts';
import { readTraffic } from './readTraffic.ts';
import { toFlowCluster } from './toFlowCluster.ts';

interface LiveFlowDependencies {
  readonly clusters: Pick<WatchedCluster, 'current' | 'remote' | 'onDidChange'>;
  readonly live: Pick<LiveCluster, 'snapshot' | 'cluster' | 'deniedTopics'>;
  readonly flowCode: Pick<FlowCodeSource, 'read' | 'onDidChange'>;
  /** The source of Connect's status. Without it, a stopped connector's group looks like an application's. */
  readonly findings?: { readonly state: Pick<FlowCluster, 'connect'> };
  readonly stateFolder: string;
  warn(message: string): void;
}

interface JoinedFlow {
  readonly inputs: readonly unknown[];
  readonly graph: FlowGraph;
  readonly owners: FlowOwners;
  readonly isInGrace: boolean;
}

const pollIntervalMs = 3_000;

export class LiveFlow {
  readonly #deps: LiveFlowDependencies;
  readonly #store: ObservationStore;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => pollIntervalMs,
  );
  readonly #changed = new Emitter();
  readonly #disposables = new DisposableStore();
  /** The cluster still lists a disconnected publisher, which must not restore its forgotten arrow. */
  readonly #forgottenArrows = new Set<string>();
  /** Undefined unless an application has connected to the local cluster. */
  #traffic: FlowCluster | undefined;
  /** The inputs of the last recording. They are cleared when the code changes. */
  #recorded: readonly unknown[] = [];
  /** The traffic from which `programs` was built. It is cleared when the code changes. */
  #namedTraffic: FlowCluster | undefined;
  readonly #polledInputs = new ChangeDetector();
  #joined: JoinedFlow | undefined;
  #grace = new SubscriptionGrace();
  #isStarted = false;
  #hasWarned = false;

  /** The names of the local cluster's applications. */
  readonly programs = new ProgramNames();
  /** Fires when the local traffic or the observations change. */
  readonly onDidChange = this.#changed.event;

  constructor(dependencies: LiveFlowDependencies) {
    const { clusters, flowCode, stateFolder, warn } = dependencies;
    this.#deps = dependencies;
    this.#store = new ObservationStore(stateFolder, warn);
    this.#disposables.addAll(
      clusters.onDidChange(() => {
        this.#traffic = undefined;
        this.#updatePrograms();
        this.#grace = new SubscriptionGrace();
        this.#changed.fire();
        if (clusters.current !== undefined) this.#start();
      }),
      flowCode.onDidChange(() => {
        this.#recorded = [];
        this.#namedTraffic = undefined;
      }),
    );
    if (clusters.current !== undefined) this.#start();
  }

  /** The observations of all projects. The array is the same until they change. */
  get observations(): readonly Observation[] {
    this.#start();
    return this.#store.observations;
  }

  /** The owners and arrows. The graph has no rates or findings. */
  get graph(): FlowGraph {
    return this.#join().graph;
  }

  get owners(): FlowOwners {
    return this.#join().owners;
  }

  /** True if the last graph hides a missing subscription, which a later poll can show without any change. */
  get isInGrace(): boolean {
    return this.#joined?.isInGrace === true;
  }

  /** Hides the missing subscriptions that are still new. Flow and the lenses share this clock. */
  applyGrace(graph: FlowGraph): FlowGraph {
    return this.#grace.apply(graph, this.#deps.live.snapshot?.at ?? 0);
  }

  /** Returns the observations for the selected cluster. A remote one may use other topic names. */
  recall(): readonly Observation[] {
    const { clusters, live } = this.#deps;
    if (clusters.remote === undefined) return this.observations;
    const topics = new Set(live.cluster?.topics.map(({ name }) => name));
    return this.observations.filter(({ topic }) => topics.has(topic));
  }

  /**
   * Removes the arrows of these observations, with their owners.
   * @throws if the store cannot be written
   */
  async forget(observations: readonly Observation[]): Promise<void> {
    const keys = new Set(observations.map(toArrowKey));
    for (const key of keys) this.#forgottenArrows.add(key);
    await this.#store.update((stored) => stored.filter((observation) => !keys.has(toArrowKey(observation))));
    this.#changed.fire();
  }

  async refresh(): Promise<void> {
    await this.#poller.pollNow();
  }

  dispose(): void {
    // A later read must not start the poller.
    this.#isStarted = true;
    this.#poller.dispose();
    this.#disposables.dispose();
    this.#changed.dispose();
  }

  /** Nothing is read until a cluster is connected or a view needs the observations. */
  #start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    this.#poller.setActive(true);
  }

  #join(): JoinedFlow {
    const { clusters, live, flowCode, findings } = this.#deps;
    // A snapshot is polled only while a view needs it, but the local traffic is always current.
    const isOutdated = this.#traffic !== undefined && isStale({ at: Date.now() }, live.snapshot?.at);
    const snapshot = isOutdated ? undefined : live.snapshot;
    const inputs = [flowCode.read(), this.observations, this.#traffic];
    const hasChanged = this.#polledInputs.update([
      listViewInputs(snapshot),
      findings?.state.connect,
      clusters.remote && live.deniedTopics.listMissing(),
      this.isInGrace ? snapshot?.at : undefined,
    ]);
    if (this.#joined !== undefined && !hasChanged && areSame(inputs, this.#joined.inputs))
      return this.#joined;
    const publishers = clusters.remote === undefined ? (this.#traffic?.publishers ?? []) : undefined;
    const members = this.#traffic?.groups.flatMap(({ processes = [] }) => processes);
    const cluster = snapshot && toFlowCluster(snapshot, publishers, [], this.#getKnownDenials(), members);
    const built = buildFlowGraph(this.#createInput(cluster));
    const graph = this.applyGrace(built);
    const isInGrace = !areSame(built.edges, graph.edges);
    this.#joined = { inputs, graph, owners: new FlowOwners(graph), isInGrace };
    return this.#joined;
  }

  /** Uses only the checks that views have started, because a check sends a request to a remote cluster. */
  #getKnownDenials(): Pick<LiveCluster['deniedTopics'], 'has'> {
    const { clusters, live } = this.#deps;
    if (clusters.remote === undefined) return live.deniedTopics;
    const missing = new Set(live.deniedTopics.listMissing());
    return { has: (name) => (missing.has(name) ? false : undefined) };
  }

  #createInput(cluster: FlowCluster | undefined = this.#traffic): FlowInput {
    const { flowCode, findings } = this.#deps;
    const connect = findings?.state.connect;
    return { ...flowCode.read(), cluster: cluster && { ...cluster, connect }, observations: this.recall() };
  }

  async #poll(): Promise<boolean> {
    const before = [this.#traffic, this.#store.observations];
    await this.#store.reload();
    await this.#updateTraffic();
    this.#updatePrograms();
    try {
      await this.#record();
    } catch (error) {
      if (!this.#hasWarned) this.#deps.warn(`Flow cannot remember the traffic. ${errorMessage(error)}`);
      this.#hasWarned = true;
    }
    if (!areSame(before, [this.#traffic, this.#store.observations])) this.#changed.fire();
    return true;
  }

  async #updateTraffic(): Promise<void> {
    const { clusters } = this.#deps;
    const service = clusters.current?.service;
    if (service === undefined || clusters.remote !== undefined) return;
    // `LiveCluster` reports a cluster that does not respond.
    const traffic = await readTraffic(service).catch(() => undefined);
    if (clusters.current?.service !== service) return;
    if (JSON.stringify(traffic) !== JSON.stringify(this.#traffic)) this.#traffic = traffic;
  }

  #updatePrograms(): void {
    if (this.#traffic === undefined) this.programs.update(undefined);
    else if (this.#traffic !== this.#namedTraffic) this.programs.update(this.#createInput());
    this.#namedTraffic = this.#traffic;
  }

  async #record(): Promise<void> {
    const now = Date.now();
    const inputs = [this.#traffic, Math.floor(now / observationIntervalMs)];
    if (this.#traffic === undefined || areSame(inputs, this.#recorded)) return;
    const { status, services } = this.#deps.flowCode.read();
    if (status !== 'read') return;
    this.#recorded = inputs;
    const live = observeTraffic(this.#createInput()).filter(
      (observation) => observation.isConnected || !this.#forgottenArrows.has(toArrowKey(observation)),
    );
    const folders = new Set(services.map(toServicePath));
    await this.#store.update((stored) => mergeObservations(stored, live, folders, now));
  }
}

function areSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.every((item, index) => item === b[index]);
}
