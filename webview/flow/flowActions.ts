/** The user's actions in the Flow view. Each function updates the state and notifies the host. */

import { computed } from '@preact/signals-core';
import type { FlowNode, ServiceNode } from '../../src/views/dashboard/dashboardProtocol.ts';
import { changeQuery } from '../messages/messagesActions.ts';
import { post } from '../page/host.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { watchLinkedGroup } from '../practice/watchedGroup.ts';
import { changeTopic } from '../publish/publishActions.ts';
import { openView } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import type { ViewModel } from '../state/view.ts';
import * as state from './flowState.ts';

/** The limit of a `flowCreateTopics` request. */
const maxCreatedTopics = 1_000;

export const flowModel: ViewModel = {
  id: 'flow',
  receive: state.receive,
  saved: computed(() => ({
    filter: state.flowFilter.value,
    table: state.selectedTable.value,
    prefersTables: state.prefersTables.value,
  })),
  debouncesSave: true,
  restore(saved) {
    const { filter, table, prefersTables } = asFields(saved);
    state.prefersTables.value = prefersTables === true;
    state.flowFilter.value = stringOr(filter, '');
    state.selectedTable.value = state.flowTables.find((id) => id === table);
  },
};

export function toggleTables(): void {
  state.prefersTables.value = !state.prefersTables.value;
}

export function openMessages(topic: string): void {
  frame.selectedTopic.value = topic;
  changeQuery({ topic });
  openView('messages');
}

export function openPublish(topic: string): void {
  frame.selectedTopic.value = topic;
  changeTopic(topic);
  openView('publish');
}

/** Without a topic, Groups shows the whole group. */
export function openGroup(group: string, topic: string | undefined): void {
  if (topic !== undefined) frame.selectedTopic.value = topic;
  // The view follows the selected topic when it opens, so the link's target is set afterwards.
  openView('groups');
  watchLinkedGroup({ group, topic: topic ?? '' });
}

/** Returns true if the service is in the code, and the host can open it. */
export function canOpenCode(service: ServiceNode): boolean {
  return service.origin === 'code' && frame.hostCan('openCode');
}

/** `service` is the ID of a node. A topic or group selects the listener or publisher within the service. */
export function openCode(service: string, topic?: string, group?: string): void {
  post({ type: 'flowOpenCode', service, topic, group });
}

/** `index` selects one of the service's unresolved uses. */
export function openUnresolved(service: string, index?: number): void {
  post({ type: 'flowOpenUnresolved', service, index });
}

/** Without a group, the host prompts for one of the node's groups and clients. */
export function assignToService(service: string, group?: string): void {
  post({ type: 'flowAssign', service, group });
}

export function canAssign({ origin, isEddy, groups, clients }: ServiceNode): boolean {
  if (origin === 'connector') return false;
  return state.flow.value?.code === 'read' && !isEddy && groups.length + clients.length > 0;
}

/** `item` is the ID of a node or an edge. The host prompts for the statements that are incorrect. */
export function markAsFalse(item: string): void {
  post({ type: 'flowDeny', item, includesInferred: state.showsInferred.value });
}

export function canMarkAsFalse({ id }: Pick<FlowNode, 'id'>): boolean {
  return state.deniableIds.value.has(id);
}

export function restoreDenials(): void {
  post({ type: 'flowRestore' });
}

/** Creates the first 1,000 topics. Any others remain missing, and the toolbar offers them again. */
export function createTopics(topics: readonly string[]): void {
  post({ type: 'flowCreateTopics', topics: topics.slice(0, maxCreatedTopics) });
}

export function promptForTopic(): void {
  post({ type: 'promptForTopic' });
}

export function forgetArrows(): void {
  post({ type: 'flowForget' });
}

export function editFocus(): void {
  post({ type: 'flowEditFocus' });
}

export function clearPath(): void {
  state.flowPath.value = null;
  post({ type: 'flowClearPath' });
}

export function startExample(): void {
  post({ type: 'example', action: 'start' });
}

export function setFilter(filter: string): void {
  state.flowFilter.value = filter;
}

export function toggleShowAll(): void {
  state.showsAll.value = !state.showsAll.value;
}

export function toggleInferred(): void {
  state.showsInferred.value = !state.showsInferred.value;
}

export function selectTable(table: state.FlowTableId): void {
  state.selectedTable.value = table;
}

export function showPage(page: number): void {
  state.page.value = page;
}
