/** The user's actions in the Groups view. Each function updates the state and notifies the host. */
import { computed } from '@preact/signals-core';
import type {
  DashboardUpdate,
  GroupAction,
  WatchTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { practice, protocol } from '../practice/practiceState.ts';
import * as watched from '../practice/watchedGroup.ts';
import * as frame from '../state/state.ts';
import type { ViewModel } from '../state/view.ts';
import * as state from './groupsState.ts';

export const spans: readonly state.ChartSpan[] = ['auto', '1', '5', '15'];

export const groupsModel: ViewModel = {
  id: 'groups',
  receive: handleMessage,
  start: () => watched.watchGroup(watched.watch.value),
  // Watching a group does not change the topic of the other views.
  topic: { get: () => '', open: openOnTopic },
  saved: computed(() => ({
    ...getSelection(),
    unit: state.unit.value,
    span: state.span.value,
    protocol: protocol.value,
  })),
  restore(saved) {
    const watch = asFields(saved);
    state.followedTopic.value = frame.selectedTopic.value;
    state.unit.value = watch.unit === 'seconds' ? 'seconds' : 'messages';
    state.span.value = spans.find((span) => span === watch.span) ?? 'auto';
    protocol.value = watch.protocol === 'consumer' ? 'consumer' : 'classic';
    watched.watch.value = { group: stringOr(watch.group, ''), topic: stringOr(watch.topic, '') };
  },
};

/** Starts a command on the watched group. */
export function runGroupAction(action: GroupAction): void {
  const { group, topic } = watched.watch.value;
  // The picker shows a group's only topic without selecting it, and a group without commits does not name it.
  const shownTopic = action === 'resetOffsets' ? watched.live.value?.snapshot.topic : undefined;
  post({ type: 'groupAction', action, group, topic: topic || shownTopic || undefined });
}

export function togglePracticeBar(group: string): void {
  state.practiceOpenFor.value = state.practiceOpenFor.value === group ? null : group;
}

export function setUnit(unit: state.LagUnit): void {
  state.unit.value = unit;
}

export function setSpan(value: string): void {
  state.span.value = spans.find((span) => span === value) ?? 'auto';
}

/** Pauses or resumes the display. Sampling continues while it is paused. */
export function togglePause(): void {
  watched.pausedGroup.value = watched.pausedGroup.value === null ? (watched.live.value ?? null) : null;
}

/** Applies a message from the host, then watches the requested group or a default one. */
function handleMessage(message: DashboardUpdate): void {
  state.receive(message);
  if (message.type === 'show' && message.view === 'groups') {
    const { group, topic } = message;
    if (group !== undefined || topic !== undefined) state.followedTopic.value = frame.selectedTopic.value;
    if (group !== undefined) watched.watchLinkedGroup({ group, topic: topic ?? '' });
    else if (topic !== undefined) watched.watchGroup({ group: watched.watch.value.group, topic });
  }
  if (message.type === 'group' && message.group === null) releaseDeletedTopic();
  if (message.type === 'treeSelection') followTree(message.row);
  if (message.type === 'cluster' || message.type === 'practice') {
    selectDefaultGroup();
  }
}

/** Watches the group's other topics if the selected one does not exist. */
function releaseDeletedTopic(): void {
  const { group, topic } = watched.watch.value;
  // The topic of a link can be newer than the page's list, like its group.
  if (topic === '' || group === watched.awaitedGroup.value || watched.failure.value !== undefined) return;
  if (!frame.cluster.value.topics.some(({ name }) => name === topic))
    watched.watchGroup({ group, topic: '' });
}

/** A default group becomes a selection only when the view shows it. */
function getSelection(): WatchTarget {
  if (watched.watch.value === watched.unseenDefault.value) return { group: '', topic: '' };
  return watched.watch.value;
}

/** Chooses the default group again, because an application may have started since the dashboard opened. */
function openOnTopic(topic: string | undefined): void {
  const { defaultGroup } = frame.cluster.value;
  if (watched.watch.value === watched.unseenDefault.value && defaultGroup !== undefined) {
    watched.watchGroup({ group: defaultGroup, topic: '' });
  }
  watched.unseenDefault.value = undefined;
  followTopic(topic);
}

/** Watches a whole group that reads the newly selected topic. Another tab may have chosen it by default. */
function followTopic(topic: string | undefined): void {
  if (topic === state.followedTopic.value) return;
  const reader = findReader(topic);
  if (reader === undefined) return;
  followGroup(topic === watched.watch.value.topic ? reader : { group: reader.group });
}

function followTree(row: Partial<WatchTarget>): void {
  if (row.group !== undefined) followGroup(row);
  else if (frame.view.value === 'groups') followGroup(findReader(row.topic) ?? {});
}

/** Returns a group that reads the topic, preferably the current group. */
function findReader(topic: string | undefined): WatchTarget | undefined {
  const readers = frame.cluster.value.readers?.filter((reader) => reader.topic === topic) ?? [];
  return readers.find(({ group }) => group === watched.watch.value.group) ?? readers[0];
}

/** Watches the group that is selected in the tree. The chart is not reset if it already shows that group. */
function followGroup({ group, topic }: Partial<WatchTarget>): void {
  const current = watched.watch.value;
  if (group === undefined) return;
  watched.unseenDefault.value = undefined;
  state.followedTopic.value = frame.selectedTopic.value;
  if (group === current.group && (topic ?? '') === current.topic) return;
  watched.watchGroup({ group, topic: topic ?? '' });
}

/** If the user has not selected a group, selects the running practice group, or else the default group. */
function selectDefaultGroup(): void {
  const { groups, defaultGroup } = frame.cluster.value;
  if (groups.includes(watched.awaitedGroup.value)) watched.awaitedGroup.value = '';
  if (isStale(watched.watch.value)) {
    watched.watchGroup({ group: '', topic: '' });
  }
  const running = practice.value;
  if (watched.watch.value.group === '' && running.consumers.length > 0) {
    watched.watchGroup({ group: running.group, topic: running.topic });
  } else if (watched.watch.value.group === '' && defaultGroup !== undefined) {
    const target = { group: defaultGroup, topic: '' };
    if (frame.view.value !== 'groups') watched.unseenDefault.value = target;
    watched.watchGroup(target);
  }
}

/** Returns true if neither the group nor the topic exists, as happens after the cluster was recreated. */
function isStale({ group, topic }: WatchTarget): boolean {
  const { status, groups, topics } = frame.cluster.value;
  // Check the topic too, because a group is not listed while its coordinator is down.
  const watchedTopic = topic === '' ? watched.live.value?.snapshot.partitions[0]?.topic : topic;
  return (
    status === 'running' &&
    group !== '' &&
    group !== watched.awaitedGroup.value &&
    !groups.includes(group) &&
    !topics.some((candidate) => candidate.name === watchedTopic)
  );
}
