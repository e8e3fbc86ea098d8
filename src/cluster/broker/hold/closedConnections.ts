/**
 * Retains the members of closed connections while they may reconnect. When a Java consumer resumes after its
 * session timeout, it closes its coordinator connection. After a step, the debugger suspends it again before
 * it has opened a new one. Its other connections stay open, which distinguishes it from a killed process.
 */
import { BoundedMap } from '../../../base/boundedMap.ts';
import type { ClientConnection } from '../clusterObserver.ts';
import type { Timers } from '../timers.ts';

/** The time in which a running client replaces a connection, even on a busy machine. */
export const maxReconnectMs = 5_000;
/** The default `max.poll.interval.ms`. The wait needs a limit, because processes can share a client ID. */
const maxSuspendedMs = 300_000;
/** The connections of a process that exits close within this time, in any order. */
const exitSpanMs = 1_000;
const maxEntries = 1_000;
const maxSiblings = 100;

/** Does not refer to its connection, so that the buffers of a closed connection are released. */
interface ConnectionState {
  isOpen: boolean;
}

interface Closure<Member> {
  readonly member: Member;
  /** See `Timers.awakeMs`. */
  readonly atMs: number;
  /** The other connections of a Java client at that time. Empty if its process may have exited. */
  readonly siblings: readonly ConnectionState[];
}

export class ClosedConnections<Member> {
  readonly #timers: Timers;
  readonly #open = new Map<ClientConnection, ConnectionState>();
  readonly #closures = new BoundedMap<string, Closure<Member>>(maxEntries);
  readonly #closedAtMsByClientId = new BoundedMap<string, number>(maxEntries);

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  onOpened(connection: ClientConnection): void {
    this.#open.set(connection, { isOpen: true });
  }

  /** Records a closed connection, with its members by a unique key. */
  onClosed(connection: ClientConnection, members: ReadonlyMap<string, Member>): void {
    const state = this.#open.get(connection);
    if (state !== undefined) state.isOpen = false;
    this.#open.delete(connection);
    const atMs = this.#timers.awakeMs;
    for (const [key, member] of members)
      this.#closures.set(key, { member, atMs, siblings: this.#listSiblings(connection) });
    this.#closedAtMsByClientId.set(connection.clientId, atMs);
  }

  /** Returns the member if it may still reconnect. */
  find(key: string): Member | undefined {
    const closure = this.#closures.get(key);
    if (closure === undefined) return undefined;
    const isRecent = this.#timers.awakeMs - closure.atMs < maxReconnectMs;
    return isRecent || this.hasKeptOtherConnections(key) ? closure.member : undefined;
  }

  hasKeptOtherConnections(key: string): boolean {
    const closure = this.#closures.get(key);
    if (closure === undefined || closure.siblings.length === 0) return false;
    if (this.#timers.awakeMs - closure.atMs >= maxSuspendedMs) return false;
    return closure.siblings.every(({ isOpen }) => isOpen);
  }

  #listSiblings({ clientId, software }: ClientConnection): readonly ConnectionState[] {
    if (software.name !== 'apache-kafka-java') return [];
    const closedAtMs = this.#closedAtMsByClientId.get(clientId) ?? -Infinity;
    if (this.#timers.awakeMs - closedAtMs < exitSpanMs) return [];
    const siblings = [...this.#open].filter(([connection]) => connection.clientId === clientId);
    if (siblings.length > maxSiblings) return [];
    return siblings.map(([, state]) => state);
  }
}
