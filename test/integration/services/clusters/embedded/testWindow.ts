/**
 * An editor window for tests of the lifecycle, with scripted prompts. Its brokers run in the test's thread,
 * so that the doubles of the file system apply to them.
 */
import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { ClusterWorker } from '../../../../../src/cluster/server/clusterWorker.ts';
import type { ControlMessage, ServerOptions } from '../../../../../src/cluster/server/control.ts';
import {
  ClusterLifecycle,
  type LaunchOptions,
} from '../../../../../src/services/clusters/embedded/clusterLifecycle.ts';
import {
  type ClusterDataPaths,
  resolveDataPaths,
} from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { EmbeddedCluster } from '../../../../../src/services/clusters/embedded/embeddedCluster.ts';
import type {
  DataPlace,
  LifecycleHost,
  LifecycleNotice,
  PlanRequest,
} from '../../../../../src/services/clusters/embedded/lifecycleHost.ts';
import type { LifecycleCommand } from '../../../../../src/services/clusters/embedded/lifecycleTable.ts';
import { RunTracker } from '../../../../../src/services/clusters/embedded/runTracker.ts';
import type { WorkerLike } from '../../../../../src/services/threads/controlChannel.ts';
import { RawClient } from '../../../../storedData/rawClient.ts';

export class TestWindow {
  readonly paths: ClusterDataPaths;
  readonly settings = { place: 'disk' as DataPlace, hasSelectedDisk: false, brokers: 1, port: 0 };
  /** The responses to the prompts. A missing one cancels. */
  readonly choices: { brokers?: 'keep' | 'delete' } = {};
  workspaceState = new Map<string, unknown>();
  schemaRegistryPort: number | undefined;
  lifecycle: ClusterLifecycle;
  embedded!: EmbeddedCluster;
  #shown: string[] = [];

  constructor(root: string) {
    this.paths = resolveDataPaths(join(root, 'workspace', 'eddy'));
    this.lifecycle = this.#createLifecycle();
  }

  get isRunning(): boolean {
    return this.lifecycle.state === 'temporary' || this.lifecycle.state === 'onDisk';
  }

  get client(): RawClient {
    return new RawClient(this.lifecycle.options?.ports[0] ?? 0);
  }

  /** Returns the prompts, notifications and reported losses of the command. */
  async run(command: LifecycleCommand, options?: LaunchOptions): Promise<readonly string[]> {
    await this.lifecycle.run(command, options);
    return this.#shown.splice(0);
  }

  /** Activates the extension again, after `close`. */
  async open(): Promise<readonly string[]> {
    this.lifecycle = this.#createLifecycle();
    await this.lifecycle.open();
    return this.#shown.splice(0);
  }

  async reload(): Promise<readonly string[]> {
    return [...(await this.run('close')), ...(await this.open())];
  }

  /** Writes a save with one message in `orders`, as version 0.15 did. A snapshot has the same format. */
  async saveAsEarlierVersion(value: string, path = this.paths.oldSaveFile): Promise<void> {
    await this.run('start', { place: 'none' });
    await this.client.createTopic('orders', {});
    await this.client.produce('orders', [value]);
    await this.client.commit('billing', 'orders', 1);
    await this.embedded.manageData({ type: 'saveSnapshot', path });
    await this.run('stop');
  }

  #createLifecycle(): ClusterLifecycle {
    const onLog = (line: string, loss: unknown): void => {
      if (loss !== undefined) this.#shown.push(`lost: ${line}`);
    };
    const tracker = new RunTracker(this.paths, {
      get: <Value>(key: string) => this.workspaceState.get(key) as Value | undefined,
      update: async (key, value) => void this.workspaceState.set(key, value),
    });
    this.embedded = new EmbeddedCluster(createInlineWorker, () => {}, onLog);
    return new ClusterLifecycle(this.embedded, this.paths, tracker, this.#createHost());
  }

  #createHost(): LifecycleHost {
    const show = async <Response>(text: string, response: Response): Promise<Response> => {
      this.#shown.push(text);
      return response;
    };
    return {
      readConfiguredPlace: () => this.settings.place,
      hasSelectedDisk: () => this.settings.hasSelectedDisk,
      checkClusterFile: async () => true,
      readConfiguredBrokerCount: async () => this.settings.brokers,
      plan: async (request) => this.#plan(request),
      launch: (_, start) => start(),
      attach: (servers) => show(`attach ${servers}`, undefined),
      showPortConflict: () => show('port conflict', undefined),
      chooseBrokerCount: (stored, configured) =>
        show(`${stored} or ${configured} brokers`, this.choices.brokers),
      notify: (notice) => void this.#shown.push(formatNotice(notice)),
      onDidChangeSavedData: () => {},
    };
  }

  /** It ignores the previous ports, because a parallel test may have taken them. */
  #plan({ place, previous, brokerCount }: PlanRequest): ServerOptions {
    const length = previous?.ports.length ?? brokerCount ?? this.settings.brokers;
    const options = {
      ports: Array.from({ length }, (_, index) => (index === 0 ? this.settings.port : 0)),
      schemaRegistryPort: this.schemaRegistryPort,
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: length,
      memoryLimitMebibytes: 64,
      configs: { 'offsets.topic.num.partitions': '1' },
      topics: [],
    };
    if (place === 'none') return options;
    return { ...options, storage: { directory: this.paths.dataDirectory, flush: 'os' } };
  }
}

/** Omits the path at the end of a reason. */
function formatNotice(notice: LifecycleNotice): string {
  if (notice.kind === 'snapshotAdded') return `snapshotAdded ${notice.name}`;
  if (notice.kind === 'snapshotFailed') return `snapshotFailed ${notice.directory}`;
  const text = `${notice.kind} ${notice.reason.replace(/ \(.*\)$/, '')}`;
  return notice.isStorageError ? `${text} [temporary]` : text;
}

export function createInlineWorker(): WorkerLike {
  const events = new EventEmitter();
  const worker = new ClusterWorker((event) => events.emit('message', event));
  return Object.assign(events, {
    postMessage: (message: unknown) => worker.receive(message as ControlMessage),
    terminate: async () => 0,
  });
}
