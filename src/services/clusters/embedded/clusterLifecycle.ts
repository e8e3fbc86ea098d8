/** Runs the commands of `lifecycleTable` on the embedded cluster and its saved data, one at a time. */
import { isDeepStrictEqual } from 'node:util';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { errorMessage } from '../../../base/errors.ts';
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { ClusterDataPaths } from './dataPaths.ts';
import type { EmbeddedCluster, StartResult } from './embeddedCluster.ts';
import { isLockedByOtherProcess, requestHandOver } from './handOver.ts';
import type { LifecycleHost, PlanRequest } from './lifecycleHost.ts';
import {
  type LifecycleCommand,
  type LifecycleState,
  type LifecycleStep,
  lifecycleTable,
} from './lifecycleTable.ts';
import type { RunTracker } from './runTracker.ts';
import {
  type DataPlace,
  dataPlaces,
  getDataPlace,
  getPlaceDirectory,
  type SavedData,
  SavedDataStore,
} from './savedDataStore.ts';
import { withFallbackPorts } from './serverOptions.ts';

export interface LaunchOptions {
  /** The options of the run to continue, with the same brokers and ports. */
  readonly previous?: ServerOptions | undefined;
  readonly usesOtherPorts?: boolean;
  readonly restoresStrays?: boolean;
}

interface Launch extends LaunchOptions {
  /** Aborted when the window closes. */
  readonly signal: AbortSignal;
  readonly isRestart: boolean;
  /** The user's choice for the data of the running cluster, if the number of brokers has changed. */
  brokerChoice?: 'keep' | 'delete' | undefined;
}

export class ClusterLifecycle {
  readonly #embedded: EmbeddedCluster;
  readonly #paths: ClusterDataPaths;
  readonly #tracker: RunTracker;
  readonly #host: LifecycleHost;
  readonly #store: SavedDataStore;
  #queue = new TaskQueue();
  #commands = new AbortController();
  #options: ServerOptions | undefined;
  #savedData: readonly SavedData[] = [];
  #hasLostChanges = false;
  #isPreviousRunUnchecked: boolean;

  constructor(embedded: EmbeddedCluster, paths: ClusterDataPaths, tracker: RunTracker, host: LifecycleHost) {
    this.#embedded = embedded;
    this.#paths = paths;
    this.#tracker = tracker;
    this.#host = host;
    this.#isPreviousRunUnchecked = tracker.isMarkedRunning;
    this.#store = new SavedDataStore(paths, (conversion) => embedded.convertData(conversion));
  }

  get state(): LifecycleState {
    const { kind } = this.#embedded.state;
    if (kind === 'running') return this.#options?.storage === undefined ? 'inMemory' : 'onDisk';
    return kind === 'failed' ? 'failed' : 'stopped';
  }

  /** The options of the last start, with the ports that the brokers have received. */
  get options(): ServerOptions | undefined {
    return this.#options;
  }

  /** The saved data after the last step. */
  get savedData(): readonly SavedData[] {
    return this.#savedData;
  }

  /** True after a cluster in memory has crashed, until it runs again or its data is deleted. */
  get hasLostChanges(): boolean {
    return this.#hasLostChanges;
  }

  /** Like `hasLostChanges`, but also true until `open` has found how the previous run ended. */
  get mayHaveLostChanges(): boolean {
    return this.#hasLostChanges || this.#isPreviousRunUnchecked;
  }

  /** Call this when the running cluster has ended unexpectedly. */
  reportCrash(reason: string): void {
    this.#hasLostChanges = this.#options?.storage === undefined;
    if (this.#hasLostChanges) void this.#tracker.markCrashed();
    void this.#tracker.markEnded();
    // The cluster may have been saved since the start.
    void this.#refreshSavedData().then(() => this.#host.notify({ kind: 'crashed', reason }));
  }

  /** Reads the saved data, and resumes the previous window's cluster. Call this before any command. */
  open(): Promise<void> {
    return this.#enqueue(async (signal) => {
      await this.#refreshSavedData();
      const previous = await this.#tracker.findPrevious();
      this.#isPreviousRunUnchecked = false;
      this.#hasLostChanges = previous.kind === 'lost';
      this.#host.onDidChangeSavedData();
      if (previous.kind === 'lost') this.#host.notify({ kind: 'notSaved' });
      if (previous.kind === 'fresh') await this.#runCommand('start', { previous: previous.options }, signal);
    });
  }

  /**
   * Runs a command after the earlier ones. `close` cancels them instead, because they may wait for a prompt.
   * @throws {Error} if saved data cannot be deleted
   */
  run(command: LifecycleCommand, options: LaunchOptions = {}): Promise<void> {
    if (command === 'close') {
      this.#commands.abort();
      this.#commands = new AbortController();
      this.#queue = new TaskQueue();
    }
    return this.#enqueue((signal) => this.#runCommand(command, options, signal));
  }

  #enqueue(action: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { signal } = this.#commands;
    return this.#queue.run(() => action(signal));
  }

  async #runCommand(command: LifecycleCommand, options: LaunchOptions, signal: AbortSignal): Promise<void> {
    const launch = { ...options, signal, isRestart: this.#embedded.state.kind === 'running' };
    const steps = lifecycleTable[command][this.state];
    // Another window may have changed the data while this one was attached to its cluster.
    if (steps.length === 0) await this.#refreshSavedData();
    const restartsWithData = steps.includes('save') && steps.includes('launch');
    if (restartsWithData && !(await this.#confirmBrokerCount(launch))) return;
    for (const step of steps) {
      if (signal.aborted) return;
      await this.#runStep(step, launch).finally(() => this.#refreshSavedData());
      // Either the last step has started the cluster, or the user has cancelled its stop.
      if (this.#embedded.state.kind === 'running') return;
    }
  }

  /** Prompts while the cluster still runs. Returns false if the user cancels. */
  async #confirmBrokerCount(launch: Launch): Promise<boolean> {
    if (launch.previous !== undefined || this.#options === undefined) return true;
    const runningCount = this.#options.ports.length;
    const configuredCount = await this.#host.readConfiguredBrokerCount();
    if (launch.signal.aborted) return false;
    if (configuredCount === undefined || configuredCount === runningCount) return true;
    launch.brokerChoice = await this.#host.chooseBrokerCount(runningCount, configuredCount);
    return launch.brokerChoice !== undefined;
  }

  async #refreshSavedData(): Promise<void> {
    this.#savedData = await this.#store.list();
    this.#host.onDidChangeSavedData();
  }

  async #runStep(step: LifecycleStep, launch: Launch): Promise<void> {
    switch (step) {
      case 'launch':
        return await this.#launch(launch).catch((error: unknown) => {
          if (!launch.signal.aborted) this.#host.notify({ kind: 'startFailed', reason: errorMessage(error) });
        });
      case 'save':
        return await this.#save(launch.signal);
      case 'suspend':
        return await this.#embedded.stop(true);
      case 'deleteSaved':
        for (const place of dataPlaces) await this.#store.delete(place);
        this.#hasLostChanges = false;
        // The saved data may have caused the last failure.
        return await this.#runStep('dismiss', launch);
      case 'discard':
      case 'dismiss':
        await this.#embedded.stop();
        return await this.#tracker.markEnded();
    }
  }

  async #save(signal: AbortSignal): Promise<void> {
    try {
      await this.#embedded.saveAllAndStop();
    } catch (error) {
      // The window is closing, or the worker has exited, which the state of the cluster reports.
      if (signal.aborted || this.#embedded.state.kind !== 'running') return;
      if (!(await this.#host.confirmPartialSave(errorMessage(error)))) return;
      await this.#embedded.stop(true);
      // The disk may have no space for the pin. The save is usable without it.
      await this.#store.pin().catch(() => {});
    }
    await this.#tracker.markEnded();
  }

  async #launch(launch: Launch): Promise<void> {
    for (const place of dataPlaces) {
      const bootstrapServers = await requestHandOver(getPlaceDirectory(this.#paths, place));
      launch.signal.throwIfAborted();
      if (bootstrapServers.length === 0) continue;
      this.#hasLostChanges = false;
      return await this.#host.attach(bootstrapServers, place);
    }
    const place = await this.#placeData(launch);
    if (place === undefined) return;
    // The view shows the new place while the start prompts.
    await this.#refreshSavedData();
    await this.#start({ place, previous: launch.previous }, launch);
    if (this.#embedded.state.kind !== 'running') return;
    // After a failure the file stays in place, and the next start tries again.
    await this.#rescueDisplacedSave().catch(() => {});
  }

  /** Moves the saved data to the configured place. Returns its place, or undefined if the user cancels. */
  async #placeData(launch: Launch): Promise<DataPlace | undefined> {
    const { previous, signal } = launch;
    const target = this.#host.readConfiguredPlace();
    // A reload does not prompt for data that an earlier version has left in the other place.
    if (previous !== undefined && getDataPlace(previous) === target) return target;
    await this.#refreshSavedData();
    const { savedData } = this;
    const configured = savedData.find(({ place }) => place === target);
    const other = savedData.find(({ place }) => place !== target);
    if (other === undefined) return target;
    let chosen = configured === undefined ? other.place : await this.#host.chooseData(configured, other);
    if (chosen === undefined) return undefined;
    // The permission to delete one cluster does not apply to the other one.
    if (chosen !== (this.#options && getDataPlace(this.#options))) launch.brokerChoice = undefined;
    try {
      await this.#requireUnlocked(signal);
      await this.#rescueDisplacedSave();
      if (configured !== undefined) {
        const names = await this.#store.moveToSnapshots(chosen === target ? other.place : target);
        for (const name of names) this.#host.notify({ kind: 'snapshotAdded', name });
      }
      if (chosen === target) return target;
      signal.throwIfAborted();
      await this.#store.copy(other.place, target, this.#host.readConfiguredLimitBytes());
      chosen = target;
      await this.#rescueDisplacedSave();
      await this.#store.delete(other.place);
    } catch (error) {
      signal.throwIfAborted();
      this.#host.notify({ kind: 'notMoved', place: chosen, reason: errorMessage(error) });
    }
    return chosen;
  }

  /** Another window may have started the cluster during a prompt. */
  async #requireUnlocked(signal: AbortSignal): Promise<void> {
    for (const place of dataPlaces)
      if (await isLockedByOtherProcess(getPlaceDirectory(this.#paths, place)))
        throw new Error('Another window or process is using the saved data.');
    signal.throwIfAborted();
  }

  async #rescueDisplacedSave(): Promise<void> {
    const name = await this.#store.rescueDisplacedSave();
    if (name !== undefined) this.#host.notify({ kind: 'snapshotAdded', name });
  }

  async #start(request: PlanRequest, launch: Launch): Promise<void> {
    const planned = await this.#host.plan(request);
    if (planned === undefined) return;
    const candidates = this.#listCandidates(planned, launch);
    if (request.previous === undefined) await this.#tracker.storeConfiguredPorts(planned.ports);
    for (const options of candidates) {
      const result = await this.#host.launch(options, () => this.#startWorker(options, launch));
      launch.signal.throwIfAborted();
      switch (result.kind) {
        case 'running':
          return this.#embedded.enableAutoSave();
        case 'failed':
          return this.#host.notify({ kind: 'startFailed', reason: result.reason });
        case 'otherBrokerCount':
          return await this.#resolveBrokerCount(result.storedCount, options, launch);
        case 'portUnavailable':
          if (options === candidates.at(-1)) await this.#host.showPortConflict(result, options);
      }
    }
  }

  /** Returns the options to try in order, until the ports of one are available. */
  #listCandidates(planned: ServerOptions, launch: Launch): readonly ServerOptions[] {
    const { storage } = planned;
    const options =
      storage === undefined
        ? { ...planned, memoryFile: this.#paths.memoryFile }
        : { ...planned, storage: { ...storage, restoresStrays: launch.restoresStrays === true } };
    if (launch.usesOtherPorts) return withFallbackPorts(options);
    // Applications are connected to the ports that have replaced the configured ones.
    if (
      launch.isRestart &&
      this.#options !== undefined &&
      isDeepStrictEqual(planned.ports, this.#tracker.configuredPorts)
    )
      return [{ ...options, ports: this.#options.ports }];
    return [options];
  }

  async #startWorker(options: ServerOptions, { signal }: Launch): Promise<StartResult> {
    signal.throwIfAborted();
    this.#options = options;
    const hasSavedData = this.#savedData.some(({ place }) => place === getDataPlace(options));
    const crashRecovery = hasSavedData ? this.#tracker.planRecovery() : undefined;
    const result = await this.#embedded.start({ ...options, crashRecovery });
    const { state } = this.#embedded;
    if (state.kind === 'running') {
      this.#hasLostChanges = false;
      this.#options = { ...options, ports: state.nodes.map(({ port }) => port) };
      await this.#tracker.markRunning(this.#options);
      await this.#tracker.markRecovered(hasSavedData);
    }
    return result;
  }

  async #resolveBrokerCount(storedCount: number, options: ServerOptions, launch: Launch): Promise<void> {
    const place = getDataPlace(options);
    const choice =
      launch.brokerChoice ?? (await this.#host.chooseBrokerCount(storedCount, options.ports.length));
    if (choice === undefined) return;
    if (choice === 'keep') return await this.#start({ place, brokerCount: storedCount }, launch);
    await this.#requireUnlocked(launch.signal);
    await this.#store.delete(place);
    await this.#refreshSavedData();
    await this.#start({ place }, launch);
  }
}
