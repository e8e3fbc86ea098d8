/** The user's actions in the Cluster view. Each function updates the state and notifies the host. */
import { computed } from '@preact/signals-core';
import type { BrokerAction, WatchTarget } from '../../src/views/dashboard/dashboardProtocol.ts';
import * as comparison from '../comparison/comparisonState.ts';
import { changeQuery } from '../messages/messagesActions.ts';
import { post } from '../page/host.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { watchLinkedGroup } from '../practice/watchedGroup.ts';
import { openView } from '../state/actions.ts';
import type { ViewModel } from '../state/view.ts';
import * as state from './clusterState.ts';
import type { EventLinkTarget } from './eventTarget.ts';
import {
  changeTarget,
  chooseTopic,
  followedTopic,
  followSelection,
  followTopic,
  target,
} from './pictureTarget.ts';

export const clusterModel: ViewModel = {
  id: 'cluster',
  receive(message) {
    state.receive(message);
    comparison.receive(message);
    followSelection(message);
    // A link to a topic needs the picture.
    if (message.type === 'show' && message.view === 'cluster' && message.topic !== undefined) unfoldPicture();
    if (message.type === 'treeSelection' && message.row.topic !== undefined) scrollToPicture();
  },
  start: () => post({ type: 'selectPicture', target: target.value }),
  topic: { get: () => '', open: followTopic },
  saved: computed(() => ({
    ...target.value,
    followedTopic: followedTopic.value,
    filter: state.filter.value,
    isFolded: state.timelineDisplay.value === 'folded',
  })),
  restore(saved) {
    const fields = asFields(saved);
    // Releases up to 0.10.0 saved only the filter.
    state.filter.value = stringOr(fields.filter ?? saved, '');
    state.timelineDisplay.value = fields.isFolded === true ? 'folded' : 'picture';
    followedTopic.value = stringOr(fields.followedTopic, '');
    const partition = Number.isInteger(fields.partition) ? Number(fields.partition) : 0;
    target.value = { topic: stringOr(fields.topic, ''), group: stringOr(fields.group, ''), partition };
  },
};

/** Opens the Cluster view with the picture of a topic and a group. */
export function openPicture({ topic, group }: WatchTarget): void {
  chooseTopic(topic);
  changeTarget({ group });
  openView('cluster');
  unfoldPicture();
}

function unfoldPicture(): void {
  showSection('timeline');
  revealPicture();
}

export function revealPicture(): void {
  state.getDisplay().value = 'picture';
  scrollToPicture();
}

/** In a narrow window, the picture scrolls away with the timeline. */
function scrollToPicture(): void {
  document.querySelector('.cluster-view')?.scrollTo({ top: 0 });
}

export function openPartition(topic: string, partition: number): void {
  changeQuery({ topic, partitions: [partition], from: { kind: 'tail' } });
  chooseTopic(topic);
  openView('messages');
}

export function openGroup(watch: WatchTarget): void {
  openView('groups');
  // Groups follows the selected topic when it opens, so the link's target is set afterwards.
  watchLinkedGroup(watch);
}

export function runBrokerAction(request: BrokerAction): void {
  state.openMenuBroker.value = null;
  post({ type: 'brokerAction', request });
}

/** Makes the host prompt for a request fault and inject it. */
export function chooseFault(broker: number): void {
  state.openMenuBroker.value = null;
  post({ type: 'chooseFault', broker });
}

/** The host prompts for confirmation before it aborts the transaction. */
export function abortTransaction(transactionalId: string): void {
  post({ type: 'abortTransaction', transactionalId });
}

export function exportEvents(what: 'timeline' | 'requests'): void {
  post({ type: 'exportEvents', what });
}

/** Opens the topic or group that an event refers to. */
export function openEventTarget(link: EventLinkTarget): void {
  if (link.view === 'groups') {
    openGroup({ group: link.group, topic: '' });
    return;
  }
  changeQuery({ topic: link.topic });
  openView(link.view);
}

/**
 * Switches the section below the picture. The host traces requests, lists clients, or updates the
 * ZooKeeper comparison only while the corresponding section is visible.
 */
export function showSection(section: typeof state.section.value): void {
  state.selectedSection.value = section;
  post({ type: 'traceRequests', on: section === 'requests' });
  post({ type: 'watchClients', on: section === 'clients' });
  comparison.setVisible(section === 'zookeeper');
}

/** Pauses or resumes the list. */
export function togglePause(): void {
  state.pausedLists.value =
    state.pausedLists.value === null
      ? { events: state.events.value, restarts: state.restarts.value, requests: state.requests.value }
      : null;
}
