/** Records which open connections belong to a group member or a transactional producer. */
import { minMemberSilenceMs } from '../../../base/kafka/closureIndex.ts';
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { visitErrors } from '../../../formats/protocol/visitErrors.ts';
import type { ClientConnection } from '../clusterObserver.ts';
import type { Timers } from '../timers.ts';
import { ClosedConnections } from './closedConnections.ts';
import type { ProcessHold } from './processHold.ts';

type Role = 'member' | 'producer';

const minSilenceMs: Readonly<Record<Role, number>> = { member: minMemberSilenceMs, producer: 1_000 };
const maxClientsPerConnection = 100;

const rolesByApi: ReadonlyMap<string, Role> = new Map([
  ['JoinGroup', 'member'],
  ['SyncGroup', 'member'],
  ['Heartbeat', 'member'],
  ['OffsetCommit', 'member'],
  ['ConsumerGroupHeartbeat', 'member'],
  ['ShareGroupHeartbeat', 'member'],
  ['StreamsGroupHeartbeat', 'member'],
  ['InitProducerId', 'producer'],
  ['AddPartitionsToTxn', 'producer'],
  ['AddOffsetsToTxn', 'producer'],
  ['TxnOffsetCommit', 'producer'],
  ['Produce', 'producer'],
]);

interface IdentityFields {
  readonly groupId?: string;
  readonly memberId?: string | null;
  readonly transactionalId?: string | null;
  readonly v3AndBelowTransactionalId?: string;
}

/** A member or a producer on one connection. */
export interface PresentClient {
  readonly role: Role;
  readonly clientId: string;
  /** Undefined for a producer. */
  readonly memberId: string | undefined;
  /** Undefined until the host has looked it up. */
  process: ProcessHold | undefined;
  /** The time of the last response, in milliseconds since the epoch. */
  seenAtMs: number;
  /** The end of the last silence, in milliseconds since the epoch. */
  returnedAtMs: number;
  /** The time at which each kind of deadline was last reported as postponed (see `Timers.awakeMs`). */
  readonly reportedAtMs: Map<string, number>;
}

export class ClientPresence {
  readonly #timers: Timers;
  /** A connection has one member per group, so it does not retain a member that its client has abandoned. */
  readonly #connections = new Map<object, Map<string, PresentClient>>();
  readonly #processes = new WeakMap<object, ProcessHold>();
  readonly #closed: ClosedConnections<PresentClient>;

  constructor(timers: Timers) {
    this.#timers = timers;
    this.#closed = new ClosedConnections(timers);
  }

  onOpened(connection: ClientConnection): void {
    this.#connections.set(connection, new Map());
    this.#closed.onOpened(connection);
  }

  onClosed(connection: ClientConnection): void {
    const clients = this.#connections.get(connection);
    if (clients === undefined) return;
    this.#connections.delete(connection);
    const members = new Map<string, PresentClient>();
    for (const [key, client] of clients)
      if (client.role === 'member') members.set(`${key} ${client.memberId}`, client);
    this.#closed.onClosed(connection, members);
  }

  setProcess(connection: object, process: ProcessHold): void {
    this.#processes.set(connection, process);
    for (const client of this.#connections.get(connection)?.values() ?? []) client.process = process;
  }

  findProcess(connection: object): ProcessHold | undefined {
    return this.#processes.get(connection);
  }

  /** Skips rejected requests, and practice consumers, which demonstrate Kafka's session timeout. */
  onResponse(
    connection: ClientConnection,
    apiName: string,
    request: IdentityFields,
    response: IdentityFields,
  ): void {
    const role = rolesByApi.get(apiName);
    if (role === undefined) return;
    const id =
      role === 'member' ? request.groupId : (request.transactionalId ?? request.v3AndBelowTransactionalId);
    if (!id || !isAccepted(response) || isPracticeClientId(connection.clientId)) return;
    const key = `${role} ${id}`;
    // The previous producer with this ID is now fenced.
    if (apiName === 'InitProducerId') for (const clients of this.#connections.values()) clients.delete(key);
    const memberId = role === 'member' ? response.memberId || request.memberId || '' : undefined;
    // An admin client commits without a member ID.
    if (memberId !== '') this.#record(connection, key, role, memberId);
  }

  /**
   * Returns one entry per open connection of a group's member or, without `memberId`, of a producer. A member
   * without a connection has one entry while it may reconnect.
   */
  find(id: string, memberId: string | undefined): readonly PresentClient[] {
    const key = `${memberId === undefined ? 'producer' : 'member'} ${id}`;
    const found = [...this.#connections.values()].flatMap((clients) => clients.get(key) ?? []);
    const connected = found.filter((client) => client.memberId === memberId);
    if (connected.length > 0) return connected;
    const reconnecting = this.#closed.find(`${key} ${memberId}`);
    return reconnecting === undefined ? [] : [reconnecting];
  }

  /** Returns true if a Java member is replacing its coordinator connection. */
  isReconnecting(groupId: string, memberId: string): boolean {
    return this.#closed.isReconnecting(`member ${groupId} ${memberId}`);
  }

  findMember(connection: object, groupId: string): PresentClient | undefined {
    return this.#connections.get(connection)?.get(`member ${groupId}`);
  }

  /** Returns true if the client is silent, or was silent at some time in the last `spanMs`. */
  wasSilent({ role, seenAtMs, returnedAtMs }: PresentClient, spanMs: number): boolean {
    const { now } = this.#timers;
    return now - seenAtMs >= Math.min(spanMs / 2, minSilenceMs[role]) || now - returnedAtMs < spanMs;
  }

  #record(connection: ClientConnection, key: string, role: Role, memberId: string | undefined): void {
    const clients = this.#connections.get(connection);
    if (clients === undefined) return;
    const { now } = this.#timers;
    const known = clients.get(key);
    if (known !== undefined && known.memberId === memberId) {
      known.returnedAtMs = getReturnTimeMs(known, now);
      known.seenAtMs = now;
      return;
    }
    const { clientId } = connection;
    // A postponed rebalance must stay postponed after a reconnect.
    const previous = this.#closed.find(`${key} ${memberId}`);
    // The look-up of a new connection takes time, and a member ID belongs to only one process.
    const process = this.#processes.get(connection) ?? previous?.process;
    if (process !== undefined) this.#processes.set(connection, process);
    clients.set(key, {
      process,
      role,
      clientId,
      memberId,
      seenAtMs: now,
      returnedAtMs: previous === undefined ? -Infinity : getReturnTimeMs(previous, now),
      reportedAtMs: new Map(previous?.reportedAtMs),
    });
    const [oldestKey = ''] = clients.keys();
    if (clients.size > maxClientsPerConnection) clients.delete(oldestKey);
  }
}

/** Returns the end of the last silence of a client that is active now. */
function getReturnTimeMs({ role, seenAtMs, returnedAtMs }: PresentClient, now: number): number {
  return now - seenAtMs >= minSilenceMs[role] ? now : returnedAtMs;
}

function isAccepted(response: object): boolean {
  let hasError = false;
  visitErrors(response, (code) => {
    hasError ||= code !== errorCodes.REBALANCE_IN_PROGRESS;
  });
  return !hasError;
}
