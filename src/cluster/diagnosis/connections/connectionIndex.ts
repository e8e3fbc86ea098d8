/**
 * The one index of the process and the group behind each connection. A fetch does not name its group, and
 * many applications keep their library's default client ID. The group is therefore inferred at the first
 * fetch of a partition. The process is found later or never, and then excludes the groups of other processes.
 * The brokers never read this index.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { ClosureIndex } from '../../../base/kafka/closureIndex.ts';
import type { GroupState } from '../clusterState.ts';
import type { ClientActivity, Disconnected, MemberActive, ObservedClient } from '../events.ts';
import { toPrefixedMemberId } from '../toPrefixedMemberId.ts';
import type { ClientProcess, MemberProcess } from './clientProcess.ts';
import { Connection, type GroupEvidence, type ProcessState } from './connection.ts';

/** The groups that one observation suggests for a connection. */
export interface GroupCandidates {
  readonly evidence: GroupEvidence;
  readonly groupIds: readonly string[];
}

/** The latest fetch of a partition on one open connection. */
export interface LatestFetch {
  readonly client: ObservedClient;
  readonly at: number;
}

/** The clients that have named a group in a request. */
interface GroupClients {
  /** Undefined until the first process is found. */
  processes: WeakSet<ProcessState> | undefined;
  /** The number of open connections whose process is unknown. */
  unresolvedCount: number;
}

const maxEntries = 10_000;
/** Only a monitoring tool names more groups. */
const maxGroupsPerConnection = 256;

export class ConnectionIndex {
  readonly #open = new BoundedMap<number, Connection>(maxEntries);
  /** A separate limit prevents short connections from displacing open ones. */
  readonly #closed = new BoundedMap<number, Connection>(maxEntries);
  readonly #closures = new ClosureIndex();
  readonly #processes = new BoundedMap<number, ProcessState>(maxEntries);
  readonly #groups = new BoundedMap<string, GroupClients>(maxEntries);
  /** The latest connection of each member ID. */
  readonly #members = new BoundedMap<string, Connection>(maxEntries);
  /** The ID of each group's most recently active member. */
  readonly #lastMembers = new BoundedMap<string, string>(maxEntries);
  /** The latest group of each client ID that a member has used. */
  readonly #memberGroups = new BoundedMap<string, string>(maxEntries);
  /** The groups that a connection has named while its process is unknown. */
  readonly #namedGroups = new WeakMap<Connection, Set<GroupClients>>();
  /** The open connections that have a process, and whose group is still inferred. */
  readonly #undecided = new Set<Connection>();

  observe(activity: ClientActivity): void {
    switch (activity.type) {
      case 'fetchCompleted': {
        const connection = this.#open.get(activity.client.connectionId);
        if (connection !== undefined) connection.fetchedAt = activity.at;
        break;
      }
      case 'memberActive':
        this.#addMember(activity);
        break;
      case 'offsetRead':
      case 'commitSent':
        if (activity.client.family === 'eddy') break;
        this.#addGroupRequest(this.getOrCreate(activity.client, activity.at), activity.groupId);
        break;
      case 'disconnected':
        this.#close(activity);
        break;
      case 'fetchSessionChanged':
        this.#closures.setFetchSession(activity.client, activity.state, activity.at);
        break;
      case 'processFound':
        this.#setProcess(activity.client, activity.process, activity.at);
        break;
      case 'processExited':
        this.#getProcessState(activity.process).exitedAt = activity.at;
        break;
      default:
    }
  }

  /** Returns the open connection of a client that has just sent a request. */
  getOrCreate(client: ObservedClient, at: number): Connection {
    return this.#open.getOrCreate(client.connectionId, () => {
      this.#closures.open(client);
      return new Connection(client, at);
    });
  }

  /** Returns the process of an open or recently closed connection. Each process has one object. */
  findProcess(connectionId: number): ClientProcess | undefined {
    return this.#find(connectionId)?.processState?.process;
  }

  /** Returns the process of a current or former member. */
  findMemberProcess(memberId: string): ClientProcess | undefined {
    return this.#members.get(memberId)?.processState?.process;
  }

  listMemberProcesses({ groupId, members }: GroupState): readonly MemberProcess[] {
    const find = (memberId: string | undefined): readonly MemberProcess[] => {
      const process = memberId === undefined ? undefined : this.findMemberProcess(memberId);
      if (process === undefined) return [];
      return [{ groupId, process: { ...process, isRunning: this.isRunning(process) } }];
    };
    if (members.length === 0) return find(this.#lastMembers.get(groupId));
    return members.flatMap(({ memberId }) => find(memberId).map((found) => ({ ...found, memberId })));
  }

  /** Returns undefined if the index no longer contains the process. */
  isRunning(process: ClientProcess): boolean | undefined {
    const state = this.#processes.get(process.id);
    return state && state.exitedAt === undefined;
  }

  /** Returns the group of the latest member with this client ID. */
  findMemberGroup(clientId: string): string | undefined {
    return this.#memberGroups.get(clientId);
  }

  /** Returns true if the client is a group member, and is known to run in the connection's process. */
  isInMemberProcess({ processState }: Connection, { connectionId }: ObservedClient): boolean {
    const other = this.#open.get(connectionId);
    return processState !== undefined && other?.processState === processState && other.hasMember;
  }

  /** Returns true if the group provably runs only in other processes than that of the connection. */
  isForeign({ processState }: Connection, groupId: string): boolean {
    if (processState === undefined) return false;
    const group = this.#groups.get(groupId);
    if (group?.processes === undefined || group.unresolvedCount > 0) return false;
    return !group.processes.has(processState);
  }

  /**
   * Narrows down the groups of a connection, at its first fetch of a partition.
   * @param observations strongest first. Only the first one that suggests a possible group is used.
   */
  identify(connection: Connection, observations: Iterable<GroupCandidates>): void {
    const { clientId } = connection.client;
    const latest = this.#memberGroups.get(clientId);
    // The default client ID of a Java consumer contains its group's ID.
    if (latest !== undefined && clientId.startsWith(`consumer-${latest}-`)) {
      setMembership(connection, latest);
      return;
    }
    for (const { evidence, groupIds } of observations) {
      const possible = [...new Set(groupIds)].filter((groupId) => !this.isForeign(connection, groupId));
      if (possible.length === 0) continue;
      narrowGroups(connection, { evidence, groupIds: possible });
      this.#applyProcess(connection);
      return;
    }
  }

  /**
   * Returns the time of a group's latest fetch of a partition, or undefined if it may not have fetched yet.
   * @param fetches the fetches with the client ID of the group's member
   * @param ownerGroupIds the group of each member that has this client ID and owns the partition
   */
  findFetchTime(
    groupId: string,
    fetches: readonly LatestFetch[],
    ownerGroupIds: readonly string[],
  ): number | undefined {
    const isPossible = ({ client }: LatestFetch, ownerId: string): boolean => {
      const connection = this.#open.get(client.connectionId);
      return connection === undefined || !this.isForeign(connection, ownerId);
    };
    const possible = fetches.filter((fetch) => isPossible(fetch, groupId));
    // If these fetches can belong to several owners, each of the owners must have fetched.
    const owners = ownerGroupIds.filter((ownerId) => possible.some((fetch) => isPossible(fetch, ownerId)));
    if (possible.length === 0 || possible.length < owners.length) return undefined;
    return Math.max(...possible.map(({ at }) => at));
  }

  #find(connectionId: number): Connection | undefined {
    return this.#open.get(connectionId) ?? this.#closed.get(connectionId);
  }

  #addMember({ at, client, groupId, memberId }: MemberActive): void {
    const connection = this.getOrCreate(client, at);
    connection.hasMember = true;
    setMembership(connection, groupId);
    this.#addGroupRequest(connection, groupId);
    if (this.#memberGroups.get(client.clientId) !== groupId) this.#memberGroups.set(client.clientId, groupId);
    if (client.family !== 'eddy') this.#lastMembers.set(groupId, memberId);
    const previous = this.#members.get(memberId);
    // A member stays in its process when it reconnects.
    if (previous === connection || previous?.processState !== undefined) return;
    this.#members.set(memberId, connection);
    this.#members.set(toPrefixedMemberId(memberId, client.clientId), connection);
  }

  #addGroupRequest(connection: Connection, groupId: string): void {
    const group = this.#groups.getOrCreate(groupId, () => ({ processes: undefined, unresolvedCount: 0 }));
    if (connection.processState !== undefined) {
      addProcess(group, connection.processState);
      return;
    }
    const named = this.#namedGroups.get(connection) ?? new Set();
    if (named.has(group) || named.size >= maxGroupsPerConnection) return;
    this.#namedGroups.set(connection, named.add(group));
    group.unresolvedCount++;
  }

  #close({ at, client, isClosedByBroker = false }: Disconnected): void {
    const connection = this.getOrCreate(client, at);
    const isJavaMember = connection.hasMember && client.family === 'java';
    connection.closure = this.#closures.close(connection.client, { at, isClosedByBroker, isJavaMember });
    for (const group of this.#namedGroups.get(connection) ?? []) group.unresolvedCount--;
    this.#undecided.delete(connection);
    this.#open.delete(connection.client.connectionId);
    this.#closed.set(connection.client.connectionId, connection);
  }

  #setProcess(client: ObservedClient, process: ClientProcess, at: number): void {
    const connection = this.#find(client.connectionId) ?? this.getOrCreate(client, at);
    connection.processState = this.#getProcessState(process);
    for (const group of this.#namedGroups.get(connection) ?? []) {
      addProcess(group, connection.processState);
      if (!connection.isClosed) group.unresolvedCount--;
    }
    this.#applyProcess(connection);
    const hasNamedGroups = this.#namedGroups.delete(connection);
    if (hasNamedGroups) for (const undecided of this.#undecided) this.#applyProcess(undecided);
  }

  /** Removes the inferred groups that run in other processes. */
  #applyProcess(connection: Connection): void {
    const { processState } = connection;
    if (processState === undefined) return;
    if (connection.certainty === 'inferred') {
      connection.groupIds = connection.groupIds.filter((groupId) => !this.isForeign(connection, groupId));
      connection.isConfirmedByProcess = connection.groupIds.some((groupId) =>
        this.#groups.get(groupId)?.processes?.has(processState),
      );
    }
    if (connection.certainty !== 'inferred' || connection.isClosed) this.#undecided.delete(connection);
    else if (this.#undecided.size < maxEntries) this.#undecided.add(connection);
  }

  #getProcessState(process: ClientProcess): ProcessState {
    return this.#processes.getOrCreate(process.id, () => ({ process, exitedAt: undefined, groupCount: 0 }));
  }
}

function setMembership(connection: Connection, groupId: string): void {
  connection.groupIds = [groupId];
  connection.evidence = 'membership';
}

/** Ignores candidates that contradict the earlier ones. */
function narrowGroups(connection: Connection, { evidence, groupIds }: GroupCandidates): void {
  if (connection.groupIds.length === 0) {
    connection.groupIds = groupIds;
    connection.evidence = evidence;
    return;
  }
  const remaining = connection.groupIds.filter((groupId) => groupIds.includes(groupId));
  if (remaining.length === 0) return;
  connection.groupIds = remaining;
  if (connection.evidence === 'position') connection.evidence = evidence;
}

function addProcess(group: GroupClients, state: ProcessState): void {
  group.processes ??= new WeakSet();
  if (group.processes.has(state)) return;
  group.processes.add(state);
  state.groupCount++;
}
