/**
 * What a person can do in the Cluster view: each function changes the state and tells the host. It renders
 * nothing.
 */
import type { BrokerAction } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import * as comparison from '../comparison/comparisonState.ts';
import { post } from '../host.ts';
import { changeQuery } from '../messages/recordsActions.ts';
import { watchGroup } from '../practice/watchedGroup.ts';
import type { ViewModel } from '../view.ts';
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
  post({ type: 'drill', request });
}

/** The host asks what is to fail, and how. */
export function chooseFault(broker: number): void {
  state.openMenuBroker.value = null;
  post({ type: 'chooseFault', broker });
}

/** The host asks first. */
export function abortTransaction(transactionalId: string): void {
  post({ type: 'abortTransaction', transactionalId });
}

export function exportEvents(what: 'timeline' | 'requests'): void {
  post({ type: 'exportEvents', what });
}

/** Shows the topic or the group that an event is about. */
export function openEventTarget(target: EventLinkTarget): void {
  if (target.view === 'groups') watchGroup({ group: target.group, topic: '' });
  else changeQuery({ topic: target.topic });
  openView(target.view);
}

/** Requests are told, and faults compared, only while somebody looks at that. */
export function showSection(section: typeof state.section.value): void {
  state.section.value = section;
  state.pausedLists.value = null;
  post({ type: 'traceRequests', on: section === 'requests' });
  comparison.setVisible(section === 'zookeeper');
}

/** Holds the list still, or lets it go on. */
export function togglePause(): void {
  state.pausedLists.value =
    state.pausedLists.value === null ? { events: state.events.value, requests: state.requests.value } : null;
}
