/**
 * Retains the members of closed connections while they may reconnect. When a Java consumer resumes after its
 * session timeout, it closes its coordinator connection. After a step, the debugger suspends it again before
 * it has opened a new one. `explainClosure` distinguishes it from a killed process.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import {
  type Closure,
  ClosureIndex,
  explainClosure,
  maxReconnectMs,
} from '../../../base/kafka/closureIndex.ts';
import type { ClientConnection } from '../clusterObserver.ts';
import type { Timers } from '../timers.ts';

const maxEntries = 1_000;

interface ClosedMember {
  /** In milliseconds since the epoch. */
  readonly seenAtMs: number;
  readonly process: { readonly hasExited: boolean } | undefined;
}

export class ClosedConnections<Member extends ClosedMember> {
  readonly #timers: Timers;
  /** Its clock is `Timers.awakeMs`. */
  readonly #index = new ClosureIndex();
  readonly #members = new BoundedMap<string, { member: Member; closure: Closure; silentMs: number }>(
    maxEntries,
  );

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  onOpened(connection: ClientConnection): void {
    this.#index.open(connection);
  }

  /** Records a closed connection, with its members by a unique key. */
  onClosed(connection: ClientConnection, members: ReadonlyMap<string, Member>): void {
    const isJavaMember = members.size > 0 && connection.software.name === 'apache-kafka-java';
    // The hold waits for a member with other connections, whichever side has closed this one.
    const event = { at: this.#timers.awakeMs, isClosedByBroker: false, isJavaMember };
    const closure = this.#index.close(connection, event);
    for (const [key, member] of members)
      this.#members.set(key, { member, closure, silentMs: this.#timers.now - member.seenAtMs });
  }

  /** Returns the member if it may still reconnect. */
  find(key: string): Member | undefined {
    const entry = this.#members.get(key);
    if (entry === undefined) return undefined;
    const isRecent = this.#timers.awakeMs - entry.closure.at < maxReconnectMs;
    return isRecent || this.isReconnecting(key) ? entry.member : undefined;
  }

  isReconnecting(key: string): boolean {
    const entry = this.#members.get(key);
    if (entry === undefined) return false;
    const { member, closure, silentMs } = entry;
    const hasExited = member.process?.hasExited;
    return explainClosure(closure, { now: this.#timers.awakeMs, hasExited, silentMs }) === 'reconnect';
  }
}
