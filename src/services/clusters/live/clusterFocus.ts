/** The focus on the selected cluster: the names in the workspace, plus the stored pins and patterns. */

import { isDeepStrictEqual } from 'node:util';
import { emptyModel, type WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import type { Disposable } from '../../../base/async/disposable.ts';
import { Emitter } from '../../../base/async/emitter.ts';
import { isObject } from '../../../base/json/isObject.ts';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';
import type { PolledGroup } from './clusterSnapshot.ts';
import type { Demand } from './demand.ts';
import { GroupFolding } from './groupFolding.ts';
import {
  type FocusSelection,
  type FocusSettings,
  selectFocus,
  toWorkspaceFocus,
  type WorkspaceFocus,
} from './selectFocus.ts';

export interface FocusSources {
  readonly store: UntypedStorage;
  readonly index: {
    readonly model: WorkspaceModel;
    readonly status?: 'read' | 'reading' | 'unavailable';
    onDidChange(listener: () => void): Disposable;
  };
  /** Starts a scan if the index needs one. */
  startScan(): void;
  /** Returns the ID of the selected cluster's profile. */
  getProfileId(): string;
}

/** Up to version 0.3, all clusters shared these pins. They are the initial pins of each cluster. */
const sharedPinsKey = 'eddy.explorer.pinned';

export class ClusterFocus {
  readonly #isRemote: () => boolean;
  readonly #sources: FocusSources;
  readonly #changed = new Emitter();
  readonly #subscription: Disposable;
  /** Undefined until a remote cluster or a stopped group needs it. */
  #workspace: WorkspaceFocus | undefined;
  #folding: GroupFolding | undefined;
  #needsCodeGroups = false;

  /** Fires when the pins, the patterns or the names in the code have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(isRemote: () => boolean, sources: FocusSources = createMemorySources()) {
    this.#isRemote = isRemote;
    this.#sources = sources;
    this.#subscription = sources.index.onDidChange(() => {
      const previous = this.#workspace;
      this.#workspace = undefined;
      const isInUse = isRemote() || this.#needsCodeGroups;
      if (previous === undefined || !isInUse) return;
      if (isDeepStrictEqual(previous, this.#getWorkspace())) return;
      this.#folding = undefined;
      this.#changed.fire();
    });
  }

  get settings(): FocusSettings {
    const { store } = this.#sources;
    const stored = store.get(this.#key);
    if (!isObject(stored)) return { pinned: toNames(store.get(sharedPinsKey)), patterns: [] };
    return { pinned: toNames(stored.pinned), patterns: toNames(stored.patterns) };
  }

  /** True until the first scan has ended. The groups that the code names are unknown until then. */
  get isReadingCode(): boolean {
    return this.#sources.index.status === 'reading';
  }

  /** Returns undefined for a local cluster, which is always shown and read in full. */
  select(topics: readonly TopicInfo[], groups: readonly GroupDetail[]): FocusSelection | undefined {
    if (!this.#isRemote()) return undefined;
    return selectFocus(topics, groups, this.settings, this.#getWorkspace());
  }

  /** Marks the stopped temporary groups that the code does not name. */
  markFolded(groups: readonly PolledGroup[]): readonly PolledGroup[] {
    this.#folding ??= new GroupFolding(() => this.listCodeGroups());
    return this.#folding.mark(groups);
  }

  /** Returns the demand of a view that shows the focus, and starts to read the code. */
  getDemand(topics: readonly TopicInfo[], groups: readonly GroupDetail[]): Demand {
    const focus = this.select(topics, groups);
    if (focus === undefined) return {};
    this.#sources.startScan();
    // Another team's reader is not opened, because its other topics are outside the focus.
    return { openedTopics: [...focus.topics], openedGroups: [...focus.ownGroups], groups: [...focus.groups] };
  }

  /** Returns the topics of the workspace that a remote cluster does not list. */
  listAbsentTopics(topics: readonly TopicInfo[]): readonly string[] {
    if (!this.#isRemote()) return [];
    const listed = new Set(topics.map(({ name }) => name));
    return this.#getWorkspace().topics.filter((name) => name !== '' && !listed.has(name));
  }

  async setPatterns(patterns: readonly string[]): Promise<void> {
    await this.#update({ patterns: [...new Set(patterns)] });
  }

  async setPinned(topics: readonly string[], isPinned: boolean): Promise<void> {
    const others = this.settings.pinned.filter((topic) => !topics.includes(topic));
    await this.#update({ pinned: isPinned ? [...others, ...topics] : others });
  }

  /** Returns the group IDs that are known so far. The first call starts a scan. */
  listCodeGroups(): readonly string[] {
    if (!this.#needsCodeGroups) {
      this.#needsCodeGroups = true;
      this.#sources.startScan();
    }
    return this.#getWorkspace().groups;
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#changed.dispose();
  }

  get #key(): string {
    return `eddy.focus.${this.#sources.getProfileId()}`;
  }

  #getWorkspace(): WorkspaceFocus {
    this.#workspace ??= toWorkspaceFocus(this.#sources.index.model);
    return this.#workspace;
  }

  async #update(change: Partial<FocusSettings>): Promise<void> {
    await this.#sources.store.update(this.#key, { ...this.settings, ...change });
    this.#changed.fire();
  }
}

function toNames(stored: unknown): readonly string[] {
  return Array.isArray(stored) ? stored.filter((name) => typeof name === 'string') : [];
}

/** Returns the sources of a focus that has no workspace and is not persisted. */
export function createMemorySources(): FocusSources {
  const values = new Map<string, unknown>();
  return {
    store: { get: (key) => values.get(key), update: async (key, value) => void values.set(key, value) },
    index: { model: emptyModel, onDidChange: new Emitter().event },
    startScan: () => {},
    getProfileId: () => '',
  };
}
