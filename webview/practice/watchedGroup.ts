/** The watched consumer group. The Groups view shows it, and practice consumers join it. */
import { signal } from '@preact/signals-core';
import type {
  GroupFailure,
  GroupTopicSnapshot,
  LagPoint,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';
import { createClusterSignal } from '../state.ts';

export interface LiveGroup {
  readonly snapshot: GroupTopicSnapshot;
  readonly points: readonly LagPoint[];
}

export const watch = signal<WatchTarget>({ group: '', topic: '' });
/**
 * The latest snapshot with all chart points. null if there is nothing to show, and undefined until the host
 * has responded.
 */
export const live = signal<LiveGroup | null | undefined>(undefined);
/** The reason why an existing group cannot be shown. */
export const failure = signal<GroupFailure | undefined>(undefined);
/** The snapshot that is shown while updates are paused. */
export const pausedGroup = createClusterSignal<LiveGroup>();

/** Watches another group or topic. An empty topic selects the first one that the group reads. */
export function watchGroup(target: WatchTarget): void {
  watch.value = target;
  pausedGroup.value = null;
  if (live.value?.snapshot.group !== target.group) {
    live.value = undefined;
    failure.value = undefined;
  }
  post({ type: 'watch', watch: target });
}
