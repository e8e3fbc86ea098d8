/** Assigns each subscription to a service of the workspace, or to a node with the group's own name. */

import { addTo } from '../../base/collections/multimap.ts';
import { exampleGroup } from '../../base/kafka/eddyIds.ts';
import { isEddyClientId, removeNestJsPostfix } from '../../cluster/diagnosis/clientFamily.ts';
import { removeFailureSuffix } from '../../formats/naming/derivedTopics.ts';
import type { CodeIndex, CodeService } from './codeIndex.ts';
import type { ConnectorIndex } from './connectorIndex.ts';
import { selectOwner } from './evidence.ts';
import type { FlowGroup } from './flowInput.ts';
import { findDeclaringClient } from './matchPublishers.ts';
import { findOnly, findSimilarName, isToolId, type Owner, selectDeclaring, toOwner } from './owner.ts';
import { listProcesses, type Subscription } from './subscriptions.ts';

/** Keeps the order of the subscriptions. */
export function matchGroups(
  code: CodeIndex,
  connectors: ConnectorIndex,
  subscriptions: readonly Subscription[],
): ReadonlyMap<Subscription, Owner> {
  const byGroup = Map.groupBy(subscriptions, (subscription) => subscription.group);
  const owners = new Map<Subscription, Owner>();
  /** The groups that no ID assigns, by the only service that reads their topics. */
  const candidates = new Map<CodeService, Subscription[][]>();
  for (const [group, own] of byGroup) {
    const declaring = findDeclaringServices(code, group);
    const clientIds = group.members.map(({ clientId }) => clientId).sort();
    const seenIds = [
      { kind: 'group', id: group.groupId } as const,
      ...clientIds.map((id) => ({ kind: 'client', id }) as const),
    ];
    const connector = connectors.findByGroup(group);
    const mayInfer =
      connector === undefined && declaring.length === 0 && !isEddyGroup(group) && !isToolId(group.groupId);
    const users = own.flatMap(({ topic = '' }) => code.findPossibleUsers(topic, 'reads'));
    const similar = mayInfer ? findSimilarName(code, group.groupId, [...new Set(users)]) : undefined;
    for (const subscription of own) {
      const declared = selectDeclaring(declaring, code.findUsers(subscription.topic ?? '', 'reads'), seenIds);
      const target = { kind: 'group', id: group.groupId, topic: subscription.topic } as const;
      const assigned = code.findAssigned(target);
      const remembered = code.findRemembered(target, listProcesses(subscription));
      // The last member of a group that several services share has not read all of its topics.
      const isAmbiguous = group.members.length === 0 && declaring.length > 1;
      const process = isAmbiguous ? undefined : code.findRunning(listProcesses(subscription));
      owners.set(
        subscription,
        selectOwner({ assigned, connector, process, remembered, declared, similar }) ?? toGroupOwner(group),
      );
    }
    const unmatched = own.filter((subscription) => owners.get(subscription)?.service === undefined);
    const reader = mayInfer && unmatched.length > 0 ? findOnlyReader(code, unmatched) : undefined;
    if (reader !== undefined) addTo(candidates, reader, unmatched);
  }
  inferFromTopics(candidates, owners);
  return owners;
}

/** A service is assumed to read a topic in one group. A second group makes both ambiguous. */
function inferFromTopics(
  candidates: ReadonlyMap<CodeService, readonly (readonly Subscription[])[]>,
  owners: Map<Subscription, Owner>,
): void {
  const matchedTopics = new Map<CodeService, (string | undefined)[]>();
  for (const [{ topic }, { service }] of owners)
    if (service !== undefined) addTo(matchedTopics, service, topic);
  for (const [service, groups] of candidates) {
    const counts = new Map<string | undefined, number>();
    for (const topic of [...groups.flat().map(({ topic }) => topic), ...(matchedTopics.get(service) ?? [])])
      counts.set(topic, (counts.get(topic) ?? 0) + 1);
    const unambiguous = groups.filter((own) => own.every(({ topic }) => counts.get(topic) === 1));
    for (const subscription of unambiguous.flat()) owners.set(subscription, toOwner(service, 'sameTopics'));
  }
}

function findDeclaringServices(code: CodeIndex, { groupId, members }: FlowGroup): readonly CodeService[] {
  for (const id of [groupId, removeNestJsPostfix(groupId), removeFailureSuffix(groupId)]) {
    const services = code.byGroupId.get(id);
    if (services !== undefined) return services;
  }
  return [...new Set(members.flatMap(({ clientId }) => findDeclaringClient(code, clientId)))];
}

/** A service that declares a group ID is expected to use it, so another group is not inferred for it. */
function findOnlyReader(code: CodeIndex, subscriptions: readonly Subscription[]): CodeService | undefined {
  const readers = subscriptions.map(({ topic }) =>
    topic === undefined ? [] : code.findUsers(topic, 'reads'),
  );
  const common = readers.reduce((a, b) => a.filter((service) => b.includes(service)));
  return findOnly(common.filter(({ ids }) => (ids?.groupIds.length ?? 0) === 0));
}

function isEddyGroup({ groupId, members }: FlowGroup): boolean {
  if (members.length === 0) return groupId === exampleGroup;
  return members.every(({ clientId }) => isEddyClientId(clientId));
}

function toGroupOwner(group: FlowGroup): Owner {
  const isEddy = isEddyGroup(group);
  const name = isEddy && group.groupId !== exampleGroup ? `${group.groupId} (Eddy)` : group.groupId;
  return { id: `group:${group.groupId}`, name, origin: 'group', isEddy };
}
