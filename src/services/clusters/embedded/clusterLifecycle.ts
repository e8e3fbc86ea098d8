/** Runs the commands of `lifecycleTable` on the embedded cluster and its saved data, one at a time. */
import { isDeepStrictEqual } from 'node:util';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { errorMessage } from '../../../base/errors.ts';
import type { ServerOptions } from '../../../cluster/server/control.ts';
import { type ClusterDataPaths, listDataDirectories } from './dataPaths.ts';
import type { ClusterFailure, EmbeddedCluster, StartResult } from './embeddedCluster.ts';
import { requestHandOver } from './handOver.ts';
import type { DataPlace, LifecycleHost, PlanRequest } from './lifecycleHost.ts';
import {
  type LifecycleCommand,
  type LifecycleState,
  type LifecycleStep,
  lifecycleTable,
} from './lifecycleTable.ts';
import { convertOldSave } from './oldSave/convertOldSave.ts';
import type { RunTracker } from './runTracker.ts';
import { deleteSavedData, readSavedData, type SavedData } from './savedData.ts';
import { withFallbackPorts } from './serverOptions.ts';

export interface LaunchOptions {
  /** The options of the run to continue, with the same brokers and ports. */
  readonly previous?: ServerOptions | undefined;
  readonly usesOtherPorts?: boolean;
  readonly restoresStrays?: boolean;
  /** Overrides the configured place. */
  readonly place?: DataPlace;
}

interface Launch extends LaunchOptions {
  /** Aborted when the window closes. */
  readonly signal: AbortSignal;
  readonly isRestart: boolean;
  readonly place: DataPlace;
  /** The user's choice for the data of the running cluster, if the number of brokers has changed. */
  brokerChoice?: 'keep' | 'delete' | undefined;
}

export class ClusterLifecycle {
  readonly #embedded: EmbeddedCluster;
  readonly #paths: ClusterDataPaths;
  readonly #tracker: RunTracker;
  readonly #host: LifecycleHost;
  #queue = new TaskQueue();
  #commands = new AbortController();
  #options: ServerOptions | undefined;
  #savedData: SavedData | undefined;

  constructor(embedded: EmbeddedCluster, paths: ClusterDataPaths, tracker: RunTracker, host: LifecycleHost) {
    this.#embedded = embedded;
    this.#paths = paths;
    this.#tracker = tracker;
    this.#host = host;
  }

  get state(): LifecycleState {
    const { kind } = this.#embedded.state;
    if (kind === 'running') return this.#options?.storage === undefined ? 'temporary' : 'onDisk';
    return kind === 'failed' ? 'failed' : 'stopped';
  }

  /** The options of the last start, with the ports that the brokers have received. */
  get options(): ServerOptions | undefined {
    return this.#options;
  }

  /** The saved data after the last step. */
  get savedData(): SavedData | undefined {
    return this.#savedData;
  }

  /** Call this when the running cluster has ended unexpectedly. */
  reportCrash(failure: ClusterFailure): void {
    void this.#tracker.markEnded();
    this.#host.notify({ ...failure, kind: 'crashed' });
  }

  /** Reads the saved data, and resumes the previous window's cluster. Call this before any command. */
  open(): Promise<void> {
    return this.#enqueue(async (signal) => {
      await this.refreshSavedData();
      const previous = await this.#tracker.findPrevious();
      if (previous !== undefined) await this.#runCommand('start', { previous }, signal);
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

  /** Another window can change or delete the data while this one does not run the cluster. */
  async refreshSavedData(): Promise<void> {
    this.#savedData = await readSavedData(this.#paths);
    this.#host.onDidChangeSavedData();
  }

  #enqueue(action: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { signal } = this.#commands;
    return this.#queue.run(() => action(signal));
  }

  async #runCommand(command: LifecycleCommand, options: LaunchOptions, signal: AbortSignal): Promise<void> {
    const place = this.#selectPlace(command, options);
    const launch = { ...options, place, signal, isRestart: this.#embedded.state.kind === 'running' };
    const steps = lifecycleTable[command][this.state];
    if (!launch.isRestart) await this.refreshSavedData();
    const restartsWithData = command === 'restart' && this.state === 'onDisk' && place === 'disk';
    if (restartsWithData && !(await this.#confirmBrokerCount(launch))) return;
    // Only stored data has a copy of the applied file, which can replace a file with errors.
    const needsFile = launch.isRestart && steps.includes('launch') && !restartsWithData;
    if (needsFile && !(await this.#host.checkClusterFile())) return;
    for (const step of steps) {
      if (signal.aborted) return;
      await this.#runStep(step, launch).finally(() => this.refreshSavedData());
    }
  }

  #selectPlace(command: LifecycleCommand, { place, usesOtherPorts }: LaunchOptions): DataPlace {
    // Otherwise, the stored data would appear in a cluster that must be empty.
    if (command === 'discardAndRestart' && this.state === 'temporary') return 'none';
    // Other ports repeat the last start, which may have replaced a failed storage.
    if (usesOtherPorts && this.#options !== undefined && this.#options.storage === undefined) return 'none';
    return place ?? this.#host.readConfiguredPlace();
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

  async #runStep(step: LifecycleStep, launch: Launch): Promise<void> {
    switch (step) {
      case 'launch':
        return await this.#launch(launch).catch((error: unknown) => {
          if (launch.signal.aborted) return;
          // The host and the worker report their own errors, so this one comes from the stored files.
          const isStorageError = launch.place === 'disk';
          this.#host.notify({ kind: 'startFailed', reason: errorMessage(error), isStorageError });
        });
      case 'stop':
        await this.#embedded.stopWhenIdle();
        return await this.#tracker.markEnded();
      case 'suspend':
        return await this.#embedded.stop();
      case 'dismiss':
        await this.#embedded.stop();
        return await this.#tracker.markEnded();
      case 'deleteSaved':
        return await deleteSavedData(this.#paths);
    }
  }

  async #launch(launch: Launch): Promise<void> {
    const { place, previous, signal } = launch;
    if (place === 'none') return await this.#start({ place, previous }, launch);
    for (const directory of listDataDirectories(this.#paths)) {
      const bootstrapServers = await requestHandOver(directory);
      signal.throwIfAborted();
      if (bootstrapServers.length > 0) return await this.#host.attach(bootstrapServers);
    }
    await convertOldSave({
      paths: this.#paths,
      prefersDisk: () => this.#host.hasSelectedDisk(),
      signal,
      copy: (conversion) => this.#embedded.convertData(conversion),
      notify: (notice) => this.#host.notify(notice),
    });
    await this.#start({ place, previous }, launch);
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
          return;
        case 'failed':
          return this.#host.notify({ ...result, kind: 'startFailed' });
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
    const restoresStrays = launch.restoresStrays === true;
    const options = storage === undefined ? planned : { ...planned, storage: { ...storage, restoresStrays } };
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
    const result = await this.#embedded.start(options);
    const { state } = this.#embedded;
    if (state.kind === 'running') {
      this.#options = { ...options, ports: state.nodes.map(({ port }) => port) };
      if (options.storage !== undefined) await this.#tracker.markRunning(this.#options);
    }
    return result;
  }

  async #resolveBrokerCount(storedCount: number, options: ServerOptions, launch: Launch): Promise<void> {
    const { place } = launch;
    const choice =
      launch.brokerChoice ?? (await this.#host.chooseBrokerCount(storedCount, options.ports.length));
    if (choice === undefined) return;
    if (choice === 'keep') return await this.#start({ place, brokerCount: storedCount }, launch);
    launch.signal.throwIfAborted();
    await deleteSavedData(this.#paths);
    await this.refreshSavedData();
    await this.#start({ place }, launch);
  }
}
