/** Collects the groups and clients of each service, and decides whether it is running. */

import { addTo } from '../../base/collections/multimap.ts';
import type { ObservedProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import { findIdleReason } from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { CodeIndex, CodeService } from './codeIndex.ts';
import type { FoldedTopic, MatchedId, ServiceMatch, ServiceNode, UnresolvedUse } from './flowGraph.ts';
import { compareIds } from './flowIds.ts';
import type { FlowCluster, FlowInput, FlowPublisher } from './flowInput.ts';
import { isToolId, type Owner, toOwner } from './owner.ts';
import { isToolProcess } from './program.ts';
import {
  type FlowMember,
  isActive,
  listApplicationMembers,
  listProcesses,
  type Subscription,
} from './subscriptions.ts';

interface Draft {
  readonly owner: Owner;
  readonly groups: Map<string, ServiceMatch | undefined>;
  readonly clients: Map<string, ServiceMatch | undefined>;
  readonly members: Set<FlowMember>;
  readonly foldedTopics: FoldedTopic[];
  readonly processes: ObservedProcess[];
  publishRate: number;
  isRunning: boolean;
  /** True if a group's members or progress could not be read. */
  isUncertain: boolean;
}

const nodeStates = { exited: 'notRunning', silent: 'running' } as const;

export class ServiceNodes {
  readonly #code: CodeIndex;
  readonly #cluster: FlowCluster | undefined;
  readonly #drafts = new Map<string, Draft>();
  /** The services for which a running group under its own name may stand. */
  readonly #possibleReaders = new Set<CodeService>();
  /** The services for which a connected publisher under its own name may stand. */
  readonly #possibleWriters = new Set<CodeService>();
  /** By the name of the service. */
  readonly #unresolvedUses = new Map<string | undefined, UnresolvedUse[]>();
  #hasUnassignedClient = false;

  constructor(code: CodeIndex, { cluster }: FlowInput) {
    this.#code = code;
    this.#cluster = cluster;
    for (const service of code.services.values()) this.#get(toOwner(service));
    for (const { name, act, service, path, line, isServiceInferred } of code.processes.locations) {
      if (name !== '' || (act !== 'reads' && act !== 'writes')) continue;
      const use: UnresolvedUse = { direction: act === 'reads' ? act : 'publishes', path, line };
      addTo(this.#unresolvedUses, service, isServiceInferred ? { ...use, isInferred: true } : use);
    }
  }

  addSubscription(subscription: Subscription, owner: Owner): void {
    const { group, topic = '', foldedGroups } = subscription;
    const draft = this.#get(owner);
    for (const groupId of [group.groupId, ...foldedGroups]) draft.groups.set(groupId, owner.match);
    const processes = listProcesses(subscription);
    draft.processes.push(...processes);
    if (group.progress === undefined && group.members.length === 0) draft.isUncertain = true;
    const members = owner.isEddy ? [...subscription.members] : listApplicationMembers(subscription);
    // A practice consumer in a service's group does not show that the service is running.
    const hasOnlyEddyMembers = members.length === 0 && subscription.members.size > 0;
    if (!isActive(subscription) || hasOnlyEddyMembers) return;
    const isSilent =
      findIdleReason(group.progress?.fact) === 'silent' && processes.length === 1 && processes[0]?.isRunning;
    if (!isSilent) draft.isRunning = true;
    for (const member of members) draft.members.add(member);
    if (owner.origin !== 'group' || owner.isEddy || isToolId(group.groupId)) return;
    for (const service of this.#code.findPossibleUsers(topic, 'reads')) this.#possibleReaders.add(service);
  }

  /** @param hasEdge false if the topic is hidden or folded. The client then gets no node of its own. */
  addPublisher(
    { clientId, topic, rate, isConnected, process }: FlowPublisher,
    owner: Owner,
    hasEdge: boolean,
  ): void {
    if (isConnected && owner.origin === 'client' && !owner.isEddy && !isToolId(clientId)) {
      this.#hasUnassignedClient = true;
      const writers = topic === undefined ? [] : this.#code.findPossibleUsers(topic, 'publishes');
      for (const service of writers) this.#possibleWriters.add(service);
    }
    if (!hasEdge && !this.#drafts.has(owner.id)) return;
    const draft = this.#get(owner);
    if (draft.clients.get(clientId) !== 'declaredId') draft.clients.set(clientId, owner.match);
    if (process !== undefined && !isToolProcess(process) && owner.match !== 'sameTopics')
      draft.processes.push(process);
    if (hasEdge) draft.publishRate += rate;
    // An inference from the topic alone is weaker evidence than the service's stopped group.
    if (isConnected && owner.match === 'sameTopics' && draft.groups.size > 0) return;
    // The connections of a frozen process stay open, so only its messages show that it is active.
    if (process?.isRunning && !isToolProcess(process) && draft.groups.size > 0 && rate === 0) return;
    draft.isRunning ||= isConnected;
  }

  addReader({ clientId, topic = '', isConnected, process }: FlowPublisher, owner: Owner): void {
    const draft = this.#get(owner);
    if (!draft.clients.has(clientId)) draft.clients.set(clientId, owner.match);
    if (process !== undefined && !isToolProcess(process)) draft.processes.push(process);
    draft.isRunning ||= isConnected;
    if (!isConnected || owner.origin !== 'client' || isToolId(clientId)) return;
    for (const service of this.#code.findPossibleUsers(topic, 'reads')) this.#possibleReaders.add(service);
  }

  addConnector(owner: Owner): void {
    this.#get(owner);
  }

  addFoldedTopic(owner: Owner, topic: FoldedTopic): void {
    this.#get(owner).foldedTopics.push(topic);
  }

  /** @param troubledIds the IDs of the nodes with a reading that needs attention */
  list(troubledIds: ReadonlySet<string>): readonly ServiceNode[] {
    return [...this.#drafts.values()].map((draft) => {
      const { id, name, origin, service, isEddy = false } = draft.owner;
      const processState = getProcessState(draft);
      return {
        type: 'service',
        id,
        name,
        origin,
        state: processState === undefined ? this.#getState(draft) : nodeStates[processState],
        processState,
        parent: service && this.#code.processes.parents.get(name),
        consumerCount: draft.members.size,
        publishRate: this.#cluster?.publishers === undefined ? undefined : draft.publishRate,
        groups: this.#listMatches(name, draft.groups),
        clients: this.#listMatches(name, draft.clients),
        foldedTopics: draft.foldedTopics,
        needsAttention: troubledIds.has(id),
        unresolvedUses: (this.#unresolvedUses.get(service?.name) ?? []).sort(compareUses),
        isEddy,
      };
    });
  }

  #listMatches(service: string, matches: Draft['groups']): readonly MatchedId[] {
    const ids = [...matches].map(([id, match]): MatchedId => {
      if (match !== 'remembered') return { id, match };
      return { id, match, lastSeenAt: this.#code.findLastSeenAt(service, id) };
    });
    return ids.sort((a, b) => compareIds(a.id, b.id));
  }

  #getState({ owner: { service }, groups, clients, isRunning, isUncertain }: Draft): ServiceNode['state'] {
    if (isRunning) return 'running';
    if (this.#cluster === undefined || isUncertain) return 'unknown';
    if (service === undefined || groups.size > 0) return 'notRunning';
    if (this.#possibleReaders.has(service) || this.#possibleWriters.has(service)) return 'unknown';
    const isReader = service.topics.reads.size > 0 || service.unresolved.has('reads');
    // Many producers connect only for their first message, and close a connection that is idle.
    if (!isReader) return 'unknown';
    const { isDenied = () => false, groupCompleteness = 'complete' } = this.#cluster;
    if (groupCompleteness !== 'complete') return 'unknown';
    // The group of a denied topic is probably hidden too.
    if ([...service.topics.reads].some((topic) => isDenied(topic) !== false)) return 'unknown';
    if ((service.ids?.groupIds.length ?? 0) > 0 || clients.size > 0) return 'notRunning';
    // The service may read without a group. Only an Eddy cluster shows that no such client is connected.
    return this.#cluster.publishers === undefined || this.#hasUnassignedClient ? 'unknown' : 'notRunning';
  }

  #get(owner: Owner): Draft {
    const draft = this.#drafts.get(owner.id) ?? {
      owner,
      groups: new Map(),
      clients: new Map(),
      members: new Set(),
      foldedTopics: [],
      processes: [],
      publishRate: 0,
      isRunning: false,
      isUncertain: false,
    };
    this.#drafts.set(owner.id, draft);
    return draft;
  }
}

function getProcessState({ isRunning, isUncertain, processes }: Draft): ServiceNode['processState'] {
  if (isRunning || isUncertain || processes.length === 0) return undefined;
  if (processes.some((process) => process.isRunning)) return 'silent';
  return processes.every((process) => process.isRunning === false) ? 'exited' : undefined;
}

function compareUses(a: UnresolvedUse, b: UnresolvedUse): number {
  return compareIds(a.path, b.path) || a.line - b.line || compareIds(a.direction, b.direction);
}
