/**
 * Decides why a consumer's connection has closed. The hold, the status of a group and the delivery history
 * all use this decision. Times are in milliseconds, on the caller's clock.
 */
import { BoundedMap } from '../collections/boundedMap.ts';

/**
 * - `broker`: a broker or an injected fault has closed the connection. The client may still be running.
 * - `reconnect`: a Java member is replacing its connections, as it does after a long pause.
 * - `shutdown`: the consumer has ended its fetch sessions first, which a killed process cannot do.
 * - `abrupt`: the consumer has omitted a request that it sends in a shutdown.
 * - `unknown`: a shutdown and a killed process look the same with this client.
 */
export type CloseReason = 'broker' | 'reconnect' | 'shutdown' | 'abrupt' | 'unknown';

/** Does not refer to its connection, so that the buffers of a closed connection are released. */
export interface Closure {
  readonly at: number;
  readonly isClosedByBroker: boolean;
  readonly isJavaMember: boolean;
  /** Undefined unless the client is known to end its fetch sessions in a shutdown. */
  readonly fetchSession: FetchSessionState | undefined;
  /** The other connections of a Java member at that time. Empty if its process may have exited. */
  siblings: readonly ConnectionState[];
}

type FetchSessionState = 'open' | 'closed';

interface ConnectionState {
  isOpen: boolean;
}

interface Client {
  readonly clientId: string;
}

type CloseEvent = Pick<Closure, 'at' | 'isClosedByBroker' | 'isJavaMember'>;

interface CloseContext {
  readonly now: number;
  /** True if the consumer sends no leave request in a shutdown. */
  readonly neverLeaves?: boolean;
  /** Undefined if its process is unknown. */
  readonly hasExited?: boolean | undefined;
  /** The time between the member's last request and the closure. */
  readonly silentMs?: number;
}

/** A running member sends a heartbeat at least every five seconds by default. */
export const minMemberSilenceMs = 6_000;
/** The time in which a running client replaces a connection, even on a busy machine. */
export const maxReconnectMs = 5_000;
/**
 * The time in which a running consumer rejoins its group after its coordinator fails. KafkaJS is the slowest
 * client. It exhausts its retries twice and restarts, which takes about a minute.
 */
export const rejoinTimeoutMs = 90_000;
/** The default `max.poll.interval.ms`. The wait needs a limit, because processes can share a client ID. */
const maxSuspendedMs = 300_000;
/** The connections of a process that exits close within this time, in any order. */
const exitSpanMs = 1_000;
/** The default timeout of `close()` in the Java consumer. */
const maxCloseMs = 30_000;
const maxConnections = 10_000;
const maxClientIds = 1_000;
const maxSiblings = 100;

/** Explains the closed connection of a consumer that has sent no leave request. */
export function explainClosure(closure: Closure, context: CloseContext): CloseReason {
  const { isClosedByBroker, fetchSession } = closure;
  if (isClosedByBroker) return 'broker';
  if (isReconnect(closure, context)) return 'reconnect';
  if (!context.neverLeaves || fetchSession === 'open') return 'abrupt';
  return fetchSession === 'closed' ? 'shutdown' : 'unknown';
}

function isReconnect(closure: Closure, { now, hasExited, silentMs = 0 }: CloseContext): boolean {
  const { at, isJavaMember, siblings } = closure;
  if (!isJavaMember || hasExited || now - at >= maxSuspendedMs) return false;
  // After a pause beyond `request.timeout.ms`, the member can also close the connections of its fetches.
  if (hasExited === false && silentMs >= minMemberSilenceMs) return true;
  return siblings.length > 0 && siblings.every(({ isOpen }) => isOpen);
}

/** Collects the evidence from all connections with the same client ID. */
export class ClosureIndex {
  readonly #open = new BoundedMap<Client, ConnectionState>(maxConnections);
  readonly #latest = new BoundedMap<string, Closure>(maxClientIds);
  readonly #fetchSessions = new BoundedMap<string, { state: FetchSessionState; at: number }>(maxClientIds);

  open(connection: Client): void {
    this.#open.set(connection, { isOpen: true });
  }

  setFetchSession({ clientId }: Client, state: FetchSessionState, at: number): void {
    this.#fetchSessions.set(clientId, { state, at });
  }

  close(connection: Client, { at, isClosedByBroker, isJavaMember }: CloseEvent): Closure {
    const { clientId } = connection;
    const state = this.#open.get(connection);
    if (state !== undefined) state.isOpen = false;
    this.#open.delete(connection);
    const previous = this.#latest.get(clientId);
    const mayBeExit = previous !== undefined && at - previous.at < exitSpanMs;
    if (mayBeExit) previous.siblings = [];
    const siblings = isJavaMember && !mayBeExit ? this.#listSiblings(clientId) : [];
    const fetchSession = this.#findFetchSession(clientId, at);
    const closure = { at, isClosedByBroker, isJavaMember, fetchSession, siblings };
    this.#latest.set(clientId, closure);
    return closure;
  }

  #findFetchSession(clientId: string, now: number): FetchSessionState | undefined {
    const session = this.#fetchSessions.get(clientId);
    const isFromEarlierRun = session?.state === 'closed' && now - session.at > maxCloseMs;
    return isFromEarlierRun ? undefined : session?.state;
  }

  #listSiblings(clientId: string): readonly ConnectionState[] {
    const siblings = [...this.#open].filter(([connection]) => connection.clientId === clientId);
    if (siblings.length > maxSiblings) return [];
    return siblings.map(([, state]) => state);
  }
}
