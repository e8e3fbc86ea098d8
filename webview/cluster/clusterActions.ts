/** The user's actions in the Cluster view. Each function updates the state and notifies the host. */
import type { BrokerAction } from '../../src/views/dashboard/dashboardProtocol.ts';
import * as comparison from '../comparison/comparisonState.ts';
import { changeQuery } from '../messages/messagesActions.ts';
import { post } from '../page/host.ts';
import { watchLinkedGroup } from '../practice/watchedGroup.ts';
import { openView } from '../state/actions.ts';
import type { ViewModel } from '../state/view.ts';
import * as state from './clusterState.ts';
import type { EventLinkTarget } from './eventTarget.ts';

export const clusterModel: ViewModel = {
  id: 'cluster',
  receive(message) {
    state.receive(message);
    comparison.receive(message);
  },
  saved: state.filter,
  restore(saved) {
    state.filter.value = typeof saved === 'string' ? saved : '';
  },
};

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
export function openEventTarget(target: EventLinkTarget): void {
  if (target.view !== 'groups') changeQuery({ topic: target.topic });
  openView(target.view);
  // Groups follows the selected topic when it opens, so the link's target is set afterwards.
  if (target.view === 'groups') watchLinkedGroup({ group: target.group, topic: '' });
}

/**
 * Switches the section below the broker cards. The host traces requests, lists clients, or updates the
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
