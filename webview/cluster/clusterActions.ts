/**
 * What a person can do in the Cluster view: each function changes the state and tells the host. It renders
 * nothing.
 */
import type { BrokerAction } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import * as comparison from '../comparison/comparisonState.ts';
import { post } from '../host.ts';
import { read } from '../messages/recordsActions.ts';
import { watchGroup } from '../practice/watchedGroup.ts';
import type { ViewModel } from '../view.ts';
import * as state from './clusterState.ts';
import type { EventTarget } from './eventTarget.ts';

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

export function drill(request: BrokerAction): void {
  state.menuOf.value = null;
  post({ type: 'drill', request });
}

/** The host asks what is to fail, and how. */
export function chooseFault(broker: number): void {
  state.menuOf.value = null;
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
export function goTo(target: EventTarget): void {
  if (target.view === 'groups') watchGroup({ group: target.group, topic: '' });
  else read({ topic: target.topic });
  openView(target.view);
}

/** Requests are told, and faults compared, only while somebody looks at that. */
export function show(what: typeof state.shows.value): void {
  state.shows.value = what;
  state.held.value = null;
  post({ type: 'traceRequests', on: what === 'requests' });
  comparison.attend(what === 'zookeeper');
}

/** Holds the list still, or lets it go on. */
export function toggleHold(): void {
  state.held.value =
    state.held.value === null ? { events: state.events.value, requests: state.requests.value } : null;
}
