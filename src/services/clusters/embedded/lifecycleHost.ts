/** The settings, prompts and notifications that `ClusterLifecycle` needs from the editor. */
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { StartResult } from './embeddedCluster.ts';

/** `none` is a temporary cluster, which leaves the stored data alone. */
export type DataPlace = 'disk' | 'none';

/** The facts about the saved data that override the settings in one start. */
export interface PlanRequest {
  readonly place: DataPlace;
  /** The options of the run that the cluster continues, with the same brokers and ports. */
  readonly previous?: ServerOptions | undefined;
  readonly brokerCount?: number;
}

export type LifecycleNotice =
  | { readonly kind: 'startFailed' | 'crashed'; readonly reason: string; readonly isStorageError?: boolean }
  | { readonly kind: 'snapshotAdded'; readonly name: string }
  | { readonly kind: 'snapshotFailed'; readonly directory: string; readonly reason: string };

export type UnavailablePort = Extract<StartResult, { readonly kind: 'portUnavailable' }>;

/**
 * Later commands wait for these functions. A prompt must therefore be a modal dialog, and never a
 * notification, which can hide without a response. A prompt returns undefined if the user cancels.
 */
export interface LifecycleHost {
  readConfiguredPlace(): DataPlace;
  /** Returns true if the user has selected the disk explicitly, which versions up to 0.15 required. */
  hasSelectedDisk(): boolean;
  /** Unlike `plan`, it never prompts or notifies. Returns undefined if the configuration is invalid. */
  readConfiguredBrokerCount(): Promise<number | undefined>;
  /** Returns false after notifying the user that a start would reject the cluster file. */
  checkClusterFile(): Promise<boolean>;
  /** Returns undefined if the user cancels, or after it has reported an invalid configuration. */
  plan(request: PlanRequest): Promise<ServerOptions | undefined>;
  /** Calls `start`, and applies the cluster file if the cluster then runs. */
  launch(options: ServerOptions, start: () => Promise<StartResult>): Promise<StartResult>;
  /** Attaches to this workspace's cluster, which another window runs. */
  attach(bootstrapServers: readonly string[]): Promise<void>;
  showPortConflict(port: UnavailablePort, options: ServerOptions): Promise<void>;
  chooseBrokerCount(storedCount: number, configuredCount: number): Promise<'keep' | 'delete' | undefined>;
  notify(notice: LifecycleNotice): void;
  onDidChangeSavedData(): void;
}
