/** The settings, prompts and notifications that `ClusterLifecycle` needs from the editor. */
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { StartResult } from './embeddedCluster.ts';
import type { DataPlace, SavedData } from './savedDataStore.ts';

/** The facts about the saved data that override the settings in one start. */
export interface PlanRequest {
  readonly place: DataPlace;
  /** The options of the run that the cluster continues, with the same brokers and ports. */
  readonly previous?: ServerOptions | undefined;
  readonly brokerCount?: number;
}

export type LifecycleNotice =
  | { readonly kind: 'startFailed'; readonly reason: string }
  | { readonly kind: 'crashed'; readonly reason: string }
  /** A step of a move has failed. No data is lost, and the cluster starts in `place`. */
  | { readonly kind: 'notMoved'; readonly place: DataPlace; readonly reason: string }
  | { readonly kind: 'snapshotAdded'; readonly name: string }
  /** The previous window ended before it had saved its cluster. */
  | { readonly kind: 'notSaved' };

export type UnavailablePort = Extract<StartResult, { readonly kind: 'portUnavailable' }>;

/**
 * Later commands wait for these functions. A prompt must therefore be a modal dialog, and never a
 * notification, which can hide without a response. A prompt returns undefined if the user cancels.
 */
export interface LifecycleHost {
  readConfiguredPlace(): DataPlace;
  /** Returns the limit for the messages in the configured place. */
  readConfiguredLimitBytes(): number;
  /** Unlike `plan`, it never prompts or notifies. Returns undefined if the configuration is invalid. */
  readConfiguredBrokerCount(): Promise<number | undefined>;
  /** Returns undefined if the user cancels, or after it has reported an invalid configuration. */
  plan(request: PlanRequest): Promise<ServerOptions | undefined>;
  /** Calls `start`, and applies the cluster file if the cluster then runs. */
  launch(options: ServerOptions, start: () => Promise<StartResult>): Promise<StartResult>;
  /** Attaches to this workspace's cluster, which another window runs. */
  attach(bootstrapServers: readonly string[], place: DataPlace): Promise<void>;
  showPortConflict(port: UnavailablePort, options: ServerOptions): Promise<void>;
  /** Prompts for the data to continue with. The other data becomes a snapshot. */
  chooseData(configured: SavedData, other: SavedData): Promise<DataPlace | undefined>;
  chooseBrokerCount(storedCount: number, configuredCount: number): Promise<'keep' | 'delete' | undefined>;
  confirmPartialSave(reason: string): Promise<boolean>;
  notify(notice: LifecycleNotice): void;
  onDidChangeSavedData(): void;
}
