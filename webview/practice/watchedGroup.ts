/** The watched consumer group. The Groups view shows it, and practice consumers join it. */

import type {
  GroupFailure,
  GroupTopicSnapshot,
  LagPoint,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { clusterLifetime, createActionLifetime, pageLifetime } from '../page/lifetime.ts';
import { cluster } from '../state/state.ts';

export interface LiveGroup {
  readonly snapshot: GroupTopicSnapshot;
  readonly points: readonly LagPoint[];
}

export const watch = pageLifetime.signal<WatchTarget>({ group: '', topic: '' });
/** The default group that was selected while another view was open. The user has not seen it yet. */
export const unseenDefault = pageLifetime.signal<WatchTarget | undefined>(undefined);
/** The group of a link, until the cluster lists it. The page's list can be older than the group. */
export const awaitedGroup = clusterLifetime.variable('');
const groupLifetime = createActionLifetime(clusterLifetime, () => watch.value.group);
const watchLifetime = createActionLifetime(groupLifetime, () => watch.value);
/**
 * The latest snapshot with all chart points. null if there is nothing to show, and undefined until the host
 * has responded.
 */
export const live = groupLifetime.signal<LiveGroup | null | undefined>(undefined);
/** The reason why an existing group cannot be shown. */
export const failure = groupLifetime.signal<GroupFailure | undefined>(undefined);
/** The snapshot that is shown while updates are paused. */
export const pausedGroup = watchLifetime.signal<LiveGroup | null>(null);

/** Watches another group or topic. An empty topic selects all topics that the group reads. */
export function watchGroup(target: WatchTarget): void {
  watch.value = target;
  post({ type: 'watch', watch: target });
}

/** Watches the group that a link or a command names. No default replaces it before the cluster lists it. */
export function watchLinkedGroup(target: WatchTarget): void {
  if (!cluster.value.groups.includes(target.group)) awaitedGroup.value = target.group;
  watchGroup(target);
}
